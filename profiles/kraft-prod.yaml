# yaml-language-server: $schema=../docs/profile.schema.json
# Three brokers, one per instance, each in its own Availability Zone and with a KRaft controller.
cluster: kraft-prod
release: 8.3.0
nodes:
  count: 3
  host: kafka-{id}.example.internal # clients and other brokers must resolve these names
  zones: [ap-northeast-2a, ap-northeast-2b, ap-northeast-2c]
services: [controller, broker, schema-registry, kafka-ui]
broker:
  num.partitions: 3 # default partition count of new topics
  offsets.retention.minutes: 43200 # keep the offsets of an idle consumer group for 30 days
data:
  device: /dev/sdf
  mount: /data
delivery: [launch-template] # user-data to paste; without this key you get a CloudFormation stack
