# yaml-language-server: $schema=../docs/profile.schema.json
# One broker on one instance, for development.
cluster: dev
release: 5.3.1
nodes:
  count: 1
  host: kafka-{id}.example.com # clients must resolve this name; {id} is the broker id
services:
  zookeeper:
  broker:
  schema-registry:
  rest-proxy: {environment: {KAFKA_REST_PRODUCER_ACKS: all}} # the default, acks=1, can lose acknowledged records
  ksql-server: {environment: {KSQL_KSQL_STREAMS_ACKS: all}}
  kafka-manager:
broker:
  num.partitions: 3 # default partition count of new topics
  offsets.retention.minutes: 43200 # keep the offsets of an idle consumer group for 30 days
  replica.lag.time.max.ms: 30000 # a replica stays in sync through a short pause
  zookeeper.session.timeout.ms: 18000 # a broker stays in the cluster through a short pause
data:
  device: /dev/sdf
  mount: /data
  owner: 12345 # uid that owns the data and runs the broker and ZooKeeper, instead of root
