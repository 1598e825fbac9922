services:
  controller:
    image: confluentinc/cp-kafka:8.3.0
    container_name: controller
    # The image sets this variable to an empty value, which Kafka rejects.
    command: [env, -u, KAFKA_ADVERTISED_LISTENERS, /etc/confluent/docker/run]
    environment:
      KAFKA_NODE_ID: 10001
      KAFKA_PROCESS_ROLES: controller
      CLUSTER_ID: PMwS6U3LltUKxnwXvbDHWw
      KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9095,10002@kafka-2.example.internal:9095,10003@kafka-3.example.internal:9095
      KAFKA_CONTROLLER_LISTENER_NAMES: QUORUM
      KAFKA_LISTENERS: QUORUM://:9095
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: QUORUM:SSL
      KAFKA_DEFAULT_REPLICATION_FACTOR: 3
      KAFKA_MIN_INSYNC_REPLICAS: 2
      KAFKA_SSL_KEYSTORE_TYPE: PKCS12
      KAFKA_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/node.p12
      KAFKA_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      KAFKA_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
      KAFKA_SSL_CLIENT_AUTH: required
      KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
      KAFKA_SUPER_USERS: User:CN=kafka
      KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
    ports: ['9095:9095']
    volumes:
    - /data/controller-data:/var/lib/kafka/data
    - /data/.certificates/controller:/etc/kafka/secrets:ro
    extra_hosts:
    - kafka-1.example.internal:host-gateway
    restart: unless-stopped
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
  broker:
    image: confluentinc/cp-kafka:8.3.0
    container_name: broker
    networks: {default: {aliases: [kafka-1.example.internal]}}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker
      CLUSTER_ID: PMwS6U3LltUKxnwXvbDHWw
      KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9095,10002@kafka-2.example.internal:9095,10003@kafka-3.example.internal:9095
      KAFKA_CONTROLLER_LISTENER_NAMES: QUORUM
      KAFKA_BROKER_RACK: eu-west-1a
      # Clients use CLIENT.
      KAFKA_LISTENERS: INTERNAL://0.0.0.0:29094,CLIENT://0.0.0.0:9094
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka-1.example.internal:29094,CLIENT://kafka-1.example.internal:9094
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:SSL,CLIENT:SASL_SSL,QUORUM:SSL
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
      KAFKA_DEFAULT_REPLICATION_FACTOR: 3
      KAFKA_MIN_INSYNC_REPLICAS: 2
      KAFKA_SSL_KEYSTORE_TYPE: PKCS12
      KAFKA_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/node.p12
      KAFKA_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      KAFKA_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
      KAFKA_SSL_CLIENT_AUTH: required
      KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
      KAFKA_SUPER_USERS: User:CN=kafka
      KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA-512
      KAFKA_CONNECTIONS_MAX_REAUTH_MS: '3600000'
      KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
      KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/secrets/jaas.conf
    ports: ['29094:29094', '9094:9094']
    volumes:
    - /data/kafka-data:/var/lib/kafka/data
    - /data/.certificates/broker:/etc/kafka/secrets:ro
    # Lets the broker reach its controller.
    extra_hosts:
    - kafka-1.example.internal:host-gateway
    restart: unless-stopped
    stop_grace_period: 6m
    ulimits: {nofile: 100000}
    depends_on: [controller]
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
  schema-registry:
    image: confluentinc/cp-schema-registry:8.3.0
    container_name: schema-registry
    depends_on: [broker]
    environment:
      SCHEMA_REGISTRY_HOST_NAME: kafka-1.example.internal
      SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: SSL://broker:29094
      SCHEMA_REGISTRY_KAFKASTORE_SECURITY_PROTOCOL: SSL
      SCHEMA_REGISTRY_KAFKASTORE_SSL_KEYSTORE_TYPE: PKCS12
      SCHEMA_REGISTRY_KAFKASTORE_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/node.p12
      SCHEMA_REGISTRY_KAFKASTORE_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      SCHEMA_REGISTRY_KAFKASTORE_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
      SCHEMA_REGISTRY_LISTENERS: http://0.0.0.0:8081,https://0.0.0.0:8085
      SCHEMA_REGISTRY_INTER_INSTANCE_PROTOCOL: https
      SCHEMA_REGISTRY_SSL_KEYSTORE_TYPE: PKCS12
      SCHEMA_REGISTRY_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/https.p12
      SCHEMA_REGISTRY_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      SCHEMA_REGISTRY_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
      SCHEMA_REGISTRY_SSL_KEY_PASSWORD: ${KEY_STORE_PASSWORD}
      SCHEMA_REGISTRY_SSL_TRUSTSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      SCHEMA_REGISTRY_SSL_CLIENT_AUTHENTICATION: REQUIRED
      SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
      SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
    ports: ['127.0.0.1:8081:8081', '8085:8085']
    volumes:
    - /data/.certificates/schema-registry:/etc/kafka/secrets:ro
    restart: unless-stopped
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
  kafka-ui:
    image: ghcr.io/kafbat/kafka-ui:v1.5.0
    container_name: kafka-ui
    depends_on: [broker]
    environment:
      KAFKA_CLUSTERS_0_NAME: secured-kraft
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: broker:29094
      KAFKA_CLUSTERS_0_PROPERTIES_SECURITY_PROTOCOL: SSL
      KAFKA_CLUSTERS_0_PROPERTIES_SSL_KEYSTORE_TYPE: PKCS12
      KAFKA_CLUSTERS_0_PROPERTIES_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/node.p12
      KAFKA_CLUSTERS_0_PROPERTIES_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      KAFKA_CLUSTERS_0_PROPERTIES_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
      KAFKA_CLUSTERS_0_SCHEMAREGISTRY: http://schema-registry:8081
      AUTH_TYPE: LOGIN_FORM
      SPRING_SECURITY_USER_NAME: admin
      SPRING_SECURITY_USER_PASSWORD: ${KAFKA_UI_PASSWORD}
      KAFKA_CLUSTERS_0_METRICS_PROMETHEUSEXPOSE: 'false'
      MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE: health
      SERVER_SSL_KEYSTORE: file:/etc/kafka/secrets/node.p12
      SERVER_SSL_KEYSTOREPASSWORD: ${KEY_STORE_PASSWORD}
      KAFKA_CLUSTERS_0_READONLY: 'true'
      JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
    ports: ['8080:8080']
    volumes:
    - /data/.certificates/kafka-ui:/etc/kafka/secrets:ro
    restart: unless-stopped
    user: '1000:1000'
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
