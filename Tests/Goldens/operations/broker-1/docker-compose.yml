services:
  broker:
    image: confluentinc/cp-kafka:8.3.0
    container_name: broker
    command:
    - bash
    - '-c'
    - |
      # Load the Prometheus JMX exporter if it is installed.
      for agent in /usr/share/java/cp-base-new/jmx_prometheus_javaagent-*.jar; do
        if [ -f "$$agent" ] && [ -f /etc/kafka-metrics/agent.yml ]; then metrics="-javaagent:$$agent=9404:/etc/kafka-metrics/agent.yml"; fi
      done
      export EXTRA_ARGS="$${EXTRA_ARGS--name kafkaServer -loggc} $${metrics-}"
      exec /etc/confluent/docker/run
    networks: {default: {aliases: [kafka.example.com]}}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      CLUSTER_ID: DucKAGtECtR4X3u5wc-q0w
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka.example.com:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_BROKER_RACK: ap-northeast-2a
      # Clients use PLAINTEXT.
      KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,TUNNEL://0.0.0.0:21500,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:29092,PLAINTEXT_HOST://localhost:9092,TUNNEL://localhost:21501
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,TUNNEL:PLAINTEXT,CONTROLLER:PLAINTEXT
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
      KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
    ports:
    - '29092:29092'
    - '127.0.0.1:9092:9092'
    - '127.0.0.1:21500:21500'
    - '9404:9404'
    volumes:
    - /data/kafka-data:/var/lib/kafka/data
    - /etc/kafka-node/metrics:/etc/kafka-metrics:ro
    restart: unless-stopped
    stop_grace_period: 6m
    ulimits: {nofile: 100000}
  node-exporter:
    image: prom/node-exporter:v1.12.1
    container_name: node-exporter
    command:
    - --web.config.file=/etc/node-exporter/web.yml
    - --collector.disable-defaults
    - --collector.cpu
    - --collector.diskstats
    - --collector.filesystem
    - --collector.meminfo
    mem_limit: 64m
    ports: ['9100:9100']
    volumes:
    - /data/node-exporter:/data
    - /etc/kafka-node/services/node-exporter/etc/node-exporter/web.yml:/etc/node-exporter/web.yml:ro
    restart: unless-stopped
  kminion:
    image: redpandadata/kminion:v2.3.5
    container_name: kminion
    depends_on: [broker]
    mem_limit: 128m
    environment:
      KAFKA_BROKERS: broker:29092
      MINION_CONSUMERGROUPS_GRANULARITY: topic
      MINION_TOPICS_GRANULARITY: topic
      MINION_LOGDIRS_ENABLED: 'false'
      EXPORTER_PORT: 9308
    ports: ['9308:9308']
    restart: unless-stopped
  prometheus:
    image: prom/prometheus:v3.13.4
    container_name: prometheus
    command:
    - --config.file=/etc/prometheus/prometheus.yml
    - --web.config.file=/etc/prometheus/web.yml
    - --storage.tsdb.path=/prometheus
    - --storage.tsdb.retention.time=15d
    - --storage.tsdb.retention.size=2GB
    mem_limit: 512m
    user: '1000:1000'
    ports: ['9090:9090']
    volumes:
    - /data/prometheus-data:/prometheus
    - /etc/kafka-node/services/prometheus/etc/prometheus/prometheus.yml:/etc/prometheus/prometheus.yml:ro
    - /etc/kafka-node/services/prometheus/etc/prometheus/alerts.yml:/etc/prometheus/alerts.yml:ro
    - /etc/kafka-node/services/prometheus/etc/prometheus/web.yml:/etc/prometheus/web.yml:ro
    extra_hosts:
    - kafka.example.com:host-gateway
    restart: unless-stopped
  grafana:
    image: grafana/grafana:13.1.4
    container_name: grafana
    mem_limit: 768m
    user: '1000:1000'
    environment:
      GF_SECURITY_ADMIN_PASSWORD: ${GRAFANA_PASSWORD}
      GF_USERS_ALLOW_SIGN_UP: 'false'
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/boards/kafka.json
      GF_ANALYTICS_REPORTING_ENABLED: 'false'
      GF_ANALYTICS_CHECK_FOR_UPDATES: 'false'
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: 'false'
      GF_PLUGINS_PREINSTALL_DISABLED: 'true'
    ports: ['3000:3000']
    volumes:
    - /data/grafana-data:/var/lib/grafana
    - /etc/kafka-node/services/grafana/etc/grafana/provisioning/datasources/prometheus.yaml:/etc/grafana/provisioning/datasources/prometheus.yaml:ro
    - /etc/kafka-node/services/grafana/etc/grafana/provisioning/dashboards/kafka.yaml:/etc/grafana/provisioning/dashboards/kafka.yaml:ro
    - /etc/kafka-node/services/grafana/etc/grafana/boards/kafka.json:/etc/grafana/boards/kafka.json:ro
    restart: unless-stopped
