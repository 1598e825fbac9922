# yaml-language-server: $schema=../docs/profile.schema.json
# Three brokers in one Auto Scaling group, from one launch template. A replacement instance takes over the
# data volume, broker id and host name of its predecessor. The steps are in docs/paste.md.
cluster: asg
release: 8.3.0
nodes:
  count: 3
  host: kafka-{id}.example.internal # `prod` and `kraft-prod` have the same names, so change them to run two of these in one VPC
  zones: [ap-northeast-2a, ap-northeast-2b, ap-northeast-2c]
identity: volume # an instance attaches a free data volume in its zone, and reads its broker id from the volume's tag
route53: {} # each node updates its DNS record in the cluster's own private hosted zone. For an existing zone, add `zone_id`
services: [controller, broker, schema-registry, rest-proxy, kafka-ui]
broker:
  num.partitions: 3 # default partition count of new topics
  offsets.retention.minutes: 43200 # keep the offsets of an idle consumer group for 30 days
data:
  device: /dev/sdf
  mount: /data
delivery: [launch-template] # you create the Auto Scaling group
