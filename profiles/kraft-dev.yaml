# yaml-language-server: $schema=../docs/profile.schema.json
# One broker on one instance in KRaft mode (no ZooKeeper), for development.
cluster: kraft-dev
release: 8.3.0
nodes:
  count: 1
  host: kafka-{id}.example.com # clients must resolve this name; {id} is the broker id
listeners:
  - {name: PLAINTEXT, port: 29092} # for the services on the node
  - {name: PLAINTEXT_HOST, port: 9092} # for clients
services: [broker, schema-registry, rest-proxy, kafka-ui]
broker:
  num.partitions: 3 # default partition count of new topics
  offsets.retention.minutes: 43200 # keep the offsets of an idle consumer group for 30 days
data:
  device: /dev/sdf
  mount: /data
