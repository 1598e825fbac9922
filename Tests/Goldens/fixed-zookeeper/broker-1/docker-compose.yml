services:
  zookeeper:
    image: confluentinc/cp-zookeeper:5.3.1
    container_name: zookeeper
    environment:
      ZOOKEEPER_CLIENT_PORT: 2181
      ZOOKEEPER_TICK_TIME: 2000
      ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: 24
      ZOOKEEPER_SERVER_ID: 1
      ZOOKEEPER_SERVERS: kafka-1.example:2888:3888;kafka-2.example:2888:3888;kafka-3.example:2888:3888
      ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS: 'true'
      KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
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
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181,kafka-2.example:2181,kafka-3.example:2181
      KAFKA_BROKER_RACK: ap-northeast-2a
      # Clients use PLAINTEXT_HOST.
      KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example:29092,PLAINTEXT_HOST://kafka-1.example:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
      KAFKA_DEFAULT_REPLICATION_FACTOR: 3
      KAFKA_MIN_INSYNC_REPLICAS: 2
      KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: 'false'
      KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
    networks: {default: {aliases: [kafka-1.example]}}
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
      SCHEMA_REGISTRY_HOST_NAME: kafka-1.example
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
      KAFKA_REST_HOST_NAME: kafka-1.example
      KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
      KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
      KAFKA_REST_ID: rest-proxy-1
      KAFKA_REST_PRODUCER_ACKS: all
      KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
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
      KSQL_KSQL_STREAMS_ACKS: all
      KSQL_HEAP_OPTS: -Xmx1024m -XX:+ExitOnOutOfMemoryError
    ports: ['8088:8088']
    restart: unless-stopped
  kafka-manager:
    image: hlebalbau/kafka-manager:2.0.0.2
    container_name: kafka-manager
    command: -Dpidfile.path=/dev/null
    environment:
      ZK_HOSTS: zookeeper:2181,kafka-2.example:2181,kafka-3.example:2181
      APPLICATION_SECRET: ${APPLICATION_SECRET}
      KAFKA_MANAGER_AUTH_ENABLED: 'true'
      KAFKA_MANAGER_PASSWORD: ${KAFKA_MANAGER_PASSWORD}
      JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
    ports: ['9000:9000']
    restart: unless-stopped
