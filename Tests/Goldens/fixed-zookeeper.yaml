# Fixed ids, with ZooKeeper.
# Golden files: broker-1/docker-compose.yml broker-1/user-data.yaml cluster.json operator.json
cluster: fixed-zookeeper
release: 5.3.1
nodes: {count: 3, host: 'kafka-{id}.example', zones: [ap-northeast-2a, ap-northeast-2b, ap-northeast-2c]}
network:
  vpc: vpc-0123456789abcdef0
  subnets:
    ap-northeast-2a: subnet-0aaaaaaaaaaaaaaaa
    ap-northeast-2b: subnet-0bbbbbbbbbbbbbbbb
    ap-northeast-2c: subnet-0cccccccccccccccc
  clients: [10.0.0.0/16]
  administrators: [10.9.0.0/24]
instance: {security_groups: [sg-01234567]}
delivery: [launch-template, autoscaling, terraform, cloudformation]
identity: fixed
