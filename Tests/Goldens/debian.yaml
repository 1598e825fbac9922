# Debian instead of Amazon Linux.
# Golden files: broker-1/launch-template.json broker-1/user-data.yaml iam/policy-broker-1.json operator.json
extends: fixed-zookeeper.yaml
cluster: debian
nodes: {count: 1}
instance: {operating_system: debian-13}
