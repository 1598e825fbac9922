# A secured three-node cluster with default settings.
# Golden files: README.md SECURITY.md acls broker-1/docker-compose.yml broker-1/user-data.yaml
# Golden files: cloudformation.yaml cluster.json operator.json iam/operator.json topology.svg
cluster: secured-kraft
release: 8.3.0
nodes: {count: 3, host: 'kafka-{id}.example.internal', zones: [eu-west-1a, eu-west-1b, eu-west-1c]}
security: {}
