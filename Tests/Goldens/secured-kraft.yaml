# A secured three-node cluster with default settings.
cluster: secured-kraft
release: 8.3.0
nodes: {count: 3, host: 'kafka-{id}.example.internal', zones: [eu-west-1a, eu-west-1b, eu-west-1c]}
security: {}
