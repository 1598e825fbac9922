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
  content: H4sIAAAAAAACA508aVvjRtLf9St6tMrYZpBle24yniwBz4Z3APPYTPYA4kfYMijIkiLJHAHvb3/r6G61ZM8k2Q8ZLKmPquq6qzp54WfFZHEzz5st8WjdJtFyEUzyIAv9SNhO1xYf4c/R50/jydHu6PNgZIunJ1Fky8DKH+KptbKMb30vKKbejT+/8d04mQXePMkWflGE8ZV15+e0zSSMiyDLlmkRzGjLKJnCVryjxX/6TnMdkBZunAXFMoutqyxIhftbfg9feIhdh/L5c3EG75pZ4M8m18E9I9PtvRHdli36otMVFwC9+kygJDPh7sbCLe67wv0VZvRs4R7D35c2T0fMhTsTDdGAufMwnk0uHybLZWiiMgvzm9yifwGRy+gmhGWnwpsFt168jCJYX3z5crDft53Hn4eHX44GE3wEisXBCjZMBIwMpwEhfCacHwDanrjAp+A+LKxwLppNp3k3Fe6d+PDhA4BGmwGFPgJyre9FcR3E1twPgXB5cBtkCihx7d8G8DXMxWWW3ARZIydI2mI/KPzpNU4U0yR9EH48A1pfJkmxI5xmlAMWgHeciOPdo8H2eDA62D0UvC0Q5d7PrvKWDQSxgul1ogEyaBT7i6BGI0QEyR+FMSwewKzH/cHPB3sDL59597ezlS0xkYcOqwM/0VQRxpKet4tgK+5+L2YJLkcnztSjHSUkNp24Xv9vNBVIfSE3MIC2jd1mcCDyUXQBF2NhQgU3F+HMnRYZHOqlZhEkPBx4t9N7BY/XgCI+vuyV7HPeARZ6EtNlgY+ecOfiZXWDvE6sb6K+AWWGPsp5MJDzB2sleh9LNqzKOm9XnrM8YokSy1siGjDnrOO+9935xRaKwPQ6mN5M6LQneJb+ZVQ/5pzBRiHRQqE3SpmjhHsgeq/fb/c6vVYFU2YkdbzPaJV+RagJWSRu940UGNvBUfLEDQHzPNc8dJYPh3fKxTJW8BPzL/wHcVmXFaZYW4yC1A8zgXCy3IRF29YcI5VK7i/SqHKOeTAtkgzWg8cb+ceSL0lTwDOcjnDdq6DIf1/TejwPRjbVSh4g3mpZs5kI5306q8u8333zGYR4GRf9192eyAu/WOZ9VC7GUusz8pswxaUlcK5486rV+spsPCEah0f0qvP+jXjXfd8DRZEHv4mOKFfxBIAAy5jrgoZqMdNuhsF2aKgtceh+DQMmdZhPJB8vcLi0KfQ7TcDUgJVAyzD8cnxa2gRUSgv8BoyOnKFHtNa5RqnlC83t8zACqXnIi2BBmwFjqgX1Toac4a7PBAjipo8VXkTti4sLXlz4heApoLdzgWOCGTIfqmXmtxVy1g2jPiF8Gf2bGbCnm+otrTPhIj+B4IGFM9ElsyJFgfeaJjFosDgnUHKRxGQVMtiTpLItjhIyIsECYJheg3nPxIuwxE65Bytr9OW472XL2PAIrPHp7ulg3HfgmwdIprmF2EwA/jCa4JkSAuRaMBWmBShTmOsyw+XorwheEGBaWMF9MBXvPwpaETaLg6xNgoXHQlPcWLxXlmQh3GwuHIbCCqI8sHjQeyRnkfmpaKCRFd2GOB2MjiwCTMC6E4KWGDePAlCHLzu4hfJExC9JWoRJDGIuV/eIW5JlIffmWe87hp4g1JN4qpBW+OZFkoqSaC6O+zqiCgFzfkkkXGBtrRodNHqou9RvU3HBsxLDTsldajqqAxqCCnt8OjgZE5naou4O4j/tIL5FwoHgpkE8A9cQfTiYbbOgqP3VW0U93r2LAq8prSYCy12Czr2pG22HZ7GakLsRWiBPk7skm8EKBK907wiARwQNV5FkhJfqBQ76Xqx4Pc2spTPawHcNWpQ4AIbzWAVxffPH4cnpwfB493BCYLgrBsQ4hsop+EXQZzUgwIUGqqOI9svd2AV6xs4Ufqu5OMg1SPCP6jMSDOYcHE+AqY7BgX8IUE91JD16H5930WkJ1HrAcFe2uaLEuFyw9J4IQrAo7A6BB2WuAavmgEUj934p+WNHeF6jJZnDOOSuyQRBX30x3E36AJ4q7Wkb4MBe4AMjOzldqUH1MNO1i8K82Mj2X2NuojTRWVGfWbHmUuLLHaf5oT6uZboLwX2aAKP9NDwagL5ERbs/+PFg93jyaTQ8Ph0c76Pto7DJnxYhKN/Dvcnu4WF/D9EjeHk3k5LOFpDheQ89cMBaIoWi9nfbYgUHnxQn0uczMI1IJTSBMNnpCXtLXFwwA4M9KPwokua1eEgDWko8Nx1KFosAjKEcNwumkZ8Fwv2kQklz8AKsDO8snAFaYQjKTHsE3Mr+111YXIt8OUvA4EhAwHdciLedDmlDa+rngXAeu+4KTom0akto3Sq+/x7DSo6oasaGvoGybZHKnZCupFeoNuDldXI34QcU1h7KJ3wukiRqkaLCX/jl7zs9/jRNFmkCwIBvT74C+ybI7bi+NK1Blqs3PnDd9bKYJXcxvLrzi+m1nNNiAsOaWy0B3Bgprcgvg9zH4Ft/UJ7IM1GeAXP+hAhTkVp7mftXwCSGhUDCPCFITxLfM9f9NU/iiyeJ0hPhSs56u91+ch5JFjxPeE8rZjViqzevpE55JrSea7AilYeQN0yRJqv2DgUWzZrTJZNmS5v2rhTxCm+DhpSodW1NfqCGPsRv21OrdhhyizG8TYFqbPLR6YmD+0KGwW1xmrBB2CFWrNMOtzePjyC4uyZvjt0FUhukW9FvqXiIymWS+oCUEQcdpjoKZ7kF/6FKxaMowkUA3oV43ZGw8AzXT0MXYv4cdCQ4e2Tvc3RsXKR/kAnnx+HwdHw62j2phIPiyUKN7A5i0fDcj2IwGg1H3ux7kXvtrfNmCHqziaHfBbBje8s773ophrA5ai431kkApfgAUFuqFPiplcrjj6Ph58FocrC/w461VjLk7YNozoIMIsk0Cqe+8ub9O3DiPjXOC0y7eCdwBiFaADAX+DGKXryw5IwctsnhV9F0Xm8jwbaFvW2DSQFjCi6l/povL4EmTefNtnjTqgyci6bzSjz7r/AOIYgLsh1BSHt4RmqVD0Jt1xKRf3UFJhVAWFmgqdF7gCXk25ZIM4xB5CNQIZnDP6i/bJEqPHKBOpIwd0vMbbHCABt4MpwyF2w+dR7wBwdNan9FKxgMVRQP/UYDaPfbMswCUIhT4B9p2QrSxRQwwe+utms4xy1QLp1HcBv2wEDtHoDn4PJsQfLshsKBgTJwXoEexQRIg76B+4ffT3ZPf4JQD//Y4v92f96dkPmzHf3bJqgbOFmCT04X7jJhO1iTcoj0wtyVJlIis6phx2qytk5pcvYZCbA5MVhh6S61cW8/v5n8ngA6QSpXMRHWX/T5dF+LS9/E++UHKWzFNPWI/tdJXnjOf4YgEIMTkIm9w4PB8enkZDg6/V6QGOXZbQaqFVQHsIT48Pxlo5rBURFpEOfBQmVe2H1Srl4JGZ4lWNpmBZOWeAaCeQRaDMWwYiP+kySfeaYkBzhAvvhtmWTLhQw+YZ84uJtMoyWcAVOlsrrOHIFrfIyakoQcRKrrvr5okMLG7LNxNMyYlMdKoyUITd73lnnGBPOi8NLjwd40Cl05AlmAz/9O3C7aC/9+svBRv1P6oPPq3eu3b4yktWKXIKZkD8aWd6Lk/Wfyt1CmXOpSSZsy+FG7I7Cok5VgLvQCEJIU6CftDY9OhuPB5OBo9x/A1qj3Wop9pmjScYkdiZkr97XLHeRQCNp4qKS+HEh0q8mw2vHH3c8DiBggzK1j5c4NwD4dHEpxK5edLNmnKBl6wZGBWmGZYu7SdVM0Hoswz5HdXBfgCAp+KRfE35NwAR4H67FyAw7s2Tugn1mgiaYkXjLyZsFVCR2JXJqjEkDU6FB+cboO5ThgJR1lM4ct/AwmGKFTGwdI3YeZkkcdE7lGzlD7GkFkhlq82vowhK9IltPrcgwf3V0WFgHQZLEsdMZUplIAejdkN0/xLAr/Rw4MzXzL381cS92bVKqAyFMyPShIfnAlXSnjhZNTPD6FAOuQCq3lF0lp8qjQMPQ6UstrWADBun9FONdeMtsuEF84heHJyWB/8mk4moxPdvcGG1U0LcCbTdIsAU8y1/42flN7VIcYh56GMwrn4C9Fc82UtNOv/q3fMioIHs70HBhFwZh362ekecjeejO/8G049rnKeMkEB79XBLwJif9hDbuUIKAVB8MuvO/zV8S/VOhlTGiGD4QCw6rpN3Pz63BBlsuoQsmDq2ZEJUjojs+zIJjkqT81bJ7z6cvh4eRoMB6jduKEYjifXEZ+fKNODlxtmHSjRZi30UGh8NMCc9aKR9Ib1AQA6zy8WmL852vuqM+U/MR/ZuIKQgisErbv52B0sL7CLgglL+W6/nIGo3hGO0xaJdXL5IOhjSVsoBl+A50FxxRY5asHAEdGlNNlFtH+uK0L9kUADMAKVzn5fibQa1BaG3Ca4TRjJ72RhnzTrG9PQrBY9zyrQjRdpF+noaTOw3Ix0cuF8/kSwpxcbbsRcT5+Yx4dPjwTaC44miBvRf9RUhuM7ba/8H9P4iiMl/dtTOcjKy1jkLAwQk3X76w0SlLHE3dhZrle8cJ/+pysV/zdMjQ0F37U0W8qRNVXQKPQKhk/TmRBBx0cUKs+rAGsnAuHy4Rt8QkECPNFZknRrHfCESzjJYZNCpxSqqiudJ1EEPwkACGwOCiIttgtZKF1va5kbm1bXDonjHRJj05+UyFdjVDlhA1z4ShZ21br5KqKr1ExToE8KA7MVM1NFrVUXZAiVZw1URWpJ4F16cggs9OtltfaWI2wHVrW5pyPinnNlQw4MMfxe5Aleb/xy5noXGw5DYHPlF3oN0Tnsftm1QDyTcNQvcNY9e1Fu/X4DsIoVde/xdL+O+HeYWGMM5AY79qeo7fAiNdz9OpPTadcFhfzUqpqlwTmIER3UbCZvgvTAH6D3qPHhX8TmGUjfrsErvJnC9CL4dUVMAjJU8EuKTCau8B0Ql/mg0lKSKFLZ6FWifpayQuOoV4isvzZbFIkkzlAffmNefSlLCGt2ZXyiP1YsrispaoBuoDVFl9iXo4qpSuK18EKMQwyCQiuFBUM6F07AapwNhBc5PJ9fQgnB255y74Gv+H0MLKhtw1z+kdzAQheVL4Cs5Nr30g2Fre118ajEU7M/GCRxODBRok/K9VaRtwcVurAeLrkiFCcg57I/u7p7mT/YDTYOx2ODgacYq5X8Tzp/LNLVwBxIbj8brnz3VVthKxiDv95jI0wREPgrAl4hXBGtcWku0HQ5uh9F3VIZZGBZ7WNLNpyAcGe6Lx9aykfV9YUTMzGg73R4JQRkoUSYf9Cm/fbti5TYG8LH4QKp6hRwhUfBLtjQGgPlGUcRF7mx7Nk4ZE9oFNTGxMulKFRb9brPIug8FET447shWNCotHQTjk8mikSzAAyAR7NaOk7b2vlUSkLRwC86KPb60SiEECzWIsDTPmMM1GJou12cwWzVOElcSujFbLIhzaypvFoFnXUiaJe0kWnP+H9mQG5deeHRekKGmGbI7N448EIrdVYlhKQrqUsr7vHHghDAuH0g0v6xk3mc+BLl3QZveFQreKBlnlttYOuBVXla70UbTrmMuwyEaoL5KZNqs6wEchK210Jh+SrCvs/1ijl8SBvRQJB5QkZ0wuDvrYpnAQ0LKrSLIiKihU347pam2O6VtxxhTLWBOEcHu+PxQvxptNqyVo3qRdM46QBFirMZDS72hwoVXM/aw54ufgHvWVLewUTIDPRlLwwNh4yjMyCPE1izB7LvDlTgQ1emTPVX9c+cK6OgCe0dRa075wMBqOxMNOW/YaKILHa5LroImEiYhZgLuFUuWjKVyVilHvpjBeTSqdiZ0E+zcLL4C+hu7KOh5PDwe4+QqWSz023+0T5osYaomZgW6aSafGc+Bh9zL6N6evti63zS0en3s8vbaucgu1YVbRaFq/Sx4Ye5SKNZMob3GG1uPeMnCUN9tNBnpmfU1u2J5ZLa6dRZdAnwf00SFF3Ph4Ox6fuCpSkdPAZCKNFxSDjXbKMsAiOhT9qT1H5/yRWlFXz1bHVdqwUVkhoVVZANrudiMZ5UWJ9/vl8/KLBLXzb8Ckuqx9Lzh4YxkaTWnCFCgP90sRhUoCqjzKSkEVajR6BplqCdJxATUDAPijj29Sj5nTbYkzJMySByVb5NjancUwDLheQBaglu9dscW7ZByDABbpqUZIX25RWgJANbH2WLIzVMo1+veYVRKB43YjYNNcOauWtQWE82r6zZTIqJqn+gAtxSIUHS1b7i7yF+4uvazXNcrhjpSdK8RIVaLEnkDpoF0mGLDeFw87VEYBjK2pU9bHDDYgPjFUkHPKBtlnA0YEPXMJCRIPoawp0iw27jZ0B5iegZ9PyI9C2/YYuPvORcKoFVU8AB1k8uFShl/iVb2fB3F9GmGulZRqy4cmhJ9JbUVAEcjUht23zcbYJFqBzmxPnDTH418GppecCsn9uYp/z8KS+X1stRhi8gnD+QBzDVsg8IGVySpvysS/ed2qdzqaozIDkVMFh7YpyjTmKNlYgyQi82ENtCtPBbfPhYH8FH6J4wPIcMj8XOShsTdsrtIesfHX2Te7DXRwKFZW5owz2hIyB0R/06Z77yZlru5y7VQZDZr1druZVS9rIDrA9+IMc+RnLI2R6DaQYGGhnvPfT4Gh3jFnGUtq6Oh8n6GwArzQBIXnoo/3zpwWAI+k4JdWK1JNQOY9yye++E1urr6qcdgmuLPTXPKyc3aJkWaTLQoBXD8ywyM0KJDHzHybhv+WIwnHQVuiRS8Mu0XZdBVar6qLReMVi6zpcLW0rr0xDwSoTt2SUYM+KQ8e+NNE3hkPQ77GrijwhRYIXfZvBEE3nkdf629+2HLQxK2AxaTX4g3QKJYHUChWdVR4gQVAO0gU3DRNnlg23VnGmdOSqB1PxULlLzfz+zQi3Rk2md1mmVLQp4xKeWS/EmuEqqz5QpwA5e7hkKWLqKvu8++nz7uRo9xjCmtHkZHc8/udwtI/FRFCf/mwRxjvYwLAxZHuyKBfs5uP5QvQ6wv0Mgagu2e6873Q6nvR7czCmLrndLkwJ4inaRvv3m59gIDKhWSSuwMudARh7/ufz5CcwT+MWGmaIebl25ewdfoGQdfScZv3MNch+r91rd55DnL5EdXWSJUUyTSKITUExfhkdnP57cjIang73hofuySE4uKeDf52unoOkR3ugBcD6g1OH6hdxlG7OQDT2gajPnvwIM3QPeMcEYG8oKqsuVuN0YWLS95K0MBt7y3qYg9/LnLxsNcWXlFTBTHMYh5RuKt9OZ+WDvunCWhc2R45dhEXJHrjIPCjAu5Ft0bZO1pTL0C8Kl1Ce8cFzVJLl37bepVaME9U6bPthEWEWotbKuj5IUaBeVsVS0YYlFX3qu2NSQbTZTJgL9avLckC7VjhTjdXUyeSCBLoU71tmlK+yZChdc5D9thjEEfih7EmrOw5DGdXiO9Ags+WU3Ep2EWRaDwJ66jVhdzS/Bm84kO3iMCgmo28zG2HPk6rhrqcRZSdmx7qf55OrLLmb5+sN5espDBxNDyBU1GmRAgtHwKQgu431BaR+L9fQUSurRUk2TrPjFatF4OdYv6LyRdk1j+7HO+19UM0RY20GC7vGVSqA+str3z8fHB5utFu1PdNpYGRfW8CC714bHg9iSS5DhJcryml5+HtgzPJAf7VaR1rPyQOT7CMncTvLXLgY/EpbZnPg0isvNGEHr7zANBUQVMqkT0lNQ0NEIUhr//073Sa7XuLVAiDHvuGswTcI0OdlWy1V6NVErVsezkduKCubJkk5WUZCo2aNdBKIeohliZybNUQtb2YkLykluWFvaQqoMuxKS2v0c+irQxVe/Os2tbyScK8BWoemihr6iQZqxp0TOFxBJCbbO5UZC3IA67B/tZYPp1X20RoIqfAES08pmSXtEVHe1ZIDVGiowjVZjoU51NliaU9SVvr0Ig6NKv0tUgIyX6tSNNzzaztycbviVFVnym6KLmbXuTlW8zAZ8wm9kptWVqTcLWsDM5uLpFt35LBjRi9X60aXhKGfiiz8HmxZPvXTgIFQtS10hZpnv+xcbLV2mme++zv8aO6I1g/N9lbLs8+79o54tKl7Hn7Z5z17W9jcHY+Pr+yVh2mO1M9R1eQzsd1SBJSIvLQ3bt3ArlHPfm6vz+eJj+f2Mj23sZl3W5zbeRDk+HTmPPawp3hbrC7oPSKHHx6pbz5f4UuEgAfjrwuKkwwQSleQ8D8725nGRRbtXFx43hX2s56dn9sX3vn5c++qQbcuDVYw2ulV7L/eswphovLPBEKuWHkHm9DlIK0THns77jWYpeL6AV6imr0GtazLauUZ/nHXDeYkffUQYWcC3m16r6JeeV2D5R8cocYv51glahgqnK45/ZqAsfUj6pm7xC4eI68DY3oddW9XcWVdC1X4TncNg9eteI2dMrrgJc7VxQvwtzcbOa9VC+iZct43HRSb8+D1Mihl8TfXNKs3M7QLhAGGckUeAixPllnsP7DJm6CuGQYsu1d78xhmjCSon8AIWtpbOsEwYVXscYxSdSifBPeVZ3SxmO0B6f56kqJSRjC1F3cEVts9/1T6xCDNY6331FrPflfby8XmDu8yL7rWEH0TYzrOWpU6xfHaYj9RsJEZSjhLia6Vry84MR5tr7yirOlt9hXMZhk2kSlCymcxAWfrQ/OKXFjh48z89hVKMt5+cHUguLJbRose3kBRC4Sx1UCp63baW/jnbY//voe/LYu6cEO6Ty0ntGR3vHz0qCfeSBjTrQv4kkS3AZYZQM3Ioahs4OTiK1CMSBU6RWqwiclmGzdFqsxRu1e2zNUNu0ozpV9rpoTT5dYH0Xh8bI9pxmql72xJNad8G15x/RY/suKZupwHqDdGgfZBmt2Xb1sNoxmZR73oN9oC4t1LiJEeMIWEOngRLJLsYUdATA9nny+wFSrD+/YpZb8F6YysJAcmRduN8k5JKSnco4IEXKaoxHnTHVe2ta5kL6rErxIKE+S54GyaZqXae2IoSVcAJw2mBVIWiShx30PhWK0EvMHcwR4lrdTHE1qkfQznANRWd/NK4WpJ/ush522d+NhHgwy3tYwlyFstKfTAEF/SrTwA3Gfw8owCY4ZVNuPIIS1ibHxoDCBKBvlrduBgWsa1HqxlxS4qd1COCBYjqy4t6Q0lB6qctUE+vsrX33B5AXfA657Vq11sqPxphIancutlS79QuXD1vOVCQLlMzRcyda/fzAM47iwoX4BtdWch+poAvpols8LlMobCeqrexjBgAaGljDplX8oNKDXuqtS4sY+aomLuliKS83gyGu5/2QNPhG+Nug5/WRmTOSvVkuTryZOQK4BOUqchrQF/sOVND8xeOFui/18Q82Z5Ik/lbYEnBVV7y1WUR2fAEFfsW3Q5uOruEBgr0Gy8UfVKCoyg7+KF6K7IUsrrdGVb4DIOZT+Kvve3vxBvXr1i3s+LGf7fMDA1w+Z/Jv8amZq2TPuKDx9EYzD81LDOvsCqF9buHCspshlTDrL+6cdF3q9dl9Zfz8b848IaBXh7kZZA6cB7s9bgPpjiHbK+S1cW8svQvPlevwFonXLTJM4YB9N+t7MABj87YDwvCJJg9uNDf7GMitDFvGW7QIVWWIDF/06PCkZfIco69Sy8dTWcb/pSEoUJAAP7mwkgJ2yinVR0/VKfWAdXcZIF44N/nBycDPpxYsHS8czPZkPOUEgv9oUUmP+FKtXDb89MtkE1skaeEbty+RFq6/xTkvWpH3wTDU6yYDMZzM7uPwW0vPHCDWZtCrI0XI92BFGCiyociAUxESptiOFIgWXwiQI5UrYY2l2GKT53379rd9+1O+2u13uD72Vh0JVehZuCIOYYYT3al6CAq3N677zea5yFuSb41Hu7ulj970yJmcG/JqR/muPMC5l/SjyNCxSb5VPxqR/d+Q/5n2HJtQtHxp7rl5KK7MFVnm3ZEF4btPa/dyivgfw/gxHcnc9LAAA=
runcmd:
- kafka-node units
