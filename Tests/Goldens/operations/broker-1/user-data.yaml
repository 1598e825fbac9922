#cloud-config
# kafka-cloud-init: broker 1 of operations, kafka.example.com, launch 94f4a5e0
# In the EC2 console, paste user-data.gz.base64, the gzip form of this file in the same directory, and select "User data has already been base64 encoded".
# Requires an existing data volume with the tags kafka-cluster=operations kafka-broker-id=1
# Requires the IAM role of instance profile kafka-operations-broker-1.
# Troubleshooting: sudo kafka-node status
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    (broker-1/docker-compose.yml)
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='operations'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages claim disk mount directories secrets start verify alarms signal services lifecycle-hook checkout'
    OPTIONAL_STEPS='signal checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='6f94c9b8-f000-b546-2d40-d55fe3f6a833'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='kafka-data node-exporter prometheus-data grafana-data'
    SECRETS='GRAFANA_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    NAME='kafka.example.com'
    GROUP='operations-broker-1'
    NAMESPACE='kafka-operations'
- path: /etc/kafka-node/metrics/agent.yml
  content: |
    lowercaseOutputName: true
    whitelistObjectNames:
    - kafka.controller:type=KafkaController,name=*
    - kafka.controller:type=ControllerStats,name=*
    - kafka.network:type=RequestMetrics,name=TotalTimeMs,*
    - kafka.network:type=SocketServer,name=*
    - kafka.server:type=BrokerTopicMetrics,name=*
    - kafka.server:type=KafkaRequestHandlerPool,name=*
    - kafka.server:type=ReplicaManager,name=*
    - org.apache.ZooKeeperService:*
    rules:
    - pattern: kafka.(\w+)<type=(\w+), name=(ActiveControllerCount|FencedBrokerCount|GlobalPartitionCount|GlobalTopicCount|OfflinePartitionsCount|LeaderCount|OfflineReplicaCount|PartitionCount|UnderMinIsrPartitionCount|UnderReplicatedPartitions|NetworkProcessorAvgIdlePercent)><>Value
      name: kafka_$1_$2_$3
      type: GAUGE
    - pattern: kafka.(\w+)<type=(\w+), name=((?:BytesIn|BytesOut|FailedFetchRequests|FailedProduceRequests|MessagesIn|ReplicationBytesIn|IsrExpands|IsrShrinks|UncleanLeaderElections)PerSec)><>Count
      name: kafka_$1_$2_$3_total
      type: COUNTER
    - pattern: kafka.server<type=(\w+), name=(RequestHandlerAvgIdlePercent)><>OneMinuteRate
      name: kafka_server_$1_$2
      type: GAUGE
    - pattern: kafka.network<type=(\w+), name=(\w+), request=(Produce|FetchConsumer)><>99thPercentile
      name: kafka_network_$1_$2_p99
      type: GAUGE
      labels:
        request: $3
    - pattern: 'org.apache.ZooKeeperService<.+><>(AvgRequestLatency|NumAliveConnections|OutstandingRequests): '
      name: zookeeper_$1
      type: GAUGE
- path: /etc/kafka-node/services/node-exporter/etc/node-exporter/web.yml
  content: |
    {}
- path: /etc/kafka-node/services/prometheus/etc/prometheus/prometheus.yml
  content: |
    global:
      scrape_interval: 15s
      evaluation_interval: 15s
    rule_files:
    - alerts.yml
    scrape_configs:
    - job_name: broker
      static_configs:
      - targets: ['kafka.example.com:9404']
        labels: {cluster: operations, broker: '1'}
    - job_name: node-exporter
      static_configs:
      - targets: ['kafka.example.com:9100']
        labels: {cluster: operations, broker: '1'}
    - job_name: kminion
      static_configs:
      - targets: ['kafka.example.com:9308']
        labels: {cluster: operations, broker: '1'}
