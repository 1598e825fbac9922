cluster: open
release: 8.3.0
nodes: {count: 1, host: kafka.open.internal, zones: [us-east-1a]}
services: [broker, connect]
delivery: [launch-template]
