# yaml-language-server: $schema=../docs/profile.schema.json
# One broker with Schema Registry. Its user-data needs 2 GiB of memory, an EBS volume as /dev/sdf, and outbound access to package
# mirrors, Docker Hub and github.com. It needs no edit, no DNS record and no IAM role.
cluster: quickstart
release: 8.3.0
nodes:
  count: 1
  host: kafka-{id} # only the node's own containers use this name
listeners:
  - {name: PLAINTEXT, port: 29092} # for the services on the node
  - {name: PLAINTEXT_HOST, port: 9092, advertise: local-ipv4} # clients use the instance's private address
services:
  broker: {heap: 512m} # fits an instance with 2 GiB of memory
  schema-registry:
broker:
  auto.create.topics.enable: true # create a topic when a client first uses it
  num.partitions: 3 # default partition count of new topics
  offsets.retention.minutes: 43200 # keep the offsets of an idle consumer group for 30 days
instance:
  type: t3.small
  root_volume: {size: 16}
data:
  device: /dev/sdf
  volume: {size: 20}
delivery: [launch-template]
user_data_form: text # paste user-data.yaml itself
