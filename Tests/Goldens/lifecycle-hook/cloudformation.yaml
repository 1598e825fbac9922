AWSTemplateFormatVersion: '2010-09-09'
Description: Kafka cluster lifecycle-hook, Confluent Platform 7.4.0
Metadata:
  cfn-lint:
    config:
      ignore_checks:
      - W3010
  Nodes:
    About: 'For reference only. The launch templates hold the user-data as gzip, because EC2 limits it to 16,384 bytes. The full text is in brokers/user-data.yaml. To read the deployed copy: aws ec2 describe-launch-template-versions --region ap-northeast-2 --launch-template-name lifecycle-hook-brokers --versions "\$Latest" --query "LaunchTemplateVersions[].LaunchTemplateData.UserData" --output text | base64 --decode | gunzip'
    Steps:
      packages: (its comment)
      claim: (its comment)
      disk: (its comment)
      mount: (its comment)
      directories: (its comment)
      start: (its comment)
      verify: (its comment)
      signal: (its comment)
      lifecycle-hook: (its comment)
      checkout: (its comment)
    ComposeFileOfBroker1: |
      (broker-1/docker-compose.yml)
Parameters:
  SubnetApNortheast2a:
    Type: AWS::EC2::Subnet::Id
    Description: Subnet in ap-northeast-2a
    Default: subnet-0aaaaaaaaaaaaaaaa
  Broker1VolumeId:
    Type: String
    Default: ''
    AllowedPattern: (vol-[0-9a-f]+)?
    Description: ID of an existing data volume with the tags of broker 1. Keep this value in later updates
  Image:
    Type: AWS::SSM::Parameter::Value<AWS::EC2::Image::Id>
    Default: /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64
    Description: SSM parameter with the newest AMI; looked up at each update unless ImageId is set
  ImageId:
    Type: String
    Default: ''
    AllowedPattern: (ami-[0-9a-f]+)?
    Description: Pins the AMI of new instances, for example to the output ImageId
Conditions:
  MakesBroker1Volume: {'Fn::Equals': [{Ref: Broker1VolumeId}, '']}
  HasImageId: {'Fn::Not': [{'Fn::Equals': [{Ref: ImageId}, '']}]}
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Version: '2012-10-17', Statement: [{Effect: Allow, Principal: {Service: ec2.amazonaws.com}, Action: 'sts:AssumeRole'}]}
      Policies:
      - PolicyName: boot
        PolicyDocument:
          Version: '2012-10-17'
          Statement:
          - Effect: Allow
            Action: ['ec2:DescribeTags', 'ec2:DescribeVolumes']
            Resource: '*'
            Condition: {StringEquals: {'aws:RequestedRegion': {'Fn::Sub': '${AWS::Region}'}}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:volume/*'}
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': lifecycle-hook, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': lifecycle-hook, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - Effect: Allow
            Action: cloudformation:SignalResource
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:cloudformation:${AWS::Region}:${AWS::AccountId}:stack/${AWS::StackName}/*'}
          - Effect: Allow
            Action: ['autoscaling:CompleteLifecycleAction', 'autoscaling:RecordLifecycleActionHeartbeat']
            Resource:
              Fn::Sub: arn:${AWS::Partition}:autoscaling:${AWS::Region}:${AWS::AccountId}:autoScalingGroup:*:autoScalingGroupName/lifecycle-hook-brokers
          - Effect: Allow
            Action:
            - ssm:UpdateInstanceInformation
            - ssmmessages:CreateControlChannel
            - ssmmessages:CreateDataChannel
            - ssmmessages:OpenControlChannel
            - ssmmessages:OpenDataChannel
            Resource: '*'
  Profile:
    Type: AWS::IAM::InstanceProfile
    Properties:
      Roles: [{Ref: Role}]
  Broker1Volume:
    Type: AWS::EC2::Volume
    Condition: MakesBroker1Volume
    DeletionPolicy: RetainExceptOnCreate
    UpdateReplacePolicy: Retain
    Properties:
      AvailabilityZone: ap-northeast-2a
      VolumeType: gp3
      Size: 100
      Encrypted: true
      Tags:
      - {Key: Name, Value: kafka-1.example}
      - {Key: kafka-cluster, Value: lifecycle-hook}
      - {Key: kafka-broker-id, Value: '1'}
      - {Key: kafka-requires, Value: 'release:7.4/metadata:zookeeper/security:off/quorum:1'}
  BrokersTemplate:
    Type: AWS::EC2::LaunchTemplate
    Properties:
      LaunchTemplateName: lifecycle-hook-brokers
      LaunchTemplateData:
        ImageId: {'Fn::If': [HasImageId, {Ref: ImageId}, {Ref: Image}]}
        InstanceType: m5.large
        IamInstanceProfile: {Arn: {'Fn::GetAtt': [Profile, Arn]}}
        MetadataOptions: {HttpEndpoint: enabled, HttpTokens: required, HttpPutResponseHopLimit: 1}
        BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeType: gp3, VolumeSize: 30, Encrypted: true, DeleteOnTermination: true}}]
        SecurityGroupIds: [sg-01234567]
        TagSpecifications:
        - ResourceType: instance
          Tags:
          - {Key: Name, Value: kafka-1.example}
          - {Key: kafka-cluster, Value: lifecycle-hook}
          - {Key: kafka-broker-id, Value: '1'}
          - {Key: kafka-volumes, Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}}
          - {Key: kafka-stack, Value: {'Fn::Sub': '${AWS::StackName} BrokersGroup'}}
        - {ResourceType: volume, Tags: [{Key: Name, Value: kafka-1.example root}, {Key: kafka-cluster, Value: lifecycle-hook}]}
        UserData: (brokers/user-data.yaml, as gzip)
  BrokersGroup:
    Type: AWS::AutoScaling::AutoScalingGroup
    Properties:
      AutoScalingGroupName: lifecycle-hook-brokers
      MinSize: '1'
      MaxSize: '1'
      DesiredCapacity: '1'
      VPCZoneIdentifier: [{Ref: SubnetApNortheast2a}]
      AvailabilityZones: [ap-northeast-2a]
      LaunchTemplate: {LaunchTemplateId: {Ref: BrokersTemplate}, Version: {'Fn::GetAtt': [BrokersTemplate, LatestVersionNumber]}}
      HealthCheckType: EC2
      HealthCheckGracePeriod: 900
      InstanceMaintenancePolicy: {MinHealthyPercentage: 0, MaxHealthyPercentage: 100}
      LifecycleHookSpecificationList:
      - LifecycleHookName: in-service
        LifecycleTransition: autoscaling:EC2_INSTANCE_LAUNCHING
        HeartbeatTimeout: 7200
        DefaultResult: CONTINUE
      Tags: [{Key: kafka-cluster, Value: lifecycle-hook, PropagateAtLaunch: false}]
Outputs:
  BootstrapServers29092:
    Description: Bootstrap servers for clients, listener PLAINTEXT
    Value: kafka-1.example:29092
  NextCommand:
    Description: Next command to run, in the directory where you ran render
    Value: ./output/lifecycle-hook/cluster.sh connect
  VolumeIds:
    Description: Data volumes, in broker order
    Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}
  AutoScalingGroupNames:
    Description: Auto Scaling groups of the brokers
    Value: {Ref: BrokersGroup}
  LaunchTemplateNames:
    Description: Launch templates of the brokers
    Value: lifecycle-hook-brokers
  ImageId:
    Description: AMI of new instances
    Value: {'Fn::If': [HasImageId, {Ref: ImageId}, {Ref: Image}]}
