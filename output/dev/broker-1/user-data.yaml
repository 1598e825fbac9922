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
  content: H4sIAAAAAAACA507W1vbSLLv/hUdjTe2CLJsJyGBxNllwDnDCcF8hsycXSD+hNUGDbqNJHMJeH/7qUu31JadzOw+gK1WX6qq617lvPCyYhLdzPK2LR4bt0k4j+Qkl1nghcJq9izxAT4+f/p4Mvm8O/40HFvi6UkU2Vw28od42lg0jHcDVxZT98ab3XhOnPjSnSVZ5BVFEF817rycjpkEcSGzbJ4W0qcjw2QKR/GJDf4YNNurgNh4cCaLeRY3rjKZCueP/B7e8BSrDuXz5+IMxtqZ9PzJtbxnZHr9LdGzLTEQ3Z64AOj1awIl8YWzGwunuO8J53dY0beEcwSfLy1ejpgLxxct0YK1syD2J5cPk/k8MFHxg/wmb9B/QOQyvAlg26lwfXnrxvMwhP3Fly8H+wOr+fjr6PDL5+EEH4FisVzAgYmAmcFUEsJnovl3gLYvLvBJ3gdFI5iJdrvZvpsK5068f/8eQKPDgEIfADn7nSiuZdyYeQEQLpe3MtNAiWvvVsLbIBeXWXIjs1ZOkHTEviy86TUuFNMkfRBe7AOtL5Ok2BHNdpgDFoB3nIij3c/DzZPh+GD3UPCxQJR7L7vKbQsI0pDT66QEyKBR7EWyRiNEBMkfBjFsLmHV4/7w14O9oZv77v2tv7AUJurSYXfgJ1oqgljR8zaSG3HvnfAT3I5unKlHJypILLrxcv+faCmQ+kIdYABtGaf5cCHqUfQAF2NjQgUPF4HvTIsMLvWyZBEkPFx4r9t/BY/XgCI+vuxX7HPeBRZ6EtN5gY+ucGbi5fIBeZ1YP0R9DcoMfZjzZCDn3xsL0f9QseGyrPNx1T2rK1YosbwlogVrzrrOtufMLjZQBKbXcnozodue4F16l2H9mnMGG4WkFIryoJQ5SjgHov96e7Pf7dtLmDIj6et9RrsMloSakEXi9raUwFhNnKVu3BAw13XMS2f5aPJJuZjHGn5i/sh7EJd1WWGKdcRYpl6QCYST5SYoOlbJMUqp5F6Uhkv3mMtpkWSwHzzeqI+GGiRNAc9wO8JxrmSRf1vRerwOZrb1Ti4gbtsN3xfBbEB3dZkPelufQIjncTF43euLvPCKeT5A5WJstboivwlS3FoB54itV7b9ndV4QzQPr+hVd3tLvO1t90FR5PIP0RXVLq4AEGAbc1/QUDYz7XoYrCZNtRQOve9hwKQO8oni4winK5tC39META1YCbQMoy9Hp5VNQKUU4TtgdOSMcoa9yjVaLV+U3D4LQpCah7yQER0GjKk3LE8y5AxPfSZAENe9XOJF1L64ueDNhVcIXgJ6Oxc4R/rIfKiWmd8WyFk3jPqE8GX0b3xgTyctj2ycCQf5CQQPLJyJLpkVJQp81jSJQYPFOYGSiyQmq5DBmSSVHfE5ISMiI4Bheg3mPRMvggo77R4sGuMvRwM3m8eGR9A4Od09HZ4MmvDOBSTTvIHYTAD+IJzgnRIC5FowFaYFKFNY6zDD5eivCN4QYIoa8l5OxfYHQTvCYbHMOiRYeC20xInFtrYkkXCymWgyFA0Z5rLBk7aRnEXmpaKFRlb0WuJ0OP7cIMAE7DshaIlx81CCOnzZxSO0JyK+JmkRJDGIudrdJW5J5oU6m1dtdw09Qagn8VQjrfHNiyQVFdEcnPd9RDUC5vqKSLjByl41OpTooe7S303FBc9aDLsVd+nlqA5oCirsk9Ph8QmRqSPq7iD+68j4FgkHgpvK2AfXEH04WG2xoOjz9aimHp/eQ4EvKa0XAstdgs69qRvtJq9iNaFOI7RAniZ3SebDDgSvcu8IgEcEDXdRZIRBPYCT3okF71cya+WMtnCsRZsSB8B0nqshrh/+ODo+PRgd7R5OCAxnwYAY17B0C14hB6wGBLjQQHUU0UF1GrtAz9iZwnc1Fwe5Bgn+Qb9GgsGag6MJMNUROPAPEvVUV9Gj/+F5D50WqfcDhruyzB0VxtWGlfdEEIJFYXcIPChzD9g1Byxaufu14o8d4botWzGHcck9kwnkQL8x3E16AZ4qnWkZ4MBZ4AMjOzV7SoOW00zXLgzyYi3bf4+5idJEZ019ZsWaS4mDO832+/o823QX5H2aAKP9Mvo8BH2JinZ/+PPB7tHk43h0dDo82kfbR2GTNy0CUL6He5Pdw8PBHqJH8PJpJiWbG0CG5330wAFrhRSK2j+sBis4eKU5kV6fgWlEKqEJhMXNvrA2xMUFMzDYg8ILQ2Vei4dU0lbiuelQslhIMIZqni+noZdJ4XzUoaQ5OQIrwyeL5hCtMARlpj0CbmX/6y4orkU+9xMwOAoQ8B0j8abbJW3YmHq5FM3HnrOAWyKtaotSt4p37zCs5IiqZmzoHShbm1TuhHQlDaHagMHr5G7CDyisfZRPeF0kSWiTosJv+OYfO31+NU2iNAFgwLcnX4F9E+R23F+ZVpnlesQDrrueF35yF8PQnVdMr9UamwkMe27YArgx1FqRB2XuYfBdvtCeyDNR3QFz/oQIsyS11jz3roBJDAuBhHlCkJ4UvmeO83uexBdPCqUnwpWc9U6n89R8JFlwXeE+LZjViK22Ximd8kyUeq7FilRdQt4yRZqs2lsUWDRrzR6ZNEvZtLeViC/xNmhIhVrPKskP1Cgv8cf2tFG7DHXECYymQDU2+Z6KfzfRzUfmq1MLDzQvjM68uyb/jR0EUhSkTdFTWfIJtZOkNACpHw4zTAUU+HkD/lCJIvGLIJLgT4jXXQULr3C8NHAgys9BK4J7RxY+R1fGQYrLTDR/Ho1OT07Hu8dLAaB4aqAOdoaxaLnOBzEcj0dj138ncrezcd4OQFO2Mdi7AAbsbLjnPTfFoDVHXeXEZdivVR0AaiklAl9LNfL483j0aTieHOzvsCtdqhXy70EYfZlB7JiGwdTT/rt3B27bx9Z5gYkW9xi4J0CdDwYCX4bhixcNtSKHY3L4VrSbrzeRYJvC2rTAiID5BCeyfJvPL4Em7ebWptiylybORLv5Sjz7t3APIWyT2Y4gpF28I73Le6GPs0XoXV2BEQUQFg3QzegvwBZq1BZphlGHegQqJDP4hxrLEqnGIxeoFQlzp8LcEgsMqYELgylzwfpb5wl/ctGk6Be0g8FQRfEwaLWAdn/Mg0yCCpwC/yhbVpD2pRAJvvdKS4ZrnAIlsfkIjsIemKTdA/AVHF4tSIKdQDRhogqVF6A5MeXRonfg8OH7493TXyC4ww9L/O/ur7sTMnhWs/xuEdQtXKzAJzcLT5mw5avJNcR2Qe4oo6iQWdSwY8VY26cyMvuMBFiZGOyucpA6eLaX30y+JYCOTNUuJsLlm/J+eq/FpWfi/fK9ErZimrpE/+skL9zmv0YgEMNjkIm9w4Ph0enkeDQ+fSdIjPLsNgNlCqoDWEK8f/6ytZyz0TGojHMZ6VwLO0zauasgw7sE29pewsQWz0AwP4MWQzFcsgr/SpJPvFKRA1weT/wxT7J5pMJN0uQmZZmvKPGUhnPg+XzgzvOM8XXD4NLlye40DBw1A2+Qr+9O3EadyLufRB4qZIr3u6/evn6zZWSZ9W3LmLIzGAzeiYp1n6nvQttepQoValW0ok9HYFGlarmKyg0ghijQsdkbfT4enQwnB593/we4EtWWrW9/ijYYt9hRmDnqXKs6QU2FKIunKuKpiUS3mgjqE3/e/TQEFx/i0jpWzswA7OPBoZKWatvJnJ2Aih8jduX1DvMUk42Ok6Luj4I8R25xHIBDFjyoNsTvkyACF4HVUHUAR+JszulrJkuiaYFVfLhe7nQGRiGX5ijDiBpdytdmr0lJCdipDIuZwyIvgwVGrNPBCUp1YWrjsQxiHCPJVzoHMjRjI95tdRrCVyTz6XU1h6/uLgsKCTSJ5kWZ4lS5D4DeCdgv0zyLsvuBIzkzQfIPMzlSd/+0JBN5KqYH/cYPjqIrpahwcYrXpxFgFbBEa/VGUZpcINTr/a5S0iUsgGDdIVKyvjTIbBshvs2PXw4PVaVlrW6lpXzMJM0ScPry0jXGd3r35SnGdaeBT5EXfFLg1U4pyv7du/VsI9nv4kq3CbMobnJvvYx0DhlK1/cKz4ILn+nklMpF8Lgm3U1AnA97WJXsAJU4bnVgfMBvEfNKE1fhm+npEwoMa0k538mvg4hMjlEwUle2nLxUIKHnPMuknOSpNzWMlaL78OQE9ZK+JfCDYdpNKa68cRmxCS8tMKGs+SG9QakH6GbB1RyDM6/khPpKxTv84Ysr8O+xhNe5n4F9wOIHewuUWVT7enMfZvGKTpDYFZ2rzICheRVsoAX+AP0EFyMb1dADgKPCvek8C+l8PNYBWyIABrj8q5zcNBPoFSgba3DycZlxUnlQCfm6VT9ehGCxnnm2DNE0Sr9PQ0Wdh3k0KbcLZrM5xCC5PnYt4nz9xjq6fHgm0BzwCUHCisGjojYY1k0v8r4lcRjE8/sO5tonwQz8b5CpIEStNuguSpSUPifuwrRvvRyF/wacSdccbRvamKsy+urXVYnqO6ABsCtWjxNVbUFfBFSoB3sAK+eiyTW8jvgIIoPJHLPeZxYj4Qrm8RwjHA1OJUdU9LlOQohTEoAQWBxUQkfsFqoKulr0MY+2GlzXJozKehvd/Loqt56hc/1r1sJVsmZdLmLrEnuJinEL5C1xDKULYqripIt2FFTiqokuFz0JLBqHBpmbveXaVwdLBVaTtrU4IaPDU3MnAw5MQHyTWZIPWl/PRPdio9kS+Eyh/6Aluo+9rUULyDcNAj2GYeWbi479+BYiHl10v8W6+1vh3GHVitODGJpabrM8AoNTt1nu/tRuVtviZm5KJeeKwBwvlC0ObJLvglTCd9B79Bh5N9Ks6fDoHLjK8yPQi8HVFTAIyVPB7icwmhNh5D9QyVqSElLhyjGolYm+V4+Ca6jXbxqe70+KZDIDqC9/sI7eVPWdFUtSXbEXKxZXhU49oawudcSXmLejMuaCQmuwOwyDytCB20TZfBrrJEAVTtWBO1yN16dwHH/LRw5K8FvNPgYhNNoyl38wN4jlnU4tYOpw5R3JRnRbGzYejdDB92SUxOCthonnV2otI24Oloq0eLvkelBMg77H/u7p7mT/YDzcOx2ND4ac/62X2Fzl6LP7VgBxIQ7823znb1e1GarEOPrtCLtUiIbAWRPwAOGOapspB4OgzdHTLuqQqgoAr+oYKa55BFGf6L5509D+rEr4m5idDPfGw1NGSFUxhPWVDh90rLKGgI0nfBE6dKIuBke8F+yAAaFdUJaxDN3Mi/0kcske0K3pgwkXSqbokdUiTCQLDzUxnsgeN+YOWq3SAYdHM5sh7wtFgEczMvqbu7Fwqc6EMwBe9MetVSKRu1+ymM3BpHrGlahE0XY7uYZZqfCKuEuzNbLIhxaypvFoVlz0jaJeKitCf8HfM4NvMyhrqhTbyXCM9ulEHwCBcDB7oBM4p2mmGbUX3W4DF4yO9k/Eh4HY7tbahwxTCArE5ySJzNMkJr8cfYsOJvmOh8PxyYs9VHywHMjtQcT2O8hW8YAZMKwgcx6BzE3aWaCYsJ4s/WR1DpdGOIX6uiYCnECuyUDODA0+TgpOJTAk2LEoN/NcdOV/Giv+iKIAER2FzKTiGPagyTAwWPaycNF8TWWD12tbWzpHUEIBVxVzWMYowZlUx1DzuCw5QTC8OEjichyrdWTaNQleDCwGQ7Sbj7zXTz+BfT6PWwugsuJdfqEEVBFI77DUHwBOQcgcQBBUk8q8UAkTh0FVGkG5JGXzxvLFGITX1U/z/Q+Vc42aTO8qGaZpU4kUr6yn+0w2YwUReTFAzkku8kViqlZ+2v34aRf8syOQyPHkePfk5LfReB9zXjIbgMMQxDuYJl+rbZ4aFMY4+cksEhBhOveg24TzCTRpmR7c2e52u+40nAMo4LGdNxwKVx1YKOMp1h6sbze/wERkRTMhuQQ1Z6FRef7r0+SX0cnpCShj2MtXiZbm3uEX0Lnj57TqV06YDfqdfqf7HAzNHOX2OEuKZJqEoFxBQ3wZH5z+c3I8Hp2O9kaHzvHh7sHR6fD/ThfP0yQM95I4B+cjywcYRyKmqmNsKFr7QNpnT16ILuYDdjAC7C1Na90jYdwxLEwGLoQuZttIlbxp4vsqqFSNDDhIXgGGSkEckL9UjU796qHso2T1A4cj30awpGQS3GQGfsS1brqxSm+j2oa+oZROUarxwW1qL+GfVnlKLXMklpOGnYcoRDNaa5RYnaQpUM8BYnZjzZaaPvXT0SqKDneNmhsNlrdlK2VkebhhZ4aJD9MmaZ8OBQpfdsQwDiH+ov6gsl1upNJPOAZKw59PgVM2hS9DWUjlhLpgVbCIsUndd/l1kgH7cucRTIqxaoK3gDyDxTSdXVx1elVRv9uAOHlylSV3s3y1N2nV4OJsegAJohR+CvwaAkeCuLZWN1AqvdqjTHKwJsy5lshBIXbrRtLLMdtCwXbVgIVG921pcyknBupNgYUNSMoocqtS7f2ng8PDtaaqdmY6lUasYAO/vX1t2HnEElO4Toh9etWyPPgmjVUuqCzb/lyqNnVhilfUIq6TzIQDcuko82VxlbZf9cZiM4jqhZ2KrrOtWhEqahrqIAxANAfbb8uOCzP5WPK5mrWFwPwQ9QFvaNs6BVmSs25m2G9eSnWalkenjLWFXzU6GjRuQVEJWy4diJpnZ7jX5DQvnaq0POUpHWVKjbpC2XO6xHn/udGsetnuS1BMOJbRwVKmgY7RpgiXKIigZFa5EMKwrUC9JpsMt1I1XRhIKK8VyTxPycqUbg7FAQ01AZuLDS/XVulBWENVlUbpHqrMU7lJk2ZVThSJuYofyJpWjSBqb2vJUVpeqBL5PQz2uJGiZFXejIbUmUs7UijB4m4GF0izVecMizXldrXOJUUX+qqpwuNgmfKpl0oGQqda0L1pn33dudiwd9pnnvMNvrR3hP33dmfDdq3znrUjHi3qtIJv1nnf2hQWd1Lh4ytr4WJ7QOrlqEtyX2zamn4KkZfW2qNb2G/gWs+t1fW88PHcmqfnFjZ+bIpzK5cyx6ez5mMf+082xeKCxhE5fPFIPVb5AgcRAp6M3y6oTcQAoXLvCP+zs51pXGThzsWF615hJ8TZ+bl14Z6fP3evWiW1De5kCFWEtKbZAYIf7WwJBFwz8g72K6lJpfw/9necazA7xfUDDKIavQa1WyZ5qiv883oPVtY8/RBinhzbYLd1LKc6+1jiwatpfT3HnEXLUNHUEft7AsbUC6lae4n1I6MJBub0u/onHpop63pnie3KdhNwpDWrsYdFvcDiXPfogQu93oi5di1MZcq5P3RASHhWk3IU7q/PsC038ZUuDsYM2tV4kJgsq4oaf2Jz10G9Ws6pVYUZZgwLKLttxCGdjTJsnrAKdjnsWPYOnwQ3JGX0GxS2AKTt66G3ZWacTOXFtejlPoG/lBQwSPNYa1polB0sPohiFlzKWl+SWN8aVCWiVjppbuLkLgbZrlRK0+2I/UTDRuYnyYRKbWJ3lzLWjEfHrX7NUtLbzHL7foZFTE1I9Swm4Ey9b1+Riyo8XJnfvkJJxkY5p4zqFpZtFIexWVFvEMSNFkpdr9vZwI83ff7chk+7Qe0bAf30Ri2wVVuVenSpmcrI0FGDHrxJwltQNkUCakZNRWUDNxdfgV5EqtAtUrknJlttNBUuM0etBXme62bspTK+Vyvjw+1yIl60Hh87J7RisSjbe5Wa094M77j6gy9kxTPdxw2ot8ay9D3avZdv7JbRxcKzXgxaHQHB6yUEPA+YFUIdHMkoyR52BITpcPd5hIW5DH+alSJXeIJ0RlaRAztcO62q/bCSFK6YIAHnKSpxPnTHUQ0VC9UFofBbimsJ8lxAwBxMH0pWqo0TQym6AjipnBZIWSSiwn0PhWOxEDCCiYA9ykPpl8e0SecI7gGordu4K+GyFf/1kfM2jj2s6iDDbcxjBfKGrYQeGOJLupFLwN2HwTOKchlWVRpSU2xibHxoDSHkBflrd+FibKMDNE5EEjuo3EE5IliMrO5vLQ9UHKh7aw3ycdf3YE3XG56AvwxY7gJmQ+VNQzQ8S+2SG+UAp/CqCRsOBIzz1BzIAH3YvhyZSbjuTFYDYFsdP0BPE8DXq1Sus9rGUFhPy218BiwgtJI+MZVSHUBdiQ4Ey1PcwDhHL9Exta2J1Hw8Ho/2v+yBJ8I/MHCa/GZhLOYUk63I11c3oXYAnaRvQ1kDfmGpFkFMRTQ3xODfIObt6kaeqjazJw1VZ8PRlEdnwBBXrKI7HEj1dgiMBWg2Pmi5lxFm0HvxQvQWZClV53VVpJ7HgaqOlC3i+5HYevWKeT8vfPzhJOZZ2Pz76tNIu3RUJle8fy9aw9HHVuPsC+x60didAaUGqjVATWr85sVFPqj9sqZ8e3bCXy4aY4mN7rQFSgf+xKIxvJdTbDceONQsl18G5o+k6s3ijVMu4eOKEzkd9LoRMPjZAeN5QZBI/+eHQTQPi8DBVGSnQIVWNACL/54eSxh9hyir1Gtgu+5otu5NRRQmAEwcrCeAWrCOdkrRDSp90oCdYt/L/BEnHJTT+kLJR2MY3wZZEkdgoz9itcghtGU1+t+QaZkbOr7JR6hXVug1Zt8u/4zqO/+YZANqUFpHlONMrqeL2Wr0l4BWzZdc/+xQ0FXC9WiFEDY4qNOTDGM61OIQ05FGy+AVBXakfTHUuwxSfO5tv+303na6nZ7b38JxX8484DtHuRlOCpKZY8T1aF2CRl5e03/r9l/jKkwuwav+m8XF4r/nUkwF/mdS+5dZ0Gzt/0vyavTyrRdYzbheeOc95H/KtECTld5X48zV/tgie3C0q1v1K9Umrfw0sOpI/H8nFegeC0IAAA==
runcmd:
- kafka-node units
