#cloud-config
# kafka-cloud-init: broker 1 of prod, kafka-1.example.internal, launch e8a0f03b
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
          ZOOKEEPER_SERVER_ID: 1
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
          KAFKA_BROKER_ID: 1
          KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181,kafka-2.example.internal:2181,kafka-3.example.internal:2181
          KAFKA_BROKER_RACK: ap-northeast-2a
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.internal:29092,PLAINTEXT_HOST://kafka-1.example.internal:9092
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
        networks: {default: {aliases: [kafka-1.example.internal]}}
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
          SCHEMA_REGISTRY_HOST_NAME: kafka-1.example.internal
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
          KAFKA_REST_HOST_NAME: kafka-1.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-1
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
          KAFKA_REST_PRODUCER_ACKS: all
        ports: ['8082:8082']
        restart: unless-stopped
      kafka-manager:
        image: hlebalbau/kafka-manager:2.0.0.2
        container_name: kafka-manager
        command: -Dpidfile.path=/dev/null
        environment:
          ZK_HOSTS: zookeeper:2181,kafka-2.example.internal:2181,kafka-3.example.internal:2181
          APPLICATION_SECRET: ${APPLICATION_SECRET}
          KAFKA_MANAGER_AUTH_ENABLED: 'true'
          KAFKA_MANAGER_PASSWORD: ${KAFKA_MANAGER_PASSWORD}
          JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['9000:9000']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='prod'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    PRODUCER_OPTION='--broker-list'
    STEPS='packages disk mount directories secrets start verify schemas services kafka-manager checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='865880d3-9e71-019c-c6ff-4e224d989eaa'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='12345:12345'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data'
    SECRETS='APPLICATION_SECRET KAFKA_MANAGER_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/examples'
    COMMIT='22c78d174b0974e79910890866965fffd55caa52'
    DIRECTORY='cp-all-in-one'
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
  content: H4sIAAAAAAACA508aVvbSNLf9Ss6Wk1sE2TZzk3i7DLg7PCGAA+Q2QMYP8KWQYOukWSOGO9vf+vobrVkJ3N8mGBJfVRV113VU5R+Xo7jm1nR7oiFdZtG8zgYF0Ee+pGwnb4tPsCfz58+now/bx9/Gh3b4vFRlPk8sIqHZGItLePb0AvKiXfjz258N0mngTdL89gvyzC5su78grYZh0kZ5Pk8K4MpbRmlE9iKd7T4z9BprwLSwY3zoJzniXWVB5lwfyvu4QsPsZtQPn0qzuBdOw/86fg6uGdk+oNXot+xxVD0+uICoFefCZR0KtztRLjlfV+4v8KMgS3cA/j73ObpiLlwp6IlWjB3FibT8eXDeD4PTVSmYXFTWPQvIHIZ3YSw7ER40+DWS+ZRBOuLL1/2doe2s/j5cP/L59EYH4FiSbCEDVMBI8NJQAifCefvAO1AXOBTcB+WVjgT7bbTvpsI9068f/8eQKPNgEIfALnOO1FeB4k180MgXBHcBrkCSlz7twF8DQtxmac3Qd4qCJKu2A1Kf3KNE8UkzR6En0yB1pdpWm4Jpx0VgAXgnaTiYPvzaPNkdLy3vS94WyDKvZ9fFR0bCGIFk+tUA2TQKPHjoEEjRATJH4UJLB7ArMXu6Oe9nZFXTL372+nSlpjIQ4fVgZ9oqggTSc/bONhI+u/ENMXl6MSZerSjhMSmE9fr/42mAqkv5AYG0Lax2xQORD6KPuBiLEyo4OYinLqTModDvdQsgoSHA+/3Bi/g8RpQxMfng4p9znvAQo9iMi/x0RPuTDyvb1A0ifVd1NegzNBHBQ8Gcv7dWorBh4oN67LO21XnLI9YosTylooWzDnruW99d3axgSIwuQ4mN2M67TGepX8ZNY+5YLBRSLRQ6I0y5ijh7onBy7ebg96gU8OUGUkd7xNaZVgTakIWidt/JQXGdnCUPHFDwDzPNQ+d5cPhnQoxTxT8xPyx/yAum7LCFOuK4yDzw1wgnCw3Ydm1NcdIpVL4cRbVzrEIJmWaw3rweCP/WPIlaQp4htMRrnsVlMXXFa3H82BkW63kAeKdjjWdinA2pLO6LIb9V59AiOdJOXzZH4ii9Mt5MUTlYiy1OqO4CTNcWgLnilcvOp1vzMYTonF4RC96b1+JN/23A1AURfCb6IlqFU8ACLCMuS5oqA4z7XoYbIeG2hKH/rcwYFKHxVjycYzDpU2h31kKpgasBFqGwy8Hp5VNQKUU4zdgdOQMPaKzyjVKLV9obp+FEUjNQ1EGMW0GjKkW1DsZcoa7PhEgiOs+1ngRtS8uLnhx4ZeCp4DeLgSOCabIfKiWmd+WyFk3jPqY8GX0b6bAnm6mt7TOhIv8BIIHFs5El8yKFAXea5ImoMGSgkApRJqQVchhT5LKrvickhEJYoBhcg3mPRfPwgo75R4sreMvB0MvnyeGR2CdnG6fjk6GDnzzAMmssBCbMcAfRmM8U0KAXAumwqQEZQpzXWa4Av0VwQsCTLEV3AcT8faDoBVhsyTIuyRYeCw0xU3EW2VJYuHmM+EwFFYQFYHFg94iOcvcz0QLjazot8Tp6PizRYAJWHdM0BLjFlEA6vB5D7dQnoj4Jc3KME1AzOXqHnFLOi/l3jzrbc/QE4R6mkwU0grfokwzURHNxXHfRlQhYM6viIQLrKzVoINGD3WX+m0qLnhWYtiruEtNR3VAQ1Bhn5yOjk6ITF3RdAfxn26Q3CLhQHCzIJmCa4g+HMy2WVDU/uqtoh7v3keB15RWE4HlLkHn3jSNtsOzWE3I3QgtkKfxXZpPYQWCV7p3BMACQcNVJBnhpXqBg96JJa+nmbVyRlv4rkWLEgfAcB6rIG5uvjg8Ot07PNjeHxMY7pIBMY6hdgp+GQxZDQhwoYHqKKLDajd2gZ6wM4XfGi4Ocg0S/IP6jASDOXsHY2CqA3DgHwLUUz1Jj8GHp310WgK1HjDclW2uKDGuFqy8J4IQLAq7Q+BBmWvAqgVg0Sq8Xyr+2BKe1+pI5jAOuW8yQTBUXwx3kz6Ap0p72gY4sBf4wMhOTl9qUD3MdO2isCjXsv23mJsoTXRW1GdWbLiU+HLLab9vjuuY7kJwn6XAaD8dfh6BvkRFuzv6cW/7YPzx+PDgdHSwi7aPwiZ/UoagfPd3xtv7+8MdRI/g5d1MSjobQIanA/TAAWuJFIraP2yLFRx8UpxIn8/ANCKV0ATCZGcg7A1xccEMDPag9KNImtfyIQtoKfHUdChZLAIwhnLcNJhEfh4I96MKJc3BMVgZ3lk4I7TCEJSZ9gi4lf2vu7C8FsV8moLBkYCA7xiL170eaUNr4heBcBZ9dwmnRFq1I7RuFe/eYVjJEVXD2NA3ULYdUrlj0pX0CtUGvLxO78b8gMI6QPmEz2WaRh1SVPgLv/xja8CfJmmcpQAM+PbkK7BvgtyO60vTGuSFeuMD113Py2l6l8CrO7+cXMs5HSYwrLnREcCNkdKK/DIofAy+9QfliTwR1Rkw54+JMDWpteeFfwVMYlgIJMwjgvQo8T1z3V+LNLl4lCg9Eq7krHe73UdnQbLgecJ7XDKrEVu9eiF1yhOh9VyLFak8hKJlijRZtTcosGjWnD6ZNFvatDeViNd4GzSkRK1va/IDNfQhft+eWo3DkFucwNsMqMYm35fx7ya6+ch8TWrhhuaB0Z531+S/sYNAioK0KXoqNZ9QOUlSA5D64TDDVEDhtLDgP1SiSPwyjAPwJ8TLnoSFZ7h+FroQ5RegFcG9IwtfoCvjIsWDXDg/Hh6enpwebx/VAkDxaKEOdkeJaHnuBzE6Pj489qbvROF1N87bIWjKNgZ7F8CA3Q3vvO9lGLQWqKvcRIf9StUBoLZUIvBTq5HFj8eHn0bH473dLXaltVoh/x6EcRrkEDtmUTjxlf/u34Hb9rF1XmKixTsC7glR54OBwI9R9OyZJWcUsE0Bv8q283ITCbYp7E0bjAiYT3Ai9ddifgk0aTuvNsWrTm3gTLSdF+LJ/4S3D2FbkG8JQtrDM1KrvBdqu46I/KsrMKIAwtIC3Yz+Aiwh33ZElmPUIR+BCukM/kGNZYtM4VEI1IqEuVthboslhtTAheGEuWD9qfOA3zloUvRLWsFgqLJ8GLZaQLvf5mEegAqcAP9IW1aS9qUQCX73tSXDOW6JkugswFHYAZO0vQe+gsuzBUmwGwoHBspQeQmaE1MeLfoGDh9+P9o+/QmCO/xji//b/nl7TAbPdvRvm6Bu4WQJPrlZuMuYLV9DriG2CwtXGkWJzLKBHSvGxjqVkdllJMDKJGB3pYPUxb394mb8NQV0gkyuYiKsv+jz6b8Ul76J9/P3UtjKSeYR/a/TovSc/x6CQIyOQCZ29vdGB6fjo8Pj03eCxKjIb3NQpqA6gCXE+6fPW/WcjYpBg6QIYpVrYYdJOXcVZHiWYFvbNUw64gkI5mfQYiiGNavw3zT9xDMlOcDl8cVv8zSfxzLchH2S4G48ieZwBkyV2uo6VwTO8AFqShJyEKm++/KiRSoa883G0TBjUuYqi+YgNMXQmxc5E8yLwkuPB3uTKHTlCGQBPv87cRt3Y/9+HPuo0Slh0Hvx5uXrV0aaWrFLkFB6B6PJO1Hx/hP5WyjjLXWppE0V7qjdEVjUyUowY70ABCElekY7h5+PDk9G473P2/8Etka911HsM0EjjktsScxcua9d7SCHQpjGQyX15UCiW0OG1Y4/bn8aQYwAgW0TK3dmAPZxb1+KW7XseM5eRMXQMccCaoV5htlK183QeMRhUSC7uS7AEZT8Ui6Iv8dhDD4G67FqAw7l2R+gn3mgiaYkXjLyesFVKRyJXFagEkDU6FB+cfoOZTVgJR1XM4fFfg4TjGCpiwOk7sPcyEJHQa6RJdTeRRCZwRWvtjoM4SvT+eS6GsNHd5eHZQA0ieelzpHK5AlA74bs2CmeReH/wKGgmWH5h5ldafqPShUQeSqmBwXJD66kK+W4cHKGx6cQYB1So7X8IilNPhQahkFPankNCyDY9KgI58ZLZtsY8XU+ftnfl6WatcqZpvI24yxPwWssvq2rFX/iJLVtfa7BB1k4pZgO/lJI185IYf3q3/odo4zg4UzPgVEUkXm3fk7KiEywN/VL3wZOmKm0l8xy8HtFUxl8SkozROy93oQkLLC6XYkbEJZjZRfeD/krEqvS/lXIaEYXhBxjoYk9dYvrMCYzZxSp5CnXE6YSWPTWZ3kQjIvMnxgGUh7V6OQEVRnnG8PZ+DLykxt1zOCJw6QbLe+8jY4ZhZ+VmNJWDJXdoNoAWGfh1RzDQ1+zUnOmZD7+MxVXEGFgEbF7PwMmwPIL+yuU25Tr+vMpjOIZ3TDtVOdR5SYM1S1hAzXyGyg4OMDAql49ADgy4JzM84j2x21dMEYCYAAmuSrIUTSBXoHSWoPTFKcZO+mNNOTrZn1/EoLFiupJHaJJnH2bhpI6D/N4rJcLZ7M5REGF2nYt4nz8xjw6fHgm0FzwSoH3y+FCUhss86Yf+1/TJAqT+X0Xs/3ISvMEZC+MUC0Oe0uNkjQIxF2YeG4WxPCfIefyFX93DHXOdSF19OvqVM0V0IJ0KsZPUlnvQYUDOtiHNYCVC+FwFbErPoIAYTrJrDia5VA4gnkyxxhLgVNJFZWdrtMIIqUUIAQWB9XRFdulrMOulp3MrW2LK+uEka740cmvq7OrEarasGYuHCWr5noZXRX5NSrGKZC7xVGcKsnJmpcqG1JYi7PGqmD1KLBsHRlkdvr16lsXixW2Q8vanBJSAbK5kgEHpkC+BnlaDFu/nInexYbTEvhMyYdhS/QW/VfLFpBvEobqHQa2ry+6ncUbiLlU2f8WK/9vhHuHdTNOUGJwbHuO3gLDY8/Rqz+2nWpZXMzLqOhdEZgjFt1kwTb9LswC+A16jx5j/yYwq0r8dg5c5U9j0Ivh1RUwCMlTyf4rMJobY+5hKNPFJCWk0KVn0ShUfasiBsfQrCBZ/nQ6LtPxDKC+/M48+lJVmFbsSnXEfiJZXJZa1QBd3+qKLwkvR4XUJQX3YIUYBpkjBL+L6gn0rpsCVThZCP509b45hDMJt7zlUIPfcgYYBtHbljn9g7kARDoquYHJy5VvJBvxbeO18WjEHlM/iNME3N0o9aeVWsuJm8NamRhPl1wUCorQR9ndPt0e7+4dj3ZOD4/3RpyBbhb5PBkpsP9XAnEhEv1hvvXDVWOELHIe/usA+2SIhsBZY3Ah4Ywai0l3g6At0FUvm5DKGgTP6hpJtnkMkaHovX5tKYdYlhxMzE5GO8ejU0ZI1lGE/QttPuzauoqBrS98ECr2oj4KV7wX7KgBoT1QlkkQebmfTNPYI3tAp6Y2JlwonaPerJaB4qD0URPjjuyyY/ai1dIePDya+ZTgvpQEWJih1Q/extKjSheOAHjRobdXiUTxgmaxDkej8hlnohJF2+0WCmapwivi1kYrZJEPbWRN49Gs+agTRb2ka1J/wPszo3frzg/LyhU0YjxHpvxORsdorU5kpQHpWsnyquPsgTCkEHs/uKRv3HQ2A750SZfRG47rah5olfZWO+hSUV2+VivVpssuYzQToaZArtuk7gwbUa+03bXYSb6qsf+iQSmPB3lLEgiqXsgEgDDoa5vCSUDDoiong6iowHI9rsuVOaZrxQ1ZKGNtEM7Dg90T8Uy86nU6shRO6gVzPlmAdQwzc82uNodQ9UTRigNeLf5eb9nRXsEYyEw0JS+MjYeMOfOgyNIEU80yyc5UYINXJVj115UPnNgj4AltnTIdOkej0fGJMHOcw5aKLbEY5broImHWYhpg4uFUuWjKVyViVHvp9BiTSudtp0ExycPL4E+hu7QODsf7o+1dhEplqttu/5GSS60VRM2Qt8o70+IF8TH6mEMbc92bFxvnl47O059f2lY1Bbu16mh1LF5liP0+ykU6lvlxcIfV4t4TcpY02I97RW5+zmzZvVgtrZ1G2mGsc/y2s9g/PDl1l6AjpX/PMEj7peRyDUXv0nmE5XIsEVIji1ozTRSR1VrqBOub1+oxJL4qcyC74o5E67ys8D//dH7yrMW9fpvwKamKJnPOMBhmRxNdcCkLQ/7K2GF6gMqUMqaQ1VyNHYGmeod0xEDdQsBISJBNamZz+l1xQjk3pIDJYAWVtzi6AecLqALEUmEPBGLAZ2CGzy17D0S6ROctSotykxINEMSB9c/T2Fg112RolsyCCFSxGxHjFtplrb01KI2nPXQ2FJQmC2Ouy5Lvh99URWZGAVWWfF9FhN/ncNykxt8VG/85vkVEhN5dcy+uX2u+UqxIlWBsPqRW3TjNkWMnwCyFOkJwkUXjNHxspYPDA8YsUw4eQW/FcPTgTVcEImJDHDcBeiectVNOAHYhmF/hKNoyfxVQ/7aQH7p8Vl0aDah3OalOINHGiA5wlS7e+1d+mCAYEdiBYUtXzZk1OAmESjEAhiofXGotUKeu306DmT+PMGVMy7Rkp5ZDT6RRo6AM5Gq/A2pLjP69d2rpuUC8PzZxyOUEMiwvrQ5TD/yVcPZAnMv20eRCZQwra/dhKN72Gi3apuhO4Qgpucl6H/UMZk+6WEgl8/RsB/U8TAeH0gdG+RW8m/IBq4wohFyroYA66y7RUrNZ0HlBuQ+3nyhUVE6REvFjMlNGY9PHe26EZ57vcwpamTKZvHe5KFmvxSNvwfaxVKHm8giZXgMpBq6Dc7Lz0+jz9gnmPytp7+tMoaCzAbyyFITrYYiW2Z+UAI6k44Q0PVJPQuUs5JI//CA2lt9Ugd0KXNmh0PD9CnbY0nmZzUsB8QYwQ1yYhVRi5t+tJXzPRYbjoK0wVpAuh0TbdRVYnbrzSOMVi63aFLW0rfxFDQWrbtySUYI9a64me/lE3wQOQb/HdjBSrIoEz4Y2gyHazoLX+tvfNhy0eUtgMWnF+IN0VyWB1Ao1HVgdIEFQDdJ1Qw0T57wNh1txpnQx6wdT8525vc78/t3Yu0FNpndVbVW0qSImntmsUZiBNKs+UM8AOfveZGcSaof7tP3x0/b48/YBBFzH46Ptk5N/HR7vYk0U1Kc/jcNkC/sw1gaTjxZlqd3iZBaLQY+qsC3hfoJAWdeft972ej1P+uUFmHaXwgIXJgbJBC21/fXmJxiIrGhWvGtQc5sDxsb//TT+CWzcSQfdBIjJuRDn7Ox/gZD6+CnN+pkLqsNBd9DtPS0CgBKU1lGelukkjSB2BvX45Xjv9D/jo+PD08Odw333aB8c8NPRv0+XT0Heox3QBeCTgMVHJYyYSudrJFq7QNonj36EGcQHvCIDsLcUrVUTrnHGMDEdemlWmn3JVXHPwe9VzUB2yuJLSvpgJjxMQkqHVW8n0+pBX9Rh3QubI9/GYVkxCS4yC0rwuWRXt62TSdUy9IvCOZRqfPAclQT6j613aVQWRb2o3H2II8ySNDpxVwcpCjRrxFjkWrOkok9zd0x6iC4bC3OhYX1ZDriNKiB3hM+wymWmHFTKDgUKP3bFKInAFWZfXt3HOJQhNr4DpTGdT8izZa9A5hg9MKnYJcMecXENDnkgW9thUEJ23maewW4tVX1ezWnKrtGedT8rxld5ejcrVpvfV/MpOJoeQIKoRyQDfo2AI0FcW6sLSJVeraFDaNaEBTercc4fr4PFgV9gMY1qKVWHP3ocb7TDQaVRDPwZLOxwV3kJ6oVvfP+0t7+/1lQ19swmgZEK7gC/vXlpODmIJXkJEV4EqaYV4dfAmOWByup0PmvVJg9M8oqcxI04M+FiJC7Nl82x06C6fIXdxvKy1URAhCszUBU1DXUQhSCaw7dvdEuvWZyuark86hUnL76D+pAX7HRUJVqTs2lmOC3610rhjbycabGUD2ZkYhrGam15mltSRGNhI+tKudQatNI6UDHblSbY6FfRl6FqHPvnjW11yeJeg2LCUUcHXUcDHeP+DBy+oIMgczyR6RXyCZtQr+lSgNOsuoENJFSsghWyjKyTdo8oPWyEqisBKs+hbh1Lu5WyIKkXcWhU5XyRepBpZbLCVYeyDnJNB6s+UYbDfawBcIdvFRHTYvRK7llbkTLMrCbMnDPSbNWpwyYgvVyjpV7ShX4qqvB7sGjFxM8CBkJV4NAtap/9snWx0dlqn/nuV/jR3hKdv7e7Gx3PPu/bW2Jh0xUA+GWfD+xNYXOLPz6+sJcepmAyv0AdVEzFZkfRTyLy3F67dQsbYT37qb06nycuzu15dm5jT8emOIdQOSjw6cxZDLAxelMsL+g9IocfFtT8XyzxJULAg/HXBcVMBgiVW0j4n51tTZIyj7YuLjzvClt0z87P7Qvv/Pypd9XS1Da4kyFUaYXVLlyIGJWTJhBwxchb2EgvB2n5Xwy23GswV+X1A7xE9XsN6lrX/qoj/P0+Ikyc+uohwvYJvJ/1VgXA8soJSzx4Q61fzrGU1TJUO13V+jUFI+xH1AV4iX1JRqoJxgx66u6xYsqm3qmxne6DBgdcsRp7ZnRJTZyryyPgeq83fl6nEdsz5bzvOi42J+ubtVoqNawvvNZvl2jXCGMN5aI8BFhDrVLtv2Or10HdtC5hs9uQYcZwgpoejPilu6FzDWNWwR6HK3Wv8lFwp3xOl6PZApC2b+YrarUOU3lxj2O9gfUPZVIM0iwa3bTWaoq+3jAv1vesVynblRbvmwQzfdayUimO1xW7qYKNzE/KiVN0uXx9SYvx6HrVNWtNb7P5YTqFVQpLEVI+izE4Ye/bV+TaCh9nFrcvUJLxBoero8Gl3TGaDvEWjVogTKwWSl2/193AP68H/Pct/O1Y1Fcc0p1wOaEj+/3lo0dd/kYum26OwJc0ug2wFgJqRg5FZQMnl1yBXkSq0ClSF1BCttq47VJnjsbduHmhbgnW2kP9RnsonC73Z4jWYtE9oRnLpb53JtWc8mZ4xdX/EwGy4pm6YAiot44D7Xu0+89fd1pGezWPejZsdQUEvZcQKD1gNgl1cBzEaf6wJSC8h7MvYuzXyvH/GZBRYl6QzsgrcmB+tNuq7sVUksKNNEjAeYZKnDfdcmWj7lJ210r8avEwQV4ITqxpVmq8J4aSdAVwsmBSImWRiBL3HRSO5VLAG0wg7FD+Sn08okW6B3AOQG11v7ASro7kvwFy3saRj80+yHAb80SCvNGRQg8M8SXbKALAfQovzyg6Zlhlx5Ac0iHGxofWCEJlkL92Dw6mY1xNwoJb4qJyB+WIYDGy6uKV3lByoEpfG+Tj64jDNdcxcAe8slq/nsaGyp9EaHhq93g29AuVFlfPGy4EmvPMfCGrAvrNLIDjzoPqBdhWdxqipwngq1kyQVwtYyisx/r9EgMWEFpKrlMKptqAsuSuypIb+6gpKhbvKCI5i6Pjw90vO+CJ8M1X1+EvS2Myp6Y6knwDeRJyBdBJ6jSkNeAPtry7gikMZ0MM/wdi3q5O5LG6//CooOpuuIry6AwY4orNlS4HUv0tAmMJmo03ql+ygRH0XTwT/SVZSnklsOpdnCehbJrRdxd3Y/HqxQvm/aKc4v/RA/MzbP6n8q+RrunKDLB4/160RocfW9bZF1j1wtqeYVFFdozKQda//KQsho0r3/rr2Qn/uLCOA7yBSUugdODdX2t0H0zwHtzQpUsYxWVo3t5v3mK0TrmzE2ecBJNhvxcDg5/tMZ4XBEkw/fFhGM+jMnQxhdktUaGVFmDx1+lRw+gbRFmlnoX3yA5n675URGECwMDhegLICetoJxXdsNInFqyUTP18esiJCum0PpPyYY2S2zBPkxhs9EdsInIJ7aB6+1fIVOeG7tTkI9QrK/Q6Zt+u+Izqu/iY5kPqb19HlKM8WE8Xsx/9DwEtL/VwW1yXgi4N18KOIGxwUaenOcZ0qMUhpiONlsMnCuxI+2Kodxlm+Nx/+6bbf9Ptdfve4BW+l0VDV7oZbgaSWWDEtbAvQSPX5wzeeIOXOAuTUvBp8Hp5sfzrXIopxD8ntX+YBc07p39IXo07IusFVjGuH935D8XvMi3QZOVOlbHn6r2rMn9wlatbtbE3Bq38Pyuqmy7/D/Ghj5ikTAAA
runcmd:
- kafka-node units
