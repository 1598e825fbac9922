#!/bin/bash
# Everything that you do with the Kafka cluster launched once it is rendered: ./cluster.sh --help
# Written by `kafka-cloud-init render`: change the profile instead, and render again.
# shellcheck disable=SC2013,SC2016,SC2029,SC2086  # lists of words; queries of AWS; ssh takes what is known here

# Of each broker: host name, zone, subnet, address and instance type; a hyphen leaves it to AWS.
NODES='1 kafka.launched.internal ap-northeast-2a - - m5.large'
CLUSTER='launched'
CLUSTER_ID=''
REGION='ap-northeast-2'
VPC=''
DOMAIN=''
IDENTITY='fixed'
CLAIMS='yes'
RELEASE='8.3.0'
COST='95'
BOOTSTRAP_SERVERS='kafka.launched.internal:29092'
CLIENT_USERS=''
CLIENT_PROTOCOL='PLAINTEXT'
SSH_USER='ec2-user'
SSH_ADDRESS='PrivateIpAddress'
PARAMETERS='Vpc Clients SubnetApNortheast2a:ap-northeast-2a Broker1VolumeId:1'
VOLUME='--volume-type gp3 --iops 3000 --throughput 125 --size 100'
ENCRYPTED='--encrypted'
TAGS='{"Key": "kafka-cluster", "Value": "launched"}'
PASTED=''
