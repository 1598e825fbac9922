#cloud-config
# kafka-cloud-init: broker 1 of dev, kafka-1.example.com, launch c28c5222
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      zookeeper:
        image: confluentinc/cp-zookeeper:5.3.1
        container_name: zookeeper
        environment:
          ZOOKEEPER_CLIENT_PORT: 2181
          ZOOKEEPER_TICK_TIME: 2000
          ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: 24
          KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        user: '12345:0'
        ports: ['127.0.0.1:2181:2181']
        volumes:
        - /data/zk-data:/var/lib/zookeeper/data
        - /data/zk-txn-logs:/var/lib/zookeeper/log
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:5.3.1
        container_name: broker
        depends_on: [zookeeper]
        environment:
          KAFKA_BROKER_ID: 1
          KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
          # Clients use PLAINTEXT.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.com:29092,PLAINTEXT_HOST://localhost:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 1
          KAFKA_MIN_INSYNC_REPLICAS: 1
          KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
          KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
          KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: 'false'
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_REPLICA_LAG_TIME_MAX_MS: 30000
          KAFKA_ZOOKEEPER_SESSION_TIMEOUT_MS: 18000
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        networks: {default: {aliases: [kafka-1.example.com]}}
        user: '12345:0'
        ports: ['29092:29092', '127.0.0.1:9092:9092']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
      schema-registry:
        image: confluentinc/cp-schema-registry:5.3.1
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: schema-registry
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:5.3.1
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-1.example.com
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
          KAFKA_REST_PRODUCER_ACKS: all
        ports: ['8082:8082']
        restart: unless-stopped
      ksql-server:
        image: confluentinc/cp-ksql-server:5.3.1
        container_name: ksql-server
        depends_on: [broker]
        environment:
          KSQL_LISTENERS: http://0.0.0.0:8088
          KSQL_BOOTSTRAP_SERVERS: broker:29092
          KSQL_KSQL_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KSQL_HEAP_OPTS: -Xmx1024m -XX:+ExitOnOutOfMemoryError
          KSQL_KSQL_STREAMS_ACKS: all
        ports: ['8088:8088']
        restart: unless-stopped
      kafka-manager:
        image: hlebalbau/kafka-manager:2.0.0.2
        container_name: kafka-manager
        command: -Dpidfile.path=/dev/null
        environment:
          ZK_HOSTS: zookeeper:2181
          APPLICATION_SECRET: ${APPLICATION_SECRET}
          KAFKA_MANAGER_AUTH_ENABLED: 'true'
          KAFKA_MANAGER_PASSWORD: ${KAFKA_MANAGER_PASSWORD}
          JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['9000:9000']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='dev'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    PRODUCER_OPTION='--broker-list'
    STEPS='packages disk mount directories secrets start verify services kafka-manager checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='4fad887c-79c6-f10e-dfa6-0c73c637c38e'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='12345:12345'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data'
    SECRETS='APPLICATION_SECRET KAFKA_MANAGER_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
    REPOSITORY='https://github.com/confluentinc/examples'
    COMMIT='22c78d174b0974e79910890866965fffd55caa52'
    DIRECTORY='cp-all-in-one'
    NAME='kafka-1.example.com'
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
  content: H4sIAAAAAAACA507aVvbSNLf9Ss6Wm9sk8iynYQEEmeWAWeHDWAeQ2bfXSB+hNUGDbpGkjkC3t/+1tEttWUnM7sfwFarj6rququcF15WTKKbWd5qi0frNgnnkZzkMgu8UNiNni0+wsfh508nk8Od8efh2BZPT6LI5tLKH+KptbCMdwNXFlP3xpvdeE6c+NKdJVnkFUUQX1l3Xk7HTIK4kFk2Twvp05FhMoWj+ESLPwaN1iogbTw4k8U8i62rTKbC+T2/hzc8xa5D+fy5OIOxViY9f3It7xmZXn9T9Nq2GIhuT1wA9Po1gZL4wtmJhVPc94TzG6zo28I5gs9XNi9HzIXji6ZowtpZEPuTy4fJfB6YqPhBfpNb9B8QuQxvAth2Klxf3rrxPAxhf/Hly/7ewG48/jo6+HI4nOAjUCyWCzgwETAzmEpC+Ew0fgJo++ICn+R9UFjBTLRajdbdVDh34sOHDwAaHQYU+gjItd+L4lrG1swLgHC5vJWZBkpce7cS3ga5uMySG5k1c4KkI/Zk4U2vcaGYJumD8GIfaH2ZJMW2aLTCHLAAvONEHO0cDl+eDMf7OweCjwWi3HvZVd62gSCWnF4nJUAGjWIvkjUaISJI/jCIYXMJqx73hr/u7w7d3Hfvb/2FrTBRlw67Az/RUhHEip63kdyIe++Fn+B2dONMPTpRQWLTjZf7/4WWAqkv1AEG0LZxmg8Xoh5FD3AxNiZU8HAR+M60yOBSL0sWQcLDhfe6/dfweA0o4uOrfsU+511goScxnRf46ApnJl4tH5DXifVD1NegzNCHOU8Gcv5kLUT/Y8WGy7LOx1X3rK5YocTylogmrDnrOlueM7vYQBGYXsvpzYRue4J36V2G9WvOGWwUklIoyoNS5ijh7Iv+m62X/W6/vYQpM5K+3me0y2BJqAlZJG5vUwmM3cBZ6sYNAXNdx7x0lo8Gn5SLeazhJ+aPvAdxWZcVplhHjGXqBZlAOFlugqJjlxyjlEruRWm4dI+5nBZJBvvB4436sNQgaQp4htsRjnMli/zbitbjdTCzpXdyAfF22/J9EcwGdFeX+aC3+RmEeB4Xgze9vsgLr5jnA1QuxlarK/KbIMWtFXCO2Hzdbn9nNd4QzcMret3d2hTvelt9UBS5/F10RbWLKwAE2MbcFzRUm5l2PQx2g6baCofe9zBgUgf5RPFxhNOVTaHvaQKmBqwEWobRl6PTyiagUorwHTA6ckY5o73KNVotX5TcPgtCkJqHvJARHQaMqTcsTzLkDE99JkAQ171c4kXUvri54M2FVwheAno7FzhH+sh8qJaZ3xbIWTeM+oTwZfRvfGBPJy2PtM6Eg/wEggcWzkSXzIoSBT5rmsSgweKcQMlFEpNVyOBMksqOOEzIiMgIYJheg3nPxIugwk67Bwtr/OVo4Gbz2PAIrJPTndPhyaAB71xAMs0txGYC8AfhBO+UECDXgqkwLUCZwlqHGS5Hf0XwhgBTZMl7ORVbHwXtCIfFMuuQYOG10BInFlvakkTCyWaiwVBYMsylxZO2kJxF5qWiiUZW9JridDg+tAgwAftOCFpi3DyUoA5fdfEI7YmIr0laBEkMYq52d4lbknmhzuZVW11DTxDqSTzVSGt88yJJRUU0B+d9H1GNgLm+IhJusLJXjQ4leqi79HdTccGzFsNuxV16OaoDmoIK++R0eHxCZOqIujuI/zoyvkXCgeCmMvbBNUQfDlbbLCj6fD2qqcen91DgS0rrhcByl6Bzb+pGu8GrWE2o0wgtkKfJXZL5sAPBq9w7AuARQcNdFBlhUA/gpPdiwfuVzFo5o00ca9KmxAEwnedqiOuHP46OT/dHRzsHEwLDWTAgxjUs3YJXyAGrAQEuNFAdRXRQncYu0DN2pvBdzcVBrkGCf9SvkWCwZv9oAkx1BA78g0Q91VX06H983kOnRer9gOGubHNHhXG1YeU9EYRgUdgdAg/K3AN2zQGLZu5+rfhjW7hus62Yw7jknskEcqDfGO4mvQBPlc60DXDgLPCBkZ0aPaVBy2mmaxcGebGW7b/H3ERporOmPrNizaXEwe1G60N9Xtt0F+R9mgCj/TI6HIK+REW7N/x5f+do8mk8OjodHu2h7aOwyZsWASjfg93JzsHBYBfRI3j5NJOSjQ0gw/M+euCAtUIKRe1vtsUKDl5pTqTXZ2AakUpoAmFxoy/sDXFxwQwM9qDwwlCZ1+IhlbSVeG46lCwWEoyhmufLaehlUjifdChpTo7AyvDJojFEKwxBmWmPgFvZ/7oLimuRz/0EDI4CBHzHSLztdkkbWlMvl6Lx2HMWcEukVdui1K3i/XsMKzmiqhkbegfKtk0qd0K6koZQbcDgdXI34QcU1j7KJ7wukiRsk6LCb/jmb9t9fjVNojQBYMC3J1+BfRPkdtxfmVaZ5XrEA667nhd+chfD0J1XTK/VmjYTGPbcaAvgxlBrRR6UuYfBd/lCeyLPRHUHzPkTIsyS1Nrz3LsCJjEsBBLmCUF6UvieOc5veRJfPCmUnghXctY7nc5T45FkwXWF+7RgViO22nytdMozUeq5JitSdQl50xRpsmrvUGDRrDV6ZNJsZdPeVSK+xNugIRVqPbskP1CjvMQf21OrdhnqiBMYTYFqbPLR6YnlfaHC4I44TdggbBMr1mmHx5vXRxDcXZM3x+4CqQ3Srei3LHmI2mVS+oCUEQcdpjoK/NyCP1SpeBVFEEnwLsSbroKFVzheGjgQ8+egI8HZI3ufo2PjIP1lJho/j0anJ6fjneOlcFA8WaiRnWEsmq7zUQzH49HY9d+L3O1snLcC0JstDP0ugB07G+55z00xhM1RczlxmQTQig8AtZVKga+lUnn8eTz6PBxP9ve22bEulQx5+yCavswgkkzDYOppb967AyfuU/O8wLSLewx3EKAFAHOBL8PwxQtLrcjhmBy+Fa3Gm5dIsJfCfmmDSQFjCi5l+TafXwJNWo3Nl2KzvTRxJlqN1+LZf4R7AEGczLYFIe3iHeldPgh9XFuE3tUVmFQAYWGBpkbvAbZQo22RZhiDqEegQjKDf6i/bJFqPHKBOpIwdyrMbbHAABt4MpgyF6y/dZ7wBxdNan9BOxgMVRQPg2YTaPf7PMgkKMQp8I+ybAXpYgqY4HuvtGu4xilQLhuP4DbsgoHa2QfPweHVguTZCUQDJqrAeQF6FBMgTXoH7h++P945/QVCPfywxT92ft2ZkPmzG+V3m6Bu4mIFPjldeMqE7WBNyiHSC3JHmUiFzKKGHavJ2j6VydljJMDmxGCFlbvUwbO9/GbyLQF0ZKp2MREu35T303sjLj0T71cflLAV09Ql+l8neeE2/j0CgRgeg0zsHuwPj04nx6Px6XtBYpRntxmoVlAdwBLiw/NXzeUMjo5IZZzLSGde2H3Srl4FGd4lWNrWEiZt8QwE8xC0GIrhko34d5J85pWKHOAAeeL3eZLNIxV8kj40Kct8RWmoNJwDz+cDd55njK8bBpcuT3anYeCoGXiDfH134jbqRN79JPJQPVP033397s3bTSPnrG9bxpSrwdDwTlSs+0x9F9oSK1WoUKtiF306AosqVctVVG4AEUWBbs7u6PB4dDKc7B/u/B24EtVWW9/+FC0ybrGtMHPUuXZ1gpoKMRdPVcRTE4luNRHUJ/6883kIDj9EqXWsnJkB2Kf9AyUt1baTObsEFT9G7NjrHeYpph4dJ0XdHwV5jtziOACHLHhQbYjfJ0EEDgOroeoAjsvZuNPXTJZE0wKr+HC93Ol8jEIuzVGGETW6lK+NXoNSFLBTGSQzh0VeBguMyKeDE5TqwkTHYxnSOEbKr3QVZGhGSrzb6jSEr0jm0+tqDl/dXRYUEmgSzYsy4akyIQC9E7CXpnkWZfcjx3VmuuRvZqqk7gxqSSbyVEwP+o0fHEVXSljh4hSvTyPAKmCJ1uqNojQ5RKjX+12lpEtYAMG6e6RkfWmQ2TZCfOEWRsfHw73Jp9F4cnK8sztcq2FpAz5skmYJOIJ56S7jO33G8hTj0tPAp2gMPikYa6UUef/m3XptowDg4kq3AbMolnJvvYw0D5lL1/cKz4Zrn+mElcpP8Lgm4E1A/A972JUEAa04lnVgfMBvEf9KH1chnen9EwoMa0k/38mvg4gMj1FEUhe3nNBUIKE3PcuknOSpNzVMVuPTl4ODyeHw5AS1k74r8I1h2k0ptLxxGcUJLy0wyay5Ir1B2QfoZsHVHAM2r+SH+krFQfzhiyvw+bGs17mfgZXAggj7DJRtVPt6cx9m8YpOkLQrOlfZAkP/KthAF/wOWgouRlrV0AOAo0LA6TwL6Xw81gGLIgAGuPyrnJw1E+gVKK01OPm4zDipPKiEfN2qHy9CsFjbPFuGaBql36ehos7DPJqU2wWz2RziklwfuxZxvn5jHV0+PBNoDniGIGHF4FFRG8zrSy/yviVxGMTz+w7m3yfBDLxwkKkgRN026C5KlJRWJ+7CVHC9RIX/Bpxd1xzdNnQyV2r01a+rHNV3QDPQrlg9TlQFBj0SUKQe7AGsnIsG1/U64hOIDCZ4zBqgWaCEK5jHc4xzNDiVHFEh6DoJIVpJAEJgcVAJHbFTqMroaiHIPNq2uNZNGJU1OLr5dZVvPUPn/9eshatk/bpc2NZl9xIV4xbIZ+JIShfJVBVKF/IotMRVE11CehJYSA4NMjd6y/WwDpYP7AZta3OSRgep5k4GHJiU+CazJB80v56J7sVGoynwmdIBg6boPvY2F00g3zQI9BgGl28vOu3HdxD36EL8Ldbi3wnnDitZnDLEANV2G+URGKK6jXL3p1aj2hY3c1MqQ1cE5qihbHtgw3wXpBK+g96jx8i7kWadh0fnwFWeH4FeDK6ugEFIngp2QoHRnAjj/4FK4JKUkApX7kGtdPS9GhVcQ72mY3m+PymSyQygvvzBOnpT1XxWLEl1xV6sWFwVP/WEsuLUEV9i3o5KmwsKsMHuMAwqawfOE2X4aayTAFU4fQdOcTVen8LR/C0fOSjBbzb6GIrQaNNc/tHcIJZ3OsGA6cSVdyQb0W1t2Hg0Agjfk1ESg88aJp5fqbWMuDlYKtzi7ZLrQZEN+h57O6c7k7398XD3dDTeH3JOuF52c5W7z05cAcSFaPCv8+2/XtVmqLLj6J9H2LlCNATOmoAfCHdU20w5GARtjv52UYdUVQV4VcdIe80jiP1E9+1bS3u1qghgYnYy3B0PTxkhVdkQ9lc6fNCxy7oCNqPwRegAijobHPFBsAMGhHZBWcYydDMv9pPIJXtAt6YPJlwopaJHVgszkSw81MR4IvvdmEFoNks3HB7NnAam7JgAj2Z89Fd3Y+FS7QlnALzoldurRCKnv2SxNoeU6hlXohJF2+3kGmalwiviLs3WyCIf2siaxqNZhdE3inqprBL9CX/PDMHN0KyhEm0nwzHapxN9AITDweyBTuA8p5ls1F50qwVcMDraOxEfB2KrW2spMkwhKBCfUyUyT5OY/HL0LTqY6jseDscnL3ZR8cFyILcHcdtvIFvFA+bBMMHK2QQyN2lngWLCerL0k9U5XC7hROqbmghwUrkmAzkzNPg4KTiVwJBgx6LczHbRlf9hxPgjigJEdBQyk4pj2IMmw8BgtZeFi+ZrKhu8Xtva1pmCEgq4qpiDM0YJzqTahprHmekJguHFQRKX41jBI9OuSfBiYDMYotV45L3+8hewz+dxcwFUVrzLL5SAKgLpHZZ6BsApCJkDCIJqUpkdKmHiMKhKJiiXpGzoWL4Yg/C6Imq+/6FyrlGT6V2lxDRtKpHilfWkn8lmrCAiLwbIOdVFvkhMFczPO58+74B/dgQSOZ4c75yc/HM03sPMl8wG4DAE8TYmy9dqmyeLwhgnP5lFAiJM5zPo0DI9uL3V7XbdaTgHIMBXO7ccClQdWCLjKdYe7G83v8BEZEIzIbkEL2ehUW3++/Pkl9HJ6QmoYdjLV4mWxu7BF9C24+e06ldOmA36nX6n+xxMzBwl9jhLimSahKBWQTd8Ge+f/mtyPB6djnZHB87xwc7+0enw/04Xz9MkDHeTOAe3I8sHGEEijqp/bCiae0DUZ09eiM7lA/YzAuxNTWXdMWHcLixMBi4ELWYTSZW8aeD7KpxUbQ04SP4ABklBHJCnVI1O/eqh7KpkxQOHI8dGsKRkD9xkBh7EtW7BsUs/o9qGvqF8TlGe8cFtaP/gX3Z5Si1zJJaThp2HKEQDWmubWJ2kKVDPAWJeY82Wmj7109Eeig73kJobDZa3Zfu0kuXRTTxUNXNAAh0yVZZpoLSDh9I1A9nviGEcQjBGDURlP91IZaRwDDSIP58C87wUvgxlIZVH6oKJwbrGS2rPy6+TDDiaW5NgUoyFFLwYZCOsr+mE46oHrKr+XQuC5slVltzN8tXmpVXri7PpAYSKsvopsHAITAqy21zdQOn3ao8y48FqUZGNI0Rs542kl2PqhSLvqkMLLfC70gBTggworcDCDiVlIbmXqfb+8/7BwVq7VTsznUojcGgDC757Yxh9xBKzuk6IjXzVsjz4Jo1VLuivdvuw1HPqwhT7qEVcOpkJB0TVUbbM5jJuv2qexW4R1Sw7FV1nS/UqVNQ0NEQYgLQOtt6VLRmr+chSANTcTQTphwQY8Lbtts5KlkStWx52pdfkQE2TpDPK2vSvWiMNIPerqHwuVxZEzeUz/G7yptecrUwBpTEdZWmN4kPZprrEi/+9Ta3a3+5LgFahWUYNq54GakZ/I1yuIBKT7eWaCUO4Avt3E89wW1XPhoGQcnCR8POUzFLpEVHIYKkJ2JtsOMRtlUmENVSGsUpPUiWpyk0aNKvyt0gJqFDDl/k0Cy4l95fYDbW5veRULa9Uqf8eBobciFHyMBnzCQ2pQ5d2pLCDtYEZiCDpVh05LO+U29U6nxRh6KsmC4+DLcunXioZCJ2WQVeodfZ1+2Kjvd0685xv8KW1Ldo/tTobbdc+79nb4tGmTi34Zp/37ZfC5k4sfHxtL1xsKEi9HFVN7ouXbU1Ahcgre+3RTexQcO3n9up6Xvh4bs/TcxsbR16KczuXMsens8ZjH/tXXorFBY0jcvjikXq08gUOIgQ8Gb9dUJuJAULlChL+Z2fb07jIwu2LC9e9wt6Js/Nz+8I9P3/uXjWpw99gBaN1S4VTa/ojIFLS/plAyDUrb2PDk5pU6oTH/rZzDWapuH6AQVSz16CWy4xQdYd/XCLCYpynH0JMqmMf7ZYO/FRrIMs/OELNr+eY4GgaKpxaan9LwNh6IRV4L7HkZPTNwJx+V/9GRHNlXQst8V3ZoQJet+Y1dsqomVic6yY/8LfXGzm3XYtpmXLuDx0Ukp7VDB7lBtan45a7AEsXCAMM7Yo8SMysVRWQP7DJ66Berf3UCskMM0YSlAo3gpbORhljT1gVuxyjLDuUT4J7mDL6EQvbA9L99TjdNtNTpvbi8vVya8GfyiAYpHms9TlYZdOLlqdaK5NY301UZa1Wmm9u4uQuBuGudErD7Yi9RMNGZijJhMqDCq9spmU8Om71c5iS3mZK3PczrHhqQqpnMQFn60PrilxY4eHK/PY1SjJ22jllILiw20Y9Gbsd9QZBbDVR6nrdzgZ+vO3z5xZ8ti3q+AjotztqQVt1YqlHl/qvjHQedfjBmyS8BWVTJKBm1FRUNnBz8RUoRqQK3SLVhmKy2UZX4jJz1HqY57nu5l6q/Hu1yj/cLmftRfPxsXNCKxaLsj9YqTnt2/COq78YQ1Y8043ggHpzLEsfpNV79bbdNBpfeNaLQbMjIN69hBjpAVNIqIMjGSXZw7aAmB7uPo+wipfhb7tS5ApPkM7IKnJgi2ynWfUvVpLC5RUk4DxFJc6HbjuqB2OhGicUfkuhMEGeC4ixg+lDyUq1cWIoRVcAJ5XTAimLRFS476JwLBYCRjB3sEtJK/3ymDbpHME9ALV1H3glXG3Ff33kvI1jD0tAyHAb81iBvNFWQg8M8SXdyCXg7sPgGQXGDKuqI6kpbWJsfGgOIUoG+Wt14WLaRgtpnIgkdlC5g3JEsBhZ3SBbHqg4UDfnGuTjtvHBmkY5PAF/WrDcRsyGypuGaHiWOiw3ygHO91UTNhwIKOepOZAB+rB9OTKTcN2ZrAbAtjp+gL4mgK9XqcRotY2hsJ6WO/8MWEBoJX1i9qU6gBoZHQimp7iBcY5eomPutiZS4/F4PNr7sgueCP9CwWnwm4WxmLNSbUW+vroJtQPoJH0byhrwC1t1FWL2orEhBv8BMW9VN/JUdaY9aag6G46mPDoDhrhiyd3h4Kq3TWAsQLPxQcvtjzCD3osXorcgS6lat6uK9jwOVCml7DHfi8Tm69fM+3nh4y8vMTXD5t9Xn0ampqPSvuLDB9Ecjj41rbMvsOuFtTMDSg1UH4GaZP3Ti4t8UPtpTvn27IS/XFhjiZ3ytAVKB/5Gwxreyyn2Kw8c6q/LLwPzV1b1bnPrlOv9uOJETge9bgQMfrbPeF4QJNL/+WEQzcMicDBv2SlQoRUWYPG/02MJo+8QZZV6Fnb4jmbr3lREYQLAxMF6AqgF62inFN2g0ifW/lWcZPJk/+/H+8fDQZxYsHXse5k/4gyF8mJfKIH5X6iyfPkd32QbVCMr5BmzK5cforbOPyXZgJqX1tHgOJPryWC2If0poFV7JtdGOxRklXA92iFECQ6qcCAWxESotCGGIwWWwSsK5EjZYmh3GaT43Nt61+m963Q7Pbe/ieO+nHnAZo7yKpwUBDHHCOvRvgQFvLym/87tv8FVmGuCV/23i4vF/86UmBn874T0T3Oc2fz/p8TT6PZbL5+aT73wznvI/wxLrnTHGmeudtAW2YOjPduql6k2aeWnhFXP4v8Dko7jiztCAAA=
runcmd:
- kafka-node units
