# yaml-language-server: $schema=../docs/profile.schema.json
# Three brokers, one per instance, each in its own Availability Zone.
cluster: prod
release: 5.3.1
nodes:
  count: 3
  host: kafka-{id}.example.internal # clients and other brokers must resolve these names
  zones: [ap-northeast-2a, ap-northeast-2b, ap-northeast-2c]
services:
  zookeeper:
  broker:
  schema-registry:
  rest-proxy: {on: [2]} # `on` lists the nodes that run a service
  ksql-server: {on: [3]}
  kafka-manager: # by default, a web UI runs on one node
broker:
  num.partitions: 3 # default partition count of new topics
  offsets.retention.minutes: 43200 # keep the offsets of an idle consumer group for 30 days
  replica.lag.time.max.ms: 30000 # a replica stays in sync through a short pause
  zookeeper.session.timeout.ms: 18000 # a broker stays in the cluster through a short pause
data:
  device: /dev/sdf
  mount: /data
  owner: 12345 # uid that owns the data and runs the broker and ZooKeeper, instead of root
delivery: [launch-template] # user-data to paste; without this key you get a CloudFormation stack
