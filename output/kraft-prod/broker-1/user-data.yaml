#cloud-config
# kafka-cloud-init: broker 1 of kraft-prod, kafka-1.example.internal, launch 7ce68a32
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
          KAFKA_NODE_ID: 10001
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
        - kafka-1.example.internal:host-gateway
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-1.example.internal]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2a
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.internal:29092,PLAINTEXT_HOST://kafka-1.example.internal:9092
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
        - kafka-1.example.internal:host-gateway
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
        depends_on: [controller]
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: kafka-1.example.internal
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
          KAFKA_REST_HOST_NAME: kafka-1.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-1
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
        restart: unless-stopped
      kafka-ui:
        image: ghcr.io/kafbat/kafka-ui:v1.5.0
        container_name: kafka-ui
        depends_on: [broker]
        environment:
          KAFKA_CLUSTERS_0_NAME: kraft-prod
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
    CLUSTER='kraft-prod'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories secrets start verify schemas services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='541c4f2f-5914-6642-bdde-fd2ad88e13a9'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='controller-data kafka-data'
    SECRETS='KAFKA_UI_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='controller broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    NAME='kafka-1.example.internal'
    PEERS='kafka-2.example.internal:29092,kafka-3.example.internal:29092'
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
  content: H4sIAAAAAAACA508a1fbSLLf9Ss6Wk1sE2TZTkISJs4uA2aHOwQ4QOaee4D4CEsGDbKkkWQeY7y//daju9WSnczM7jkbLKkfVdX1ruopSj8vx7O7adHuiIV1n8bzWTguwjzyY2E7fVt8gj+ff9k/G3/eOf1ldGqL52dR5vPQKp6SibW0jG9DLywn3p0/vfPdJA1Cb5rmM78so+TGevAL2mYcJWWY5/OsDAPaMk4nsBXvaPGfodNeBaSDG+dhOc8T6yYPM+H+XjzCFx5iN6F8+VJcwLt2HvrB+DZ8ZGT6gy3R79hiKHp9cQXQq88EShoIdycRbvnYF+5vMGNgC/cI/r62eTpiLtxAtEQL5k6jJBhfP43n88hEJYiKu8KifwGR6/gugmUnwgvCey+ZxzGsL758Odgb2s7i1+PDL59HY3wEiiXhEjZMBYyMJiEhfCGcfwK0A3GFT+FjVFrRVLTbTvthItwH8fHjRwCNNgMKfQLkOj+K8jZMrKkfAeGK8D7MFVDi1r8P4WtUiOs8vQvzVkGQdMVeWPqTW5woJmn2JPwkAFpfp2m5LZx2XAAWgHeSiqOdz6PNs9Hpwc6h4G2BKI9+flN0bCCIFU5uUw2QQaPEn4UNGiEiSP44SmDxEGYt9ka/HuyOvCLwHu+DpS0xkYcOqwM/0VQRJZKe97NwI+n/KIIUl6MTZ+rRjhISm05cr/8PmgqkvpIbGEDbxm4BHIh8FH3AxViYUMHNRRS4kzKHQ73WLIKEhwPv9wZv4PEWUMTH14OKfS57wELPYjIv8dET7lS8rm9QNIn1XdTXoMzQxwUPBnL+01qKwaeKDeuyzttV5yyPWKLE8paKFsy56LkffHd6tYEiMLkNJ3djOu0xnqV/HTePuWCwUUi0UOiNMuYo4R6IwdsPm4PeoFPDlBlJHe8LWmVYE2pCFonb35ICYzs4Sp64IWCe55qHzvLh8E6FmCcKfmL+mf8krpuywhTritMw86NcIJwsN1HZtTXHSKVS+LMsrp1jEU7KNIf14PFO/rHkS9IU8AynI1z3JiyLP1a0Hs+DkW21kgeIdzpWEIhoOqSzui6G/a1fQIjnSTl82x+IovTLeTFE5WIstTqjuIsyXFoC54qtN53ON2bjCdE4PKI3vQ9b4n3/wwAURRH+LnqiWsUTAAIsY64LGqrDTLseBtuhobbEof8tDJjUUTGWfDzD4dKm0O8sBVMDVgItw/GXo/PKJqBSmuE3YHTkDD2is8o1Si1faW6fRjFIzVNRhjPaDBhTLah3MuQMd30hQBDXfazxImpfXFzw4sIvBU8BvV0IHBMGyHyolpnflshZd4z6mPBl9O8CYE8301taF8JFfgLBAwtnoktmRYoC7zVJE9BgSUGgFCJNyCrksCdJZVd8TsmIhDOAYXIL5j0Xr6IKO+UeLK3TL0dDL58nhkdgnZ3vnI/Ohg588wDJrLAQmzHAH8VjPFNCgFwLpsKkBGUKc11muAL9FcELAkwzK3wMJ+LDJ0ErwmZJmHdJsPBYaIqbiA/KksyEm0+Fw1BYYVyEFg/6gOQscz8TLTSyot8S56PTzxYBJmDdMUFLjFvEIajD1z3cQnki4mualVGagJjL1T3ilnReyr151oeeoScI9TSZKKQVvkWZZqIimovjvo2oQsCcXxEJF1hZq0EHjR7qLvXbVFzwrMSwV3GXmo7qgIagwj47H52cEZm6oukO4j/dMLlHwoHgZmESgGuIPhzMtllQ1P7qraIe795HgdeUVhOB5a5B5941jbbDs1hNyN0ILZCn8UOaB7ACwSvdOwJggaDhKpKM8FK9wEE/iiWvp5m1ckZb+K5FixIHwHAeqyBubr44Pjk/OD7aORwTGO6SATGOoXYKfhkOWQ0IcKGB6iiiw2o3doFesDOF3xouDnINEvyT+owEgzkHR2NgqiNw4J9C1FM9SY/Bp5d9dFpCtR4w3I1trigxrhasvCeCECwKu0PgQZlrwKoFYNEqvK8Vf2wLz2t1JHMYh9w3mSAcqi+Gu0kfwFOlPW0DHNgLfGBkJ6cvNageZrp2cVSUa9n+W8xNlCY6K+ozKzZcSny57bQ/Nsd1THchfMxSYLSfjz+PQF+iot0b/XSwczTePz0+Oh8d7aHto7DJn5QRKN/D3fHO4eFwF9EjeHk3k5LOBpDh5QA9cMBaIoWi9i/bYgUHnxQn0ucLMI1IJTSBMNkZCHtDXF0xA4M9KP04lua1fMpCWkq8NB1KFosQjKEcF4ST2M9D4e6rUNIcPAMrwzsLZ4RWGIIy0x4Bt7L/9RCVt6KYBykYHAkI+I4z8a7XI21oTfwiFM6i7y7hlEirdoTWreLHHzGs5IiqYWzoGyjbDqncMelKeoVqA17epg9jfkBhHaB8wucyTeMOKSr8hV/+tT3gT5N0lqUADPj25Cuwb4LcjutL0xrmhXrjA9fdzssgfUjg1YNfTm7lnA4TGNbc6AjgxlhpRX4ZFj4G3/qD8kReiOoMmPPHRJia1Nrzwr8BJjEsBBLmGUF6lvheuO5vRZpcPUuUnglXcta73e6zsyBZ8DzhPS+Z1Yittt5InfJCaD3XYkUqD6FomSJNVu09CiyaNadPJs2WNu19JeI13gYNKVHr25r8QA19iN+3p1bjMOQWZ/A2A6qxyUenJwkfSxkGd8V5ygZhm1ixSTvc3jw+guDhlrw5dhdIbZBuRb+l5iEql0nqA1JGHHSY6igKCgv+jyoVj6KMZiF4F+JtT8LCM1w/i1yI+QvQkeDskb0v0LFxkf5hLpyfjo/Pz85Pd05q4aB4tlAju6NEtDz3kxidnh6fesGPovC6G5ftCPRmG0O/K2DH7oZ32fcyDGEL1FxuopMASvEBoLZUKfBTK5XFT6fHv4xOxwd72+xYayVD3j6IZhDmEElmcTTxlTfvP4ATt9+6LDHt4p3AGURoAcBc4Mc4fvXKkjMK2KaAX2XbebuJBNsU9qYNJgWMKbiU+msxvwaatJ2tTbHVqQ2cirbzRrz4j/AOIYgL821BSHt4RmqVj0Jt1xGxf3MDJhVAWFqgqdF7gCXk247IcoxB5CNQIZ3CP6i/bJEpPAqBOpIwdyvMbbHEABt4MpowF6w/dR7wJwdNan9JKxgMVZZPw1YLaPf7PMpDUIgT4B9p2UrSxRQwwe++tms4xy1RLp0FuA27YKB2DsBzcHm2IHl2I+HAQBk4L0GPYgKkRd/A/cPvJzvnP0Ooh39s8T87v+6MyfzZjv5tE9QtnCzBJ6cLdxmzHWxIOUR6UeFKEymRWTawYzXZWKcyOXuMBNicBKywdJe6tg79fp+n+Xy2ehqv1WnMwtIP/NJ3eeSfHEsQFpM8ugYDqQ8e+KEhlgLZv2U5R/tiCMEps6UNjJakD8DQThs+YFQNfqkas5/GcfqAo+AAcZhrDPsk+m97YDkXkjltVIQ5zADYpAMg8QePxxeMCHIjkElKN+pGiWAQBUyrsMjSJMA5SBTWxphaNujOXEdJqiyeg0QUQ29e5B699+Lo2uPB3iSOXDkCz5cP90Hcz7oz/3E881F5U26g9+b923dbRkZa8UKYUCYHA8cHUTH2C/lbKDstFaVk7iqyUbsjsKhwldTN9AIQb5ToBO0efz45PhuNDz7v/Bt4FpVax1KD0F7jEtsSM1fua1c7yKEQkfFQGdfLgUS3hoCqHX/a+WUE4QDEsE2s3KkB2P7BoZSlatnxnB0GhVf/7YzdfrXCPMPEpOtmyIKzqChQfbnA1VFY8ku5IP4eRzNwJ1hJVRtw1M6mn37moSaaEmcpYeulUmVrJHJZgRKOqNGhfHX6DiUwYCUdQjOHzfwcJhhxURcHSMWGaZCFDnhcIyGoHYkwNuMoXm11GMJXpvPJbTWGj+4hj8oQaDKblzodKvMkAL0bsQ+neBZknuKVfj2Z8i8zkdJ0FZWzR+SpmB60Hz+4kq6UzsLJGR6fQoDjqxqt5RdJaXKXUOsPelKFa1gAwabzRDg3XjLbzhBfOIXjk5PR3nj/+HR8drKzO1qrf2kB3myc5Sm4iYV2pvGb2qM+xDj0LAooVoO/FKq1M4rLf/Pv/Y5RHvBwpufAKIq0vHs/J81D6ttD1W3DsU9VOktmL/i9IuBdRPwPa9iVBAGtONJ14f2QvyL+VcRTBXxmbEAoMKyafoFb3EYzMktGiUkeXD3dKUFCX3uah+G4yPyJYdCc/S+Hh+PPo7Mz1E6cLYym4+vYT+7UyYEfDZPutAjzNjriE35WYkJa8Uh2h5oAYJ1GN3MM7nzNHc2Zkp/4TyBuID7AEmD3cQoGBosn7F9QZlKu688DGMUzulHaqaheZRYMbSxhA83wO+gsOKbQql49ATgyXJzM85j2x21dsC8CYABWuCnIsTOBXoHSWoNTgNOMnfRGGvJ1s74/CcFi3fOiDtFkln2bhpI6T/PZWC8XTadziGEKte1axPn4jXl0+E/otABoLrgrIG/lcCGpDcZ205/5f6RJHCXzxy7m6pGV5glIWBSjphv2lholqeOJuzBt3Cxn4T9DzsQr/u4YGpqrOuro11WZmiugUehUjJ+kslqDzgyoVR/WAFYuhMM1wK7YBwHCZJBZLzSLmXAE82SOMZECp5IqKhrdpjFENilACCwOCqIrdkpZRV0tGplb2xbXxQkjXa+jk19XJVcjVK1gzVw4Sta29SK4KtFrVIxTIA+Koy5VUJMVK1X0ozAUZ41VuelZYNE5NsgM7mKtdtbFUoPt0LI2J3RUQGuuZMCBCYw/wjwthq2vF6J3teG0BD5T6mDYEr1Ffwt8T7+YRJF6h4Hou6tuZ/EeYiRVtL/Huv174T5g1YvTixjM2p6jt8Bw1nP06s9tp1oWF/MyKllXBOYIQ7dIsJl+iLIQfoPeo8eZfxeaNSF+Oweu8oMZ6MXo5gYYhOSpZJcUGM2dYa5gKJO9JCWk0KWz0CgzfaueBcfQrP9YfhCMy3Q8BaivvzOPvlT1oRW7Uh2xn0gWl4VSNUBXp7riS8LLURl0ScE4WCGGQWb4wJWiagC966ZAFU71gYtcvW8O4cj/nrccavBbzkC8GPLbljn9k7lAEj6oZASmHle+kWzM7huvjUcjnAj8cJYm4MHGqR9Uai0nbo5qRV48XXJEKM5BT2Rv53xnvHdwOto9Pz49GHH+uFmi86Tzzy5dCcSFiPmH+fYPN40RskR5/L9H2OVCNATOGoNXiPFbfTHpbhC0BXrfZRNSWUHgWV0jRTaf+XDcvXfvLOXjyoKBidnZaPd0dM4IySqIsL/S5sOurWsQ2LjCB6HCKeqCcMVHwe4YENoDZZmEsZf7SZDOPLIHdGpqY8KF0i/qzWoRR0XfuCN74ZhtaLW0Uw6PZv4D03tMgIUZLf3gbSw9qlPhCIAXfXR7lUgUAmgW63CAKZ9xJipRtN1uoWCWKrwibm20Qhb50EbWNB7Nio06UdRLuqL0F7w/MyC3HvyorFxBI2xzZIrubHSK1upM1gmQrpUsr7rHHghDCuH0k0v6xk2nU+BLl3QZveFQreaBVklrtYMu9NTla7XObDrmMuwyEWoK5LpN6s6wEchK210Lh+SrGvsvGpTyeJC3JIGg2oOM6YVBX9sUTgIaFh1P4jkgnSMqKlZcj+tyZY7pWnE7FcpYG4Tz+GjvTLwSW71ORxayQc8DN6mZtbYpYMlxFmJtwsw/d5peWJW2VHXw1Q+Vq16B8VED19H+wxgOhKhP/hqbGRlwynxSYetdpDLTYBLaOpc2dE5Go9MzYeYkhy0VQWIpyXXRRcJERBBiLuFcuWjKVyW0Kyw49ayJovOsOmn3d5BYWkfH48PRzh5CpTLLbbf/TPmi1goJzcC2yhPT4gXxMfqYQxtz05tXG5fXjs6rX17bVjUFe63qaHUsXmWI3TrKRTqV+Wxwh9Xi3gtyljTYzwdFbn7ObNl7WC2tnUaVHh+Hj5MwQ925ODw+O3eXoCSlg89AGP0nBhkf0nmMFW6s6lHviUrup4mirJqvjq2xY61qQkKrsgKyk+1EtC7LCuvLXy7PXrW4P28TPiVVaWPO2QPD2GhSCy4/YaBfmThMClBpUUYSsgKr0SPQVL+PjhOowwfYB2V8kxrQnH5XnFHyDElgslWxiZ1nHNOAywVkAWrJ1jRbXFr2AcS9JbpqcVqUm5RWgJANbH2ezozVco1+s6AVxqB43ZjYtNAOau2tQWE82qGzYTIqJqn+hAtxSI0HK1b7m7yF+4tv6y/NcrhjreFJ8RJVX7Hhj9pjZ2mOLDeBwy7UEYBjKxpU9bF9DYgPjFWmHPKBtpnB0YEPXMFCRIPoawJ0Swy7zVGZoYsNgsrNYaOb4ZoElTdWc8a63NDzemv+h60WllwNaF3XjWbBpioBtICB1heagvksc7GHwHXl9lW1I4A9AopyZv6je/1UghHtMwzwjhvJHJyLHSVmS+PFhXAUukOxsT/aOf9yOgI++HV0OAaP+fh0bwO9LD0I/P6N09G/D8DjOx1LSVTjqI5YIzjnIVWhnvFgBnZpHFZbXP3Tpb4GORVzUXHM5TXXYG0zKwuHCR5PNH2ifdjCmsyn7GtlBT8NxYdeo0XbVAPfKKd0sXRKBu7VLloKmA4uqQ9M+xv4R+UT1hWNogyG5Fl3iVadDYvOLMp9uP2ELetbnZWk7PyYMDYam/YfuRGeJbLPeWllDGVG32U61WvxyOqwPfi6HNUayyNkeg2kGLgZztnuz6PPO2eYQa3I3de5RkHHAnhlKSiApyHadn9SYlWK6Tghs4HUk1A5C7nkDz+IjeU31Wm3Ald2KDS8x4JdPpCGDAQCIpbrOJwVZumUOOtPCwzfc7LhOGgrjDak0yLRdl0FVqfuftJ4xWKr9kktbSuPU0PB5gC3ZJRgz5qzynEC0TdBCVHvtfAqErwa2gyGaDsLXusf/9hw0H4ugcWkReQP0uGVBFIr1PRxdYAEQTVIFxM1TJw1N1x2xZlSr9QPpuZ9c3ud+f270XuDmkxvXbnStKliLp7ZrCCbobhqDK2p/CwdemlWmr2yVRXKwe9VJlx2b+JLSmVgfjdKIkryVG8nQfWgL4+wPoDNkZazqKwAx0WmYQk+hew0tnWKpFqGflGQgpyGD56jUhv/Z+tdGiUwUa9+dp9mMcb+je7Q1UGKAs1iJhZo1iyp6NPcHUN50WUFZi40rC/LYeRKuUr1KlNzkAu84VKUbZmxtcpN4blPgSu7YpTE4P2x/6quDRzLWBLfAW8H8wk5cwHYH9RWHOuB5sc+AXYCi1vwQUPZgQ2DElSKeDDIRthGpCqnq8k72dzYsx6nxfgmTx+mxWqP9mriAEfTwwxN4ES0MtClMTCpcKlxq7GA1DzVGrpYwwIrycbJbby1NAv9AqtGVDSoGtHRML7XdpEqfRjhMljYiK0CcGrZbnz/5eDwcK1GbeyZTUIj59kBFnz/1rDFiCUZsxjvK1TTiuiP0JjliQFY8M86OJcHJtlHTuL2x6lwMeSUWtbmcGFQ3RHCplh5J2giIJSTqZaKmoaGiCOQ1uGH97rzdLWwqgVAjt3iCPw7BBjysp2OKq9qojZ1ImcB1xRzTWWpzL8ySqt6UqdeqC1XFqa5RUI0slVGypASgWv2li4s1WNdaQOMLgp9G6fGi39f21dd/o8aoFVo6qihB2OgZlzjgMMVRGKyChOZJyDXpAn7NyvocFpVa6qBkPRokPDzbIgSqm01ZTstOUAFZCpIkkVQmEP9JJb2cWR9TS/i0KjKEyAlILOkKjHCbbS2Ixe3a+a+PlPmnvqY0+Z+U83D1Jw0pldy09qKlDFlbWDmUJF0qy4G9qno5RoN3pIw9FORhd+DLSsmfhYyEKqihD3r7Yuv21cbne32he/+AT/a26Lzz3Z3o+PZl317WyxsakiHX/blwN4UNjec4+Mbe+lhciHzC1Q1RSA2O4qAEpHX9tqtW9iI6dkv7dX5PHFxac+zSxv7YzfFpV2EYYFPF85igG26m2J5Re8ROfywoFb0YokvEQIejL+uyIM3QOA6mMb/4mJ7AgFjvH115Xk32CJ6cXlpX3mXly+9mxZdZDRYwehQVxH3ahsoBDDO7uEXDOsEQq5YeRv7uuUgrRMWg233FsxSefsEL1HN3oJa1sWs6gz/vNcFM4G+eoixHwCvC31Q8Zi8AcHyD45Q6+sl1mZahgqnm0O/pWBs/Zg61a6xd8bIpsCYQU9dhVVc2dRCNb7TjbiF91XxGjtldGdKXKq7DF7WWm/kvE4j1GTKed91UGzOPjeLj5Q7X19JrF920C4Qur7KFXkKsShYZYT/xCavg7phGLDYXe+IY5hvUyAhEZPol7DE6NB3zKrYw77lpkP5LLhVO6e7umwPSPc3w+da8t7UXtyHV7/98ZcCe4M0i1qXqbWacW40hq5vma5ykSsdxncJpsCsZaVRHK8r9lIFGRmhlDOD6Fj5+sYQY9H1qju/mtpmLT8IcmzcUmSUz2IMrtbH9g05sMLHmcX9G5RjvE7g0lx8ubQ7RlscXulQC0SJ1UKZ6/e6G/jn3YD/foC/HUoitSO6oCwndGS7uXz0qMncSNLSNQb4ksb3Iab2QcnIoahq4NySG1CLSBU6Q2pqSchiG1cv6qzRuKg1L9SVtVoDo99oYMTsGLUbiNZi0T2jGculvgQllZzybHjF1WvxyIgX6rYboN46DbUH0u6/ftdpIf61m3Svhq2uOAFlBBHSE6Y2UAPPwlmaP22LeYFnX8x8agoGIDLKOAvSGHlFDsyXdVvVJY1KTrgvBAk4z1CF86bbrmwlXcr+T4lfLRAmyAvBWR7NSo33xFCSrgBOFk5KpCwSUeK+i8KxXAp48zPw1i4lU9THE1qkewTnANRWl90q4epI/hsg522c+Ni7ggy3MU8kyBsdKfLAEF+yjSIE3AN4eUFhMcMqG2DkkA4xNj60RhAjg/y1e3AwHeOeDNaPEhdVO6hGBIuRVbeA9IaSA1Vi0yAf340brmk7f6AkcL9xV4rNlD+J0ezUrpFs6Bech6oGbLgQTs4z84XKzqo30xCOOw+rF2BZ3SBCTxPAV7NktrJaxkyz1q83GLCA0Ib0F0xWXm1Qz+oa+6gpKuLuKCI5i5PT470vu+CH8DVM1+EvS2MyZ7o7knwDeRJyBdBJ6jSkLeAPtrw6gbkLZ0MM/wNi3q5O5PmPFEgcZrDus4Kqu+EqyqMrYIgr9gq6HFr1twmMJWg23qh+xwNG0HfxSvSXZCfl/bSqFW+eRLIHRF+k25uJrTdvmPeLMsD/vAQmZtj4B/KvkafpynSk+PhRtEbH+y3r4gusemXtTIFSQ9kAKQdZ/+snZTFs3D/WXy/O+MeVdRridUBaAqUDL6Jao8dwgpeyhi5dEyiuI/MqefNKnXXOFQuccRZOhv3eDBj84oDxvCJIwuCnp+FsHpeRCyKdd0tUaKUFWPz39Khh9A2irFLPwmtMx9N1XyqiMAFg4HA9AeSEdbSTim5Y6RPr4CZJ8/Ds4N8nByejYZJasHQS+HlwzPkJ6cO+kgLz31ClfvjdwGQbVCMr5DllR674jNq62E/zIZW41tHgJA/Xk8Hspv5LQMtbJtzU1aUQS8O1sGOIEVxU4UAsiIhQaUMERwosh08UxpGyxcDuOsrwuf/hfbf/vtvr9r3BFr4PwqkPbOZKr8LNQBALjK8W9jUo4PqcwXtv8BZnYaYJPg3eLa+W/z1TYl7w7wnpX+Y484bjXxJP49LCevlUfOrHD/5T8VdYcuWSj7Hn6kWgMn9ylWdbNWE3Bq389xKqIt//A7yhzPwgSwAA
runcmd:
- kafka-node units