- path: /etc/kafka-node/services/prometheus/etc/prometheus/alerts.yml
  content: |
    groups:
    - name: Kafka operations
      rules:
      - alert: KafkaBrokerDown
        expr: up{cluster="operations",job="broker"} == 0
        for: 5m
        labels: {cluster: operations, severity: critical}
        annotations:
          summary: Broker {{ $labels.broker }} is not responding. Run `sudo kafka-node status` on its instance.
      - alert: KafkaQuorumMemberDown
        expr: up{cluster="operations",job=~"controller|zookeeper"} == 0
        for: 5m
        labels: {cluster: operations, severity: warning}
        annotations:
          summary: The {{ $labels.job }} on node {{ $labels.broker }} is not responding. Restart it before the quorum is lost.
      - alert: KafkaOfflinePartitions
        expr: max(kafka_controller_kafkacontroller_offlinepartitionscount{cluster="operations"}) > 0
        for: 2m
        labels: {cluster: operations, severity: critical}
        annotations:
          summary: '{{ $value }} partitions are offline. Start the brokers that are down.'
      - alert: KafkaNoController
        expr: sum(kafka_controller_kafkacontroller_activecontrollercount{cluster="operations"}) != 1
        for: 1m
        labels: {cluster: operations, severity: critical}
        annotations:
          summary: '{{ $value }} active controllers, expected 1. Check that a majority of the controllers are up.'
      - alert: KafkaUnderMinIsr
        expr: sum(kafka_server_replicamanager_underminisrpartitioncount{cluster="operations"}) > 0
        for: 2m
        labels: {cluster: operations, severity: critical}
        annotations:
          summary: '{{ $value }} partitions are under min ISR and reject acks=all writes. Start the brokers that are down, or lower min.insync.replicas.'
      - alert: KafkaUnderReplicated
        expr: sum(kafka_server_replicamanager_underreplicatedpartitions{cluster="operations"}) > 0
        for: 15m
        labels: {cluster: operations, severity: warning}
        annotations:
          summary: '{{ $value }} partitions are under-replicated. Repair the failed broker. Do not restart the others.'
      - alert: KafkaUncleanElection
        expr: sum(increase(kafka_controller_controllerstats_uncleanleaderelectionspersec_total{cluster="operations"}[15m])) > 0
        for: 0s
        labels: {cluster: operations, severity: critical}
        annotations:
          summary: An unclean leader election lost records. Have producers resend recent records.
      - alert: KafkaBrokerBusy
        expr: 1 - min by (broker) ({cluster="operations",__name__=~"kafka_.+avgidlepercent",job="broker"}) > 0.7
        for: 10m
        labels: {cluster: operations, severity: warning}
        annotations:
          summary: Broker {{ $labels.broker }} is {{ $value | humanizePercentage }} busy. Reassign partitions or use larger instances.
      - alert: KafkaDiskFilling
        expr: 1 - node_filesystem_avail_bytes{cluster="operations",mountpoint="/data"} / node_filesystem_size_bytes{cluster="operations",mountpoint="/data"} > 0.8
        for: 5m
        labels: {cluster: operations, severity: warning}
        annotations:
          summary: The data volume of broker {{ $labels.broker }} is {{ $value | humanizePercentage }} full. Enlarge the volumes or reduce retention.
      - alert: KafkaDiskFullSoon
        expr: clamp_max(node_filesystem_avail_bytes{cluster="operations",mountpoint="/data"} / clamp_min(-deriv(node_filesystem_avail_bytes{cluster="operations",mountpoint="/data"}[6h]), 1), 31536000) < 86400
        for: 30m
        labels: {cluster: operations, severity: critical}
        annotations:
          summary: The data volume of broker {{ $labels.broker }} will be full in {{ $value | humanizeDuration }}. Enlarge the volumes or reduce retention.
      - alert: KafkaConsumerBehind
        expr: kminion_kafka_consumer_group_topic_lag{cluster="operations"} > 1000 and kminion_kafka_consumer_group_topic_lag{cluster="operations"} / rate(kminion_kafka_consumer_group_topic_offset_sum{cluster="operations"}[10m]) > 600
        for: 10m
        labels: {cluster: operations, severity: warning}
        annotations:
          summary: Consumer group {{ $labels.group_id }} is {{ $value }} records behind on {{ $labels.topic_name }}. Check its consumers, or add more.
      - alert: KafkaExporterDown
        expr: up{cluster="operations",job=~"node-exporter|kminion"} == 0
        for: 10m
        labels: {cluster: operations, severity: warning}
        annotations:
          summary: '{{ $labels.job }} on node {{ $labels.broker }} is not responding. Run `sudo docker logs {{ $labels.job }}` there.'
