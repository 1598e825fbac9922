# A stack and a module that take the network as parameters.
# Golden files: README.md operator.json cloudformation.yaml terraform/*
cluster: no-network
release: 8.3.0
nodes: {count: 1, host: kafka.example.com, zones: [ap-northeast-2a]}
delivery: [terraform, cloudformation]
