services:
  zookeeper:
    image: confluentinc/cp-zookeeper:5.3.1
    container_name: zookeeper
    environment:
      ZOOKEEPER_CLIENT_PORT: 2181
      ZOOKEEPER_TICK_TIME: 2000
      ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: 24
      KAFKA_HEAP_OPTS: -Xmx1024m -XX:+ExitOnOutOfMemoryError
      KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/secrets/jaas.conf -Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
    user: '12345:0'
    ports: ['127.0.0.1:2181:2181']
    volumes:
    - /data/zk-data:/var/lib/zookeeper/data
    - /data/zk-txn-logs:/var/lib/zookeeper/log
    - /data/.certificates/zookeeper:/etc/kafka/secrets:ro
    restart: unless-stopped
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
  broker:
    image: confluentinc/cp-kafka:5.3.1
    container_name: broker
    depends_on: [zookeeper]
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      # Clients use CLIENT.
      KAFKA_LISTENERS: INTERNAL://0.0.0.0:29094,CLIENT://0.0.0.0:9094
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka.example.com:29094,CLIENT://kafka.example.com:9094
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:SSL,CLIENT:SASL_SSL
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
      KAFKA_DEFAULT_REPLICATION_FACTOR: 1
      KAFKA_MIN_INSYNC_REPLICAS: 1
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: 'false'
      KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: 1
      KAFKA_SSL_KEYSTORE_TYPE: PKCS12
      KAFKA_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/node.p12
      KAFKA_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      KAFKA_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
      KAFKA_SSL_CLIENT_AUTH: required
      KAFKA_SSL_ENABLED_PROTOCOLS: TLSv1.2
      KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.auth.SimpleAclAuthorizer
      KAFKA_SUPER_USERS: User:CN=kafka
      KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA-512
      KAFKA_CONNECTIONS_MAX_REAUTH_MS: '3600000'
      KAFKA_ZOOKEEPER_SET_ACL: 'true'
      KAFKA_HEAP_OPTS: -Xms2048m -Xmx2048m -XX:+ExitOnOutOfMemoryError
      KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/secrets/jaas.conf
    networks: {default: {aliases: [kafka.example.com]}}
    user: '12345:0'
    ports:
    - '127.0.0.1:29094:29094'
    - '9094:9094'
    volumes:
    - /data/kafka-data:/var/lib/kafka/data
    - /data/.certificates/broker:/etc/kafka/secrets:ro
    restart: unless-stopped
    stop_grace_period: 6m
    ulimits: {nofile: 100000}
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
  schema-registry:
    image: confluentinc/cp-schema-registry:5.3.1
    container_name: schema-registry
    depends_on: [broker]
    environment:
      SCHEMA_REGISTRY_HOST_NAME: schema-registry
      SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: SSL://broker:29094
      SCHEMA_REGISTRY_KAFKASTORE_SECURITY_PROTOCOL: SSL
      SCHEMA_REGISTRY_KAFKASTORE_SSL_KEYSTORE_TYPE: PKCS12
      SCHEMA_REGISTRY_KAFKASTORE_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/node.p12
      SCHEMA_REGISTRY_KAFKASTORE_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      SCHEMA_REGISTRY_KAFKASTORE_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
      SCHEMA_REGISTRY_HEAP_OPTS: -Xmx1024m -XX:+ExitOnOutOfMemoryError
    ports: ['127.0.0.1:8081:8081']
    volumes:
    - /data/.certificates/schema-registry:/etc/kafka/secrets:ro
    restart: unless-stopped
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
  connect:
    image: confluentinc/cp-kafka-connect:5.3.1
    container_name: connect
    depends_on: [broker]
    environment:
      CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter
      CONNECT_VALUE_CONVERTER: io.confluent.connect.avro.AvroConverter
      CONNECT_INTERNAL_KEY_CONVERTER: org.apache.kafka.connect.json.JsonConverter
      CONNECT_INTERNAL_VALUE_CONVERTER: org.apache.kafka.connect.json.JsonConverter
      CONNECT_BOOTSTRAP_SERVERS: broker:29094
      CONNECT_SECURITY_PROTOCOL: SSL
      CONNECT_SSL_KEYSTORE_TYPE: PKCS12
      CONNECT_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/node.p12
      CONNECT_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      CONNECT_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
      CONNECT_CONSUMER_SECURITY_PROTOCOL: SSL
      CONNECT_CONSUMER_SSL_KEYSTORE_TYPE: PKCS12
      CONNECT_CONSUMER_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/node.p12
      CONNECT_CONSUMER_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      CONNECT_CONSUMER_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
      CONNECT_PRODUCER_SECURITY_PROTOCOL: SSL
      CONNECT_PRODUCER_SSL_KEYSTORE_TYPE: PKCS12
      CONNECT_PRODUCER_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/node.p12
      CONNECT_PRODUCER_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      CONNECT_PRODUCER_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
      CONNECT_ADMIN_SECURITY_PROTOCOL: SSL
      CONNECT_ADMIN_SSL_KEYSTORE_TYPE: PKCS12
      CONNECT_ADMIN_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/node.p12
      CONNECT_ADMIN_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      CONNECT_ADMIN_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
      CONNECT_REST_ADVERTISED_HOST_NAME: connect
      CONNECT_REST_PORT: 8083
      CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_STATUS_STORAGE_REPLICATION_FACTOR: 1
      CONNECT_VALUE_CONVERTER_SCHEMA_REGISTRY_URL: http://schema-registry:8081
      CONNECT_GROUP_ID: secured-zookeeper-connect
      CONNECT_CONFIG_STORAGE_TOPIC: secured-zookeeper-connect-configs
      CONNECT_OFFSET_STORAGE_TOPIC: secured-zookeeper-connect-offsets
      CONNECT_STATUS_STORAGE_TOPIC: secured-zookeeper-connect-status
      KAFKA_HEAP_OPTS: -Xmx2048m -XX:+ExitOnOutOfMemoryError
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
    ports: ['127.0.0.1:8083:8083']
    volumes:
    - /data/connect-plugins:/connect-plugins
    - /data/.certificates/connect:/etc/kafka/secrets:ro
    restart: unless-stopped
    healthcheck: {test: bash -c '</dev/tcp/localhost/8083'}
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
  rest-proxy:
    image: confluentinc/cp-kafka-rest:5.3.1
    container_name: rest-proxy
    depends_on: [broker]
    environment:
      KAFKA_REST_HOST_NAME: kafka.example.com
      KAFKA_REST_BOOTSTRAP_SERVERS: broker:29094
      KAFKA_REST_CLIENT_SECURITY_PROTOCOL: SSL
      KAFKA_REST_CLIENT_SSL_KEYSTORE_TYPE: PKCS12
      KAFKA_REST_CLIENT_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/node.p12
      KAFKA_REST_CLIENT_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      KAFKA_REST_CLIENT_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
      KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
      KAFKAREST_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
    ports: ['127.0.0.1:8082:8082']
    volumes:
    - /data/.certificates/rest-proxy:/etc/kafka/secrets:ro
    restart: unless-stopped
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
  ksql-server:
    image: confluentinc/cp-ksql-server:5.3.1
    container_name: ksql-server
    depends_on: [broker]
    environment:
      KSQL_LISTENERS: http://0.0.0.0:8088
      KSQL_BOOTSTRAP_SERVERS: broker:29094
      KSQL_SECURITY_PROTOCOL: SSL
      KSQL_SSL_KEYSTORE_TYPE: PKCS12
      KSQL_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/node.p12
      KSQL_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      KSQL_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
      KSQL_KSQL_SCHEMA_REGISTRY_URL: http://schema-registry:8081
      KSQL_KSQL_CONNECT_URL: http://connect:8083
      KSQL_HEAP_OPTS: -Xmx2048m -XX:+ExitOnOutOfMemoryError
    ports: ['127.0.0.1:8088:8088']
    volumes:
    - /data/.certificates/ksql-server:/etc/kafka/secrets:ro
    restart: unless-stopped
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
  kafka-manager:
    image: hlebalbau/kafka-manager:2.0.0.2
    container_name: kafka-manager
    command: -Dpidfile.path=/dev/null
    environment:
      ZK_HOSTS: zookeeper:2181
      CONSUMER_PROPERTIES_FILE: /etc/kafka/secrets/client.properties
      APPLICATION_SECRET: ${APPLICATION_SECRET}
      KAFKA_MANAGER_AUTH_ENABLED: 'true'
      KAFKA_MANAGER_PASSWORD: ${KAFKA_MANAGER_PASSWORD}
      JAVA_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
    ports: ['9000:9000']
    volumes:
    - /data/.certificates/kafka-manager:/etc/kafka/secrets:ro
    restart: unless-stopped
    user: '0:0'
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
