services:
  broker:
    image: confluentinc/cp-kafka:8.3.0
    container_name: broker
    networks: {default: {aliases: [kafka-1.example]}}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      CLUSTER_ID: LPQBbTfhCDLp8m3CLuiiIg
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1.example:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_BROKER_RACK: ap-northeast-2a
      # Clients use PLAINTEXT.
      KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example:29092,PLAINTEXT_HOST://localhost:9092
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
      KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: 1
      KAFKA_LOG_RETENTION_HOURS: 72
      KAFKA_LISTENER_NAME_PLAINTEXT_MAX_CONNECTIONS: 100
      KAFKA_HEAP_OPTS: -Xms2048m -Xmx2048m -XX:+ExitOnOutOfMemoryError
      KAFKA_JMX_PORT: '9101'
    ports: ['29092:29092', '127.0.0.1:9092:9092', '127.0.0.1:9101:9101']
    volumes:
    - /data/kafka-data:/var/lib/kafka/data
    restart: unless-stopped
    stop_grace_period: 6m
    ulimits: {nofile: 100000}
  schema-registry:
    image: confluentinc/cp-schema-registry:8.3.0
    container_name: schema-registry
    depends_on: [broker]
    environment:
      SCHEMA_REGISTRY_HOST_NAME: schema-registry
      SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
      SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
    ports: ['8081:8081']
    restart: unless-stopped
  connect:
    image: confluentinc/cp-kafka-connect:8.3.0
    container_name: connect
    depends_on: [broker]
    environment:
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter
      CONNECT_VALUE_CONVERTER: io.confluent.connect.avro.AvroConverter
      CONNECT_BOOTSTRAP_SERVERS: broker:29092
      CONNECT_REST_ADVERTISED_HOST_NAME: connect
      CONNECT_REST_PORT: 8083
      CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_STATUS_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_VALUE_CONVERTER_SCHEMA_REGISTRY_URL: http://schema-registry:8081
      CONNECT_GROUP_ID: extends-connect
      CONNECT_CONFIG_STORAGE_TOPIC: extends-connect-configs
      CONNECT_OFFSET_STORAGE_TOPIC: extends-connect-offsets
      CONNECT_STATUS_STORAGE_TOPIC: extends-connect-status
      KAFKA_HEAP_OPTS: -Xmx1024m -XX:+ExitOnOutOfMemoryError
      PRICE: $$5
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
  rest-proxy:
    image: mirror.example/confluentinc/cp-kafka-rest:8.3.0
    container_name: rest-proxy
    depends_on: [broker]
    environment:
      KAFKA_REST_HOST_NAME: kafka-1.example
      KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
      KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
      KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
    ports: ['8082:8082']
    restart: unless-stopped
  kafka-ui:
    image: ghcr.io/kafbat/kafka-ui:v1.5.0
    container_name: kafka-ui
    depends_on: [broker]
    environment:
      KAFKA_CLUSTERS_0_NAME: extends
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: broker:29092
      KAFKA_CLUSTERS_0_SCHEMAREGISTRY: http://schema-registry:8081
      KAFKA_CLUSTERS_0_KAFKACONNECT_0_NAME: connect
      KAFKA_CLUSTERS_0_KAFKACONNECT_0_ADDRESS: http://connect:8083
      AUTH_TYPE: LOGIN_FORM
      SPRING_SECURITY_USER_NAME: admin
      SPRING_SECURITY_USER_PASSWORD: ${KAFKA_UI_PASSWORD}
      KAFKA_CLUSTERS_0_METRICS_PROMETHEUSEXPOSE: 'false'
      MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE: health
      JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
    ports: ['8080:8080']
    restart: unless-stopped
