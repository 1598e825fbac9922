#cloud-config
# kafka-cloud-init: broker 1 of secured-zookeeper, kafka.example.com, launch 492c172c
# Troubleshooting: sudo kafka-node status
# Not for Auto Scaling: a new node has no data. Render with identity: volume and route53: {}.
# Paste the gzip file instead.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    (broker-1/docker-compose.yml)
- path: /etc/kafka-node/node.env
  content: |
    DEVICE='/dev/sdf'
    VOLUME_UUID='d7239a47-83f1-a09f-f5e6-6e7a3b178336'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='12345:12345'
    REPOSITORY='https://github.com/confluentinc/examples'
    COMMIT='22c78d174b0974e79910890866965fffd55caa52'
    DIRECTORY='cp-all-in-one'
    CLUSTER='secured-zookeeper'
    BROKER_ID='1'
    BOOTSTRAP='broker:29094 --command-config /etc/kafka/secrets/client.properties'
    PRODUCER_OPTION='--broker-list'
    STEPS='packages disk mount directories secrets keys start verify passwords zookeeper new-users services kafka-manager checkout'
    OPTIONAL_STEPS='checkout'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data connect-plugins'
    SECRETS='KEY_STORE_PASSWORD APPLICATION_SECRET KAFKA_MANAGER_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
    NAME='kafka.example.com'
    CERTIFICATES='broker:12345 schema-registry:0 connect:0 rest-proxy:0 ksql-server:0 kafka-manager:0'
    KEY_STORE_OPTIONS='-keypbe PBE-SHA1-3DES -certpbe PBE-SHA1-3DES -macalg sha1'
    CERTIFICATE_NAMES='localhost kafka.example.com'
    JAAS='zookeeper broker'
    LOGINS='scram zookeeper'
    CLIENT_MECHANISM='SCRAM-SHA-512'
    SECURITY_PROTOCOL='SSL'
    ZOOKEEPER='zookeeper:2181'
- path: /etc/kafka-node/acls
  content: |
    user orders
    user report
    --allow-principal User:CN=schema-registry --operation All --topic _schemas --group schema-registry
    --allow-principal User:CN=connect --operation All --topic * --group * --transactional-id *
    --deny-principal User:CN=connect --operation AlterConfigs --operation Delete --operation Write --topic _schemas
    --deny-principal User:CN=connect --operation Read --group schema-registry
    --allow-principal User:CN=rest-proxy --operation DescribeConfigs --operation Read --operation Write --topic *
    --allow-principal User:CN=rest-proxy --operation Read --group *
    --deny-principal User:CN=rest-proxy --operation AlterConfigs --operation Delete --operation Write --topic _schemas
    --deny-principal User:CN=rest-proxy --operation Read --group schema-registry
    --allow-principal User:CN=ksql-server --operation All --topic * --group * --transactional-id *
    --allow-principal User:CN=ksql-server --operation DescribeConfigs --cluster
    --deny-principal User:CN=ksql-server --operation AlterConfigs --operation Delete --operation Write --topic _schemas
    --deny-principal User:CN=ksql-server --operation Read --group schema-registry
    --allow-principal User:CN=kafka-manager --operation Describe --topic *
    --allow-principal User:CN=kafka-manager --operation Read --topic __consumer_offsets
    --allow-principal User:CN=kafka-manager --operation Describe --operation Read --group *
    --deny-principal User:CN=kafka-manager --operation Read --group schema-registry
    --allow-principal User:orders --operation Read --operation Write --topic orders
    --allow-principal User:orders --operation Read --group orders- --resource-pattern-type prefixed
    --allow-principal User:orders --operation IdempotentWrite --cluster
    --allow-principal User:report --operation Read --topic orders
- path: /usr/sbin/kafka-node
  permissions: '0755'
  content: |
    (the script)
- path: /etc/kafka-node/support.sh
  (support.sh)
runcmd:
- kafka-node units
