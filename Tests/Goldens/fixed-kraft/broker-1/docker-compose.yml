services:
  broker:
    image: confluentinc/cp-kafka:8.3.0
    container_name: broker
    networks: {default: {aliases: [kafka-1.example]}}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      CLUSTER_ID: OrSv6sQYPBUqMoMSkYBp0g
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1.example:9093,2@kafka-2.example:9093,3@kafka-3.example:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_BROKER_RACK: ap-northeast-2a
      # Clients use PLAINTEXT_HOST.
      KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example:29092,PLAINTEXT_HOST://kafka-1.example:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
      KAFKA_DEFAULT_REPLICATION_FACTOR: 3
      KAFKA_MIN_INSYNC_REPLICAS: 2
      KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
    ports: ['29092:29092', '9092:9092', '9093:9093']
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
      SCHEMA_REGISTRY_HOST_NAME: kafka-1.example
      SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
      SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
      SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
    ports: ['8081:8081']
    restart: unless-stopped
  rest-proxy:
    image: confluentinc/cp-kafka-rest:8.3.0
    container_name: rest-proxy
    depends_on: [broker]
    environment:
      KAFKA_REST_HOST_NAME: kafka-1.example
      KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
      KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
      KAFKA_REST_ID: rest-proxy-1
      KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
    ports: ['8082:8082']
    restart: unless-stopped
  kafka-ui:
    image: ghcr.io/kafbat/kafka-ui:v1.5.0
    container_name: kafka-ui
    depends_on: [broker]
    environment:
      KAFKA_CLUSTERS_0_NAME: fixed-kraft
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: broker:29092
      KAFKA_CLUSTERS_0_SCHEMAREGISTRY: http://schema-registry:8081
      AUTH_TYPE: LOGIN_FORM
      SPRING_SECURITY_USER_NAME: admin
      SPRING_SECURITY_USER_PASSWORD: ${KAFKA_UI_PASSWORD}
      KAFKA_CLUSTERS_0_METRICS_PROMETHEUSEXPOSE: 'false'
      MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE: health
      JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
    ports: ['8080:8080']
    restart: unless-stopped
