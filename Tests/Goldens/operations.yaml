# Alarms, metrics, a tunnel, backups and a permissions boundary.
# Golden files: README.md alarms.yaml alerts.yml board.json prometheus.yml broker-1/docker-compose.yml
# Golden files: broker-1/user-data.yaml operator.json iam/* cloudformation.yaml terraform/kafka/main.tf.json
cluster: operations
release: 8.3.0
nodes: {count: 1, host: kafka.example.com, zones: [ap-northeast-2a]}
services: [broker]
instance: {permissions_boundary: 'arn:aws:iam::123456789012:policy/boundary'}
delivery: [launch-template, terraform, cloudformation]
alarms: {email: ops@example.com}
metrics: {}
tunnel: {}
backup: {days: 14}
