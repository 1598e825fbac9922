#cloud-config
# kafka-cloud-init: broker 1 of dev, kafka-1.example.com, launch c28c5222
# Troubleshooting: sudo kafka-node status
# Not for Auto Scaling: a new node has no data. Render with identity: volume and route53: {}.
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
  content: H4sIAAAAAAACA508W3vbNrLv/BUIq0aiY4qSkjixE6V1Y+XUJ759ttM9u7arjxYpmzVFsiTlS2ztbz9zAUCQUtLuPjQWQWAwM5g7hi1KPy/Hs5tp0XHEo3WbxvNZOC7CPPJjYbf6tvgAf/Y/fzoZ728ffx4d2+LpSZT5PLSKh2RiLSzj3dALy4l3409vfDdJg9CbpvnML8soubLu/IK2GUdJGeb5PCvDgLaM0wlsxTta/GfY6iwj4uDGeVjO88S6ysNMuH8W9/CGp9hNLJ8/F2cw1slDPxhfh/dMTH+wIfqOLYai1xcXgL16TaikgXC3E+GW933h/gErBrZwD+DvS5uXI+XCDURbtGHtNEqC8eXDeD6PTFKCqLgpLPoXCLmMbyIAOxFeEN56yTyOAb748mV3Z2i3Hn873PuyPxrjI3AsCRewYSpgZjQJieAz0foJsB2IC3wK76PSiqai02l17ibCvRPv378H1Ggz4NAHIM55J8rrMLGmfgSMK8LbMFdIiWv/NoS3USEu8/QmzNsFYdIVO2HpT65xoZik2YPwkwB4fZmm5ZZodeICqAC6k1QcbO+P1k9Gx7vbe4K3Babc+/lV4djAECucXKcaIYNHiT8LGzxCQpD9cZQA8BBWPe6Mftv9OPKKwLu/DRa2pEQeOkAHeaKlIkokP29n4VrSfyeCFMHRiTP3aEeJiU0nruH/QEuB1RdyAwNp29gtgAORj6IPtBiAiRTcXESBOylzONRLLSLIeDjwfm/wCh6vgUR8fDmoxOe8ByL0JCbzEh894U7Fy/oGRZNZ3yV9BcmMfVzwZGDnT9ZCDD5UYljXdd6uOmd5xJIk1rdUtGHNWc/d9N3pxRqqwOQ6nNyM6bTHeJb+Zdw85oLRRiXRSqE3yliihLsrBq831we9gVOjlAVJHe8zgjKsKTURi8ztb0iFsVs4S564oWCe55qHzvrR4p0KMU8U/l1xHGZ+lAvEg/UiKru2lghpNAp/lsW1cyrCSZnmoFvweCP/WHKQLAE8A/eF616FZfF1yarxOpjZUZA8IMxxrCAQ0XRIZ3FZDPsbn0FJ50k5fN0fiKL0y3kxRONhgFpeUdxEGYKWyLli45XjfGM1ngDNwyN41dvcEG/7mwMwBEX4p+iJCoonAAUAY8IFC+SwUK7GwW7RVFvS0P8WBczqqBhLOZ3hdOkz6HeWgisBL4CW//DLwWll89HozPAdCDKevJ7hLEuFMrsXWpqnUQxa8VCU4Yw2A8FTAPVOhh7hrs8EKNqqlzVZQ+uKwAUDF34peAnY5ULgnDBA4UOzy/K2QMm6YdLHRC+TfxOAeLqZ3tI6Ey7KEygWeDCTXHIbUtR5r0magIVKCkKlEGlCVj+HPUnrumI/JScRzgCHyTW471y8iCrqlPtfWMdfDoZePk8Mj2+dnG6fjk6GLXjnAZFZYSE1Y8A/isd4pqZ1CGP/Yfiyx5EEM2VSgu0EUC7LX4HhiWD4gOLMCu/Didj8IGgD2DsJ8y7pGZ4SLXETsakcx0y4+VS0GCkrjIvQ4kmbyN0y9zPRRp8q+m1xOjretwhPAXDHhDzJMUCh3S79yY2bTqc1K4rsqOiIQ7CTLXq2eBQ0g36I9+LV2574iSeLNfDoW/wb9ZtlHTcYwwbEojKdg+GpbWz6IuJqmkyYnxXvijLNRHUeLs77NtMUM8z1FcMRwBKsBk81q9Asqt+mTYRnpeG9SnDVcrQ0NAVt/cnp6OiEWN4VzUgS/+mGyS2eM9iELEwCiCox/IPVNuug2l+NSimQu/fRlqRZGaUJRZS8EI7vEsz5TdPft3gVWyC5G5EFqjq+S/MAIBC+MjIkBB4RNYQi2QiDagAnvRMLhqf1oIpj2zjWJqDIGA+m81yFcXPzx8Oj093Dg+29MaHhLhgR4xhqp+CX4ZAtjIDoG7iO2j+sduPo6RnHYfiuER2h1CDDP6jXyDBYs3swBqE6gNj/IUQT2JP8GHx43sd4J1TwQOCubBOipLgCWAVehCGoDkdSIPAmDIBaABXtwvu9ko8t4XltRwqHcch9UwjCoXpjRKr0AoJc2tM20IG9IHxGcWr1pXHW00xNjKOiXCn23xJu4jTxWXGfRbERjeLgVqvzvjnPMSOR8D5LQdB+PdwfgSlGG74z+mV3+2D86fjw4HR0sINulTIuf1JGYNf3Po639/aGH5E8wpd3MznZWgM2PB9g8A5US6JQ1X62LTaW8EpJIr0+A6+LXELvCotbA2GviQtOr8r8oWbyKd4P0S6ejD4eHuyciBewFIwgm14Q7J+3Bhj6A6eqOe/1SseMmNjgvlTcANeWQORE+xGgl6AVZTQLUwi0+6/FpV9cYyhuk0F8+V7a8XKSea3HvrfleQvUWUz7apEykztJZzPIi9g6P2QhcUQ8r0+cgWtlnojWCEMPyDRNJwx6xAnYXVRei2IepOBlwRuXPiaGwUy86fXITlsTvwgFoOUuQH7I3jtCW33x7h3mypwmNjwsvQM34JAzGJMVpyE0aDB4nd6N+QG5PUDLAa/LNI0dMqH4S58DvgLCsxSQgYSFAiQOyFAPEb6MJ8K8UCM+6MP1vAzSuwSG7vxyci3XOMwzgLnmCJCHWNlrHgwLHysK+oUKv54Jg/+slGPiTM2g2PPCvwL5NZwXcuYJcXqSBJ+57h9Fmlw8SZqeiFhKQbrd7lPrkdTU84T3tGAtIInfeCXNHWNCJrjNNl6eQtE2rQ3J11u0JehxW33ytrZ0t28r61NTOzDekrS+rfkP7NCn+H1XbzVOQ25xAqMZ2EtWL19m9euY3KD0NbmFG5onRnveXVPUyspGmkmGHgMy0YiFKDSU6ugXN2OuMxQypAFeK3V83ZNb8wzXzyL3FmaCfYYYlmKNAgM0Fxkc5qL1y+Hh6cnp8fZRUzfJAJv7sKmJgsKC/8DSSIMKAtPqGDg5C+VL3FEi2p77QYyOjw+PveCdKLzu2nknAovfwXz3AsS1u+ad970M8/YCba6b6MqHMtmwnS2NIfzU5vDxl+PDz6Pj8e7OFmcb2jxSCgSqG4Q5pM9ZHE18leL4dxDKfmqfl1hr8o5A1CL0XeDo8GUcv3hhyRUFbFPAr7LTer2OZK8Le90GZwhhAATW+m0xvwSOdlob62LDqU2cik7rlXj2b+HtgZUN8y1BRHuOgKgTjS5shsGzwJkK7Huh9ndE7F9dQXQA0xYWOB3W2o5c7Igsx0xNPgJb0in8gwbPFpkiTBanIGOLCQebQEjACoR8/CYIPw8FcdOtuAkSjZUKUINo8j055Al/IXrkBBcEwRC1snwYtttwHn/OozwEIzwB+ZJ+viT7T5kp/O5rL49r3BJNQesRgihwc6fbuxBHubxakAlxI9GCibJatxDsvtr0DoJhfH+0ffor5NT4xxb/u/3b9piCAbulf9uEdRsXS/QpBMVdxhwVNAwLpNRR4cqAQRKzaFDHprkBp3JzO0wE+LkEYhIZPHZtnWOHSRHO6rUiKl4VkzzKymGbFKrIb3OwwS+RezJShuQUDNX75y/bFF3RGoyuOibXmFssMsilz9ufPm+P/3UISjg6Aj0EXh+MPp5yOW4di7lcsJDhA3AJ4SLbGB1brICO1VjS+n+l6WcwjDCE+TxjxGQDYr74c57m8xmX46rQtbsmvqYAB9dtsYXxKCzQo16bTD9W5w2OG6zK4jnoQjH05kXu0bgXR5ceT/YmceTKGXiyfKx34nbWnfn345mPnoLKL71Xb1+/2TCK+koKwgSLYZSM34lKpJ8pZqioQBptKdZVhqd2R2Qxllf6NtMAIO8qMYr6eLh/dHgyGu/ub/8PSCuaSAryVD5sqQWZPJotSaUrcbCr3eRUyFLlKXIZRU4kHjbUVO3+y/bnEaRIaOYaFLpTA8lPu3tSoyqw4zmHKlWoOeNUSEGYZ1jndd0MveQsKgo0Yq4LeIQlD1IIZNK8sHB8HM0gpmGzVW3GFRKOP+hnHmpm/mxruaFchZZKgoBBGQo4ENR+fOyeYOrTHeGsxaKt8jbTn7PaddlkSC1erfmq9CZ3ygpUVmQcHf/vrX6LqlEASRctWJZnfg4LjEy0ixOk8cSa1qNOMV2jeqvjozA2M1eGtjwN8eOKip7DgnGXR2UIXJ7NS127lkUvwN6N9MGQdoBDoQyxX6+M/WxWxZohsApiiT2VeoGF5QdX8pVqk7g4Q+FQBHBGW+O1fCM5TVEgepZBzzBNhAsQ2IwJiebGICvFDOmlcHWKRy8LeBQ7rrTzBIQ3HGd5ChFw8W2zr/QAF31/K4ldHbAhLlkUkOWHv2z4MxLRP/xb3zFugTxc6bVgFmXF3q2fk3UkV+8FfunbIDBTVdWUlSYeV6yXBQB5IIwRh+k3EWksQLcrnQf+c73ChfEhv0VCq1C1StvNPIqIYyr0mQRucR3NyJ0ad4xSGOr1cIkspiXTPAzHReZPDEfc+vRlb2+8Pzo5Qduqzh+SDJh2o00LADYzLD8r8YpCCVp2g8YKkJtGV3OIsFxfi1hjoVQKKZr8JxBXkEHh1W/3fgqCgZdmHA5RxVpC9+cBzOIV3Sh1qmOoykKGC5EYgpH5E4wrnFtoVUMPU6Ey6sk8B082mBYgD1cFYYIIuOAexb0aBWJWELGEtVkE0LTBWmNjva8mZMWi769B1NioPVuF1WSWfZuvkmMP89lYA42m0zlkfoWOYb7PDJYQAwLJBzwTqi6ExKAQ5fBRngXED+v+zP+aJhDaz++7eMMzjqaQ0oBCRjGa1GFvoUnU7gkEEC8bmpec+M+Q72+U0DuGK+C7PiUYq+4emxDQ+ziVNkB2IYsXYKKAnz7AAHEvRItvhrviE2gV1vnMW2Tzihv0b57MMYpT6FSqRleJ12kMqV8KGIICgD3piu1S3q2b1+4SDWNr2+JuCaJI3+KSJKzqnVAz1A3TirVwlGxr660RqnFDk2KcAgWFnJaqa1Z5z6muginbxlVjdUn5JLAVITbY3Oo3blTxgspuEVibK2IqbzchGXhgBehrmKfFsP37mehdrLXaAp+p9DJsi95jfwNCFr+YRJEaw0z9zUXXeXwLCZ9q5bjFbo63wr3Du9Iq27e9lt4C832vpaE/dVoVWATmZdTIUDGY0yXdOMPxwF2UhfAbbCM9zvyb0LxJ5NE5SJUfzMB2RldXICCkTyVH2SBo7gwrL0NZxyctISsvo5LG5eS3bkHhGJq3hpYfBOMyHU8B68vvrKM31a3ikrOpjthPpIjL63M1Qd9pdsWXhMHR5fmCqhXgmhgHWSKFmI0uemismwJXuFYKkX413pzCpZFb3nKo0W+3BuLZkEfb5vIPJoAkvFPVGuxtWnpHujG7bQwbj0aGFPjhLE0g+I5TP6jMWk7SHNVaA/B06xnrzvbp9nhn9xgS0cPj3RFfDTQvdj2Zw3DsCOE6pv8/zrd+vGrMkBfbh/84wN4n4iFI1hjCTzijBjAZgxC2BSYOZRNTeTnEq7pGiXE+8+G4e2/eWCqYlndBJmUno4/Ho1MmSKXt9u+0+bBr6+slnUC3VIZIvTGueC84egNGe2AskzD2cvCA6cwjf0CnpjYmWqgcpUaW7+dmYemjJcYdOdzHokC7raN/eDSLOeF9KRnwaCZ9P3prC4+uIHEG4IvJgL3MJMo1tIg5nDPLZ1yJRhS9uFsonKUJr5hbm62IRTm0UTSNR/MyTp0o2iV9Wfg3QkKzxmDmmC1ZtTwZHaN/OlEbQL4fTR9kJl3mD2Kzh1GpjNhhod7I8HhgJwLOCcIiSxOK3TGE6IKnZcOmY1+5wpGFKg13Ve5eVWwedY3uxx/FGl77QHi6qm4Dh2MWjCtF4DJ+QxMKFmuIdDIIPEEswZvNCrPYRwf/l+nq9/gKZ0dboUjJPIljbXIPjJZTVzGar9IdQ+IboG1VBNFYJCWEaZQZMkmwJ10nqZIXCwOi4SdRmuhxvM4lB69Y8GJoy2JXp/XIsH74Abz0edJewNFJCeYXUk0lgxSEWm8KhAYxCwhhUE3SxQyNE+dLVW1EBib6TrB+MAbj1fW4+f67JrrBTea3roNo3lSKZRb/quTXtLdsJiCgB8xzswVA1N5sLRWcNH2iZ1EQk9ANOJc297cPQJWPx0fbJyf/ODzewZpgmA8h0oiSLbyyWGmmnizKjtziZDoTkL2692AUhfsZTDBx5Dotyq3NXq/nTeI5YA+h3rnlUpLswsIwmWAt1v568ytMROk1ta1GTlWK/dfn8a+HJ6cnYMUBViDLQ62Pe1/AWB8/p1W/cUFxOOgOur3n4KHmYKUfjvK0TCdpDFYZHMyX493Tf46Pjg9PDz8e7rlHe9u7B6ej/ztdPM/SOP6YJgVELXkxRCuAlMoGxpFo78BpPHvyY4xNH7ChFnBvq+MhUwRCa4gFLEyHHuQ8ZpdTVXJq4fsqV5XNMThI4QTmWFESUaBVjU6C6kG39bIZhM0p5YMlRjWwkjEEOIVg5Fr1i9k6ZKlA0i9U8gkaBXzwWirU+Ketd2zUvkS9qNp9mMXoixuNOMuTFDeaIov1lRUgFa+au6NrFV1uaDYBDetg2dWZLkyFgKh5WFDqilESQ7pGTWwy0eL7TiyV4RhYl2A+QYGmrDyMwzKUYasHDgpvfYCvJ6fbqzehXJZZj0KD16DNGpqcolqcQSpKsdEDdr7vMN0QjMsUcMUFqvMOO7x/wnbuwVvd0G10hCnwVCsDm6VgUauI4dzF5929vWWPU5VUVkb42tAsRxD3kITSA2g2XUVlQF4MmgJmpL3cIyi9UwXD0BOjBAgIsZFXVUD1zDJuloAqHtBC2Qs/C/0CK1NUdKjaH8WHoaj4t8ysWiBEDYAySuBWwb9asJq5RllZH7KqmX+L1xby9SpP76aFkX3VacsmoZGbOSBLb18bzf54CHgD4MbYjVstK6KvobHKA0vvOPvaI0hxtyvm6v0prEYbrQYWlgTKdwpT4cIxujKQsLlrYVB1wGPflux4n4ieuynbaCphMKxsHIHFG26+1c1RVXlYl2N5ygZi+l2+DBma46hicnWETXf/twvbGDqYsYHqLlIx2HJYsLKIzLdXVEM2ch/KaGpVcOlJqc5MecJAh3Liua4j3/lgxBdN5fnPQ5qpML+n4V1MdOqk4G27IsXW922Mg750oxAlwjILPntBHWCtld7U9KXzWaXeHso+dq8v20Ws9btkGOS1kJIk/YLv4lddX33j/rtyfZXtauy18iY6o1qQ+6e+lTDu5BoyspqH5jUOMYtzvKp7qx6kxFGokq0C6ZtnFPzogJ3yWktOHNYbYfRWcgC/0DByJI4hcB1/rsDQ6arU0imRrLnq7Vo0y1ha5RC0lUyiKTKs2tHkjnYtT6gvlFdpfax4cDeXNhEMjIb09gZEyqfZtJsZNjJ2OTfBC1gNrtHZKZlJPxWveBwiq2LiZyEjoeqNGKp3zn7fulhztjpnvvsVfnS2hPNTp7vmePZ5394SjzZ1osIv+3xgrwubO03x8ZW98LDtKPMLNPBFINYdxT9JyEt75dbUaeDZz+3l9bzw8dyeZ+c2mqR1cW4XYVjg01nrcYBNcOticUHjSBy+eKQe1GKBg4gBT8ZfF9SrZqDAVVJN/9nZ1iQp83jr4sLzrrDD6uz83L7wzs+fe1dtzW1DtBlDmbavaKJKIYKQiYNAxJX0b2HXpJyk7ezjYMu9hlClvH6AQfRd1+ALtWurjvCvb1xJs9VDjDcp+MnBpiowyM5nNqkQlbd/P8fCXdvwi/T1wR8pOH4/JoNziTe4RicezBn01NdzSihXliYslYcYYWHto496QGjVZFX3vkEmqeSTDTF9uyHOVeMz5JAyP6EeS+GtqEZTnWt1abne2KzjaEyTVSj0EGKVuAr0lkNPubpevDKR0ofZLBLRHMxm6Tbnr4sttSYIp9pbv+c2s5skvUvsbxVmmlUt26y+LlMnKedVJAmyr0CbEAsOiSpqyoKAZj/vit0pMNfH1jhIZAV3amKOw+V5lCYYTfObLW73bPia875ngSHzWl5X7KSqQkev0lzIkj1fXdEXGF710V9VPzEtMjfQ1FvZ/0Yd0Dz6eoeYkpqBXRfYFf2ZqoETGCN3O6eLqDy8irB+EQbr4nKOt8xhYSKB0q27/4Bfkzy6DJudMKtbNSvhWOpClOKxMGVUsWtV/NrnfGWzpwMbVURGGlbO/1Hg9dmqfFd9PtaQffOGLQiA/MKS6al6FmNKUq8gI4ZdfFxZ3L5CA4pN0q4uDC1sx+iKwU51BSBKrDYau36vu4Z/3gz47yb8dbA7ttWJ6GNSucCRXbLy0aPeWEPhqTkb3qTxLRxbmYJ1l1PRxoNsJVfgjvA4Sc7oqjmZIAeMjvK6Mja+jJkX6hshumQxojQuLNYjulpPEwgMXwzqhqp5sVjoL1GkxxEyOeJdlj9rRgU6U58cATvax6GOszv9l2+cNvKk9jnTi2G7K47AM/iX8QPWp9EdzsJZmj9021WDeWV/WIyQTfMMPSSD2XJlN9pCltslxrXYknApRJaC0D9ogWmMk9is7jOT1HxEDVosBIxgxfAjmV318oiAdA+Asyt70RwpZQOUr7UjHwUfxWptnkiUwQSw8YFj/5KtFSHQHsDgGcWgjKu8fJZTHL4kgIf26D5Cbe70gNWO0eOfpCJNXHSCoHqIFhOrPmHQG0o5U59PGOzjT46GK9qKcQf8LK3+oYf81nGeuBMw6aAdEgDoFOzDb9fQecufLjeY6gGgGlQlpL9YA9UvuK3aDWM4GQDoVODUElUW03u2Ho+OD3e+fISwi782c1v8ZmEs5tqwI8kZSM7UsCbuSC/BL2zZE43RS2tNDP8NitSpOPSk22CdJ4UV2Hf1rQAGMYZCYB+Nyyl5f4vQWIA94Y3qzdswg96LF6K/kDWPtN6WMk8ieR+qv8rZmUG6+YplsSgD/AAfi6Ic9wTyr1Ej7cpAQbx/L9qjw09t6+wLQL2wtqfAqaHsDZKTrH/4SVkMG59Z6rdnJ/zjwjoO8dsiAoHSit/bWaP7cIIfeAxd6gIuLiPzY9zm9znWKTft4IqTcDLs92YgcGe7TOcFYRIGvzwMZ/O4jFy8Q+iW6FhKC6j47/lRo+gbTFnmnoXfPBxOV72pmMIMgInD1QyQC1bxThqeYaXfFkBKAj8PDrmkJSP0F1I/rFFyG+VpMgPP+Anvh10iO6xG/xs21aWhG5hyhJHpEr+OObot9tGcFp/SfEj9jKuYcpSHq/li9h/+LaRlVzl3PHQpw9R4Pdox5Egu2tg0xwQWrSoksJAauUEOryiLJWuIee1llOFzf/Ntt/+22+v2vcEGjgfh1Ae5c6VzdzPQzALTy0f7Eixkfc3grTd4jauwvAmvBm8WF4v/XkqxhP+fae3fFkHzY6q/pa9G6/BqhVWC68d3/kPxl0L7n/OkakM1xDLNQlAU/F8GNMVSc2IPy64Hh3RpI78roO2XvikwSF7+7qDMH1yVg1SYGL2TjflLX6xXrdj/D/8yp03dSAAA
runcmd:
- kafka-node units