- path: /etc/kafka-node/services/prometheus/etc/prometheus/web.yml
  content: |
    {}
- path: /etc/kafka-node/services/grafana/etc/grafana/provisioning/datasources/prometheus.yaml
  content: |
    apiVersion: 1
    datasources:
    - name: Prometheus
      type: prometheus
      uid: prometheus
      isDefault: true
      url: http://prometheus:9090
- path: /etc/kafka-node/services/grafana/etc/grafana/provisioning/dashboards/kafka.yaml
  content: |
    apiVersion: 1
    providers:
    - name: Kafka
      type: file
      options:
        path: /etc/grafana/boards
- path: /etc/kafka-node/services/grafana/etc/grafana/boards/kafka.json
  content: |
    {
      "uid": "operations",
      "title": "Kafka operations",
      "tags": ["kafka"],
      "schemaVersion": 42,
      "editable": true,
      "graphTooltip": 1,
      "refresh": "30s",
      "time": {"from": "now-6h", "to": "now"},
      "templating": {
        "list": [
          {"type": "datasource", "name": "source", "label": "Prometheus", "query": "prometheus"}
        ]
      },
      "panels": [
        {
          "id": 1,
          "type": "state-timeline",
          "title": "Alerts",
          "gridPos": {"x": 0, "y": 0, "w": 24, "h": 5},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "max by (alertname) (ALERTS{cluster=\"operations\",alertstate=\"firing\"}) or label_replace(vector(0), \"alertname\", \"none\", \"\", \"\") unless on () ALERTS{cluster=\"operations\",alertstate=\"firing\"}", "legendFormat": "{{alertname}}"}],
          "fieldConfig": {"defaults": {"thresholds": {"mode": "absolute", "steps": [{"color": "green", "value": null}, {"color": "red", "value": 1}]}, "mappings": [{"type": "value", "options": {"0": {"text": "healthy", "color": "green"}, "1": {"text": "firing", "color": "red"}}}], "unit": "short"}, "overrides": []},
          "options": {"showValue": "never", "mergeValues": true, "legend": {"showLegend": false, "displayMode": "list", "placement": "bottom"}}
        },
        {
          "id": 2,
          "type": "stat",
          "title": "Brokers up (of 1)",
          "gridPos": {"x": 0, "y": 5, "w": 4, "h": 4},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "sum(up{cluster=\"operations\",job=\"broker\"})", "legendFormat": ""}],
          "fieldConfig": {"defaults": {"thresholds": {"mode": "absolute", "steps": [{"color": "red", "value": null}, {"color": "green", "value": 1}]}, "noValue": "no data", "unit": "none"}, "overrides": []},
          "options": {"colorMode": "value", "graphMode": "none", "reduceOptions": {"calcs": ["lastNotNull"]}}
        },
        {
          "id": 3,
          "type": "stat",
          "title": "Active controller",
          "gridPos": {"x": 4, "y": 5, "w": 4, "h": 4},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "sum(kafka_controller_kafkacontroller_activecontrollercount{cluster=\"operations\"})", "legendFormat": ""}],
          "fieldConfig": {"defaults": {"thresholds": {"mode": "absolute", "steps": [{"color": "red", "value": null}, {"color": "green", "value": 1}, {"color": "red", "value": 2}]}, "mappings": [{"type": "value", "options": {"0": {"text": "none", "color": "red"}, "1": {"text": "one", "color": "green"}}}], "noValue": "no data", "unit": "none"}, "overrides": []},
          "options": {"colorMode": "value", "graphMode": "none", "reduceOptions": {"calcs": ["lastNotNull"]}}
        },
        {
          "id": 4,
          "type": "stat",
          "title": "Offline partitions",
          "gridPos": {"x": 8, "y": 5, "w": 4, "h": 4},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "max(kafka_controller_kafkacontroller_offlinepartitionscount{cluster=\"operations\"})", "legendFormat": ""}],
          "fieldConfig": {"defaults": {"thresholds": {"mode": "absolute", "steps": [{"color": "green", "value": null}, {"color": "red", "value": 1}]}, "noValue": "no data", "unit": "none"}, "overrides": []},
          "options": {"colorMode": "value", "graphMode": "none", "reduceOptions": {"calcs": ["lastNotNull"]}}
        },
        {
          "id": 5,
          "type": "stat",
          "title": "Partitions under min ISR",
          "gridPos": {"x": 12, "y": 5, "w": 4, "h": 4},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "sum(kafka_server_replicamanager_underminisrpartitioncount{cluster=\"operations\"})", "legendFormat": ""}],
          "fieldConfig": {"defaults": {"thresholds": {"mode": "absolute", "steps": [{"color": "green", "value": null}, {"color": "red", "value": 1}]}, "noValue": "no data", "unit": "none"}, "overrides": []},
          "options": {"colorMode": "value", "graphMode": "none", "reduceOptions": {"calcs": ["lastNotNull"]}}
        },
        {
          "id": 6,
          "type": "stat",
          "title": "Under-replicated partitions",
          "gridPos": {"x": 16, "y": 5, "w": 4, "h": 4},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "sum(kafka_server_replicamanager_underreplicatedpartitions{cluster=\"operations\"})", "legendFormat": ""}],
          "fieldConfig": {"defaults": {"thresholds": {"mode": "absolute", "steps": [{"color": "green", "value": null}, {"color": "orange", "value": 1}]}, "noValue": "no data", "unit": "none"}, "overrides": []},
          "options": {"colorMode": "value", "graphMode": "none", "reduceOptions": {"calcs": ["lastNotNull"]}}
        },
        {
          "id": 7,
          "type": "stat",
          "title": "Time until disk full",
          "gridPos": {"x": 20, "y": 5, "w": 4, "h": 4},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "min(clamp_max(node_filesystem_avail_bytes{cluster=\"operations\",mountpoint=\"/data\"} / clamp_min(-deriv(node_filesystem_avail_bytes{cluster=\"operations\",mountpoint=\"/data\"}[6h]), 1), 31536000))", "legendFormat": ""}],
          "fieldConfig": {"defaults": {"thresholds": {"mode": "absolute", "steps": [{"color": "red", "value": null}, {"color": "orange", "value": 86400}, {"color": "green", "value": 604800}]}, "mappings": [{"type": "value", "options": {"31536000": {"text": "over a year", "color": "green"}}}], "noValue": "no data", "unit": "s"}, "overrides": []},
          "options": {"colorMode": "value", "graphMode": "none", "reduceOptions": {"calcs": ["lastNotNull"]}}
        },
        {
          "id": 8,
          "type": "timeseries",
          "title": "Bytes in",
          "gridPos": {"x": 0, "y": 9, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "sum by (broker) (rate(kafka_server_brokertopicmetrics_bytesinpersec_total{cluster=\"operations\",job=\"broker\"}[$__rate_interval]))", "legendFormat": "broker {{broker}}"}],
          "fieldConfig": {"defaults": {"min": 0, "custom": {"fillOpacity": 10}, "unit": "Bps"}, "overrides": []},
          "options": {"legend": {"displayMode": "list", "placement": "bottom", "showLegend": true, "calcs": []}, "tooltip": {"mode": "multi", "sort": "desc"}}
        },
        {
          "id": 9,
          "type": "timeseries",
          "title": "Bytes out",
          "gridPos": {"x": 8, "y": 9, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "sum by (broker) (rate(kafka_server_brokertopicmetrics_bytesoutpersec_total{cluster=\"operations\",job=\"broker\"}[$__rate_interval]))", "legendFormat": "broker {{broker}}"}],
          "fieldConfig": {"defaults": {"min": 0, "custom": {"fillOpacity": 10}, "unit": "Bps"}, "overrides": []},
          "options": {"legend": {"displayMode": "list", "placement": "bottom", "showLegend": true, "calcs": []}, "tooltip": {"mode": "multi", "sort": "desc"}}
        },
        {
          "id": 10,
          "type": "timeseries",
          "title": "Records in per second",
          "gridPos": {"x": 16, "y": 9, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "sum by (broker) (rate(kafka_server_brokertopicmetrics_messagesinpersec_total{cluster=\"operations\",job=\"broker\"}[$__rate_interval]))", "legendFormat": "broker {{broker}}"}],
          "fieldConfig": {"defaults": {"min": 0, "custom": {"fillOpacity": 10}, "unit": "short"}, "overrides": []},
          "options": {"legend": {"displayMode": "list", "placement": "bottom", "showLegend": true, "calcs": []}, "tooltip": {"mode": "multi", "sort": "desc"}}
        },
        {
          "id": 11,
          "type": "timeseries",
          "title": "Produce latency (p99)",
          "gridPos": {"x": 0, "y": 16, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "kafka_network_requestmetrics_totaltimems_p99{cluster=\"operations\",job=\"broker\",request=\"Produce\"}", "legendFormat": "broker {{broker}}"}],
          "fieldConfig": {"defaults": {"min": 0, "custom": {"fillOpacity": 10}, "unit": "ms"}, "overrides": []},
          "options": {"legend": {"displayMode": "list", "placement": "bottom", "showLegend": true, "calcs": []}, "tooltip": {"mode": "multi", "sort": "desc"}}
        },
        {
          "id": 12,
          "type": "timeseries",
          "title": "Failed requests per second",
          "gridPos": {"x": 8, "y": 16, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "sum by (broker) (rate(kafka_server_brokertopicmetrics_failedproducerequestspersec_total{cluster=\"operations\",job=\"broker\"}[$__rate_interval])) + sum by (broker) (rate(kafka_server_brokertopicmetrics_failedfetchrequestspersec_total{cluster=\"operations\",job=\"broker\"}[$__rate_interval]))", "legendFormat": "broker {{broker}}"}],
          "fieldConfig": {"defaults": {"min": 0, "custom": {"fillOpacity": 10}, "unit": "short"}, "overrides": []},
          "options": {"legend": {"displayMode": "list", "placement": "bottom", "showLegend": true, "calcs": []}, "tooltip": {"mode": "multi", "sort": "desc"}}
        },
        {
          "id": 13,
          "type": "timeseries",
          "title": "Consumer lag (records)",
          "gridPos": {"x": 16, "y": 16, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "topk(10, sum by (group_id) (kminion_kafka_consumer_group_topic_lag{cluster=\"operations\"}))", "legendFormat": "{{group_id}}"}],
          "fieldConfig": {"defaults": {"min": 0, "custom": {"fillOpacity": 10}, "unit": "short"}, "overrides": []},
          "options": {"legend": {"displayMode": "list", "placement": "bottom", "showLegend": true, "calcs": []}, "tooltip": {"mode": "multi", "sort": "desc"}}
        },
        {
          "id": 14,
          "type": "timeseries",
          "title": "Data volume usage (alert at 80%)",
          "gridPos": {"x": 0, "y": 23, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "1 - node_filesystem_avail_bytes{cluster=\"operations\",mountpoint=\"/data\"} / node_filesystem_size_bytes{cluster=\"operations\",mountpoint=\"/data\"}", "legendFormat": "broker {{broker}}"}],
          "fieldConfig": {"defaults": {"min": 0, "custom": {"fillOpacity": 10}, "max": 1, "unit": "percentunit"}, "overrides": []},
          "options": {"legend": {"displayMode": "list", "placement": "bottom", "showLegend": true, "calcs": []}, "tooltip": {"mode": "multi", "sort": "desc"}}
        },
        {
          "id": 15,
          "type": "timeseries",
          "title": "CPU usage",
          "gridPos": {"x": 8, "y": 23, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "1 - avg by (broker) (rate(node_cpu_seconds_total{cluster=\"operations\",mode=\"idle\"}[$__rate_interval]))", "legendFormat": "broker {{broker}}"}],
          "fieldConfig": {"defaults": {"min": 0, "custom": {"fillOpacity": 10}, "max": 1, "unit": "percentunit"}, "overrides": []},
          "options": {"legend": {"displayMode": "list", "placement": "bottom", "showLegend": true, "calcs": []}, "tooltip": {"mode": "multi", "sort": "desc"}}
        },
        {
          "id": 16,
          "type": "timeseries",
          "title": "Broker thread usage (alert at 70%)",
          "gridPos": {"x": 16, "y": 23, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "1 - min by (broker) ({cluster=\"operations\",__name__=~\"kafka_.+avgidlepercent\",job=\"broker\"})", "legendFormat": "broker {{broker}}"}],
          "fieldConfig": {"defaults": {"min": 0, "custom": {"fillOpacity": 10}, "max": 1, "unit": "percentunit"}, "overrides": []},
          "options": {"legend": {"displayMode": "list", "placement": "bottom", "showLegend": true, "calcs": []}, "tooltip": {"mode": "multi", "sort": "desc"}}
        },
        {
          "id": 17,
          "type": "timeseries",
          "title": "ISR shrinks per minute",
          "gridPos": {"x": 0, "y": 30, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "60 * sum by (broker) (rate(kafka_server_replicamanager_isrshrinkspersec_total{cluster=\"operations\",job=\"broker\"}[$__rate_interval]))", "legendFormat": "broker {{broker}}"}],
          "fieldConfig": {"defaults": {"min": 0, "custom": {"fillOpacity": 10}, "unit": "short"}, "overrides": []},
          "options": {"legend": {"displayMode": "list", "placement": "bottom", "showLegend": true, "calcs": []}, "tooltip": {"mode": "multi", "sort": "desc"}}
        },
        {
          "id": 18,
          "type": "timeseries",
          "title": "Partition leaders per broker",
          "gridPos": {"x": 8, "y": 30, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "kafka_server_replicamanager_leadercount{cluster=\"operations\",job=\"broker\"}", "legendFormat": "broker {{broker}}"}],
          "fieldConfig": {"defaults": {"min": 0, "custom": {"fillOpacity": 10}, "unit": "short"}, "overrides": []},
          "options": {"legend": {"displayMode": "list", "placement": "bottom", "showLegend": true, "calcs": []}, "tooltip": {"mode": "multi", "sort": "desc"}}
        },
        {
          "id": 19,
          "type": "timeseries",
          "title": "Time in JVM garbage collection",
          "gridPos": {"x": 16, "y": 30, "w": 8, "h": 7},
          "datasource": {"type": "prometheus", "uid": "${source}"},
          "targets": [{"refId": "A", "expr": "sum by (broker) (rate(jvm_gc_collection_seconds_sum{cluster=\"operations\",job=\"broker\"}[$__rate_interval]))", "legendFormat": "broker {{broker}}"}],
          "fieldConfig": {"defaults": {"min": 0, "custom": {"fillOpacity": 10}, "max": 1, "unit": "percentunit"}, "overrides": []},
          "options": {"legend": {"displayMode": "list", "placement": "bottom", "showLegend": true, "calcs": []}, "tooltip": {"mode": "multi", "sort": "desc"}}
        }
      ]
    }
- path: /usr/sbin/kafka-node
  permissions: '0755'
  content: |
    (the script)
- path: /etc/kafka-node/support.sh
  (support.sh)
runcmd:
- kafka-node units
