#cloud-config
# kafka-cloud-init: broker 2 of kraft-prod, kafka-2.example.internal, launch 067e9f0b
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      controller:
        image: confluentinc/cp-kafka:8.3.0
        container_name: controller
        # The image sets this variable to an empty value, which Kafka rejects.
        command: [env, -u, KAFKA_ADVERTISED_LISTENERS, /etc/confluent/docker/run]
        environment:
          KAFKA_NODE_ID: 10002
          KAFKA_PROCESS_ROLES: controller
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_LISTENERS: CONTROLLER://:9093
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT
          KAFKA_DEFAULT_REPLICATION_FACTOR: 3
          KAFKA_MIN_INSYNC_REPLICAS: 2
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['9093:9093']
        volumes:
        - /data/controller-data:/var/lib/kafka/data
        extra_hosts:
        - kafka-2.example.internal:host-gateway
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-2.example.internal]}}
        environment:
          KAFKA_NODE_ID: 2
          KAFKA_PROCESS_ROLES: broker
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2b
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2.example.internal:29092,PLAINTEXT_HOST://kafka-2.example.internal:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 3
          KAFKA_MIN_INSYNC_REPLICAS: 2
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        ports: ['29092:29092', '9092:9092']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        # Lets the broker reach its controller.
        extra_hosts:
        - kafka-2.example.internal:host-gateway
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
        depends_on: [controller]
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: kafka-2.example.internal
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:8.3.0
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-2.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-2
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='kraft-prod'
    BROKER_ID='2'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories start verify schemas services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='a4bb5c43-2665-f66e-380d-6c8194d185db'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='controller-data kafka-data'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='controller broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    NAME='kafka-2.example.internal'
    PEERS='kafka-1.example.internal:29092,kafka-3.example.internal:29092'
    QUORUM='3'
- path: /usr/sbin/kafka-node
  permissions: '0755'
  content: |
    #!/bin/bash
    set -euo pipefail
    . /etc/kafka-node/node.env
    . /etc/kafka-node/support.sh
    make_file_system() {
      mkfs.xfs -f -L kafka-data -m uuid="$VOLUME_UUID" "$1"
    }
    add_to_fstab() {
      local line="UUID=$VOLUME_UUID $MOUNT xfs $FSTAB_OPTIONS 0 2"
      grep -qxF "$line" /etc/fstab || replace_fstab "$line"
    }
    set_owner() {
      chown -R "$OWNER" "$1"
    }
    check_out_commit() {
      timeout 5m git fetch -q --depth 1 "$REPOSITORY" "$COMMIT" && git checkout -q FETCH_HEAD
    }
    main "$@"
