#cloud-config
# kafka-cloud-init: broker 1 of dev, kafka-1.example.com, launch c28c5222
# Troubleshooting: sudo kafka-node status
# For Auto Scaling, set data.claim and route53, or a new node has no data.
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
    DEVICE='/dev/sdf'
    VOLUME_UUID='4fad887c-79c6-f10e-dfa6-0c73c637c38e'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='12345:12345'
    REPOSITORY='https://github.com/confluentinc/examples'
    COMMIT='22c78d174b0974e79910890866965fffd55caa52'
    DIRECTORY='cp-all-in-one'
    CLUSTER='dev'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    PRODUCER_OPTION='--broker-list'
    STEPS='packages disk mount directories secrets start verify services kafka-manager checkout'
    OPTIONAL_STEPS='checkout'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data'
    SECRETS='APPLICATION_SECRET KAFKA_MANAGER_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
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
  content: H4sIAAAAAAACA507W1vbSLLv+hUdjQbbBFm2c4XEmWHAOcMJAT4gs2cXGH/CkkGDLGkkmUvA+9tPXbpbLdnJzO5DgtXqrq6urnuVitLPy/HsZlq0O+LRuk3j+SwcF2Ee+bGwnb4tPsCfz58+now/bx9/Gh3b4ulJlPk8tIqHZGItLOPd0AvLiXfjT298N0mD0Jum+cwvyyi5su78grYZR0kZ5vk8K8OAtozTCWzFO1r8Z+i0lxHp4MZ5WM7zxLrKw0y4fxb38Ian2E0s19bEGYy189APxtfhPR+mP3gt+h1bDEWvLy4Ae/WaUEkD4W4nwi3v+8L9A1YMbOEewN8XNi/Hkws3EC3RgrXTKAnGlw/j+TwyjxJExU1h0f9wkMv4JgKwE+EF4a2XzOMY4IsvX/Z2h7bz+Nvh/pfPozE+AsWScAEbpgJmRpOQDnwmnJ8A24G4wKfwPiqtaCrabad9NxHunXj//j2gRpsBhT7A4TrvRHkdJtbUj4BwRXgb5gopce3fhvA2KsRlnt6EeasgTLpiNyz9yTUuFJM0exB+EgCtL9O03BJOOy7gFHDuJBUH259HGyej473tfcHbAlHu/fyq6NhAECucXKcaIYNGiT8LGzTCgyD54ygB4CGsetwd/ba3M/KKwLu/DRa2PIm8dIAO/ERLRZRIet7OwvWk/04EKYKjG2fq0Y4SE5tuXMP/gZYCqS/kBgbStrFbABciH0UfzmIApqPg5iIK3EmZw6VeahZBwsOF93uDl/B4DUfExxeDin3Oe8BCT2IyL/HRE+5UvKhvUDSJ9d2jrzgyYx8XPBnI+ZO1EIMPFRvWZZ23q+5ZXrE8EstbKlqw5qznbvru9GIdRWByHU5uxnTbY7xL/zJuXnPBaKOQaKHQG2XMUcLdE4NXmxuD3qBTOykzkrreZwRlWBNqOiwSt/9aCozt4Cx544aAeZ5rXjrLh8M7FWKeKPyJ+Wf+g7hsygpTrCuOw8yPcoF4stxEZdfWHCOVSuHPsrh2j0U4KdMc4MHjjfxjyUHSFPAMtyNc9yosi69LWo/Xwcy2guTBwTsdKwhENB3SXV0Ww/7rTyDE86QcvuoPRFH65bwYonIxQC2vKG6iDEFL5Fzx+mWn843VeEM0D6/oZW/ztXjb3xyAoijCP0VPVFA8ASgAGBMuaKgOM+1qHGyHptryDP1vnYBJHRVjyccznC5tCv3OUjA1YCXQMhx+OTitbAIqpRm+A0ZHztAzOstco9Tyheb2aRSD1DwUZTijzYAxFUC9kyFnuOszAYK46mWNF1H7InDBwIVfCl4CersQOCcMkPlQLTO/LZCzbvjoYzovH/8mAPZ0M72ldSZc5CcQPLBw5nHJrEhR4L0maQIaLCkIlUKkCVmFHPYkqeyKzykZkXAGOEyuwbzn4nlUnU65Bwvr+MvB0MvnieERWCen26ejk6ED7zw4ZFZYeJox4B/FY7xTU3uEsf8wfNFjT4OJMilBtwIol/mvQPdFMHxAcWaF9+FEbH4QtAHsnYR5l+QMb4mWuInYVIZlJtx8KhxGygrjIrR40iZSt8z9TLTQ5op+S5yOjj9bhKcAuGNCnvgYoNBul/7kxk2n05qWRXJU54hD0KMOPVs8CpJBP8R78fJtT/zEk8U6WPwt/o3yzbyOG4xhAyJRmc5B8dQ2Nm0VUTVNJkzPinZFmWaiug8X532baIoY5vqK4AhgCVaDpppUqBbVb1MnwrOS8F7FuGo5ahqagrbg5HR0dEIk74qmp4n/dcPkFu8ZdEIWJgF4negewmqbZVDtr0YlF8jd+6hL0qyM0oQ8Tl4I13cJ6vym6Q84vIo1kNyNjgWiOr5L8wAgEL7ScyQEHhE1hCLJCINqACe9EwuGp+Wg8nNbONYioEgYD6bzXIVxc/PHw6PTvcOD7f0xoeEuGBHjGmq34JfhkDWMAO8cqI7SP6x2Y+/qGftp+K7hPSHXIME/qNdIMFizdzAGpjqA2OAhRBXYk/QYfFjroz8UKnjAcFe2CVGeuAJYOWaEIYgOe1rA8CYMgFrAKVqF93vFH1vC81odyRzGJfdNJgiH6o3hydILcIJpT9tAB/YC9xrZyelL5aynmZIYR0W5ku2/xdxEaaKzoj6zYsNbxcEtp/2+Oa9jeiLhfZYCo/16+HkEqhh1+O7ol73tg/HH48OD09HBLppVisj8SRmBXt/fGW/v7w938HiEL+9mUtJZBzKsDdC5h1PLQ6Go/WxbrCzhleJEen0GVhephNYVFjsDYa+LCw6/yvyhpvIpHghRL56Mdg4Pdk/Ec1gKSpBVLzD2z1sDDA2AUtWc93plx/SYWOG+UNQA05aA50T7EaAXIBVlNAtTcMT7r8SlX1yjq26TQnzxXurxcpJ5zmPf2/K8BcoshoU1T5oEEUxm6cex9EDKhywkkoi1pZlBCP6CnBeEk9jPQ+F+VNG2OXkGhpgpKJwROioQt5omG6SOXdS7qLwWxTxIwSZLRMC9nok3vR5pdWviF6GAQ7gL4DayDh2hbYR49w4jbw46G/aY3oHR6JDpGJPOpyFUfzB4nd6N+QHvZoB6Bl6XaRp3SOHiL31r+GqSzrIUkIHwh9wpdt9QahG+9D7CvFAjPkjP9bwM0rsEhu78cnIt13SYwABzvSOAe2Kl3XkwLHzMT+gXyll7Jqo7YAkeE2Fq2seeF/4VMLth6ZAwT4jSkzzvmev+UaTJxZM80hOdleKZbrf75DySTHue8J4WLDIkHq9fSt34TGh93WKDIC+haJmqiZjxLSoeNM9On0yzLW3z20pV1WQUNL08Wt/W5Adq6Ev8vl9gNS5DbnECoxlQjWXRlymCDYyEkPma1MINzQujPe+uycVlySQxJquA3ptoOE7kR0rZ9YubMQdihfR/gNZKdl/15NY8w/WzyL2FmaDMweElx6RAb85FAoe5cH45PDw9OT3ePmoKMmlrcx/WS1FQWPAP1JLUvsAwTtvAqbNQhscdJaLluR/E6Pj48NgL3onC666ftyMwD20Mni+AW7vr3nnfyzAJUKCCdhOdRlH6HbazpeaEn1p3Pv5yfPhpdDze293i0ETrUoqXQHKDMIdYPIujia/iIf8O/N6PrfMSE1feEbBahIYOrCK+jOPnzy25ooBtCvhVtp1XG3jsDWFv2GA5wWcAL1y/LeaXQNG283pDvO7UJk5F23kpnv1bePugksN8S9ChvY4AFxU1NGyGnrbAmQrse6H274jYv7oCVwKmLSywUCy0bbm4I7Icwzr5CGRJp/Af6jtbZOpgMtMF4V1MONgEQgJWIOTjN0GgWiZquhU1gaMx7QFiEE2+x4c84S9YjyzmgiAYrFaWD8NWC+7jz3mUh6CDJ8Bf0ikoSf1TGAu/+9olwDVuiarAeQSPC2zi6fYeOF0urxakQtxIODBRpjMWgm1di96B54zvj7ZPf4UAHP/Y4n+3f9sek+dgO/q3TVi3cLFEn/xV3GXMLkRDsUD8HRWu9C7kYRaN07FmbsCprNwuHwLMXAIOjPQ0u7YOyMOkCGf1xBNlwopJHmXlsEUCVeS3OejgF0g96VZDJAuK6v3aixa5YrQGXbG2STWmFrMMUunT9sdP2+N/HYIQjo5ADoHWB6OdU87tbWBmmLMb0tcAKiFcJBujY4sV0DG1S1L/rzT9BIoRhjD4Z4z42ICYL/6cp/l8xrm9ys/trouvKcDBdVusYTzyCvSo1yLVj6l+g+IGqbJ4DrJQDL15kXs07sXRpceTvUkcuXIG3ixf6524nXVn/v145qOloFxN7+XbV29eGxUCxQVhQpk1jNzvRMXSzxQxlFMglbZk6yocVLsjsuj4K3mbaQAQpJXoce0cfj46PBmN9z5v/w9wK6pI8ghV8GypBZm8mi15SlfiYFe7yakQ0spb5JyLnEg0bIip2v2X7U8jiKdQzTVO6E4NJD/u7UuJqsCO5+ypVH7pjOMmBWGeYdLYdTO0krOoKFCJuS7gEZY8SB6QeeaFhePjaAY+DautajNOp7D/QT/zUBPzZ1vzDQU27LJKcUyKDBkcDtR6fOyeYJzUHeGsxaKlgjzTnrPYdVllSCleLfkqTyd3ygoUViQcXf/vTt+h1BVA0hkO5uWZn8MCI2zt4gSpPDEB9qjjUddIBWv/KIzNMJehLU9D/Dj9oucwY9zlURkClWfzUifCZYYMsHcjfTEkHWBQKJzs19NoP5sptKYHrHxYIk8lXqBh+cGVdKVEJi7OkDnUATj8rdFavpGUJi8QLcugZ6gmwgUO2PQJ6cyNQRaKGZ6X3NUpXr3M9pHvuFLPExDecJzlKXjAxbfVvpIDXKQQqK81OCKLAlLu8Jd1e0Zc+Id/63eMqpGHKz0HZlGU7N36OSlAsuZe4Je+DTwxVVlOmXnicUVdmRCQNGeM2BO/iUgoAbpdiTWQmPMXLowP+S2SrfJGqzDejJTocHwKTfbALa6jGVlMoyYp77ueH5fIYuQxzcNwXGT+xLC1zscv+/vjz6OTE1Sf6oohjoBpN1p7MGAd8Qo/K7FmoZgpu0GFBNhNo6s5Bre+ZqPmSsn5kv/4TyCuIEzCYnH3fgq3j2U29nkohy3B+/MAZvGKbpR2qouoEkWGnZAogib5EzQo3FxoVUMPU6Gi5sk8B3M1mBbAEVcFYYIIuGADxb0ahdOsOsUS2rW8gD4drDa21jvro6xa9f1FiB0rr2crEZvMsm/TVlLtYT4ba6jRdDqHEK/Qzsr3CcJ8YkAgLoFnwtUF3xfEohw+yvsAR2HDn/lf0wR8+Pl9F+s+42gKsQuIZRSj7hz2FvqM2g4BG2IJolkaxf+GXNVRrN8xdD5XCBVzrKpYNiGgmelUMgFhhExSgC4CevoAA3i+EA7Xk7viI8gWZv/M2rNZGIc7mSdzdNcUOpXAUQHyOo0hxksBQxAC0CpdsV3KivxyAdLc2ra4x4JOpGu/xAqrOi7UDFV3WrEWrpL1d72hQrV76KMYt0DeH8efqjgrq5+qgExhNa4aq9Llk8AGhtggs9Ov12G7WLayHQJrc+ZLBegmJAMPzPR8DfO0GLZ+PxO9i3WnJfCZcizDlug99l+Db+IXkyhSYxiSv7nodh7fQmSnGkBusQfkrXDvsIJahfW25+gtMLD3HA39qe1UYBGYl1H7Q0Vgjot0uw0b/rsoC+E3KEh6nPk3oVlf5NE5cJUfzECBRldXwCAkTyW708Bo7gxTLEOZ3ScpIV0v3Y9GyfJbtVG4hmYt0fKDYFym4ylgffmddfSmqjUumZzqiv1EsrgsuqsJutLZFV8SBkcl9QWlJcBAMQ4yFQrOGZV/aKybAlU4JwoufTXenMI5kFvecqjRbzkD8WzIoy1z+QcTQBLeqbQM5miX3pFszG4bw8ajEQoFfjhLE/Cy49QPKrWWEzdHtYYBvN16aLq7fbo93t07hojz8HhvxAWDZrnXk8EKO4ngl2Oc/+N868erxgxZ7j78xwF2TBENgbPG4GfCHTWASU+EsC0wQiibmMqSEa/qGrnE+cyH6+69eWMpr1lWiMyTnYx2jkenfCAVn9u/0+bDrq2LTjpSdlQoSB01rngv2IcDQnugLJMw9nI/CdKZR/aAbk1tTGehvJMaWa7azcLSR02MO7Jfj9F/q6XdfHg0szbhfSkJ8GhGdz966wuPCpM4A/BFr99eJhIFFZrFOhwcy2dciUoUrbhbKJylCq+IW5utDot8aCNrGo9miU7dKOolXUL8G46hmUwwg0lHpidPRsdon07UBhDYR9MHGTKX+YPY7KGnIv12WKg3Miwe6ImAnf+wyNKEPHh0IbpgaVmxaQ9YrujIjJSGuypIr1IzjzoZ9+OPYh2LQeCjrkrQwOWYmeFKEDhf35CEgtkaPJ0MnE9gS7Bms8LM6tHF/2Vc+j26wt3RVshSMiBih5vMA6PVqYsYzVdBj8HxDdC2ynZoLJIS3DQKAflIsCeVjVRui5kB0fCTKE30OBZ5ycArEjwf2jKr1XYeGdYPP4CVPk9aC7g6ycH8QoqpJJCCUOtYAdcgZgYhDKpJOmuhceKoqUqCSMdEVwrrF2MQXhXNzfffVdENajK9dcJD06YSLDPLV0W5pr5lNTHzE8CcczDkkSRU5OaE5OftA5DL4/HR9snJPw6PdzGTF+ZDcBuiZAsLDSt1zpNF4Y5bnExnAgJS9x40nHA/gT6l412nRbm12ev1vEk8B1TAbzu3XIp7XVgYJhPMoNpfb36FiciKpujUsK4SqP/6NP718OT0BFQywApkUsfZ2f8Cmvd4jVb9xmnA4aA76PbWwNzMQeU+HOVpmU7SGFQsWIsvx3un/xwfHR+eHu4c7rtH+9t7B6ej/ztdrGVpHO+kSQEuSF4MUaTxpLKHcSRau0DaZ09+jI7mA/bUAu4tRWvSK8CBxh3DwnToQQBjNjJViSIH31fBp+x/wUHyDTBgipKIvKZqdBJUD7qzl3UabI58O4MlRg6vYhgEOAXP4lq1hNna/6hA0i+U2AlKOD54jvIb/mnrHRsZK1FPhXYfZjEa1kavzfIkRY1mZhNTJitAKlo1d0c7Kbrc02wCGtbBst0y7ZHy51CMMOPUFaMkhtiL+tRk1MRVSkxw4RioimA+QYbGbs8gjMMylD6oB9YGazVA15PT7dWbyPi6K3bwyoxd8DKQjbCc2cyFyUVs23NqC85L8boHJH7fZlqAty1jvBWl0HfkEKj+bqMBTAGmVBgoIwWDOkMMqy0+7e3vL5uSKl+y0nWXvSy9Fa4BxP/8AFJOxaQMjhWD1IBKaS23BEqzU8EwZMbIFwJCrL1VylA9M7+b+Z2KBrRQtsbPQr/AvBNlE6puR/FhKN7q/vhlYtU8HOr3k+afOwP/asFq4hqJYX25Kuv9LVpbSNerPL2bFkZYVT9bNgmNoKsDPPT2ldH7j5eAOXw3xubbalkRfQ2NVR5o/U7ns7YOkvXtirh6f+kvy6eFJSFySWAqXLhDV7oHNjcdDKpueOzRkt3vE9FzN2WHUMUJhrqNI1B9w823uhGqSiTrVCtPeY1ofpcoQ4bW6ahEcXV/TSP+t/PS6BCYFl91EinPatnYr0wQc/GJ8sNGRENxSi1fLk0q5ZDJ+x9oB02s6RzxnQ/afNGUnP/cUZkK89sa3sVEp34ULJaro9i6XMY46JoZ+SoRJk/w2QvqAGtt86aYL93PKtn2kPGxU31ZKWIe3yWtIKs6ipP0Cy6lr6o+faN8XdnASnE19lpZSM4ow+P+qSsORkmtwSOraWhWYYhYHLlVvVd1byWOQhVCFXi+eUZekHbDKVq15MRhvY9FbyUH8GsNI/JhZwLX8acJDJ0qnZYOdGQmVW/n0CxjaRUZ0FYyNCYXsWomkzvaNe+/vlBWwvqYx+BmLK0iGBgN6e0NiBQls14342Yk7HLEgfVTDa7RxSmJST8VrXgcXKxi4mchI6GyiOizt89+37pY72y1z3z3K/xob4nOT+3uesezz/v2lni0qesUftnnA3tD2NxVio8v7YWHXUOZX6B2LwKx0VH0kwd5Ya/cmhoFPHvNXl7PCx/P7Xl2bqNK2hDndhGGBT6dOY8D7GHbEIsLGsfD4YtH6jctFjiIGPBk/HVBrWYGClXMQuc/O9uaJGUeb11ceN4VNkidnZ/bF975+Zp31dLUNlibMZTB+IoeqBTcBxlBCERccf8W9jzKSVrPPg623GvwU8rrBxhE23UNhlCbtuoK/7pgSpKtHmKsj+DnBZsqbSC7nFmlgnve+v0c03Etwy7SlwZ/pGD1/ZgUziUWYI1GOpgz6Kkv6RRTNpWjCkUMb7D2aUfdD7RqXKqb1iCYVJzJKpi+0BDnqr0ZwkgZolBzpPBWZJfJt12dKq63L2tXGsNe5QE9hJj1rfy7ZY9Trq4no0yk9DU2kz40BwNaqs4YEXR3XWeRxmyTPQ6Y67HMk+DORem4E92506eRibLNjOnyCeTpeBXdsyz6awVhwUVQFkzpB5Dbta7YmwIBfexbg3hVIoOBB6fUkVdgNM1vtrgXs2FJzvueBWrKc7yu2E1VVo1epbmQaXYuN9G3FF71eV+V8zD1LXe31JvS/0buzrzeevuW4oyBXWfKFc2TqrsSCCN3O6fiUR5eRZimCIMNcTnH6nBYmEggB+vWPKDXJI8uw2abyuo+yor5lloEb5L0Lqna0YgPFblWead9DkU2e9ptUYlfPMPK+T8KLHmtCmvVh2AN/jarYkEAxy8sxbjyWYwp7ryCwBd28XFlcfsS1SN2MLs6/7OwO0bLCnaRKwBRYrVQlfV73XX882bAfzfhbwdbV512RJ+NygUd2cIqHz1qXDWEmjqn4U0a38K1lSnobjkVNTjwVnIFxgavk/iMysPJBClgdHvXhbHxjcu8UF/7UGHE8ME4GVj312oNR8AwXMzT3U7zYrHQ35RIeyJk6MO7LH/AjAJ0pj4eAnK0jkPtRbf7L950WkiT2odJz4etrjgCve9fxg+YU0ZjNwtnaf7QbVXd35X+YTZCMs0ztH8MZsuVrWILmSKXGNc8R8KlEFkKTP+gGaYxTmyzuglMnmYHJWixEDCCicEdykurl0cEpHsAlF3ZKNaRXDZA/lo/8pHxka3W54lEGVQAKx+49i/ZehHC2QMYPCMPk3GVBWM5pcOJfXhoje4jlOZ2D0jdMRrwk1SkiYuGDkQP0eLDqs8L9IaSz9SnDQb5+OOh4YqeX9wBPzCrf4Qhv1qcJ+4EVDpIhwQAMgX78Nt1NNDyp8vdn3oATg2iEtJfTHXqF9zz7IYx3AwA7FTg1BKV/dJ7Oo9Hx4e7X3bAqeLvxlyH3yyMxZwC7sjjDCRlalgTdaSV4Be2bFhGD8VZF8N/gyC1Kwo96R7VzpPCCvS7auRHR8UQCGx+cTng7m8RGgvQJ7xRvbMaZtB78Vz0FzKdkdZbSeZJJGuY+ouZ3RkEky+ZF4sywE/tMffJvk0g/xqp0K6stIj370VrdPixZZ19AagX1vYUKDWUHT1ykvUPPymLYeODSf327IR/XFjHIX73QyCQW/HLOWt0H07w64uhSy26xWVkflbb/HbGOuVGG1xxEk6G/d4MGO5sj895QZiEwS8Pw9k8LiMXSwXdEg1LacEp/nt61E70DaIsU8/CDxIOp6veVERhAsDE4WoCyAWraCcVz7CSbwsgJYGfB4ecsJL+93MpH9YouY3yNJmBZfyINV2Xjh1Wo/8Nmerc0A1MPsLS3RK9jtmDLT6jOi0+pvmQOhFXEeUoD1fTxewc/FtIy5Zv7lLoUvyo8Xq0Y4iAXNSxaY7hKWpVCE8h8HGDHF5RjEraEKPWyyjD5/7m227/bbfX7XuD1zgehFMf+M6Vxt3NQDILDB4f7UvQkPU1g7fe4BWuwswlvBq8WVws/nsuxbz8fya1f5sFzS+d/pa8Gn29qwVWMa4f3/kPxV8y7X9Ok6qB1GDLNAtBUPDj/yZbakrsY1L14JBqM7Lpn7Zfavg3jrz8UUCZP7gqBqkwMRoeG/OXvj2v+qT/H8n0RhXHSAAA
runcmd:
- kafka-node units
