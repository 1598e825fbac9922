# A secured node on the oldest release, with every service, custom users, and no container running as root.
# Golden files: README.md SECURITY.md acls broker-1/docker-compose.yml broker-1/user-data.yaml operator.json topology.svg
cluster: secured-zookeeper
release: 5.3.1
nodes: {count: 1, host: kafka.example.com}
services: [zookeeper, broker, schema-registry, connect, rest-proxy, ksql-server, kafka-manager]
instance: {type: m5.xlarge}
data: {owner: 12345}
security:
  users:
    orders: [{topic: orders}, {group: orders-, prefix: true}]
    report: [{topic: orders, operations: [Read]}]
