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
  content: H4sIAAAAAAACA508bVvbxrLf9Ss2qoptgizbeYXEaSk4t9wQ4AHSc88B6kdYMqjIkirJvAR8fvudl93VSnbSnvOhwVrtzs7MzvuOWpR+Xo5nN9Oi3RGP1m0az2fhuAjzyI+F7fRt8QH+fP708WT8efv40+jYFk9PosznoVU8JBNrYRnvhl5YTrwbf3rju0kahN40zWd+WUbJlXXnF7TNOErKMM/nWRkGtGWcTmAr3tHiP0OnvYxIBzfOw3KeJ9ZVHmbC/bO4hzc8xW5iubYmzmCsnYd+ML4O75mY/uC16HdsMRS9vrgA7NVrQiUNhLudCLe87wv3D1gxsIV7AH9f2LwcKRduIFqiBWunURKMLx/G83lkkhJExU1h0b9AyGV8EwHYifCC8NZL5nEM8MWXL3u7Q9t5/O1w/8vn0RgfgWNJuIANUwEzo0lIBJ8J5yfAdiAu8Cm8j0ormop222nfTYR7J96/fw+o0WbAoQ9AXOedKK/DxJr6ETCuCG/DXCElrv3bEN5GhbjM05swbxWESVfshqU/ucaFYpJmD8JPAuD1ZZqWW8JpxwVQAXQnqTjY/jzaOBkd723vC94WmHLv51dFxwaGWOHkOtUIGTxK/FnY4BESguyPowSAh7DqcXf0297OyCsC7/42WNiSEnnoAB3kiZaKKJH8vJ2F60n/nQhSBEcnztyjHSUmNp24hv8DLQVWX8gNDKRtY7cADkQ+ij7QYgAmUnBzEQXupMzhUC+1iCDj4cD7vcFLeLwGEvHxxaASn/MeiNCTmMxLfPSEOxUv6hsUTWZ9l/QVJDP2ccGTgZ0/WQsx+FCJYV3XebvqnOURS5JY31LRgjVnPXfTd6cX66gCk+twcjOm0x7jWfqXcfOYC0YblUQrhd4oY4kS7p4YvNrcGPQGnRqlLEjqeJ8RlGFNqYlYZG7/tVQY28FZ8sQNBfM81zx01g+HdyrEPFH4k/DP/Adx2dQV5lhXHIeZH+UC8WS9icqurSVGGpXCn2Vx7RyLcFKmOcCDxxv5x5KDZCngGU5HuO5VWBZfl6wer4OZbQXJA8I7HSsIRDQd0lldFsP+60+gxPOkHL7qD0RR+uW8GKJxMUAtryhuogxBS+Rc8fplp/ON1XhCNA+P6GVv87V4298cgKEowj9FT1RQPAEoABgTLlioDgvtahxsh6bakob+tyhgVkfFWMrxDKdLn0K/sxRcDXgJ9AyHXw5OK5+ARmmG70DQUTL0jM6y1CizfKGlfRrFoDUPRRnOaDMQTAVQ72ToGe76TIAirnpZk0W0vghcMHDhl4KXgN0uBM4JAxQ+NMssbwuUrBsmfUz0Mvk3AYinm+ktrTPhojyB4oGHM8kltyJVgfeapAlYsKQgVAqRJuQVctiTtLIrPqfkRMIZ4DC5Bveei+dRRZ0KDxbW8ZeDoZfPEyMisE5Ot09HJ0MH3nlAZFZYSM0Y8I/iMZ6paT3C2H8YvuhxpMFMmZRgWwGUy/JXYPgiGD6gOLPC+3AiNj8I2gD2TsK8S3qGp0RL3ERsKscyE24+FQ4jZYVxEVo8aRO5W+Z+Jlroc0W/JU5Hx58twlMA3DEhT3IMUGi3S39y46bTac3KIjsqOuIQ7KhDzxaPgmbQD/FevHzbEz/xZLEOHn+Lf6N+s6zjBmPYgFhUpnMwPLWNTV9FXE2TCfOz4l1RppmozsPFed9mmmKGub5iOAJYgtXgqWYVmkX127SJ8Kw0vFcJrlqOloamoC84OR0dnRDLu6IZaeI/3TC5xXMGm5CFSQBRJ4aHsNpmHVT7q1EpBXL3PtqSNCujNKGIkxfC8V2COb9pxgMOr2ILJHcjskBVx3dpHgAEwldGjoTAI6KGUCQbYVAN4KR3YsHwtB5UcW4Lx1oEFBnjwXSeqzBubv54eHS6d3iwvT8mNNwFI2IcQ+0U/DIcsoUREJ0D11H7h9VuHF094zgN3zWiJ5QaZPgH9RoZBmv2DsYgVAeQGzyEaAJ7kh+DD2t9jIdCBQ8E7so2IUqKK4BVYEYYgupwpAUCb8IAqAVQ0Sq83yv52BKe1+pI4TAOuW8KQThUb4xIll5AEEx72gY6sBeE1yhOTl8aZz3N1MQ4KsqVYv8t4SZOE58V91kUG9EqDm457ffNeR0zEgnvsxQE7dfDzyMwxWjDd0e/7G0fjD8eHx6cjg520a1SRuZPygjs+v7OeHt/f7iD5BG+vJvJSWcd2LA2wOAeqJZEoar9bFtsLOGVkkR6fQZeF7mE3hUWOwNhr4sLTr/K/KFm8ikfCNEunox2Dg92T8RzWApGkE0vCPbPWwNMDYBT1Zz3emXHjJjY4L5Q3ADXlkDkRPsRoBegFWU0C1MIxPuvxKVfXGOobpNBfPFe2vFyknnOY9/b8rwF6iymhbVImhQRXGbpx7GMQMqHLCSWiLWlmUEI8YKcF4ST2M9D4X5U2bY5eQaOmDkonBEGKpC3mi4btI5D1LuovBbFPEjBJ0tEILyeiTe9Hll1a+IXoQAi3AVIG3mHjtA+Qrx7h5k3J50Nf0zvwGl0yHWMyebTEJo/GLxO78b8gGczQDsDr8s0jTtkcPGXPjV8NUlnWQrIQPpD4RSHb6i1CF9GH2FeqBEftOd6XgbpXQJDd345uZZrOsxggLneESA9sbLuPBgWPtYn9AsVrD0T1RmwBo+JMTXrY88L/wqE3fB0yJgnROlJ0nvmun8UaXLxJEl6Ilopn+l2u0/OI+m05wnvacEqQ+rx+qW0jc+EttctdgjyEIqWaZpIGN+i4UH37PTJNdvSN7+tTFVNR8HSS9L6tmY/cEMf4vfjAqtxGHKLExjNgGusi74sEWxgJoTC1+QWbmgeGO15d00hLmsmqTF5BYzeRCNwojhS6q5f3Iw5EStk/AO8Vrr7qie35hmun0XuLcwEYw4BLwUmBUZzLjI4zIXzy+Hh6cnp8fZRU5HJWpv7sF2KgsKC/8AsSesLAuO0DZw6C+V43FEiWp77QYyOjw+PveCdKLzu+nk7AvfQxuT5AqS1u+6d970MiwAFGmg30WUUZd9hO1taTvipbefjL8eHn0bH473dLU5NtC2lfAk0NwhzyMWzOJr4Kh/y7yDu/dg6L7Fw5R2BqEXo6MAr4ss4fv7ckisK2KaAX2XbebWBZG8Ie8MGzwkxA0Th+m0xvwSOtp3XG+J1pzZxKtrOS/Hs38LbB5Mc5luCiPY6AkJUtNCwGUbaAmcqsO+F2r8jYv/qCkIJmLawwEOx0rbl4o7Ickzr5COwJZ3CP2jvbJEpwmSlC9K7mHCwCYQErEDIx2+CQLNM3HQrboJEY9kD1CCafE8OecJfiB55zAVBMEStLB+GrRacx5/zKA/BBk9AvmRQUJL5pzQWfvd1SIBr3BJNgfMIERf4xNPtPQi6XF4tyIS4kXBgoixnLAT7uha9g8gZ3x9tn/4KCTj+scX/bv+2PabIwXb0b5uwbuFiiT7Fq7jLmEOIhmGB/DsqXBldSGIWDerYMjfgVF5ul4kAN5dAACMjza6tE/IwKcJZvfBElbBikkdZOWyRQhX5bQ42+AVyT4bVkMmCoXq/9qJFoRitwVCsbXKNucUig1z6tP3x0/b4X4eghKMj0EPg9cFo55RrextYGebqhow1gEsIF9nG6NhiBXQs7ZLW/ytNP4FhhCFM/hkjJhsQ88Wf8zSfz7i2V8W53XXxNQU4uG6LLYxHUYEe9Vpk+rHUb3DcYFUWz0EXiqE3L3KPxr04uvR4sjeJI1fOwJPlY70Tt7PuzL8fz3z0FFSr6b18++rNa+OGQElBmFBlDTP3O1GJ9DPFDBUUSKMtxbpKB9XuiCwG/krfZhoAJGklRlw7h5+PDk9G473P2/8D0oomkiJClTxbakEmj2ZLUulKHOxqNzkVUlp5ilxzkROJhw01Vbv/sv1pBPkUmrkGhe7UQPLj3r7UqArseM6RShWXzjhvUhDmGRaNXTdDLzmLigKNmOsCHmHJgxQBmTQvLBwfRzOIadhsVZtxOYXjD/qZh5qZP9tabiix4ZBVqmNSZCjgQFDr8bF7gnlSd4SzFouWSvJMf85q12WTIbV4tearOp3cKStQWZFxdPy/O32HSlcASVc4WJZnfg4LjLS1ixOk8cQC2KPOR12jFKzjozA201yGtjwN8ePyi57DgnGXR2UIXJ7NS10IlxUywN6N9MGQdoBDoXSyXy+j/WyW0JoRsIphiT2VeoGF5QdX8pUKmbg4Q+FQBHD6W+O1fCM5TVEgepZBzzBNhAsQ2IwJiebGICvFDOmlcHWKRy+rfRQ7rrTzBIQ3HGd5ChFw8W2zr/QAF31/K4ldHbAhLlkUkOWHv2z4MxLRP/xbv2NcKXm40nNgFqXQ3q2fk3UkV+8FfunbIDBTVQKVZSkeV6yX1QJ5IIwRh+k3EWksQLcrnQf+c3HDhfEhv0VCq1C1yvHNNIqIYyr0mQRucR3NyJ0aF5ZSGOrFc4kspiXTPAzHReZPDEfsfPyyvz/+PDo5Qduqzh+SDJh2o00LA9bpsPCzEi80lKRlN2itALtpdDXHzNfXMtZcKdVCCif/CcQV5FB4k9y9n4Jo4B0cB0RU4Jbg/XkAs3hFN0o71UFUVSTDiUgUwcz8CeYVTi60qqGHqVAp9WSegy8bTAuQiKuCMEEEXHCQ4l6NAjWrqFhCu1Y00NTBamNrvbMmZdWq7y9C7NiyPVuJ2GSWfZu3kmsP89lYQ42m0znkf4WOZL7PEJYTAwJJCTwTri4ExqAW5fBRngdEERv+zP+aJhDgz++7eCk0jqaQ2IBaRjEa1mFvoWnUTgrEEO8nmvem+M+Qr3yU6HcMh8DXh0o4Vl1nNiGgD+pUOgE5hqxggKECfvoAA2S+EA5fNnfFR9AtLA2aF9PmrTmcyTyZYyyn0KkUjm4nr9MYEsAUMAQlAKvSFdulvK5fvp00t7YtbsAgivTFMInCqnYMNUNdSq1YC0fJFrfebaF6QTQpxilQaMjJqbq5lVej6naZcm5cNVb3mk8Cuxtig81Ov35J28U7LdshsDaXxVT2bkIy8MAy0NcwT4th6/cz0btYd1oCn6kAM2yJ3mP/NQQufjGJIjWG+fqbi27n8S2kfao75BYbRN4K9w6vV6uc3/YcvQVm/Z6joT+1nQosAvMy6o2oGMxJk+7F4ajgLspC+A0Gkh5n/k1oXj7y6Bykyg9mYECjqysQENKnkmNtEDR3hvWXoSz9k5aQrZexSeM+81sXp3AMzYtGyw+CcZmOp4D15XfW0ZvqInLJ5VRH7CdSxOWNvJqgr0G74kvC4Oi+fUE1C3BQjIOsk0LkRndDNNZNgStcMIV4vxpvTuECyS1vOdTot5yBeDbk0Za5/IMJIAnvVM0GC7hL70g3ZreNYePRyJMCP5ylCYTgceoHlVnLSZqjWjcBnm49b93dPt0e7+4dQzp6eLw34tuE5l2wJzMZjiAhaMciwI/zrR+vGjPkXfjhPw6wnYp4CJI1hiAUzqgBTEYihG2B6UPZxFTeJ/GqrlFonM98OO7emzeWCqnl9ZFJ2clo53h0ygSp5N3+nTYfdm19I6XTaEflidRu44r3gmM4YLQHxjIJYy/3kyCdeeQP6NTUxkQLFaXUyPKV3iwsfbTEuCMH/VgaaLV0DgCPZkknvC8lAx7N1O9Hb33h0a0lzgB8MSWwl5lEGYcWsQ5nzvIZV6IRRS/uFgpnacIr5tZmK2JRDm0UTePRvL9TJ4p2Sd8v/o3A0Kw0mJmmI2uXJ6Nj9E8nagPI+qPpg8yny/xBbPYwUpFxOyzUGxkeD+xEwJlBWGRpQhE8hhBd8LRs2HQELFd0ZLlKw12VwVd1m0ddqfvxR7GON0UQo66q3sDhmGXjShG4mN/QhILFGiKdDIJPEEvwZrPCLPnRwf9l0vo9vsLZ0VYoUjJb4oCb3AOj1amrGM1XSY8h8Q3QtiqFaCySEsI0yg+ZJNiT7pRU4YuFAdHwkyhN9DjeAJODVyx4PrRlyavtPDKsH34AL32etBZwdFKC+YVUU8kgBaHWzgKhQcwCQhhUk3RJQ+PEWVNVIZGBib5GrB+MwXh1o26+/66JbnCT+a2rIZo3lWKZJcAqBTbtLZuJmZ8A5lygoYgkoRtwrlZ+3j4AvTweH22fnPzj8HgXy3xhPoSwIUq28BZipc15sijdcYuT6UxAQureg4UT7iewp0TedVqUW5u9Xs+bxHNABeK2c8ulvNeFhWEywfKq/fXmV5iIomiqTg3rqrr6r0/jXw9PTk/AJAOsQFZ8nJ39L2B5j9do1W9cIxwOuoNubw3czRxM7sNRnpbpJI3BxIK3+HK8d/rP8dHx4enhzuG+e7S/vXdwOvq/08ValsbxTpoUEILkxRBVGimVDY4j0doF1j578mMMNB+w4RZwbylek10BCTTOGBamQw8SGLPLqaoiOfi+Sj5lcwwOUmyACVOURBQ1VaOToHrQbb9s02BzlNsZLDEKfJXAIMApRBbXql/M1vFHBZJ+ocZOUMPxwXNU3PBPW+/YKGeJep20+zCL0bE2GnGWJyluNMueWDJZAVLxqrk7+knR5YZnE9CwDpb9lumPVDyHaoQ1oq4YJTHkXtTEJrMmvsLE6heOgakI5hMUaGwFDcI4LEMZg3rgbfAiB/h6crq9ehOZX3fFDh6ZsQseBooR3nU2C2VyEfv2nHqG81K87gGL37eZFxBtyxxvxT3pOwoIVPO30R2mAFMpDIyRgkFtI4bXFp/29veXXUlVL1kZustGl96K0ADyf34ALaebpgzIikFrwKS0lvsFpdupYBg6Y1T4ACG23qrIp55Z3s36TsUDWij75mehX2DdiaoJVSuk+DAUb3Xz/DKzahEONQNK989tg3+1YDVzjaqxPlxVEv8Wry3k61We3k0LI62q05ZNQiPp6oAMvX1lfBiAh4AFfjfGztxqWRF9DY1VHlj9Tuez9g5S9O2KuXp/GS/Lp4UlIfJ9wVS4cIauDA9s7kgYVK3y2MAlW+MnouduyvahShIMcxtHYPqGm291l1RV+tWlVp7yGtH8LlOGDK3TUYXi6vyaTvxvF60xIDA9vmozUpHVsrNfWSDmmymqDxsZDeUptQq3dKlUQ6bof6ADNLGma8R3PljzRVNz/vNAZSrMD294FxOdOil4k65IsfVdGuOgL9QoVomweILPXlAHWOupN9V86XxW6baHgo9t7MtGEev4LlkFeeWjJEm/4Hv2VVdT37jbrnxgZbgae628Zc6owuP+qW8cjPu2hoys5qF5RUPM4sytasyqRytxFKoUqkD65hlFQToMp2zVkhOH9SYXvZUcwE85jMyHgwlcx98tMHS6BrV0oiMrqXo7h2YZS6vMgLaSqTGFiFWnmdzRrkX/9YXymqyPdQzu1NImgoHRkN7egEhZMtt1M29Gxi5nHHi5qsE1WjwlM+mn4hWPQ4hVTPwsZCRUFRFj9vbZ71sX652t9pnvfoUf7S3R+andXe949nnf3hKPNrWkwi/7fGBvCJtbTvHxpb3wsKUo8wu07kUgNjqKf5KQF/bKramLwLPX7OX1vPDx3J5n5zaapA1xbhdhWODTmfM4wAa3DbG4oHEkDl88UjNqscBBxIAn468L6kMzUKhyFqL/7GxrkpR5vHVx4XlX2D11dn5uX3jn52veVUtz2xBtxlAm4ysapFIIH2QGIRBxJf1b2BApJ2k7+zjYcq8hTimvH2AQfdc1OELt2qoj/OvbVNJs9RDj/Qh+e7CpygayBZpNKoTnrd/PsRzXMvwifYbwRwpe34/J4Fzi7azRZQdzBj31mZ0SyqZxVKmIEQ3Wvvuox4FWTUp1Rxskk0oy2QTT5xviXPU+QxopUxTqnBTeiuoyxbarS8X13mYdSmPaqyKghxCrvlV8txxxytX1YpSJlD7GZtGH5mBCS7czRgbdXddVpDH7ZI8T5nou8yS4rVEG7sR3bgNqVKJss2K6TIGkjlfROcuOAG0gLDgIqoIp+wB6u9YVe1NgoI9NbZCvSmQw8eCSOsoKjKb5zRY3ajY8yXnfs8BMeY7XFbupqqrRqzQXsszO1030oYVXfftX1TxMe8utL/WO9b9RuzOPt97bpSRjYNeFckVnpWq9BMbI3c7p8igPryIsU4TBhric4+1wWJhIoATrvj3g1ySPLsNmD8vqJstK+Jb6B2+S9C6petVIDhW7VkWnfU5FNns6bFGFX6Rh5fwfBV55rUpr1VdiDfk2b8WCAMgvLCW48lmMKe+8gsQXdvFxZXH7Es0jtje7uv6zsDtGPwu2mCsAUWK10JT1e911/PNmwH834W8H+1qddkTflMoFHdnfKh896mo1lJraquFNGt/CsZUp2G45FS04yFZyBc4Gj5PkjK6HkwlywGgFrytj4wOYeaE+BaKLESMG42JgPV6rdSOBwPBlnm6FmheLhf7gRPoTIVMf3mX562ZUoDP1ZRGwo3Uc6ii63X/xptNCntS+Wno+bHXFEdh9/zJ+wJoyOrtZOEvzh26rag2v7A+LEbJpnqH/YzBbruwjW8gSucS4FjkSLoXIUhD6By0wjXESm9UdYpKaHdSgxULACBYGd6gurV4eEZDuAXB2ZRdZR0rZAOVr/chHwUexWp8nEmUwAWx84Ni/ZOtFCLQHMHhGESbjKi+M5ZQOF/bhoTW6j1Cb2z1gdcfozk9SkSYuOjpQPUSLiVXfHugNpZyp7x4M9vGXRcMVDcG4A359Vv9CQ37SOE/cCZh00A4JAHQK9uG36+ig5U+XW0P1AFANqhLSXyx16hfcEO2GMZwMAOxU4NQSVf3SezqPR8eHu192IKjij8pch98sjMVcAu5IcgaSMzWsiTvSS/ALW3YzY4TirIvhv0GR2hWHnnQDa+dJYQX2XXX5Y6BiKAQ2v7iccPe3CI0F2BPeqN52DTPovXgu+gtZzkjrrSTzJJJ3mPpzmt0ZJJMvWRaLMsDv8LH2ybFNIP8apdCuvGkR79+L1ujwY8s6+wJQL6ztKXBqKDt65CTrH35SFsPG15T67dkJ/7iwjkP8KIhAoLTiZ3XW6D6c4KcZQ5f6d4vLyPzmtvlhjXXKjTa44iScDPu9GQjc2R7TeUGYhMEvD8PZPC4jF68KuiU6ltICKv57ftQo+gZTlrln4dcKh9NVbyqmMANg4nA1A+SCVbyThmdY6bcFkJLAz4NDLljJ+Pu51A9rlNxGeZrMwDN+xDtdl8gOq9H/hk11aegGphzh1d0Sv445gi0+ozktPqb5kDoRVzHlKA9X88XsHPxbSMt+cO5S6FL+qPF6tGPIgFy0sWmO6SlaVUhPIfFxgxxeUY5K1hCz1ssow+f+5ttu/2231+17g9c4HoRTH+TOlc7dzUAzC0weH+1LsJD1NYO33uAVrsLKJbwavFlcLP57KcW6/H+mtX9bBM3PoP6WvhpNv6sVVgmuH9/5D8VfCu1/zpOqgdQQyzQLQVHw/wzQFEvNiX0sqh4c0t2M/CKAtl/6GsAgefmLgTJ/cFUOUmFiNDw25i99mF41Uf8/6K0jNORIAAA=
runcmd:
- kafka-node units
