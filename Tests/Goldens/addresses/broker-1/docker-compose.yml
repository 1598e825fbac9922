services:
  zookeeper:
    image: confluentinc/cp-zookeeper:5.5.3
    container_name: zookeeper
    environment:
      ZOOKEEPER_CLIENT_PORT: 2181
      ZOOKEEPER_TICK_TIME: 2000
      ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: 24
      KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
    ports: ['2181:2181']
    volumes:
    - /data/zk-data:/var/lib/zookeeper/data
    - /data/zk-txn-logs:/var/lib/zookeeper/log
    extra_hosts:
    - k2.example:10.0.2.10
    restart: unless-stopped
  broker:
    image: confluentinc/cp-kafka:5.5.3
    container_name: broker
    depends_on: [zookeeper]
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_BROKER_RACK: ap-northeast-2a
      # Clients use PLAINTEXT_HOST.
      KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://k1.example:29092,PLAINTEXT_HOST://k1.example:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
      KAFKA_DEFAULT_REPLICATION_FACTOR: 2
      KAFKA_MIN_INSYNC_REPLICAS: 1
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 2
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 2
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: 'false'
      KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: 1
      KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
    networks: {default: {aliases: [k1.example]}}
    ports: ['29092:29092', '9092:9092']
    volumes:
    - /data/kafka-data:/var/lib/kafka/data
    extra_hosts:
    - k2.example:10.0.2.10
    restart: unless-stopped
    stop_grace_period: 6m
    ulimits: {nofile: 100000}
