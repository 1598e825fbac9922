cluster: risky
release: 8.3.0
nodes: {count: 1, host: kafka.risky.internal, zones: [us-east-1a]}
services: [broker]
network: {clients: [0.0.0.0/0]}
broker: {log.retention.ms: 168}
delivery: [launch-template]
