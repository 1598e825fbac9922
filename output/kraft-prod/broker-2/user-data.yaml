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
  content: H4sIAAAAAAACA508a1fbSLLf9Ss6Wk1sE2TZTkISJs4uA2aHOwQ4QOaee4D4CEsGDbKkkWQeY7y//daju9WSnczM7jkbLKkfVdX1ruopSj8vx7O7adHuiIV1n8bzWTguwjzyY2E7fVt8gj+ff9k/G3/eOf1ldGqL52dR5vPQKp6SibW0jG9DLywn3p0/vfPdJA1Cb5rmM78so+TGevAL2mYcJWWY5/OsDAPaMk4nsBXvaPGfodNeBaSDG+dhOc8T6yYPM+H+XjzCFx5iN6F8+VJcwLt2HvrB+DZ8ZGT6gy3R79hiKHp9cQXQq88EShoIdycRbvnYF+5vMGNgC/cI/r62eTpiLtxAtEQL5k6jJBhfP43n88hEJYiKu8KifwGR6/gugmUnwgvCey+ZxzGsL758Odgb2s7i1+PDL59HY3wEiiXhEjZMBYyMJiEhfCGcfwK0A3GFT+FjVFrRVLTbTvthItwH8fHjRwCNNgMKfQLkOj+K8jZMrKkfAeGK8D7MFVDi1r8P4WtUiOs8vQvzVkGQdMVeWPqTW5woJmn2JPwkAFpfp2m5LZx2XAAWgHeSiqOdz6PNs9Hpwc6h4G2BKI9+flN0bCCIFU5uUw2QQaPEn4UNGiEiSP44SmDxEGYt9ka/HuyOvCLwHu+DpS0xkYcOqwM/0VQRJZKe97NwI+n/KIIUl6MTZ+rRjhISm05cr/8PmgqkvpIbGEDbxm4BHIh8FH3AxViYUMHNRRS4kzKHQ73WLIKEhwPv9wZv4PEWUMTH14OKfS57wELPYjIv8dET7lS8rm9QNIn1XdTXoMzQxwUPBnL+01qKwaeKDeuyzttV5yyPWKLE8paKFsy56LkffHd6tYEiMLkNJ3djOu0xnqV/HTePuWCwUUi0UOiNMuYo4R6IwdsPm4PeoFPDlBlJHe8LWmVYE2pCFonb35ICYzs4Sp64IWCe55qHzvLh8E6FmCcKfmL+mf8krpuywhTritMw86NcIJwsN1HZtTXHSKVS+LMsrp1jEU7KNIf14PFO/rHkS9IU8AynI1z3JiyLP1a0Hs+DkW21kgeIdzpWEIhoOqSzui6G/a1fQIjnSTl82x+IovTLeTFE5WIstTqjuIsyXFoC54qtN53ON2bjCdE4PKI3vQ9b4n3/wwAURRH+LnqiWsUTAAIsY64LGqrDTLseBtuhobbEof8tDJjUUTGWfDzD4dKm0O8sBVMDVgItw/GXo/PKJqBSmuE3YHTkDD2is8o1Si1faW6fRjFIzVNRhjPaDBhTLah3MuQMd30hQBDXfazxImpfXFzw4sIvBU8BvV0IHBMGyHyolpnflshZd4z6mPBl9O8CYE8301taF8JFfgLBAwtnoktmRYoC7zVJE9BgSUGgFCJNyCrksCdJZVd8TsmIhDOAYXIL5j0Xr6IKO+UeLK3TL0dDL58nhkdgnZ3vnI/Ohg588wDJrLAQmzHAH8VjPFNCgFwLpsKkBGUKc11muAL9FcELAkwzK3wMJ+LDJ0ErwmZJmHdJsPBYaIqbiA/KksyEm0+Fw1BYYVyEFg/6gOQscz8TLTSyot8S56PTzxYBJmDdMUFLjFvEIajD1z3cQnki4mualVGagJjL1T3ilnReyr151oeeoScI9TSZKKQVvkWZZqIimovjvo2oQsCcXxEJF1hZq0EHjR7qLvXbVFzwrMSwV3GXmo7qgIagwj47H52cEZm6oukO4j/dMLlHwoHgZmESgGuIPhzMtllQ1P7qraIe795HgdeUVhOB5a5B5941jbbDs1hNyN0ILZCn8UOaB7ACwSvdOwJggaDhKpKM8FK9wEE/iiWvp5m1ckZb+K5FixIHwHAeqyBubr44Pjk/OD7aORwTGO6SATGOoXYKfhkOWQ0IcKGB6iiiw2o3doFesDOF3xouDnINEvyT+owEgzkHR2NgqiNw4J9C1FM9SY/Bp5d9dFpCtR4w3I1trigxrhasvCeCECwKu0PgQZlrwKoFYNEqvK8Vf2wLz2t1JHMYh9w3mSAcqi+Gu0kfwFOlPW0DHNgLfGBkJ6cvNageZrp2cVSUa9n+W8xNlCY6K+ozKzZcSny57bQ/Nsd1THchfMxSYLSfjz+PQF+iot0b/XSwczTePz0+Oh8d7aHto7DJn5QRKN/D3fHO4eFwF9EjeHk3k5LOBpDh5QA9cMBaIoWi9i/bYgUHnxQn0ucLMI1IJTSBMNkZCHtDXF0xA4M9KP04lua1fMpCWkq8NB1KFosQjKEcF4ST2M9D4e6rUNIcPAMrwzsLZ4RWGIIy0x4Bt7L/9RCVt6KYBykYHAkI+I4z8a7XI21oTfwiFM6i7y7hlEirdoTWreLHHzGs5IiqYWzoGyjbDqncMelKeoVqA17epg9jfkBhHaB8wucyTeMOKSr8hV/+tT3gT5N0lqUADPj25Cuwb4LcjutL0xrmhXrjA9fdzssgfUjg1YNfTm7lnA4TGNbc6AjgxlhpRX4ZFj4G3/qD8kReiOoMmPPHRJia1Nrzwr8BJjEsBBLmGUF6lvheuO5vRZpcPUuUnglXcta73e6zsyBZ8DzhPS+Z1Yittt5InfJCaD3XYkUqD6FomSJNVu09CiyaNadPJs2WNu19JeI13gYNKVHr25r8QA19iN+3p1bjMOQWZ/A2A6qxyUenJwkfSxkGd8V5ygZhm1ixSTvc3jw+guDhlrw5dhdIbZBuRb+l5iEql0nqA1JGHHSY6igKCgv+jyoVj6KMZiF4F+JtT8LCM1w/i1yI+QvQkeDskb0v0LFxkf5hLpyfjo/Pz85Pd05q4aB4tlAju6NEtDz3kxidnh6fesGPovC6G5ftCPRmG0O/K2DH7oZ32fcyDGEL1FxuopMASvEBoLZUKfBTK5XFT6fHv4xOxwd72+xYayVD3j6IZhDmEElmcTTxlTfvP4ATt9+6LDHt4p3AGURoAcBc4Mc4fvXKkjMK2KaAX2XbebuJBNsU9qYNJgWMKbiU+msxvwaatJ2tTbHVqQ2cirbzRrz4j/AOIYgL821BSHt4RmqVj0Jt1xGxf3MDJhVAWFqgqdF7gCXk247IcoxB5CNQIZ3CP6i/bJEpPAqBOpIwdyvMbbHEABt4MpowF6w/dR7wJwdNan9JKxgMVZZPw1YLaPf7PMpDUIgT4B9p2UrSxRQwwe++tms4xy1RLp0FuA27YKB2DsBzcHm2IHl2I+HAQBk4L0GPYgKkRd/A/cPvJzvnP0Ooh39s8T87v+6MyfzZjv5tE9QtnCzBJ6cLdxmzHWxIOUR6UeFKEymRWTawYzXZWKcyOXuMBNicBKywdJe6tg79fp+n+Xy2ehqv1WnMwtIP/NJ3eeSfHEsQFpM8ugYDqQ8e+KEhlgLZv2U5R/tiCMEps6UNjJakD8DQThs+YFQNfqkas5/GcfqAo+AAcZhrDPsk+m97YDkXkjltVIQ5zADYpAMg8QePxxeMCHIjkElKN+pGiWAQBUyrsMjSJMA5SBTWxphaNujOXEdJqiyeg0QUQ29e5B699+Lo2uPB3iSOXDkCz5cP90Hcz7oz/3E881F5U26g9+b923dbRkZa8UKYUCYHA8cHUTH2C/lbKDstFaVk7iqyUbsjsKhwldTN9AIQb5ToBO0efz45PhuNDz7v/Bt4FpVax1KD0F7jEtsSM1fua1c7yKEQkfFQGdfLgUS3hoCqHX/a+WUE4QDEsE2s3KkB2P7BoZSlatnxnB0GhVf/7YzdfrXCPMPEpOtmyIKzqChQfbnA1VFY8ku5IP4eRzNwJ1hJVRtw1M6mn37moSaaEmcpYeulUmVrJHJZgRKOqNGhfHX6DiUwYCUdQjOHzfwcJhhxURcHSMWGaZCFDnhcIyGoHYkwNuMoXm11GMJXpvPJbTWGj+4hj8oQaDKblzodKvMkAL0bsQ+neBZknuKVfj2Z8i8zkdJ0FZWzR+SpmB60Hz+4kq6UzsLJGR6fQoDjqxqt5RdJaXKXUOsPelKFa1gAwabzRDg3XjLbzhBfOIXjk5PR3nj/+HR8drKzO1qrf2kB3myc5Sm4iYV2pvGb2qM+xDj0LAooVoO/FKq1M4rLf/Pv/Y5RHvBwpufAKIq0vHs/J81D6ttD1W3DsU9VOktmL/i9IuBdRPwPa9iVBAGtONJ14f2QvyL+VcRTBXxmbEAoMKyafoFb3EYzMktGiUkeXD3dKUFCX3uah+G4yPyJYdCc/S+Hh+PPo7Mz1E6cLYym4+vYT+7UyYEfDZPutAjzNjriE35WYkJa8Uh2h5oAYJ1GN3MM7nzNHc2Zkp/4TyBuID7AEmD3cQoGBosn7F9QZlKu688DGMUzulHaqaheZRYMbSxhA83wO+gsOKbQql49ATgyXJzM85j2x21dsC8CYABWuCnIsTOBXoHSWoNTgNOMnfRGGvJ1s74/CcFi3fOiDtFkln2bhpI6T/PZWC8XTadziGEKte1axPn4jXl0+E/otABoLrgrIG/lcCGpDcZ205/5f6RJHCXzxy7m6pGV5glIWBSjphv2lholqeOJuzBt3Cxn4T9DzsQr/u4YGpqrOuro11WZmiugUehUjJ+kslqDzgyoVR/WAFYuhMM1wK7YBwHCZJBZLzSLmXAE82SOMZECp5IqKhrdpjFENilACCwOCqIrdkpZRV0tGplb2xbXxQkjXa+jk19XJVcjVK1gzVw4Sta29SK4KtFrVIxTIA+Koy5VUJMVK1X0ozAUZ41VuelZYNE5NsgM7mKtdtbFUoPt0LI2J3RUQGuuZMCBCYw/wjwthq2vF6J3teG0BD5T6mDYEr1Ffwt8T7+YRJF6h4Hou6tuZ/EeYiRVtL/Huv174T5g1YvTixjM2p6jt8Bw1nP06s9tp1oWF/MyKllXBOYIQ7dIsJl+iLIQfoPeo8eZfxeaNSF+Oweu8oMZ6MXo5gYYhOSpZJcUGM2dYa5gKJO9JCWk0KWz0CgzfaueBcfQrP9YfhCMy3Q8BaivvzOPvlT1oRW7Uh2xn0gWl4VSNUBXp7riS8LLURl0ScE4WCGGQWb4wJWiagC966ZAFU71gYtcvW8O4cj/nrccavBbzkC8GPLbljn9k7lAEj6oZASmHle+kWzM7huvjUcjnAj8cJYm4MHGqR9Uai0nbo5qRV48XXJEKM5BT2Rv53xnvHdwOto9Pz49GHH+uFmi86Tzzy5dCcSFiPmH+fYPN40RskR5/L9H2OVCNATOGoNXiPFbfTHpbhC0BXrfZRNSWUHgWV0jRTaf+XDcvXfvLOXjyoKBidnZaPd0dM4IySqIsL/S5sOurWsQ2LjCB6HCKeqCcMVHwe4YENoDZZmEsZf7SZDOPLIHdGpqY8KF0i/qzWoRR0XfuCN74ZhtaLW0Uw6PZv4D03tMgIUZLf3gbSw9qlPhCIAXfXR7lUgUAmgW63CAKZ9xJipRtN1uoWCWKrwibm20Qhb50EbWNB7Nio06UdRLuqL0F7w/MyC3HvyorFxBI2xzZIrubHSK1upM1gmQrpUsr7rHHghDCuH0k0v6xk2nU+BLl3QZveFQreaBVklrtYMu9NTla7XObDrmMuwyEWoK5LpN6s6wEchK210Lh+SrGvsvGpTyeJC3JIGg2oOM6YVBX9sUTgIaFh1P4jkgnSMqKlZcj+tyZY7pWnE7FcpYG4Tz+GjvTLwSW71ORxaySb0A842zEKsQZqaZXW0OlMAcANOpDVYc8Grxj3rLjvYKxkBmoil5YWw8ZBgps0SFrWroTAU2eFVCVH9d+bC0NPCEts6lDZ2T0ej0TJg5yWFLRZBYSnJddJEwERGEmEs4Vy6a8lWJGNVenHrWpNJ5Vp20+zvoLq2j4/HhaGcPoVKZ5bbbf6Z8UWsFUTOwrfLEtHhBfIw+5tDG3PTm1cbltaPz6pfXtlVNwV6rOlodi1cZYreOcpFOZT4b3GG1uPeCnCUN9vNBkZufM1v2HlZLa6dRpcfH4eMkzFB3Lg6Pz87dJShJ6eAzEEb/iUHGh3QeY4Ubq3rUe6KS+2miKKvmq2Nr7FirmpDQqqyA7GQ7Ea3LssL68pfLs1ct7s/bhE9JVdqYc/bAMDaa1ILLTxjoVyYOkwJUWpSRhKzAavQINNXvo+ME6vAB9kEZ36QGNKffFWeUPEMSmGxVbGLnGcc04HIBWYBasjXNFpeWfQACXKKrFqdFuUlpBQjZwNbn6cxYLdfoNwtaYQyK142JTQvtoNbeGhTGox06GyajYpLqT7gQh9R4sGK1v8lbuL/4tlbTLIc71hqeFC9R9RUb/qg9dpbmyHITOOxCHQE4tqJBVR/b14D4wFhlyiEfaJsZHB34wBUsRDSIviZAt8Sw2xyVGUrWIKjcHDa6Ga5JUHljNWesyw09r7fmf9hqYcnVgNZ13WgWbKoSQAsYaH2hKZjPMhd7CFxXbl9VOwLYI6AoZ+Y/utdPJRjRPsMA77iRzMG52FFitjReXAhHoTsUG/ujnfMvpyPgg19Hh2PwmI9P9zbQy9KDwO/fOB39+wA8vtOxlEQ1juqINYJzHlIV6hkPZmCXxmG1xdU/XeprkFMxFxXHXF5zDdY2s7JwmODxRNMn2octrMl8ypxW9vLTUHzoNVq0TTXwjXJKF0unZOBe7aKlgOngkvrAtL+Bf1Q+YV3RKMpgSJ51l2jr2bDozKLch9tP2Mq+1VlJys6PCWOjsWn/kRvhWSL7nJdWxlBm9F2mU70Wj6wO24Ovy1GtsTxCptdAioHz4Zzt/jz6vHOGGdSK3H2daxR0LIBXloICeBqibfcnJValmI4TMhtIPQmVs5BL/vCD2Fh+U512K3Blh0LDeyzY5QNpyEAgIGK5jsNZYZZOibP+tMDwPScbjoO2wmhDOi0SbddVYHXq7ieNVyy2ap/U0rbyODUUbA5wS0YJ9qw5qxwnEH0TlBD1XguvIsGroc1giLaz4LX+8Y8NB+3nElhMWkT+IB1eSSC1Qk0fVwdIEFSDdDFRw8RZc8NlV5wp9Ur9YGreN7fXmd+/G703qMn01pUrTZsq5uKZzQqyGYqrxtCays/SoZdmpdkrW1WhHPxeZcJl9ya+pFQG5nejJKIkT/V2ElQP+vII6wPYHGk5i8oKcFxkGpbgU8hOY1unSKpl6BcFKchp+OA5KrXxf7bepVECE/XqZ/dpFmPs3+gOXR2kKNAsZmKBZs2Sij7N3TGUF11WYOZCw/qyHEaulKtUrzI1B7nAGy5F2ZYZW6vcFJ77FLiyK0ZJDN4f+6/q2sCxjCXxHfB2MJ+QMxeA/UFtxbEeaH7sE2AnsLgFHzSUHdgwKEGliAeDbIRtRKpyupq8k82NPetxWoxv8vRhWqz2aK8mDnA0PczQBE5EKwNdGgOTCpcatxoLSM1TraFjRRZYSTZObuOtpVnoF1g1oqJB1YiOhvG9totU6cMIl8HCRmwVgFPLduP7LweHh2s1amPPbBIaOc8OsOD7t4YtRizJmMV4X6GaVkR/hMYsTwzAgn/Wwbk8MMk+chK3P06FiyGn1LI2hwuD6o4QNsXKO0ETAaGcTLVU1DQ0RByBtA4/vNedp6uFVS0AcuwWx+rfIcCQl+10VHlVE7WpEzkLuKaYaypLZf6NNEJDT+rUC7XlysI0t0iIRrbKSBlSInDN3tKFpXqsK22A0UWhb+PUePHva/uqy/9RA7QKTR019GAM1IxrHHC4gkhMVmEi8wTkmjRh/2YFHU6rak01EJIeDRJ+ng1RQrWtpmynJQeogEwFSbIICnOon8TSPo6sr+lFHBpVeQKkBGSWVCVGuI3WduTids3c12fKHoY+5rS531TzMDUnjemV3LS2ImVMWRuYOVQk3aqLgX0qerlGg7ckDP1UZOH3YMuKiZ+FDISqKGHPevvi6/bVRme7feG7f8CP9rbo/LPd3eh49mXf3hYLmxrS4Zd9ObA3hc0N5/j4xl56mFzI/AJVTRGIzY4ioETktb126xY2Ynr2S3t1Pk9cXNrz7NLG/thNcWkXYVjg04WzGGCb7qZYXtF7RA4/LKgVvVjiS4SAB+OvK/LgDRC4Dqbxv7jYnkDAGG9fXXneDbaIXlxe2lfe5eVL76ZFFxkNVjA61FXEvdoGCgGMs3v4BcM6gZArVt7Gvm45SOuExWDbvQWzVN4+wUtUs7eglnUxqzrDP+91wUygrx5i7AfA60IfVDwmb0Cw/IMj1Pp6ibWZlqHC6ebQbykYWz+mTrVr7J0xsikwZtBTV2EVVza1UI3vdCNu4X1VvMZOGd2ZEpfqLoOXtdYbOa/TCDWZct53HRSbs8/N4iPlztdXEuuXHbQLhK6vckWeQiwKVrnjP7HJ66BuGAYsdtc74hjm2xRISMQk+iUsMTr0HbMq9rBvuelQPgtu1c7pri7bA9L9zfC5lrw3tRf34dVvf/ylwN4gzaLWZWqtZpwbjaHrW6arXORKh/Fdgikwa1lpFMfrir1UQUZGKOXMIDpWvr4xxFh0verOr6a2WcsPghwbtxQZ5bMYg6v1sX1DDqzwcWZx/wblGK8TuDQXXy7tjtEWh1c61AJRYrVQ5vq97gb+eTfgvx/gb4eSSO2ILijLCR3Zbi4fPWoyN5K0dI0BvqTxfYipfVAyciiqGji35AbUIlKFzpCaWhKy2MbVizprNC5qzQt1Za3WwOg3GhgxO0btBqK1WHTPaMZyqS9BSSWnPBtecfVaPDLihbrtBqi3TkPtgbT7r991Woh/7Sbdq2GrK05AGUGE9ISpDdTAs3CW5k/bYl7g2Rczn5qCAYiMMs6CNEZekQPzZd1WdUmjkhPuC0ECzjNU4bzptitbSZey/1PiVwuECfJCcJZHs1LjPTGUpCuAk4WTEimLRJS476JwLJcC3vwMvLVLyRT18YQW6R7BOQC11WW3Srg6kv8GyHkbJz72riDDbcwTCfJGR4o8MMSXbKMIAfcAXl5QWMywygYYOaRDjI0PrRHEyCB/7R4cTMe4J4P1o8RF1Q6qEcFiZNUtIL2h5ECV2DTIx3fjhmvazh8oCdxv3JViM+VPYjQ7tWskG/oF56GqARsuhJPzzHyhsrPqzTSE487D6gVYVjeI0NME8NUsma2sljHTrPXrDQYsILQh/QWTlVcb1LO6xj5qioq4O4pIzuLk9Hjvyy74IXwN03X4y9KYzJnujiTfQJ6EXAF0kjoNaQv4gy2vTmDuwtkQw/+AmLerE3n+IwUShxms+6yg6m64ivLoChjiir2CLodW/W0CYwmajTeq3/GAEfRdvBL9JdlJeT+tasWbJ5HsAdEX6fZmYuvNG+b9ogzwPy+BiRk2/oH8a+RpujIdKT5+FK3R8X7LuvgCq15ZO1Og1FA2QMpB1v/6SVkMG/eP9deLM/5xZZ2GeB2QlkDpwIuo1ugxnOClrKFL1wSK68i8St68Umedc8UCZ5yFk2G/NwMGvzhgPK8IkjD46Wk4m8dl5IJI590SFVppARb/PT1qGH2DKKvUs/Aa0/F03ZeKKEwAGDhcTwA5YR3tpKIbVvrEOrhJ0jw8O/j3ycHJaJikFiydBH4eHHN+Qvqwr6TA/DdUqR9+NzDZBtXICnlO2ZErPqO2LvbTfEglrnU0OMnD9WQwu6n/EtDylgk3dXUpxNJwLewYYgQXVTgQCyIiVNoQwZECy+EThXGkbDGwu44yfO5/eN/tv+/2un1vsIXvg3DqA5u50qtwMxDEAuOrhX0NCrg+Z/DeG7zFWZhpgk+Dd8ur5X/PlJgX/HtC+pc5zrzh+JfE07i0sF4+FZ/68YP/VPwVlly55GPsuXoRqMyfXOXZVk3YjUEr/72Eqsj3/2MUSpsgSwAA
runcmd:
- kafka-node units
