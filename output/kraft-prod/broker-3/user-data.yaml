#cloud-config
# kafka-cloud-init: broker 3 of kraft-prod, kafka-3.example.internal, launch 067e9f0b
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
          KAFKA_NODE_ID: 10003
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
        - kafka-3.example.internal:host-gateway
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-3.example.internal]}}
        environment:
          KAFKA_NODE_ID: 3
          KAFKA_PROCESS_ROLES: broker
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2c
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-3.example.internal:29092,PLAINTEXT_HOST://kafka-3.example.internal:9092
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
        - kafka-3.example.internal:host-gateway
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
        depends_on: [controller]
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: kafka-3.example.internal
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
          KAFKA_REST_HOST_NAME: kafka-3.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-3
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='kraft-prod'
    BROKER_ID='3'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories start verify schemas services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='7c3a066e-3e23-e78c-82d1-ff6ea1fbd2df'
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
    NAME='kafka-3.example.internal'
    PEERS='kafka-1.example.internal:29092,kafka-2.example.internal:29092'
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
  content: H4sIAAAAAAACA508a1fbSLLf9Ss6Wk1sE2TZTkISJs4uA2aHOwQ4QOaee4D4CEsGDbKkkWQeY7y//daju9WSnczM7jkbLKkfVdX1ruopSj8vx7O7adHuiIV1n8bzWTguwjzyY2E7fVt8gj+ff9k/G3/eOf1ldGqL52dR5vPQKp6SibW0jG9DLywn3p0/vfPdJA1Cb5rmM78so+TGevAL2mYcJWWY5/OsDAPaMk4nsBXvaPGfodNeBaSDG+dhOc8T6yYPM+H+XjzCFx5iN6F8+VJcwLt2HvrB+DZ8ZGT6gy3R79hiKHp9cQXQq88EShoIdycRbvnYF+5vMGNgC/cI/r62eTpiLtxAtEQL5k6jJBhfP43n88hEJYiKu8KifwGR6/gugmUnwgvCey+ZxzGsL758Odgb2s7i1+PDL59HY3wEiiXhEjZMBYyMJiEhfCGcfwK0A3GFT+FjVFrRVLTbTvthItwH8fHjRwCNNgMKfQLkOj+K8jZMrKkfAeGK8D7MFVDi1r8P4WtUiOs8vQvzVkGQdMVeWPqTW5woJmn2JPwkAFpfp2m5LZx2XAAWgHeSiqOdz6PNs9Hpwc6h4G2BKI9+flN0bCCIFU5uUw2QQaPEn4UNGiEiSP44SmDxEGYt9ka/HuyOvCLwHu+DpS0xkYcOqwM/0VQRJZKe97NwI+n/KIIUl6MTZ+rRjhISm05cr/8PmgqkvpIbGEDbxm4BHIh8FH3AxViYUMHNRRS4kzKHQ73WLIKEhwPv9wZv4PEWUMTH14OKfS57wELPYjIv8dET7lS8rm9QNIn1XdTXoMzQxwUPBnL+01qKwaeKDeuyzttV5yyPWKLE8paKFsy56LkffHd6tYEiMLkNJ3djOu0xnqV/HTePuWCwUUi0UOiNMuYo4R6IwdsPm4PeoFPDlBlJHe8LWmVYE2pCFonb35ICYzs4Sp64IWCe55qHzvLh8E6FmCcKfmL+mf8krpuywhTritMw86NcIJwsN1HZtTXHSKVS+LMsrp1jEU7KNIf14PFO/rHkS9IU8AynI1z3JiyLP1a0Hs+DkW21kgeIdzpWEIhoOqSzui6G/a1fQIjnSTl82x+IovTLeTFE5WIstTqjuIsyXFoC54qtN53ON2bjCdE4PKI3vQ9b4n3/wwAURRH+LnqiWsUTAAIsY64LGqrDTLseBtuhobbEof8tDJjUUTGWfDzD4dKm0O8sBVMDVgItw/GXo/PKJqBSmuE3YHTkDD2is8o1Si1faW6fRjFIzVNRhjPaDBhTLah3MuQMd30hQBDXfazxImpfXFzw4sIvBU8BvV0IHBMGyHyolpnflshZd4z6mPBl9O8CYE8301taF8JFfgLBAwtnoktmRYoC7zVJE9BgSUGgFCJNyCrksCdJZVd8TsmIhDOAYXIL5j0Xr6IKO+UeLK3TL0dDL58nhkdgnZ3vnI/Ohg588wDJrLAQmzHAH8VjPFNCgFwLpsKkBGUKc11muAL9FcELAkwzK3wMJ+LDJ0ErwmZJmHdJsPBYaIqbiA/KksyEm0+Fw1BYYVyEFg/6gOQscz8TLTSyot8S56PTzxYBJmDdMUFLjFvEIajD1z3cQnki4mualVGagJjL1T3ilnReyr151oeeoScI9TSZKKQVvkWZZqIimovjvo2oQsCcXxEJF1hZq0EHjR7qLvXbVFzwrMSwV3GXmo7qgIagwj47H52cEZm6oukO4j/dMLlHwoHgZmESgGuIPhzMtllQ1P7qraIe795HgdeUVhOB5a5B5941jbbDs1hNyN0ILZCn8UOaB7ACwSvdOwJggaDhKpKM8FK9wEE/iiWvp5m1ckZb+K5FixIHwHAeqyBubr44Pjk/OD7aORwTGO6SATGOoXYKfhkOWQ0IcKGB6iiiw2o3doFesDOF3xouDnINEvyT+owEgzkHR2NgqiNw4J9C1FM9SY/Bp5d9dFpCtR4w3I1trigxrhasvCeCECwKu0PgQZlrwKoFYNEqvK8Vf2wLz2t1JHMYh9w3mSAcqi+Gu0kfwFOlPW0DHNgLfGBkJ6cvNageZrp2cVSUa9n+W8xNlCY6K+ozKzZcSny57bQ/Nsd1THchfMxSYLSfjz+PQF+iot0b/XSwczTePz0+Oh8d7aHto7DJn5QRKN/D3fHO4eFwF9EjeHk3k5LOBpDh5QA9cMBaIoWi9i/bYgUHnxQn0ucLMI1IJTSBMNkZCHtDXF0xA4M9KP04lua1fMpCWkq8NB1KFosQjKEcF4ST2M9D4e6rUNIcPAMrwzsLZ4RWGIIy0x4Bt7L/9RCVt6KYBykYHAkI+I4z8a7XI21oTfwiFM6i7y7hlEirdoTWreLHHzGs5IiqYWzoGyjbDqncMelKeoVqA17epg9jfkBhHaB8wucyTeMOKSr8hV/+tT3gT5N0lqUADPj25Cuwb4LcjutL0xrmhXrjA9fdzssgfUjg1YNfTm7lnA4TGNbc6AjgxlhpRX4ZFj4G3/qD8kReiOoMmPPHRJia1Nrzwr8BJjEsBBLmGUF6lvheuO5vRZpcPUuUnglXcta73e6zsyBZ8DzhPS+Z1Yittt5InfJCaD3XYkUqD6FomSJNVu09CiyaNadPJs2WNu19JeI13gYNKVHr25r8QA19iN+3p1bjMOQWZ/A2A6qxyUenJwkfSxkGd8V5ygZhm1ixSTvc3jw+guDhlrw5dhdIbZBuRb+l5iEql0nqA1JGHHSY6igKCgv+jyoVj6KMZiF4F+JtT8LCM1w/i1yI+QvQkeDskb0v0LFxkf5hLpyfjo/Pz85Pd05q4aB4tlAju6NEtDz3kxidnh6fesGPovC6G5ftCPRmG0O/K2DH7oZ32fcyDGEL1FxuopMASvEBoLZUKfBTK5XFT6fHv4xOxwd72+xYayVD3j6IZhDmEElmcTTxlTfvP4ATt9+6LDHt4p3AGURoAcBc4Mc4fvXKkjMK2KaAX2XbebuJBNsU9qYNJgWMKbiU+msxvwaatJ2tTbHVqQ2cirbzRrz4j/AOIYgL821BSHt4RmqVj0Jt1xGxf3MDJhVAWFqgqdF7gCXk247IcoxB5CNQIZ3CP6i/bJEpPAqBOpIwdyvMbbHEABt4MpowF6w/dR7wJwdNan9JKxgMVZZPw1YLaPf7PMpDUIgT4B9p2UrSxRQwwe++tms4xy1RLp0FuA27YKB2DsBzcHm2IHl2I+HAQBk4L0GPYgKkRd/A/cPvJzvnP0Ooh39s8T87v+6MyfzZjv5tE9QtnCzBJ6cLdxmzHWxIOUR6UeFKEymRWTawYzXZWKcyOXuMBNicBKywdJe6tg79fp+n+Xy2ehqv1WnMwtIP/NJ3eeSfHEsQFpM8ugYDqQ8e+KEhlgLZv2U5R/tiCMEps6UNjJakD8DQThs+YFQNfqkas5/GcfqAo+AAcZhrDPsk+m97YDkXkjltVIQ5zADYpAMg8QePxxeMCHIjkElKN+pGiWAQBUyrsMjSJMA5SBTWxphaNujOXEdJqiyeg0QUQ29e5B699+Lo2uPB3iSOXDkCz5cP90Hcz7oz/3E881F5U26g9+b923dbRkZa8UKYUCYHA8cHUTH2C/lbKDstFaVk7iqyUbsjsKhwldTN9AIQb5ToBO0efz45PhuNDz7v/Bt4FpVax1KD0F7jEtsSM1fua1c7yKEQkfFQGdfLgUS3hoCqHX/a+WUE4QDEsE2s3KkB2P7BoZSlatnxnB0GhVf/7YzdfrXCPMPEpOtmyIKzqChQfbnA1VFY8ku5IP4eRzNwJ1hJVRtw1M6mn37moSaaEmcpYeulUmVrJHJZgRKOqNGhfHX6DiUwYCUdQjOHzfwcJhhxURcHSMWGaZCFDnhcIyGoHYkwNuMoXm11GMJXpvPJbTWGj+4hj8oQaDKblzodKvMkAL0bsQ+neBZknuKVfj2Z8i8zkdJ0FZWzR+SpmB60Hz+4kq6UzsLJGR6fQoDjqxqt5RdJaXKXUOsPelKFa1gAwabzRDg3XjLbzhBfOIXjk5PR3nj/+HR8drKzO1qrf2kB3myc5Sm4iYV2pvGb2qM+xDj0LAooVoO/FKq1M4rLf/Pv/Y5RHvBwpufAKIq0vHs/J81D6ttD1W3DsU9VOktmL/i9IuBdRPwPa9iVBAGtONJ14f2QvyL+VcRTBXxmbEAoMKyafoFb3EYzMktGiUkeXD3dKUFCX3uah+G4yPyJYdCc/S+Hh+PPo7Mz1E6cLYym4+vYT+7UyYEfDZPutAjzNjriE35WYkJa8Uh2h5oAYJ1GN3MM7nzNHc2Zkp/4TyBuID7AEmD3cQoGBosn7F9QZlKu688DGMUzulHaqaheZRYMbSxhA83wO+gsOKbQql49ATgyXJzM85j2x21dsC8CYABWuCnIsTOBXoHSWoNTgNOMnfRGGvJ1s74/CcFi3fOiDtFkln2bhpI6T/PZWC8XTadziGEKte1axPn4jXl0+E/otABoLrgrIG/lcCGpDcZ205/5f6RJHCXzxy7m6pGV5glIWBSjphv2lholqeOJuzBt3Cxn4T9DzsQr/u4YGpqrOuro11WZmiugUehUjJ+kslqDzgyoVR/WAFYuhMM1wK7YBwHCZJBZLzSLmXAE82SOMZECp5IqKhrdpjFENilACCwOCqIrdkpZRV0tGplb2xbXxQkjXa+jk19XJVcjVK1gzVw4Sta29SK4KtFrVIxTIA+Koy5VUJMVK1X0ozAUZ41VuelZYNE5NsgM7mKtdtbFUoPt0LI2J3RUQGuuZMCBCYw/wjwthq2vF6J3teG0BD5T6mDYEr1Ffwt8T7+YRJF6h4Hou6tuZ/EeYiRVtL/Huv174T5g1YvTixjM2p6jt8Bw1nP06s9tp1oWF/MyKllXBOYIQ7dIsJl+iLIQfoPeo8eZfxeaNSF+Oweu8oMZ6MXo5gYYhOSpZJcUGM2dYa5gKJO9JCWk0KWz0CgzfaueBcfQrP9YfhCMy3Q8BaivvzOPvlT1oRW7Uh2xn0gWl4VSNUBXp7riS8LLURl0ScE4WCGGQWb4wJWiagC966ZAFU71gYtcvW8O4cj/nrccavBbzkC8GPLbljn9k7lAEj6oZASmHle+kWzM7huvjUcjnAj8cJYm4MHGqR9Uai0nbo5qRV48XXJEKM5BT2Rv53xnvHdwOto9Pz49GHH+uFmi86Tzzy5dCcSFiPmH+fYPN40RskR5/L9H2OVCNATOGoNXiPFbfTHpbhC0BXrfZRNSWUHgWV0jRTaf+XDcvXfvLOXjyoKBidnZaPd0dM4IySqIsL/S5sOurWsQ2LjCB6HCKeqCcMVHwe4YENoDZZmEsZf7SZDOPLIHdGpqY8KF0i/qzWoRR0XfuCN74ZhtaLW0Uw6PZv4D03tMgIUZLf3gbSw9qlPhCIAXfXR7lUgUAmgW63CAKZ9xJipRtN1uoWCWKrwibm20Qhb50EbWNB7Nio06UdRLuqL0F7w/MyC3HvyorFxBI2xzZIrubHSK1upM1gmQrpUsr7rHHghDCuH0k0v6xk2nU+BLl3QZveFQreaBVklrtYMu9NTla7XObDrmMuwyEWoK5LpN6s6wEchK210Lh+SrGvsvGpTyeJC3JIGg2oOM6YVBX9sUTgIaFh1P4jkgnSMqKlZcj+tyZY7pWnE7FcpYG4Tz+GjvTLwSW71ORxayQc8DN6mZtbYpYMlxFmJtwsw/d5peWJW2VHXw1Q+Vq16B8VED19H+wxgOhKhP/hqbGRlwynxSYetdpDLTYBLaOpc2dE5Go9MzYeYkhy0VQWIpyXXRRcJERBBiLuFcuWjKVyW0Kyw49ayJovOsOmn3d5BYWkfH48PRzh5CpTLLbbf/TPmi1goJzcC2yhPT4gXxMfqYQxtz05tXG5fXjs6rX17bVjUFe63qaHUsXmWI3TrKRTqV+Wxwh9Xi3gtyljTYzwdFbn7ObNl7WC2tnUaVHh+Hj5MwQ925ODw+O3eXoCSlg89AGP0nBhkf0nmMFW6s6lHviUrup4mirJqvjq2xY61qQkKrsgKyk+1EtC7LCuvLXy7PXrW4P28TPiVVaWPO2QPD2GhSCy4/YaBfmThMClBpUUYSsgKr0SPQVL+PjhOowwfYB2V8kxrQnH5XnFHyDElgslWxiZ1nHNOAywVkAWrJ1jRbXFr2AcS9JbpqcVqUm5RWgJANbH2ezozVco1+s6AVxqB43ZjYtNAOau2tQWE82qGzYTIqJqn+hAtxSI0HK1b7m7yF+4tv6y/NcrhjreFJ8RJVX7Hhj9pjZ2mOLDeBwy7UEYBjKxpU9bF9DYgPjFWmHPKBtpnB0YEPXMFCRIPoawJ0Swy7zVGZoYsNgsrNYaOb4ZoElTdWc8a63NDzemv+h60WllwNaF3XjWbBpioBtICB1heagvksc7GHwHXl9lW1I4A9AopyZv6je/1UghHtMwzwjhvJHJyLHSVmS+PFhXAUukOxsT/aOf9yOgI++HV0OAaP+fh0bwO9LD0I/P6N09G/D8DjOx1LSVTjqI5YIzjnIVWhnvFgBnZpHFZbXP3Tpb4GORVzUXHM5TXXYG0zKwuHCR5PNH2ifdjCmsyn7GtlBT8NxYdeo0XbVAPfKKd0sXRKBu7VLloKmA4uqQ9M+xv4R+UT1hWNogyG5Fl3iVadDYvOLMp9uP2ELetbnZWk7PyYMDYam/YfuRGeJbLPeWllDGVG32U61WvxyOqwPfi6HNUayyNkeg2kGLgZztnuz6PPO2eYQa3I3de5RkHHAnhlKSiApyHadn9SYlWK6Tghs4HUk1A5C7nkDz+IjeU31Wm3Ald2KDS8x4JdPpCGDAQCIpbrOJwVZumUOOtPCwzfc7LhOGgrjDak0yLRdl0FVqfuftJ4xWKr9kktbSuPU0PB5gC3ZJRgz5qzynEC0TdBCVHvtfAqErwa2gyGaDsLXusf/9hw0H4ugcWkReQP0uGVBFIr1PRxdYAEQTVIFxM1TJw1N1x2xZlSr9QPpuZ9c3ud+f270XuDmkxvXbnStKliLp7ZrCCbobhqDK2p/CwdemlWmr2yVRXKwe9VJlx2b+JLSmVgfjdKIkryVG8ngflAegA2RRrOorICGCdPwxJ8CdlhbOvUiJ7Ovyg4QQ7DB89RKY3/s5slL1GvdnafZjHG+o1u0NVBCuNm8RILMmuWVPRo7o6hu+iywjIXGtaX5bBxpTylepOpGcgFXnApqrbMWFrlovCcp8CFXTFKYvD22F9V1wSOZeyI74CXg/mEnLcA7A1qJ47tQNNjXwA7fcUt+Jyh7LiGQQkqQTwQZBtsG1KV0tVknWxm7FmP02J8k6cP02K1J3s1UYCj6WGGJm8iWhnozhiYUrjUqNVYQGqaag1dnGEBlWTjZDbeUpqFfoFVIioSVI3naAjfaztIlT2MaBksbLxWATe1aDe+/3JweLhWgzb2zCahkePsAAu+f2vYXsSSjFeM9xOqaUX0R2jM8sQALPZnHYzLA5PsIydxu+NUuBhiSq1qc3gwqO4EYROsvAM0ERC6ydRKRU1DI8QRSOnww3vdabpaSNUCIMduccT9HQIMedlOR5VTNVGbOpCzfmuKt6ZyVOZeGaFVvahTLdSGKwvR3BIhGtkpI0VIib81e0uXleqvrtT5RteEvn1T48W/r92rrv5HDdAqNHXU0GMxUDOubcDhCiIxWYGJzAuQK9KE/ZsVczitqhXVQEh6MEj4eTZECdW2mbKblhygAjAVFMmiJ8yh/hFL+zSynqYXcWhUZflJCcisqEqEcNus7cjF7Zp5r8+UuaY+5rC5v1TzMDUjjemV3LS2ImVIWRuYOVMk3apLgX0perlGQ7ckDP1UZOH3EMIXEz8LGQhVQcIe9fbF1+2rjc52+8J3/4Af7W3R+We7u9Hx7Mu+vS0WNjWgwy/7cmBvCpsbzPHxjb30MJmQ+QWqmiIQmx1FQInIa3vt1i1svPTsl/bqfJ64uLTn2aWN/bCb4tIuwrDApwtnMcC23E2xvKL3iBx+WFDrebHElwgBD8ZfV+SxGyBw3Uvjf3GxPYEAMd6+uvK8G2wJvbi8tK+8y8uX3k2LLi4arGB0pKsIe7XtEwIWZ/fwC4ZxAiFXrLyNfdxykNYJi8G2ewtmqbx9gpeoZm9BLeviVXWGf97bgpk/Xz3EWP/H60EfVPwlbzyw/IMD1Pp6ibWYlqHC6abQbykYWz+mzrRr7JUxsicwZtBTV18VVza1UI3vdONt4X1VvMbOGN2REpfq7oKXtdYbOa/TCC2Zct53HRSbs83NYiPlytdXDuuXG7QLhK6uckWeQiwCVhngP7HJ66BuGAYsbtc74Bjm2xRISMQk+iUsMTrUHbMq9rBPuelQPgtuzc7pbi7bA9L9zXC5lqw3tRf33dVve/ylQN4gzaLWVWqtZpgbjaDrW6Sr3ONKR/Fdgikva1lpFMfrir1UQUZGKOVMIDpWvr4hxFh0veqOr6a2WbsPghwbtRQZ5bMYg6v1sX1DDqzwcWZx/wblGK8PuDQXXy7tjtEGh1c41AJRYrVQ5vq97gb+eTfgvx/gb4eSRu2ILiTLCR3ZXi4fPWoqN5KydG0BvqTxfYipfFAyciiqGji35AbUIlKFzpCaWBKy2MZVizprNC5mzQt1Ra3WsOg3GhYxG0btBaK1WHTPaMZyqS89SSWnPBtecfUaPDLihbrdBqi3TkPtgbT7r991Woh/7ebcq2GrK05AGUGE9ISpDNTAs3CW5k/bYl7g2Rczn5qAAYiMMsyCNEZekQPzY91WdSmjkhPuA0ECzjNU4bzptitbR5ey31PiVwt8CfJCcFZHs1LjPTGUpCuAk4WTEimLRJS476JwLJcC3vwMvLVLyRP18YQW6R7BOQC11eW2Srg6kv8GyHkbJz72qiDDbcwTCfJGR4o8MMSXbKMIAfcAXl5QOMywyoYXOaRDjI0PrdFjhILa7sHBdIx7MVgvSlxU7aAaESxGVt360RtKDlSJTIN8fBduuKbN/IGSvv3G3Sg2U/4kRrNTuzayoV9w3qkasOFCODnPzBcqG6veTEM47jysXoBldYMIPU0AX82S2clqGTOtWr/OYMACQhvSXzBZebVBPYtr7KOmqIi7o4jkLE5Oj/e+7IIfwtcuXYe/LI3JnNnuSPIN5EnIFUAnqdOQtoA/2PKqBOYunA0x/A+Iebs6kec/UiBxmMG6zwqq7oarKI+ugCGu2BvocmjV3yYwlqDZeKP6nQ4YQd/FK9Ffkp2U99Gq1rt5EsmeD31xbm8mtt68Yd4vygD/cxKYmGHjH8i/Rp6mK9OP4uNH0Rod77esiy+w6pW1MwVKDWXDoxxk/a+flMWwcd9Yf7044x9X1mmI1/9oCZQOvHhqjR7DCV7CGrp0LaC4jsyr480rdNY5Vyhwxlk4GfZ7M2DwiwPG84ogCYOfnoazeVxGLoh03i1RoZUWYPHf06OG0TeIsko9C68tHU/XfamIwgSAgcP1BJAT1tFOKrphpU+sg5skzcOzg3+fHJyMhklqwdJJ4OfBMecnpA/7SgrMf0OV+uF3A5NtUI2skOeUHbniM2rrYj/Nh1TSWkeDkzxcTwaze/ovAS1vlXATV5dCLA3Xwo4hRnBRhQOxICJCpQ0RHCmwHD5RGEfKFgO76yjD5/6H993++26v2/cGW/g+CKc+sJkrvQo3A0EsML5a2NeggOtzBu+9wVuchZkm+DR4t7xa/vdMiXnBvyekf5njzBuNf0k8jUsK6+VT8akfP/hPxV9hyZVLPcaeqxd/yvzJVZ5t1XTdGLTy30eoinr/D1hRRNAQSwAA
runcmd:
- kafka-node units
