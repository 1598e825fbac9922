#cloud-config
# kafka-cloud-init: broker 2 of prod, kafka-2.example.internal, launch dfb71fcc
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
          ZOOKEEPER_SERVER_ID: 2
          ZOOKEEPER_SERVERS: kafka-1.example.internal:2888:3888;kafka-2.example.internal:2888:3888;kafka-3.example.internal:2888:3888
          ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS: 'true'
          KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        user: '12345:0'
        ports: ['2181:2181', '2888:2888', '3888:3888']
        volumes:
        - /data/zk-data:/var/lib/zookeeper/data
        - /data/zk-txn-logs:/var/lib/zookeeper/log
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:5.3.1
        container_name: broker
        depends_on: [zookeeper]
        environment:
          KAFKA_BROKER_ID: 2
          KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181,kafka-1.example.internal:2181,kafka-3.example.internal:2181
          KAFKA_BROKER_RACK: ap-northeast-2b
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2.example.internal:29092,PLAINTEXT_HOST://kafka-2.example.internal:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 3
          KAFKA_MIN_INSYNC_REPLICAS: 2
          KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: 'false'
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_REPLICA_LAG_TIME_MAX_MS: 30000
          KAFKA_ZOOKEEPER_SESSION_TIMEOUT_MS: 18000
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        networks: {default: {aliases: [kafka-2.example.internal]}}
        user: '12345:0'
        ports: ['29092:29092', '9092:9092']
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
          SCHEMA_REGISTRY_HOST_NAME: kafka-2.example.internal
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:5.3.1
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-2.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-2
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
          KSQL_KSQL_INTERNAL_TOPIC_REPLICAS: 3
          KSQL_KSQL_STREAMS_REPLICATION_FACTOR: 3
          KSQL_HEAP_OPTS: -Xmx1024m -XX:+ExitOnOutOfMemoryError
          KSQL_KSQL_STREAMS_ACKS: all
        ports: ['8088:8088']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='prod'
    BROKER_ID='2'
    BOOTSTRAP='localhost:29092'
    PRODUCER_OPTION='--broker-list'
    STEPS='packages disk mount directories start verify schemas services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='bca43970-9793-6710-601a-296075886c8c'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='12345:12345'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/examples'
    COMMIT='22c78d174b0974e79910890866965fffd55caa52'
    DIRECTORY='cp-all-in-one'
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
  content: H4sIAAAAAAACA508W3ubSLLv/IoOy0SSY4SkJE7iRNn12MoZn/j2yc7snrUdfVhCNmMEDCBfImt/+6lLd9MgJTOzDxML6EtVdd2revLCz4rR7HaaN1tiYd0l0XwWjPIgC/1I2E7XFh/hz+HnT6ejw53h58HQFk9PosjmgZU/xmNraRnf+l5QjL1bf3rru3EyCbxpks38ogjja+vez2mbURgXQZbN0yKY0JZRMoateEeL//Sd5iogLdw4C4p5FlvXWZAK9/f8Ab7wELsO5fPn4hzeNbPAn4xuggdGptvbEt2WLfqi0xWXAL36TKAkE+HuxMItHrrC/Q1m9GzhHsHflzZPR8yFOxEN0YC50zCejK4eR/N5aKIyCfPb3KJ/AZGr6DaEZcfCmwR3XjyPIlhffPmyv9e3ncWvxwdfDgcjfASKxcESNkwEjAzHASF8Lpy/A7Q9cYlPwUNYWOFUNJtO834s3Hvx4cMHAI02Awp9BORa70VxE8TW1A+BcHlwF2QKKHHj3wXwNczFVZbcBlkjJ0jaYi8o/PENThTjJH0UfjwBWl8lSbEtnGaUAxaAd5yIo53DwebpYLi/cyB4WyDKg59d5y0bCGIF45tEA2TQKPZnQY1GiAiSPwpjWDyAWYu9wa/7uwMvn3gPd5OlLTGRhw6rAz/RVBHGkp53s2Aj7r4XkwSXoxNn6tGOEhKbTlyv/zeaCqS+lBsYQNvGbhM4EPkouoCLsTChgpuLcOKOiwwO9UqzCBIeDrzb6b2CxxtAER9f9kr2uegACz2J8bzAR0+4U/GyukFeJ9YPUV+DMkMf5TwYyPl3ayl6H0s2rMo6b1eeszxiiRLLWyIaMOe8477z3enlBorA+CYY347otEd4lv5VVD/mnMFGIdFCoTdKmaOEuy96r99t9jq9VgVTZiR1vM9olX5FqAlZJG53SwqM7eAoeeKGgHmeax46y4fDO+ViHiv4ifln/qO4qssKU6wthkHqh5lAOFluwqJta46RSiX3Z2lUOcc8GBdJBuvB4638Y8mXpCngGU5HuO51UOTfVrQez4ORTbWSB4i3WtZkIsJpn87qKu93tz6DEM/jov+62xN54RfzvI/KxVhqdUZ+G6a4tATOFVuvWq3vzMYTonF4RK8677bE2+67HiiKPPhddES5iicABFjGXBc0VIuZdj0MtkNDbYlD93sYMKnDfCT5eIbDpU2h32kCpgasBFqG4y9HZ6VNQKU0w2/A6MgZekRrlWuUWr7U3D4NI5Cax7wIZrQZMKZaUO9kyBnu+kyAIK77WOFF1L64uODFhV8IngJ6Oxc4Jpgg86FaZn5bImfdMuojwpfRv50Ae7qp3tI6Fy7yEwgeWDgTXTIrUhR4r3ESgwaLcwIlF0lMViGDPUkq2+IwISMSzACG8Q2Y90y8CEvslHuwtIZfjvpeNo8Nj8A6Pds5G5z2HfjmAZJpbiE2I4A/jEZ4poQAuRZMhXEByhTmusxwOforghcEmGZW8BCMxbuPglaEzeIga5Ng4bHQFDcW75QlmQk3mwqHobCCKA8sHvQOyVlkfioaaGRFtyHOBsNDiwATsO6IoCXGzaMA1OHLDm6hPBHxNUmLMIlBzOXqHnFLMi/k3jzrXcfQE4R6Eo8V0grfvEhSURLNxXHfR1QhYM4viYQLrKxVo4NGD3WX+m0qLnhWYtgpuUtNR3VAQ1Bhn54NTk6JTG1Rdwfxn3YQ3yHhQHDTIJ6Aa4g+HMy2WVDU/uqtoh7v3kWB15RWE4HlrkDn3taNtsOzWE3I3QgtkKfRfZJNYAWCV7p3BMACQcNVJBnhpXqBg96LJa+nmbV0Rhv4rkGLEgfAcB6rIK5vvjg+Ods/Pto5GBEY7pIBMY6hcgp+EfRZDQhwoYHqKKL9cjd2gZ6xM4Xfai4Ocg0S/KP6jASDOftHI2CqI3DgHwPUUx1Jj97H5110WgK1HjDctW2uKDEuFyy9J4IQLAq7Q+BBmWvAqjlg0ci9ryV/bAvPa7QkcxiH3DWZIOirL4a7SR/AU6U9bQMc2At8YGQnpys1qB5munZRmBdr2f57zE2UJjor6jMr1lxKfLntND/Ux7VMdyF4SBNgtF+ODwegL1HR7g1+3t85Gn0aHh+dDY720PZR2OSPixCU78HuaOfgoL+L6BG8vJtJSWcDyPC8hx44YC2RQlH7h22xgoNPihPp8zmYRqQSmkCY7PSEvSEuL5mBwR4UfhRJ81o8pgEtJZ6bDiWLRQDGUI6bBOPIzwLhflKhpDl4BlaGdxbOAK0wBGWmPQJuZf/rPixuRD6fJGBwJCDgO87Em06HtKE19vNAOIuuu4RTIq3aElq3ivfvMazkiKpmbOgbKNsWqdwR6Up6hWoDXt4k9yN+QGHtoXzC5yJJohYpKvyFX/6x3eNP42SWJgAM+PbkK7BvgtyO60vTGmS5euMD193Mi0lyH8Ore78Y38g5LSYwrLnREsCNkdKK/DLIfQy+9QfliTwT5Rkw54+IMBWptee5fw1MYlgIJMwTgvQk8T133d/yJL58kig9Ea7krLfb7SdnQbLgecJ7WjKrEVttvZI65ZnQeq7BilQeQt4wRZqs2lsUWDRrTpdMmi1t2ttSxCu8DRpSota1NfmBGvoQf2xPrdphyC1O4W0KVGOT78v4dxPdfGS+OrVwQ/PAaM/7G/Lf2EEgRUHaFD2Vik+onCSpAUj9cJhhKqBwklvwHypRJH4RzgLwJ8TrjoSFZ7h+GroQ5eegFcG9IwufoyvjIsWDTDg/Hx+fnZ4Nd04qAaB4slAHu4NYNDz3oxgMh8dDb/Je5F5746IZgqZsYrB3CQzY3vAuul6KQWuOusqNddivVB0AakslAj+1Gln8PDz+PBiO9ve22ZXWaoX8exDGSZBB7JhG4dhX/rt/D27bp8ZFgYkW7wS4J0SdDwYCP0bRixeWnJHDNjn8KprO600k2KawN20wImA+wYnUX/P5FdCk6Wxtiq1WZeBUNJ1X4tl/hHcAYVuQbQtC2sMzUqt8EGq7loj862swogDC0gLdjP4CLCHftkSaYdQhH4EKyRT+QY1li1ThkQvUioS5W2JuiyWG1MCF4Zi5YP2p84A/OGhS9EtawWCoonjsNxpAu9/nYRaAChwD/0hbVpD2pRAJfne1JcM5boGS6CzAUdgFk7SzD76Cy7MFSbAbCgcGylB5CZoTUx4N+gYOH34/2Tn7BYI7/GOL/935dWdEBs929G+boG7gZAk+uVm4y4gtX02uIbYLc1caRYnMsoYdK8baOqWR2WMkwMrEYHelg9TGvf38dvQtAXSCVK5iIqy/6PPpvhZXvon3yw9S2Ipx6hH9b5K88Jx/H4NADE5AJnYP9gdHZ6OT4+HZe0FilGd3GShTUB3AEuLD85eNas5GxaBBnAczlWthh0k5dyVkeJZgW5sVTFriGQjmIWgxFMOKVfh3knzmmZIc4PL44vd5ks1nMtyEfeLgfjSO5nAGTJXK6jpXBM7wEWpKEnIQqa77+rJBKhrzzcbRMGNS5iqN5iA0ed+b5xkTzIvCK48He+ModOUIZAE+/3txN2vP/IfRzEeNTgmDzqu3r99sGWlqxS5BTOkdjCbvRcn7z+RvoYy31KWSNmW4o3ZHYFEnK8Gc6QUgCCnQM9o9Pjw5Ph2M9g93/gfYGvVeS7HPGI04LrEtMXPlvna5gxwKYRoPldSXA4luNRlWO/6883kAMQIEtnWs3KkB2Kf9Aylu5bKjOXsRJUPPOBZQK8xTzFa6borGYxbmObKb6wIcQcEv5YL4exTOwMdgPVZuwKE8+wP0Mws00ZTES0ZeL7gqhSORS3NUAogaHcpXp+tQVgNW0nE1c9jMz2CCESy1cYDUfZgbWegoyDWyhNq7CCIzuOLVVochfEUyH9+UY/jo7rOwCIAms3mhc6QyeQLQuyE7dopnUfg/cihoZlj+YWZX6v6jUgVEnpLpQUHygyvpSjkunJzi8SkEWIdUaC2/SEqTD4WGodeRWl7DAgjWPSrCufaS2XaG+DqfvhwcyFLNWuVMU3mbUZol4DXm2rfGb2r16hDjuNNwQqEb/KXIrZmSXvrNv/NbRrXAw5meA6Mo8PLu/Ix0Dllab+IXvg0HPlXZLZnM4PeKdLchcT6sYZeyA1TiwNeF933+ipiXqryM/8xQgVBgWDXlJm5+E87IZhkVJ3lk1eynBAld72kWBKM89ceGtZN0H5yeol7i5GE4HV1Ffnyrzgzcaph0q4WXt9EBoPDTAvPTijvSW9QBAOs0vJ5jrOdrvqjPlJzEfybiGsIFrAi2H6ZgbrCWws4HJSrluv58AqN4RjtMWiXVy0SDoYclbKATfgdtBccUWOWrRwBHRo/jeRbR/ritC5ZFAAzACtc5eX0m0CtQWmtwmuA0Yye9kYZ83awfT0KwWOs8q0I0nqXfp6GkzuN8NtLLhdPpHEKaXG27FnE+fmMeHT48E2guuJggb0V/IakNZnbTn/nfkjgK4/lDG1P3yErzGCQsjFDH9TtLjZLU7sRdmEWuV7fwnz4n5hV/twzdzEUedfTrik71FdActErGjxNZvEHXBhSqD2sAK+fC4ZJgW3wCAcLckFk+NGubcATzeI4BkwKnlCqqId0kEYQ9CUAILA4Koi12CllUXa0hmVvbFpfJCSNdvqOTX1c0VyNU6WDNXDhK1rPVmriq2GtUjFMg34lDMlVfkwUsVQOkGBVnjVT16UlgDToyyOx0q6W0NlYebIeWtTm/o6JdcyUDDsxnfAuyJO83vp6LzuWG0xD4TJmEfkN0Ft2tZQPINw5D9Q6j1DeX7dbiLQRQqoZ/h2X8t8K9xyIYZxsx0rU9R2+Bsa7n6NWfmk65LC7mpVTBLgnM4YfumGADfR+mAfwGvUePM/82MEtE/HYOXOVPZqAXw+trYBCSp4KdUWA0d4aJhL7M/ZKUkEKXbkKt6vS98hYcQ70cZPmTyahIRlOA+uoH8+hLWS5asSvlEfuxZHFZN1UDdLGqLb7EvBxVRZcUqYMVYhhkwg+cKCoO0Lt2AlThzB84x+X7+hBOC9zxln0NfsPpYUxDbxvm9I/mAhC2qEwFZiJXvpFszO5qr41HI5CY+MEsicF3jRJ/Uqq1jLg5rNR88XTJEaEIBz2RvZ2zndHe/nCwe3Y83B9wOrlesfOk28/OXAHEhbDyp/n2T9e1EbJiefzPI2x6IRoCZ43AH4Qzqi0m3Q2CNke/u6hDKgsKPKttZMzmMwjzROfNG0t5t7J+YGJ2OtgdDs4YIVkUEfZX2rzftnVJAvtY+CBUIEVNEa74INgdA0J7oCzjIPIyP54kM4/sAZ2a2phwodyMerNa05kFhY+aGHdk/xtTEY2Gdsfh0UyOBA+FJMDCjJN+8jaWHpWtcATAi965vUokcv41i7U4tJTPOBOVKNpuN1cwSxVeErcyWiGLfGgjaxqPZgFHnSjqJV1g+hPenxmKW/d+WJSuoBGwOTJ/dzoYorU6lWUDpGspy6vusQfCkEAg/eiSvnGT6RT40iVdRm84SKt4oGUOW+2g6z5V+VotO5uOuQy4TITqArluk6ozbISw0nZXAiH5qsL+ixqlPB7kLUkgqBQho3lh0Nc2hZOAhkVVggVRUVHielyXK3NM14q7q1DGmiCcx0d7p+KF2Oq0WrKuTeoFEzhpgEUJMw3NrjYHStWsz4oDXi7+QW/Z0l7BCMhMNCUvjI2HDCCzIE+TGPPGMmPOVGCDV2ZL9deVD5ylI+AJbZ3/7Dsng8HwVJgJy35DRZBYWXJddJEwBTEJMItwplw05asSMcq9dK6LSaWTsJMgH2fhVfCX0F1aR8ejg8HOHkKl0s5Nt/tEmaLGCqJmYFsmkWnxnPgYfcy+jYnrzcuNiytHJ90vrmyrnIKtV1W0Whav0sfmHeUiDWWyG9xhtbj3jJwlDfbTfp6Zn1NbtiKWS2unUeXOR8HDOEhRdy4Ojk/P3CUoSengMxDSgCnBXEPS+2QeYfEbC37UlqKqAEmsqKzWUkdY271SXiEBVhkC2eR2IhoXRUmBi88Xpy8a3Lq3CZ/isgYy50yCYXg02QVXpjDoL80dJgio6iijClmc1egRaKoVSMcM1PwDrIQU2aTeNKfbFqeUQkMSmCyWU7WK4xtwv4AsQC3ZtWaLC8veB2Eu0G2LkrzYpBQDhG9g97NkZqyWafTrla8gAiXsRsSyuXZWK28NCuMx950NBZ3JvJiysuT7/neVkJlLQGUl35ex4I95GzepcHbJwH+RYxETobfXfIsbVJqoFBNSRRebCKnldpZkyKtj4JJcnR14x6J2HD62xMGpAUcWCceNoLJmcObgSJcUImpDCDcGgsecfVP2H7sJzK9wFk3Lj0Br9xu6YM3HySkbVGEBMEHx6FJVX52UfjsJpv48wmwtLdOQTVIOPZH+i4IikKsJuW2bWaFNsABl25x6b4jBv/bPLD0X8P1zE/ucyScz8NpqMcLgXYTTR+I2tmYm5yjTVdqmj33xrlPrjjbFbAJUpxoQa2nUCZjraGMNk4zJi13UyjAd3D8fzvY38EWKRyzwoeBwmYTC37S9RLvKSlxn8eQ+3PmhUFEZQMqBj8ioGD1Fnx64B535tMvZX2V4ZN7c5XpgtQyO7ADbg1/JEaSxPEKm10CKgaF3Tnd/GRzunGK2spTQrs7rCTobwCtNQCwe+2hH/XEB4Eg6jkktI/UkVM5CLvnTT2Jj+V111S7Blc0BNU8tZ/cqmRfpvBAQHQAzzHKzhknM/Idp/B85tHActBV69tJBkGi7rgKrVXX1aLxisVX9r5a2lXenoWB1i1sySrBnxTFkn5zoG8Mh6PfYiUXKUJHgRd9mMETTWfBaf/vbhoP2aQksJi0Of5DOpSSQWqGitsoDJAjKQbpkp2HiDLXhHivOlA5h9WAqni53tpnffxgp16jJ9C4LnYo2ZXzDM+ulXDPsZdUHGhUgZ0+ZbENMnWifdz593hkd7hxBeDQcneycnv7zeLiH5UhQn/5kFsbb2AKxNvR7siin7Oan05nodagA2hDuZwhrdel3+12n0/GkF52DOXbJiXdhYhCP0bra325/gYHIimaxuQI1dxhgJPvvz6NfwCydttC0QwTNNTBn9+ALBMDD5zTrV65l9nvtXrvzHKL+OSqtkywpknESQaQL6vHLcP/s/0Ynw+Oz493jA/fkANzls8G/zpbPQd6jXdAF4D+AlUYljJhKR2kgGntA2mdPfoT5vke8nQKwNxStVf+rccYwMel7SVqYLcFlXc3B72WGXzap4ktK0WDeOoxDSl6Vb8eT8kHfkWHdC5sj387ComQSXGQaFOAfyYZqW6d+ymXoFwVfKNX44DkqZfN/tt6lVtQT1Xpu+3EWYU6j1gS7OkhRoF6excLTmiUVfeq7Y4pCtNlYmAv1q8tyeGwU4LgZe4o1KTNBoBJsKFD4sS0GcQRuKzve6irEsQyI8R0ojcl8TF4oewUyI+iBScUGFfZe8xtwngPZVQ6DYrLzNvMMNkqpwu9qBlI2bHash2k+us6S+2m+2ne+mv3A0fQAEkTtGSnwawQcCeLaWF1AqvRyDR3wsibMuU+MM/R4E2sW+DmWvqjyUTbXo8fxVjscVK7EMJ3BwuZylUWgNvTa98/7BwdrTVVtz3QcGInbFvDb29eGk4NYkpcQ4R2McloefguMWR6orFbrUKs2eWCSV+Qk7oGZChfjZmm+bI5zeuW9J2z0lfecxgLiUZkvKqlpqIMoBNHsv3uru2nNurDmczlqi1MNP0C9zwu2Wqo6rMlZNzOcxKxUoU3Lo3wpI/9RMzo6Z0TtxbKWzl0dopZmM3KdlMGs7Cq1PJWQXWlKjZYPfZ+ownl/3WiW9xQeNCgmHFV00AU00DGuoMAhCiIomdWxTGqQb1eHek2hH06lbKg1kFAxB9alUrIy2s2hpKwRJq4EhzyHGl4s7R7KMqBexKFRpRNFYi6TuWRNyyZfHWCajlJ1ogxFu5h55ybZMhqlxeiV3LOyIuV1WdzNTC/SbNU5wz4avVytK13ShX4qqvB7sEz52E8DBkLVvdC9aZ5/3b7caG03z333G/xobovW35vtjZZnX3TtbbGwqYseftkXPXtT2Nwlj4+v7KWHaY/Uz1GX5BOx2VL0k4i8tNdu3cBeUs9+bq/O54mLC3ueXtjY1LspLuw8CHJ8OncWPewt3hTLS3qPyOGHBfXP50t8iRDwYPx1SbGPAULp3hH+5+fb47jIou3LS8+7xi7X84sL+9K7uHjuXTc0tQ3uZAhVRL/ayAqRn3K2BAKuGHkbe9HlIC3/i962ewNmp7h5hJeoRm9A7eqKW3mEf9yKg+lKXz1E2LSAV5zeqUBW3tpgiQevpvH1AgtIDUNF022n3xIwpn5EjXRX2NpjpHlgTK+jru8qpqzrnQrb6VZicKQVq7GHRfe8xIW6fwEu9Hoj5rVqMTpTzvuhA2JzirxeIaUE//pyZ/WChnZxMGZQrsZjgJXLMsH9BzZ3HdQ1I4AV+WrDHsOMYQG1GhhxSHtD5wxGrII9Djuq3uGT4GbzjO4XswUgbV/PO1QqDKby4jbBag/on8qIGKRZ1BpSrdXEeLXnXKxv+y7TpCtd0rcxJtmsZalSHK8t9hIFG5mfhJOW6Dr5+p4T49H2ypvKmt5my8FkkmF/mSKkfBYjcKY+NK/JRRU+zszvXqEk4yUIV0d1S7tl9O3hRRS1QBhbDZS6bqe9gX/e9PjvO/jbsqg1N6Rr1XJCS7bMy0ePGuWN/DFdvoAvSXQXYAUC1IwcisoGTi6+Br2IVKFTpN6bmGy1cWGkyhy162XzXF20q3RY+rUOSzhd7ooQjcWifUozlkt9dUuqOeXN8Iqrl/mRFc/VHT1AvTEMtO/R7L5802oYHco86kW/0RYQvF5BwPOIWSHUwbNglmSP2wLCdDj7fIZdUhleu08pGS5IZ2QlOTDP2W6UV0tKSeH2FSTgPEUlzptuu7LXdSkbVCV+lbiWIM8FJ8g0K9XeE0NJugI4aTAukLJIRIn7LgrHcingDSYCdikPpT6e0CLtIzgHoLa6olcKV0vyXw85b+PExxYbZLiNeSxB3mhJoQeG+JJu5AHgPoGX5xTlMqyyT0cOaRFj40NjACEvyF+zAwfTMm73YJkrdlG5g3JEsBhZdXdJbyg5UKWhDfLxjb7+mhsNuAPe+qze8GJD5Y8jNDyVqzAb+oVKb6vnDRcCxnlqvpAJef1mGsBxZ0H5AmyrOwnR0wTw1SyZ6C2XMRTWU/WKhgELCC0lySmVUm5A2W5XZbuNfdQUFVO3FJGcxcnweO/LLngifHnUdfjL0pjMKaaWJF9PnoRcAXSSOg1pDfiDLa9/YCrC2RD9/4CYN8sTeSqvEDwpqNobrqI8OgOGuGJLo8uBVHebwFiCZuONqvdUYAR9Fy9Ed0mWUt6qKzsG53EoW1X09b+9mdh69Yp5Py8m+D/FwDwLm/+J/GukXdoykys+fBCNwfGnhnX+BVa9tHamWByRfZpykPVPPy7yfu3WtP56fso/Lq1hgJcYaQmUDrw+aw0egjFeJeu7dI8hvwrNC/D1i4DWGfdT4ozTYNzvdmbA4Of7jOclQRJMfn7sz+ZREbqYimwXqNAKC7D47+lRweg7RFmlnoVXsY6n676URGECwMD+egLICetoJxVdv9QnFqwUT/xscswJB+m0vpDyYQ3iuzBL4hnY6E/YuuMS2kH59r8hU5Ub2hOTj1CvrNBryL5dfojqO/+UZH3qHV9HlJMsWE8Xswv8TwEt78VwM1qbgi4N18KOIGxwUacnGcZ0qMUhpiONlsEnCuxI+2KodxWm+Nx997bdfdvutLtebwvfy+KfK90MNwXJzDHiWthXoJGrc3pvvd5rnIXJJfjUe7O8XP73XIqpwL8mtX+aBc1rm39KXo1rFusFVjGuH937j/kfMi3QZOVakrHn6tWlInt0latbNo/XBq38bx/KyyL/Dzkdk6DnSwAA
runcmd:
- kafka-node units
