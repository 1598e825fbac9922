#cloud-config
# kafka-cloud-init: broker 1 of kraft-dev, kafka-1.example.com, launch 2c772d9a
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-1.example.com]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: EyWR5AdOMeRACsMnCcRI7w
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1.example.com:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.com:29092,PLAINTEXT_HOST://kafka-1.example.com:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 1
          KAFKA_MIN_INSYNC_REPLICAS: 1
          KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
          KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
          KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 1
          KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        ports: ['29092:29092', '9092:9092']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: schema-registry
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:8.3.0
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-1.example.com
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
        restart: unless-stopped
      kafka-ui:
        image: ghcr.io/kafbat/kafka-ui:v1.5.0
        container_name: kafka-ui
        depends_on: [broker]
        environment:
          KAFKA_CLUSTERS_0_NAME: kraft-dev
          KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: broker:29092
          KAFKA_CLUSTERS_0_SCHEMAREGISTRY: http://schema-registry:8081
          AUTH_TYPE: LOGIN_FORM
          SPRING_SECURITY_USER_NAME: admin
          SPRING_SECURITY_USER_PASSWORD: ${KAFKA_UI_PASSWORD}
          JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8080:8080']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='kraft-dev'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories secrets start verify services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='5b31f644-d319-8a33-91fc-8edcdb9885c5'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='kafka-data'
    SECRETS='KAFKA_UI_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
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
  content: H4sIAAAAAAACA507a1fbSLLf9Ss6Gm1sE2TZTkICE2eWAWeXHQIcILPnHiA+wmqDBr1GknmM8f72W49uqS07mdn9kFhq9aOqut5VFKWfl+P4blq0O2Ju3afRLJbjQuahHwnb6dviI/x8/uXT2fjz7ukvo1NbPD+LMp9Jq3hKJtbCMr4NPVlOvDt/eue7SRpIb5rmsV+WYXJjPfgFHTMOk1Lm+SwrZUBHRukEjuITLf4ZOu1VQDp4cC7LWZ5YN7nMhPt78QhfeIrdhPLlS3EBY+1c+sH4Vj4yMv3Bluh3bDEUvb64Auj1ZwIlDYS7mwi3fOwL9zdYMbCFewS/r21ejpgLNxAt0YK10zAJxtdP49ksNFEJwuKusOh/QOQ6ugth24nwAnnvJbMogv3Fly8H+0Pbmf96fPjl82iMr0CxRC7gwFTAzHAiCeEL4fwE0A7EFb7Jx7C0wqlot532w0S4D+LDhw8AGh0GFPoIyHV+FOWtTKypHwLhCnkvcw2UuPXvJXwNC3Gdp3cybxUESVfsy9Kf3OJCMUmzJ+EnAdD6Ok3LHeG0owKwALyTVBztfh5tno1OD3YPBR8LRHn085uiYwNBLDm5TSuADBolfiwbNEJEkPxRmMDmElbN90e/HuyNvCLwHu+Dha0wUZcOuwM/0VIRJoqe97HcSPo/iiDF7ejGmXp0ooLEphuv9v+BlgKpr9QBBtC2cVoAF6JeRR9wMTYmVPBwEQbupMzhUq8rFkHCw4X3e4M38HoLKOLr60HNPpc9YKFnMZmV+OoJdypeLx9QNIn1XdTXoMzQRwVPBnL+ZC3E4GPNhsuyzsfV96yuWKHE8paKFqy56Lnbvju92kARmNzKyd2YbnuMd+lfR81rLhhsFJJKKKqDMuYo4R6IwdvtzUFv0FnClBlJX+8L2mW4JNSELBK3v6UExnZwlrpxQ8A8zzUvneXD4ZMKMUs0/MT8sf8krpuywhTrilOZ+WEuEE6Wm7Ds2hXHKKVS+HEWLd1jISdlmsN+8Hqnfiw1SJoC3uF2hOveyLL4Y0Xr8TqY2dY7eYB4p2MFgQinQ7qr62LY3/oFhHiWlMO3/YEoSr+cFUNULsZWqyuKuzDDrRVwrth60+l8YzXeEM3DK3rT294S7/vbA1AUhfxd9ES9iycABNjG3Bc0VIeZdj0MtkNTbYVD/1sYMKnDYqz4OMbpyqbQc5aCqQErgZbh+MvReW0TUCnF+A0YHTmjmtFZ5Rqtlq8qbp+GEUjNU1HKmA4DxtQbVicZcoanvhAgiOs+LvEial/cXPDmwi8FLwG9XQicIwNkPlTLzG8L5Kw7Rn1M+DL6dwGwp5tVR1oXwkV+AsEDC2eiS2ZFiQKfNUkT0GBJQaAUIk3IKuRwJkllV3xOyYjIGGCY3IJ5z8WrsMZOuwcL6/TL0dDLZ4nhEVhn57vno7OhA988QDIrLMRmDPCH0RjvlBAg14KpMClBmcJalxmuQH9F8IYAU2zJRzkR2x8F7QiHJTLvkmDhtdASNxHb2pLEws2nwmEoLBkV0uJJ20jOMvcz0UIjK/otcT46/WwRYAL2HRO0xLhFJEEdvu7hEdoTEV/TrAzTBMRc7e4Rt6SzUp3Nq7Z7hp4g1NNkopHW+BZlmomaaC7O+zaiGgFzfU0k3GBlrwYdKvRQd+lnU3HBuxbDXs1dejmqA5qCCvvsfHRyRmTqiqY7iP91ZXKPhAPBzWQSgGuIPhystllQ9Pl6VFOPT++jwFeU1guB5a5B5941jbbDq1hNqNMILZCn8UOaB7ADwavcOwJgjqDhLoqMMKgHcNKPYsH7VcxaO6MtHGvRpsQBMJ3naoibh8+PT84Pjo92D8cEhrtgQIxrWLoFv5RDVgMCXGigOorosD6NXaAX7Ezht4aLg1yDBP+oPyPBYM3B0RiY6ggc+CeJeqqn6DH4+LKPTovU+wHD3djmjgrjesPaeyIIwaKwOwQelLkH7FoAFq3C+1rzx47wvFZHMYdxyX2TCeRQfzHcTfoAniqdaRvgwFngAyM7OX2lQatppmsXhUW5lu2/xdxEaaKzpj6zYsOlxMEdp/2hOa9jugvyMUuB0f55/HkE+hIV7f7o54Pdo/Gn0+Oj89HRPto+Cpv8SRmC8j3cG+8eHg73ED2Cl08zKelsABleDtADB6wVUihqf7ctVnDwSXMifb4A04hUQhMIi52BsDfE1RUzMNiD0o8iZV7Lp0zSVuKl6VCyWEgwhmpeICeRn0vhftKhpDk5BivDJwtnhFYYgjLTHgG3sv/1EJa3opgFKRgcBQj4jrF41+uRNrQmfiGFM++7C7gl0qodUelW8eOPGFZyRNUwNvQNlG2HVO6YdCUNodqAwdv0YcwvKKwDlE/4XKZp1CFFhU/45e87A/40SeMsBWDAtydfgX0T5HbcX5lWmRd6xAeuu52VQfqQwNCDX05u1ZoOExj23OgI4MZIa0UelIWPwXf1QXsiL0R9B8z5YyLMktTas8K/ASYxLAQS5hlBelb4Xrjub0WaXD0rlJ4JV3LWu93uszMnWfA84T0vmNWIrbbeKJ3yQlR6rsWKVF1C0TJFmqzaexRYNGtOn0yarWza+1rEl3gbNKRCrW9X5AdqVJf4fXtqNS5DHXEGoxlQjU0+Oj2JfCxVGNwV5ykbhB1ixSbt8Hjz+giCh1vy5thdILVBuhX9liUPUbtMSh+QMuKgw1RHYVBY8A9VKl5FGcYSvAvxtqdg4RWun4UuxPwF6Ehw9sjeF+jYuEh/mQvn5+Pj87Pz092TpXBQPFuokd1RIlqe+1GMTk+PT73gR1F43Y3Ldgh6s42h3xWwY3fDu+x7GYawBWouN6mSAFrxAaC2UinwWCmV+c+nx7+MTscH+zvsWFdKhrx9EM1A5hBJZlE48bU37z+AE/epdVli2sU7gTsI0QKAucCPUfTqlaVWFHBMAU9l23m7iQTbFPamDSYFjCm4lNXXYnYNNGk7W5tiq7M0cSrazhvx4j/CO4QgTuY7gpD28I70Lh+EPq4jIv/mBkwqgLCwQFOj9wBbqNGOyHKMQdQrUCGdwn+ov2yRaTwKgTqSMHdrzG2xwAAbeDKcMBesv3We8CcXTWp/QTsYDFWWT8NWC2j3+yzMJSjECfCPsmwl6WIKmOC5X9k1XOOWKJfOHNyGPTBQuwfgObi8WpA8u6FwYKIKnBegRzEB0qJv4P7h95Pd839CqIc/tvjX7q+7YzJ/tlM92wR1Cxcr8MnpwlPGbAcbUg6RXli4ykQqZBYN7FhNNvapTc4+IwE2JwErrNylrl2Ffr/P0nwWr97Ga30bsSz9wC99l2f+ybUEspjk4TUYyOrigR8aYimQ/VuWc/RJDCE4Zba0gdGS9AEY2mnDB4yqwS/Vcz6lUZQ+4Cy4QJzmGtM+iv7bHljOuWJOGxVhDisANuUAKPzB4/EFI4LcCGRS0o26USEYhAHTShZZmgS4BonC2hhTywbdmesoSZVFM5CIYujNityjcS8Krz2e7E2i0FUz8H75ch/EfdyN/cdx7KPyptxA7837t++2jIy05gWZUCYHA8cHUTP2C/UstJ1WilIxdx3Z6NMRWFS4WuriagOIN0p0gvaOP58cn43GB593/wE8i0qtY+lJaK9xix2FmavOtesT1FSIyHiqiuvVRKJbQ0D1iT/v/jKCcABi2CZW7tQA7NPBoZKletvxjB0GjVf/bcxuv95hlmFi0nUzZME4LApUXy5wdShLHlQb4vM4jMGdYCVVH8BRO5t+esxlRTQtzkrC1kulztYo5LICJRxRo0v56vQdSmDATlUIzRwW+zksMOKiLk5Qig3TIPMq4HGNhGDlSMjIjKN4t9VpCF+Zzia39Ry+uoc8LCXQJJ6VVTpU5UkAejdkH07zLMg8xSv95WTK381EStNV1M4ekadmetB+/OIqulI6CxdneH0aAY6vlmitvihKk7uEWn/QUyq8ggUQbDpPhHNjkNk2RnzhFo5PTkb740/Hp+Ozk9290Vr9SxvwYeMsT8FNLCpnGr/pM5anGJeehQHFavBLoVo7o7j8N//e7xjlAQ9Xeg7MokjLu/dz0jykvj1U3TZc+1Sns1T2gsc1Ae9C4n/Yw64lCGjFka4L40P+ivjXEU8d8JmxAaHAsFb0C9ziNozJLBklJnVxy+lOBRL62tNcynGR+RPDoDmfvhwejj+Pzs5QO+m7As8Zpt1VQssbVzGe8LMSU9CaK7I7lH2AbhrezDCc8yt+aK5UHMQ/gbiBiACLft3HKZgULJewR0G5SLWvPwtgFq/ohmmnpnOdSzD0r4INdMHvoKXgYqRVDz0BOCpAnMzyiM7HY12wKAJggMu/KciVM4FegdJag1OAy4yTqoMqyNet+v4iBIu1zYtliCZx9m0aKuo8zeJxtV04nc4gain0sWsR5+s31tHlP6GbAqC54KCAhJXDuaI2mNdNP/b/SJMoTGaPXczOj8Mp+OggU2GEum3YW1QoKa1O3IWJ4mYBC/8bcu5dc3TH0Mlcx9FXv66u1NwBzUCnZvUkVfUZdF9AkfqwB7ByIRyu+nXFJxAZTP+YFUKzfAlXMEtmGAVpcGo5ojLRbRpBLJMChMDioBK6YrdUddPVMpF5tG1xJZwwqip0dPPr6uJ6hq4OrFkLV8n6dbnsrYvyFSrGLZDPxHGWLqGpGpUu81HgiavGusD0LLDMHBlkBgdxqVrWxeKC7dC2NqdwdAhr7mTAgSmLP2SeFsPW1wvRu9pwWgLfKVkwbInevL8F3qZfTMJQj2Ho+e6q25m/h6hIl+nvsVL/XrgPWOfihCKGr7bnVEdgAOs51e7PbafeFjfzMipS1wTmmKJqimDD/BBmEp5B79Fr7N9JswrEozPgKj+IQS+GNzfAICRPJTuhwGhujNmBoUrvkpSQClfuQaOw9K0KFlxDs+Jj+UEwLtPxFKC+/s46+lJXhFYsSX3FfqJYXJVG9YSqHtUVXxLejgqfCwq/we4wDCqnB84T5f9prJsCVTi5B05xPd6cwrH+PR85rMBvOQPxYsijLXP5R3ODRD7o9AMmG1e+kWzE941h49UIIAJfxmkCPmuU+kGt1nLi5nCprIu3S64HRTboe+zvnu+O9w9OR3vnx6cHI84YN4tynnL32YkrgbgQI/9ttvO3m8YMVZQ8/vcR9rUQDYGzxuAHYsS2vJlyMAjaAv3tsgmpqhnwqq6RFJvFPlx37907S3u1qkRgYnY22jsdnTNCqu4h7K90+LBrV1UHbFXhi9ABFPU9uOKDYAcMCO2Bskxk5OV+EqSxR/aAbk0fTLhQwkWPrJZtdLyNJ7LfjfmFVqtyw+HVzHhgQo8JMDfjo795GwuPKlM4A+BFr9xeJRI5/RWLdTikVO+4EpUo2m630DArFV4Td2m2Rhb50EbWNF7NGo2+UdRLVQ3pL/h7ZghuhmaOSsOdjU7RPp3pAyAcDqdPdAJnQc1UpPai223gguOj/TPxcSi2e42GI8MUfis50MVE4MlodHr2ag8VHywHcvsQt/0GslU+YZbMSDGgucm6CxQT1pOVn6zO4WIKp1nfNkSAU84NGSiYocHHycCpBIYEOxYXZi6MrvxPI8bvURQgoqOQmVQcwx40GQYGq7MsXDRfU9ng9cbWts4UVFDAVSUcnDFKcCZVPtQ8zluPEQw/wQSTHsf6Hpl2TYJXQ5vBEG1nznv98APY58uktQAqK97lD0pAFYH0DksdBeAURMwBBEE9qcoOVTBxGFQnE5RLUrV7LF+MQXhdLzW/f1c5N6jJ9K5SERVtapHilc2UoMlmutJvnAu6MR164E6bzQ91WsHB73Wgo8rxOEiWCt33MAnJhtejk6B+qboBWSTgcKRlDEsqwHGTKdi2W906YlcWsN6GnpBzJshp+OI52nL9n12d0shpiOV0VvcpjlC1N8r9q5M0BZrZKYy412yp6dM8HTW16HLvo7nRcHlb1pwr+QfdfELVHhd4wyUlapmqU7seeO9T4MquGCURhAnU+FL1gR2rXAmOAW8HswmoyU0RyEiWUvlKHig/TPxuUltZcZvmpVQtNTApwYQvXgyyEdaFdCps1TdT1eqeBeHc+CZPH6bFatPNql3A2fQS+wll4TPw3CNgUjBSrdUNlOap96hicRZYRTaOXbANNZZ+gUkBignrziK0De8r00CpG6C0Ags7a5Tu5h6cxvdfDg4P12rUxpnZRBoubQdY8P1bwxwhlphvdCNsQKuXFeEf0ljliQEYsc+VvVcXpthHLeJ69lS4mNNXWtbm8uOgbvrELgfV5DkRPXdb1dhrahoaIgpBWofb76tWgtVMWSUAau4WgvRdAgx5205H58sqojZ1Ijt5a7JzprLUuU5tlFb1pAaQ+yxUppFz3qLhjBgeIfl5a85W2QtKsLnKBhhp8aq9cokX/3ttX7dtPVYArUKzjBpW6wzUjL48uFxBJCarwNl8hnAF9m+mROG26l4DAyHleiHhZ9kQJbSy1eTMWmoC9tQarlpH5bhgDRUIrMrHUemTahOHZtWeACkB5QTr8hT3RdiO2txeMvfLK1VSuo8hCzcQVDxM1aYxDalDl3Ykh5i1gekiI+lWXQwsPFTbNTp2FGHoUZOFx8GWFRM/kwyEThhgE1L74uvO1UZnp33hu3/AQ3tHdH5qdzc6nn3Zt3fE3KYOI3iyLwf2prC5gwhf39gLDwvhmV+gqikCsdnRBFSIvLbXHt3Cyrpnv7RX1/PC+aU9yy5tbHjYFJd2IWWBbxfOfIB9F5ticUXjiBx+mFNvUbHAQYSAJ+PTFbVHGCBwmqPC/+JiZ5KUebRzdeV5N1jzv7i8tK+8y8uX3k2LOtMNVjBajpSjv6auDz68s3f4BeK0U4GQa1bewUYdNanSCfPBjnsLZqm8fYJBVLO3oJarXEV9h39evMAyka9fIkz3Yv/ntg5JVEsbyz84Qq2vlxh6twwVTq2gv6VgbP2ISo/XWAwx+j1gzqCn/7ZBc2VTCy3xXdVZUXhfNa+xU0ZNsOJSN6d5WWu9kfM6jWiLKed910Eh6VnNLVHUuj5RtNy9VrlA6PpqV+RJYs6nzs3/iU1eB/VqVaJR4mSYb1MgIRGT6JewxFTR35hVsYeNKE2H8llw701Of3zB9oB0fzOCtM3Eiam9uLC63M73l2JbgzTzpbYBq2rVqOr+jUr/+h6YOpuy0jJyl6QPCYh2rVEcryv2Uw0ZGaE0Fyo/BzG2Nt+MRder/4ijoraZqg2CHCtxmozqXYzB1frQviEHVvi4srh/g3KM/WEurcXBhd0x6pzYo6c3CBOrhTLX73U38OfdgH+34beDfUNOO6S/OFELOqp/SL161DVkpJmoLw2+pNE9qJoyBSWjpqKqgXtLbkAtIlXoDqlmkZDFNnrpllmj0Xk7K3QP8lJF2m9UpOF2OZssWvN594xWLBZVV6tSctqz4R1X/84JGfFCty8D6q1TWXkg7f7rd50W4r/UGv1q2OqKE1BGECE9YWoDNXAs4zR/2hGzAu++iH3q8gAgMuQKX5DGyGtyYGNnt1V33dVywml/JOAsQxXOh+64qjdgoQr6Cr+lQJggL0SWAj8/VazUGCeGUnQFcDI5KZGySESF+x4Kx2IhYOSfwFt7lEzRH09ok+4R3ANQW3cv18LVUfw3QM7bOPGxNIEMtzFLFMgbHSXywBBfso1CAu4BDF5QWMywqvqGmtIhxsaX1ghiZJC/dg8upmM0PiapSBMXVTuoRgSLkdVtndWBigN1S6lBPm52Hq7pI8ITsCF+ufmVzZQ/idDsLPUFblQDnIeqJ2y4EE7OMnMgB/Rh+2pkKuG6c1kPgGV1gxA9TQBfr1IJu3obQ2E9L/erGbCA0Er6BZOV1wdQn5MLofQENzDO0Ut0xN3RRHLmJ6fH+1/2wA/hvnrX4S8LY3E0AxsIa5h8A3UTagfQSfo2lC3gD7bqhcPchbMhhv8BMW/XN/L8Rwoklhns+6yh6m64mvLoChjiiqVgl0Or/g6BsQDNxgctN+3BDPouXon+guykajiuK62zJFQp/qozej8WW2/eMO8XZYB/L4iJGTb+gfo18jRdlY4UHz6I1uj4U8u6+AK7Xlm7U6DUUNW31STr335SFsPGH5RUXy/O+OHKOpXY301boHTgXxZYo0c5wS7boUt9X8V1aP5tULNH2jrnOjSuOJOTYb8XA4NfHDCeVwSJDH5+GsazqAxdEOm8W6JCKy3A4n+nxxJG3yDKKvUs7Es9nq77UhOFCQATh+sJoBaso51SdMNan1gHN0may7ODf5wcnIyGSWrB1kng58Ex5yeUD/tKCcz/QpXly+8GJtugGlkhzyk7csVn1NbFpzQfUlPNOhqc5HI9Gcz2mL8EtGob5Jpdl0KsCq65HUGM4KIKB2JBRIRKGyI4UmA5fKIwjpQtBnbXYYbv/e333f77bq/b9wZbOB7IqQ9s5iqvws1AEAuMr+b2NSjg5TWD997gLa7CTBN8GrxbXC3+d6bEvOB/J6R/mePMlvW/JJ5GF9p6+dR86kcP/lPxV1hypWvTOHO1s7PMn1zt2dY9No1JK38AV/fS/T8Ss6Fo8UAAAA==
runcmd:
- kafka-node units
