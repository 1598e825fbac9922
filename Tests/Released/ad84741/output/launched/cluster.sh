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
DOMAIN='kafka.launched.internal'
IDENTITY='fixed'
CLAIMS=''
RELEASE='8.3.0'
BOOTSTRAP_SERVERS='kafka.launched.internal:9094'
SSH_USER='ec2-user'
SSH_ADDRESS='PrivateIpAddress'
AUTHORITY_PARAMETER=''
CLIENT_MECHANISM='SCRAM-SHA-512'
PARTS='templates security_group volumes instances'
SECURITY_GROUPS=''
RULES='10.9.0.0/24 22
vpc 9094'
DEVICE='/dev/sdf'
VOLUME='--volume-type gp3 --iops 3000 --throughput 125 --size 100'
ENCRYPTED='--encrypted'
TAGS='{"Key": "kafka-cluster", "Value": "launched"}'