- path: /etc/kafka-node/support.sh
  encoding: gz+b64
  content: H4sIAAAAAAACA508aXfbRpLf8SvaGMQkZYEgGZ+K6RnFojday5JXkmffPknmgwhQQoQrAKgjFOe3bx3djQZIO8e8NxYB9FFVXXdVp6z8opomN/Oy2xNL6zaLF0k4LcMi8mNhO0NbvIM/nz5+OJl+2j3+ODm2xeOjqIpFaJUP6cxaWca3sRdWM+/Gn9/4bpoFoTfPisSvqii9su78kraZRmkVFsUir8KAtoyzGWzFO1r8Z+x01wHp4cZFWC2K1Loqwly4v5X38IWH2G0onz4VZ/CuW4R+ML0O7xmZ4eilGPZsMRaDobgA6NVnAiULhLubCre6Hwr3V5gxsoV7CH9/tHk6Yi7cQHREB+bOozSYXj5MF4vIRCWIypvSon8Bkcv4JoJlZ8ILwlsvXcQxrC++fNnfG9vO8t9HB18+Tab4CBRLwxVsmAkYGc1CQvhMOP8EaEfiAp/C+6iyornodp3u3Uy4d+Lt27cAGm0GFHoHyPV+EtV1mFpzPwLCleFtWCigxLV/G8LXqBSXRXYTFp2SIOmLvbDyZ9c4Ucyy/EH4aQC0vsyyakc43bgELADvNBOHu58m2yeT4/3dA8HbAlHu/eKq7NlAECucXWcaIINGqZ+ELRohIkj+OEph8RBmLfcm/95/P/HKwLu/DVa2xEQeOqwO/ERTRZRKet4m4VY6/EkEGS5HJ87Uox0lJDaduF7/HzQVSH0hNzCAto3dAjgQ+SiGgIuxMKGCm4socGdVAYd6qVkECQ8HPhyMnsPjNaCIjz+OavY5HwALPYrZosJHT7hz8WNzg7JNrO+ivgFlhj4ueTCQ85/WSoze1WzYlHXerj5necQSJZa3THRgztnAfeO784stFIHZdTi7mdJpT/Es/cu4fcwlg41CooVCb5QzRwl3X4xevNkeDUa9BqbMSOp4n9Aq44ZQE7JI3OFLKTC2g6PkiRsC5nmueegsHw7vVIpFquAn5k/8B3HZlhWmWF8ch7kfFQLhZLmJqr6tOUYqldJP8rhxjmU4q7IC1oPHG/nHki9JU8AznI5w3auwKn9f03o8D0Z21UoeIN7rWUEgovmYzuqyHA9ffgQhXqTV+MVwJMrKrxblGJWLsdT6jPImynFpCZwrXj7v9b4xG0+IxuERPR+8eSleD9+MQFGU4W9iIOpVPAEgwDLmuqChesy0m2GwHRpqSxyG38KASR2VU8nHCQ6XNoV+5xmYGrASaBmOvhye1jYBlVKC34DRkTP0iN461yi1fKG5fR7FIDUPZRUmtBkwplpQ72TIGe76RIAgbvrY4EXUvri44MWFXwmeAnq7FDgmDJD5UC0zv62Qs24Y9Snhy+jfBMCebq63tM6Ei/wEggcWzkSXzIoUBd5rlqWgwdKSQClFlpJVKGBPksq++JSREQkTgGF2Dea9EM+iGjvlHqys4y+HY69YpIZHYJ2c7p5OTsYOfPMAyby0EJspwB/FUzxTQoBcC6bCrAJlCnNdZrgS/RXBCwJMiRXehzPx5p2gFWGzNCz6JFh4LDTFTcUbZUkS4RZz4TAUVhiXocWD3iA5q8LPRQeNrBh2xOnk+JNFgAlYd0rQEuOWcQjq8McBbqE8EfE1y6soS0HM5eoecUu2qOTePOvNwNAThHqWzhTSCt+yynJRE83Fcd9GVCFgzq+JhAusrdWig0YPdZf6bSoueFZiOKi5S01HdUBDUGGfnE4+nxCZ+qLtDuI//TC9RcKB4OZhGoBriD4czLZZUNT+6q2iHu8+RIHXlFYTgeUuQefetI22w7NYTcjdCC2Qp+ldVgSwAsEr3TsCYImg4SqSjPBSvcBBP4kVr6eZtXZGO/iuQ4sSB8BwHqsgbm++PPp8un90uHswJTDcFQNiHEPjFPwqHLMaEOBCA9VRRMf1buwCPWFnCr+1XBzkGiT4O/UZCQZz9g+nwFSH4MA/hKinBpIeo3dPh+i0hGo9YLgr21xRYlwvWHtPBCFYFHaHwIMy14BVS8CiU3pfa/7YEZ7X6UnmMA55aDJBOFZfDHeTPoCnSnvaBjiwF/jAyE7OUGpQPcx07eKorDay/beYmyhNdFbUZ1ZsuZT4csfpvm2P65nuQnifZ8Bovxx9moC+REW7N/l5f/dw+uH46PB0criHto/CJn9WRaB8D95Pdw8Oxu8RPYKXdzMp6WwBGZ6O0AMHrCVSKGr/si1WcPBJcSJ9PgPTiFRCEwiTnZGwt8TFBTMw2IPKj2NpXquHPKSlxFPToWSxCMEYynFBOIv9IhTuBxVKmoMTsDK8s3AmaIUhKDPtEXAr+193UXUtykWQgcGRgIDvmIhXgwFpQ2vml6FwlkN3BadEWrUntG4VP/2EYSVHVC1jQ99A2fZI5U5JV9IrVBvw8jq7m/IDCusI5RM+V1kW90hR4S/88q+dEX+aZUmeATDg25OvwL4JcjuuL01rWJTqjQ9cd72oguwuhVd3fjW7lnN6TGBYc6sngBtjpRX5ZVj6GHzrD8oTeSLqM2DOnxJhGlJrL0r/CpjEsBBImEcE6VHie+a6v5ZZevEoUXokXMlZ7/f7j86SZMHzhPe4YlYjtnr5XOqUJ0LruQ4rUnkIZccUabJqr1Fg0aw5QzJptrRpr2sRb/A2aEiJ2tDW5Adq6EP8vj21WochtziBtzlQjU2+L+PfbXTzkfna1MINzQOjPe+uyX9jB4EUBWlT9FQaPqFykqQGIPXDYYapgKKgtOD/qESR+FWUhOBPiBcDCQvPcP08ciHKL0ErgntHFr5EV8ZFioeFcH4+Ojo9OT3e/dwIAMWjhTrYnaSi47nvxOT4+OjYC34SpdffOu9GoCm7GOxdAAP2t7zzoZdj0FqirnJTHfYrVQeA2lKJwE+tRpY/Hx99nBxP9/d22JXWaoX8exDGICwgdszjaOYr/92/A7ftQ+e8wkSL9xm4J0KdDwYCP8bxs2eWnFHCNiX8qrrOi20k2Lawt20wImA+wYnUX8vFJdCk67zcFi97jYFz0XWeiyf/Ed4BhG1hsSMIaQ/PSK3yVqjteiL2r67AiAIIKwt0M/oLsIR82xN5gVGHfAQqZHP4BzWWLXKFRylQKxLmbo25LVYYUgMXRjPmgs2nzgP+4KBJ0a9oBYOhquph3OkA7X5bREUIKnAG/CNtWUXal0Ik+D3UlgznuBVKorMER+E9mKTdffAVXJ4tSILdSDgwUIbKK9CcmPLo0Ddw+PD7593TXyC4wz+2+O/df+9OyeDZjv5tE9QdnCzBJzcLd5my5WvJNcR2UelKoyiRWbWwY8XYWqc2MnuMBFiZFOyudJD6tg72fltkxSL5zmkkYeUHfuW7PPIPjiUIy1kRXYJJ1AcP/NASS4Hs37Gcww9iDOEos6UNjJZmd8DQThc+YBwNnqga8yGL4+wOR8EB4jDXGPZODF8MwFYuJXPaqPoKmAGwSZMv8QcfxxeMCHIjkElKN4aAEsEgCphWYZlnaYBzkCisfzGZbNCduY7SUnm8AIkox96iLDx678XRpceDvVkcuXIEni8f7p24TfqJfz9NfFTXlA0YPH/94tVLIweteCFMKXeDoeKdqBn7ifwtlGWWilIydx3LqN0RWFS46pwTvQBEGBW6Pe+PPn0+OplM9z/t/hfwLCq1nqUGoYXGJXYkZq7c1653kEMhBuOhMpKXA4luLQFVO/68+3ECAQBErW2s3LkB2If9AylL9bLTBbsICq/hi4QdfbXCIsdUpOvmyIJJVJaovlzg6iis+KVcEH9PowQcCFZS9QYcp7Oxp59FqImmxFlK2GapVPkZiVxeooQjanQoX52hQykLWEkHzcxhiV/ABCMS6uMAqdgw8bHUIY5rpAC16xDGZuTEq60PQ/iqbDG7rsfw0d0VURUCTZJFpROgMjMC0LsRe22KZ0HmKUIZNtMn/zJTJ23nULl3RJ6a6UH78YMr6UoJLJyc4/EpBDiiatBafpGUJgcJtf5oIFW4hgUQbLtLhHPrJbNtgvg6H74cHMg6zEbNS1N5m2leZOASlt9WxIo/cZLatjnX4IM8Cihgg78Ur3VzCs5/9W/9nlEj8HCm58AoCre8W78gZUQa3UNtbgMnzFVOS6Yw+L2iqYwsJaUZInZNbyISFljdrsUNCMuBsAvvx/wViVUHRHU8aIYOhBxjoYkduOV1lJANMypQ8pSb2VAJLLri8yIMp2XuzwzrJ49qcnKCqoyTidF8ehn76Y06ZnCzYdKNlnfeRgeEws8rzFcrhspvUG0ArPPoaoGxn69ZqT1TMh//CcQVhA9YIezfz4EJsLbCzgglLuW6/iKAUTyjH2W9+jzqxIOhuiVsoEZ+AwUHBxha9asHAEdGk7NFEdP+uK0LxkgADMAkVyV5gSbQa1BaG3AKcJqxk95IQ75p1vcnIVisqJ40IZol+bdpKKnzsEimerloPl9AiFOqbTcizsdvzKPDf0APB0BzwbcB3q/GS0ltsMzbfuL/nqVxlC7u+5jKR1ZapCB7UYxqcTxYaZSkQSDuwqxyu9qF/4w5Ua/4u2eocy76qKPfVIRqr4AWpFczfprJYg4qHNDBPqwBrFwKh0uEffEBBAhzRWY50ax1whEs0gUGUAqcWqqopnSdxRAGZQAhsDiojr7YrWSRdb2mZG5tW1w2J4x0OY9OflMRXY1QpYQNc+EoWTU3a+Sqgq9RMU6B3C0O0VS9TRa0VE2QYlacNVXVqEeBNenYIDP4lo3SWh8rEbZDy9qc71HRr7mSAQfmN34Pi6wcd76eicHFltMR+EyZhXFHDJbDl+Co+uUsitQ7jFpfXfR7y9cQUKma/i2W9V8L9w6LYpx9xMjX9hy9Bca+nqNXf+w69bK4mJdTRbsmMIcjuoOCbfpdlIfwG/QePSb+TWiWjPjtArjKDxLQi9HVFTAIyVPF/iswmptgYmEsc8EkJaTQpWfRqkJ9q9wFx9AuD1l+EEyrbDoHqC+/M4++1OWjNbtSH7GfShaXdVQ1QBev+uJLystRlXRFkTtYIYZBJgDB76JiAb3rZ0AVzgSCP12/bw/hNMEtbznW4HeckXgy5rcdc/o7c4E0vFOZC8xMrn0j2UhuW6+NRyP2CPwwyVJwd+PMD2q1VhA3R40aMJ4uuSgUFKGPsrd7ujvd2z+evD89Ot6fcHq5XcHzZKTA/l8FxIXw+ofFzg9XrRGygnn0v4fYBEM0BM6agguJwV5zMeluELQluupVG1JZYOBZfSODtkh8OO7Bq1eWcohlPcHE7GTy/nhyygjJIomwv9Lm476tSxTY18IHoWIvapJwxVvBjhoQ2gNlmYaxV/hpkCUe2QM6NbUx4UK5GvVmvcajQnXckV12TE10OtqDh0czWRLeV5IASzO0+sHbWnlUxsIRAC869PY6kShe0CzW42hUPuNMVKJou91SwSxVeE3cxmiFLPKhjaxpPJoFHXWiqJd0welPeH9m9G7d+VFVu4JGjOfIfN7J5Bit1YksIyBda1led5w9EIYMYu8Hl/SNm83nwJcu6TJ6w3FdwwOtc9pqB10HasrXehnadNlljGYi1BbITZs0nWEj6pW2uxE7yVcN9l+2KOXxIG9FAkGlCZkAEAZ9bVM4CWhYdDqLF4B0gaiowHIzrqu1OaZrxd1WKGNdEM6jw70T8Uy8HPR6ss5N6gWYb5qHWKQw09LsanMIBeYAmE5tsOaA14u/1Vv2tFcwBTITTckLY+MhY06ZUiptVWJnKrDBq7On+uvah5WlgSe0deJt7HyeTI5PhJnAHHdUbImVJtdFFwmzFkGIiYdT5aIpX5WIUe/FeWpNKp2U1Rm+v4Luyjo8mh5MdvcQKpWG7rrDR0ouddYQNUPeOqlMi5fEx+hjjm1MZG9fbJ1fOjoJf35pW/UUbMVqotWzeJUxNvMoF+lYJr/BHVaLe0/IWdJgP+6Xhfk5t2VrYr20dhpph6lO4NvO8uDo5NRdgY6U/j3DIO2XkssNFL3LFjHWwrH+R10qas0sVURWa6kTbG7eKLaQ+KrMgWx5+yw651WN//nH85NnHW7k24ZPaV0RWXCGwTA7muiC61QY8tfGDtMDVIOUMYUs1WrsCDTVGKQjBmoFAkZCgmxTp5oz7IsTyrkhBUwGK6l2xdENOF9AFSCWCnsgEAM+AzN8btn7INIVOm9xVlbblGiAIA6sf5ElxqqFJkO7HhbGoIrdmBi31C5r461BaTztsbOloDRZGHNdlnw//qYqMjMKqLLk+zoi/D6H4yYN/q7Z+K/xLSIi9O6ae3H9RmeVYkUq82JnIfXhJlmBHDsDZinVEYKLLFqn4WOfHBweMGaVcfAIeiuBowdvuiYQERviuBnQO+WsnXICOMQzNLZxFnMMc9nL2ZAG86ZqylTXOQbeYMP/sKvDosWAsk0ta9aJ6spDR2yupwSLJHcxuea6cuu6xBIAsQKKlrg3jXwe8Sidy2wiOh8mu6dfjifTRyl7j/WG+4G9w+VMU2aNjsKzM1iQyAHRw5ZcAGuV6Me1O655YK25wDtzlv/z5ej4yyd3sAKDurIaJ8L5UdUywKiyZLg0DqtArv7pUoeFnIpprzjmsp9ryIqZLYajBucqmj/QPmzMTZFRlrs2ze/G4s2g1Sxu6plvlHn6WNIlW/rsPRolmA7erw9c/Su4YtUD1juNYhFG/3l/hW4F2zCdxJT7cCMMG/QXOgFKVYMpYWy0WH2455Z8PoEh58uV3ZWVBpfp1OwKQEGA7ROp783lETK9BlIM/Bzn5P0vk0+7J5isrck91GlNQccCeOUZaIKHMboR/qzCahnTcUZmCaknoXKWcskffhBbq2/q634NruyVaDmqJXuXIDA5yAwER5dxmJRmSZc46w8LH9/z5+E4aCsMbKR/JNF2XQVWr+np0njFYusGUC1tK+dWQ8F2BrdklGDPhl/MIQnRN0UJUe+xMY1EV5Hg2dhmMETXWfJa//jHloMGegUsJk0uf5C+tSSQWqGhsOsDJAjqQbrIqWHiBL0RHSjOlFqleTANR58b/czv300UtKjJ9NYVNU2bOrzjme2Cihn1qxZVY1+QtGzsZXlldu3W1TEHv9dJd9lHii8pa4Kp5CiNKJ9Uv50F9YO+xsL6ADZHWiZRVQOOi8zDCpwW2fNs62xMvQz9ongIOQ0fPEdlUf7P1ru0SnOiWZXtPyQxphlafarrgxQF2kVWrBJtWFLRp707Zg1EnxWYudC4uSxHrEYZjful51gmMmN2lfPCQ8aPfTFJY/Al2RlWtxWOZIyK74CRg8WMXMMAjA2qJo4hQc1jswK7lOU1WMdQNn7DoBQ1IJ4C8gz2Mqny7XpSUPZUDqz7eTm9KrK7ebneGr6ekMDR9JCgvZuJTg6KMwaOFC71i7UWkGqmXkPHoCydJbdycdIcTXcS+iVWo6gYUfe/oxV8rY0g1RYxcmawsP9bBfbUKd76/nH/4GCj+mztmc9CI5faA357/cIwvIglWa4Yr0nU08ro99CY5YkRmOtPOuiXByZ5RU7irsu5cDGUlSrV5uBjVF9Nwl5ceRVpJsAjkimcmpqGOogjEM3xm9e64dWs7tbFUB71kqP/76A+5gXJP2qSs636OK/492rJrcSWqUWVX2CkMloKdGN9l3s6RGthI21JycgGtNLtpWqwK82C0fChrwo1OPavG4D6CsK9BsWEo4kOujMGOsbtEjh8QQdBJmIm8xPkp7Sh3lDmh9Ose2UNJFSIhyWmfIyyq0025VeNWG8twuM51O5iaVdHVvT0Ig6Nqh0CUg8yL0vdTnX/ro4STaPfnCjjySEm0bn/tQ4paTF6JfdsrEgpWlYTZtIWabbuaGAXjV6u1XAu6UI/FVX4PVi0cubnIQOhSljYQ989+7pzsdXb6Z757u/wo7sjev/s9rd6nn0+tHfE0qYGefhln4/sbWFzAzw+PrdXHsZDuV+iDioDsd1T9JOI/Ghv3LqDbaKe/dRen88Tl+f2Ij+3sSliW5zbZRiW+HTmLEfYNrwtVhf0HpHDD0tqjS9X+BIh4MH464L8eAMELrxp/M/OdmYQ5sU7Fxeed4UNrGfn5/aFd37+1LvqaGob3MkQqrh8vUcVohjn/cGXE7ABAgFXjLyDbeZykJb/5WjHvQZzVV0/wEtUv9egrnXxrD7CP27Ewcyjrx5i7D/A20tvVFAmL2SwxIM31Pl6jrWgjqHa6SLTrxkYYT+mNrpLbOwxcjUwZjRQN3MVU7b1ToPtdJdw6X1VrMaeGV3hEufqaoWXdzYbP6/XijeZct53HRebs93tYifl6jdXLpt3L7RrhP6vclEeQixC1rnqP7DVm6BuW5eo3a7HMF9nQEIiJtEvZYHR8e+UVbCHTdVtr/JRcB95QVeH2QKQtm/H0I1igam8uEmweRnlT0X3BmmWjRZYaz3D3epa3dzPXWc819qfb1JMlFmrWqE4Xl/sZQoyMj4Z5x3R4fL1BSbGou/VV5A1tc3egSCAVUpLkVE+iym4YG+7V+TYCh9nlrfPUY7xdoNLc/Hlyu4ZPXt4w0QtEKVWB2VuOOhv4Z9XI/77Bv72KI/Ujei+tJzQk73w8tGjDngjFUy3KuBLFt+GWEoAJSOHoqqBc0uvQCsiVegMqYkmJUtt3ARpskbr3tiiVDfoGt2Vfqu7EjNr1N4gOstl/4RmrFb6TpZUcsqX4RXXb+kjI56py3eAeuc41J5Hd/jjq14H8W9c7Hs27vTFZ1BGECY9YH4DNXASJlnxsCMWJZ59mfjUsQxA5JTXFqQxipocmDTrd+o7I7WccB8KEnCRowrnTXdc2ee6ks2pEr9GNEyQl4JTPZqVWu+JoSRdAZw8nFVIWSSixP09CsdqJeDNL8Bb7ymjoj5+pkX6h3AOQG11964Wrp7kvxFy3tZnH3tlkOG2FqkEeasnRR4Y4ku+VYaAewAvzyg2Zlhlw40c0iPGxofOBAJlkL/uAA6mZ1zbwXpV6qJqB9WIYDGy6lKS3lByoMpuGuTjq3rjDT3xuANe52xe3WIz5c9iNDuNOy5b+gUno+oBWy6EmYvcfCGT6vrNPITjLsL6BVhWN4jQzwTw1SyZsqyXMXOtzbsXBiwgtCH9BZNV1Bs0U7vGPmqKisR7ikjO8vPx0d6X9+CH8K1Q1+EvK2MyZ8R7knwjeRJyBdBJ6jSkLeAPtrzXgQkMZ0uM/wNi3q1P5PH3DEgc5rDuo4Kqv+UqyqMrYIgr9ia6HEYNdwiMFWg23qh5AQVG0HfxTAxXZCfldbm69W+RRrLnRN/r20vEy+fPmffLKsD/2gVmZ9j4B/Kvkazpy5ykePtWdCZHHzrW2RdY9cLanQOlxrLhUg6y/tdPq3Lcug6tv56d8I8L6zjE24m0BEoH3ou1JvfhDO+IjV26w1BeRubN9vYNP+uUKxs44yScjYeDBBj8bJ/xvCBIwuDnh3GyiKvIBZEu+hUqtMoCLP4+PRoYfYMo69Sz8I7V0XzTl5ooTAAYON5MADlhE+2kohvX+sSCldLAL4IjTlNIl/WZlA9rkt5GRZYmYKM/YHXKJbTD+u3fIVOTG/qByUeoV9bodcyeXfkJ1Xf5ISvGVBfbRJTPRbiZLmY7958CWt6J4a6yPoVcGq6lHUPQ4KJOzwqM6FCLQ0RHGq2ATxTWkfbFQO8yyvF5+OZ1f/i6P+gPvdFLfB+Ecx/4zpVuhpuDZJYYby3tS9DIzTmj197oBc7ClBR8Gr1aXaz+PpdiAvGvSe2fZkHzPuafklfjisVmgVWM68d3/kP5h0wLNFm7kmTsuX5tqSoeXOXq1l3grUFr/z2HuvT3/34XFUfASwAA
runcmd:
- kafka-node units
