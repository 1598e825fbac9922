services:
  broker:
    image: confluentinc/cp-kafka:8.3.0
    container_name: broker
    networks: {default: {aliases: [kafka.open.internal]}}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      CLUSTER_ID: X-PHbUk7QyjmSihspXwwLQ
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka.open.internal:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_BROKER_RACK: us-east-1a
      # Clients use PLAINTEXT.
      KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.open.internal:29092,PLAINTEXT_HOST://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
      KAFKA_DEFAULT_REPLICATION_FACTOR: 1
      KAFKA_MIN_INSYNC_REPLICAS: 1
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 1
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
    ports: ['29092:29092', '127.0.0.1:9092:9092']
    volumes:
    - /data/kafka-data:/var/lib/kafka/data
    restart: unless-stopped
    stop_grace_period: 6m
    ulimits: {nofile: 100000}
  connect:
    image: confluentinc/cp-kafka-connect:8.3.0
    container_name: connect
    depends_on: [broker]
    environment:
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter
      CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.json.JsonConverter
      CONNECT_BOOTSTRAP_SERVERS: broker:29092
      CONNECT_REST_ADVERTISED_HOST_NAME: connect
      CONNECT_REST_PORT: 8083
      CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_STATUS_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_GROUP_ID: open-connect
      CONNECT_CONFIG_STORAGE_TOPIC: open-connect-configs
      CONNECT_OFFSET_STORAGE_TOPIC: open-connect-offsets
      CONNECT_STATUS_STORAGE_TOPIC: open-connect-status
      KAFKA_HEAP_OPTS: -Xmx1024m -XX:+ExitOnOutOfMemoryError
      CONNECT_PLUGIN_PATH: /usr/share/java,/usr/share/confluent-hub-components,/connect-plugins
    command:
    - bash
    - '-c'
    - |
      # Keep the old group and topic names in a cluster that version 0.1 created.
      kafka() { env -i PATH="$$PATH" "$$@" --bootstrap-server "$$CONNECT_BOOTSTRAP_SERVERS"; }
      if [ "$$CONNECT_CONFIG_STORAGE_TOPIC" = "$$CONNECT_GROUP_ID-configs" ] && [ -z "$$CONNECT_SECURITY_PROTOCOL" ]; then
        until kafka kafka-broker-api-versions | grep -q id: && topics=$$(kafka kafka-topics --list); do sleep 5; done
        if grep -qx docker-connect-configs <<< "$$topics" && ! grep -qx "$$CONNECT_CONFIG_STORAGE_TOPIC" <<< "$$topics"; then
          export CONNECT_GROUP_ID=compose-connect-group CONNECT_CONFIG_STORAGE_TOPIC=docker-connect-configs
          export CONNECT_OFFSET_STORAGE_TOPIC=docker-connect-offsets CONNECT_STATUS_STORAGE_TOPIC=docker-connect-status
        fi
      fi
      exec /etc/confluent/docker/run
    ports: ['8083:8083']
    volumes:
    - /data/connect-plugins:/connect-plugins
    restart: unless-stopped
    healthcheck: {test: bash -c '</dev/tcp/localhost/8083'}
