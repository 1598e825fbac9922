AWSTemplateFormatVersion: '2010-09-09'
Description: Kafka cluster addresses, Confluent Platform 5.5.3
Metadata:
  cfn-lint:
    config:
      ignore_checks:
      - W3010
  Nodes:
    About: 'For reference only. The launch templates hold the user-data as gzip, because EC2 limits it to 16,384 bytes. The full text is in broker-1/user-data.yaml. To read the deployed copy: aws ec2 describe-launch-template-versions --region ap-northeast-2 --launch-template-name addresses-broker-1 --versions "\$Latest" --query "LaunchTemplateVersions[].LaunchTemplateData.UserData" --output text | base64 --decode | gunzip'
    Steps:
      packages: (its comment)
      hosts: (its comment)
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
  SubnetApNortheast2b:
    Type: AWS::EC2::Subnet::Id
    Description: Subnet in ap-northeast-2b
    Default: subnet-0bbbbbbbbbbbbbbbb
  Vpc:
    Type: AWS::EC2::VPC::Id
    Description: VPC of the subnets
    Default: vpc-0123456789abcdef0
  Broker1VolumeId:
    Type: String
    Default: ''
    AllowedPattern: (vol-[0-9a-f]+)?
    Description: ID of an existing data volume with the tags of broker 1. Keep this value in later updates
  Broker2VolumeId:
    Type: String
    Default: ''
    AllowedPattern: (vol-[0-9a-f]+)?
    Description: ID of an existing data volume with the tags of broker 2. Keep this value in later updates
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
  MakesBroker2Volume: {'Fn::Equals': [{Ref: Broker2VolumeId}, '']}
  HasImageId: {'Fn::Not': [{'Fn::Equals': [{Ref: ImageId}, '']}]}
Mappings:
  UserData:
    OfAllNodes:
      Gzip: (the common end of all user-data.yaml, as gzip)
Resources:
  Nodes:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Nodes of the Kafka cluster addresses
      VpcId: {Ref: Vpc}
      SecurityGroupIngress:
      - {IpProtocol: tcp, FromPort: 29092, ToPort: 29092, Description: 'Kafka, listener PLAINTEXT', CidrIp: 10.0.0.0/16}
      - {IpProtocol: tcp, FromPort: 9092, ToPort: 9092, Description: 'Kafka, listener PLAINTEXT_HOST', CidrIp: 10.0.0.0/16}
      - {IpProtocol: tcp, FromPort: 22, ToPort: 22, Description: SSH, CidrIp: 10.9.0.0/24}
      SecurityGroupEgress: [{IpProtocol: '-1', CidrIp: 0.0.0.0/0, Description: 'Packages, images, git and other networks'}]
      Tags: [{Key: Name, Value: kafka-addresses}, {Key: kafka-cluster, Value: addresses}]
  NodesPort29092:
    Type: AWS::EC2::SecurityGroupIngress
    Properties:
      GroupId: {'Fn::GetAtt': [Nodes, GroupId]}
      SourceSecurityGroupId: {'Fn::GetAtt': [Nodes, GroupId]}
      IpProtocol: tcp
      FromPort: 29092
      ToPort: 29092
      Description: Kafka, listener PLAINTEXT
  NodesPort9092:
    Type: AWS::EC2::SecurityGroupIngress
    Properties:
      GroupId: {'Fn::GetAtt': [Nodes, GroupId]}
      SourceSecurityGroupId: {'Fn::GetAtt': [Nodes, GroupId]}
      IpProtocol: tcp
      FromPort: 9092
      ToPort: 9092
      Description: Kafka, listener PLAINTEXT_HOST
  NodesPort2181:
    Type: AWS::EC2::SecurityGroupIngress
    Properties:
      GroupId: {'Fn::GetAtt': [Nodes, GroupId]}
      SourceSecurityGroupId: {'Fn::GetAtt': [Nodes, GroupId]}
      IpProtocol: tcp
      FromPort: 2181
      ToPort: 2181
      Description: ZooKeeper
  Broker1Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Version: '2012-10-17', Statement: [{Effect: Allow, Principal: {Service: ec2.amazonaws.com}, Action: 'sts:AssumeRole'}]}
      Policies:
      - PolicyName: boot
        PolicyDocument:
          Version: '2012-10-17'
          Statement:
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:volume/*'}
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': addresses, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': addresses, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - Effect: Allow
            Action: ['autoscaling:CompleteLifecycleAction', 'autoscaling:RecordLifecycleActionHeartbeat']
            Resource:
              Fn::Sub: arn:${AWS::Partition}:autoscaling:${AWS::Region}:${AWS::AccountId}:autoScalingGroup:*:autoScalingGroupName/addresses-broker-1
  Broker1Profile:
    Type: AWS::IAM::InstanceProfile
    Properties:
      Roles: [{Ref: Broker1Role}]
  Broker2Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Version: '2012-10-17', Statement: [{Effect: Allow, Principal: {Service: ec2.amazonaws.com}, Action: 'sts:AssumeRole'}]}
      Policies:
      - PolicyName: boot
        PolicyDocument:
          Version: '2012-10-17'
          Statement:
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:volume/*'}
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': addresses, 'aws:ResourceTag/kafka-broker-id': '2'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': addresses, 'aws:ResourceTag/kafka-broker-id': '2'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - Effect: Allow
            Action: ['autoscaling:CompleteLifecycleAction', 'autoscaling:RecordLifecycleActionHeartbeat']
            Resource:
              Fn::Sub: arn:${AWS::Partition}:autoscaling:${AWS::Region}:${AWS::AccountId}:autoScalingGroup:*:autoScalingGroupName/addresses-broker-2
  Broker2Profile:
    Type: AWS::IAM::InstanceProfile
    Properties:
      Roles: [{Ref: Broker2Role}]
  NodesPolicy:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: nodes
      Roles: [{Ref: Broker1Role}, {Ref: Broker2Role}]
      PolicyDocument:
        Version: '2012-10-17'
        Statement:
        - Effect: Allow
          Action: ['ec2:DescribeTags', 'ec2:DescribeVolumes']
          Resource: '*'
          Condition: {StringEquals: {'aws:RequestedRegion': {'Fn::Sub': '${AWS::Region}'}}}
        - Effect: Allow
          Action: cloudformation:SignalResource
          Resource: {'Fn::Sub': 'arn:${AWS::Partition}:cloudformation:${AWS::Region}:${AWS::AccountId}:stack/${AWS::StackName}/*'}
        - Effect: Allow
          Action:
          - ssm:UpdateInstanceInformation
          - ssmmessages:CreateControlChannel
          - ssmmessages:CreateDataChannel
          - ssmmessages:OpenControlChannel
          - ssmmessages:OpenDataChannel
          Resource: '*'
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
      - {Key: Name, Value: k1.example}
      - {Key: kafka-cluster, Value: addresses}
      - {Key: kafka-broker-id, Value: '1'}
      - {Key: kafka-requires, Value: 'release:5.5/metadata:zookeeper/security:off/quorum:1'}
  Broker1Interface:
    Type: AWS::EC2::NetworkInterface
    Properties:
      SubnetId: {Ref: SubnetApNortheast2a}
      PrivateIpAddress: '10.0.1.10'
      GroupSet: [{'Fn::GetAtt': [Nodes, GroupId]}]
      Tags: [{Key: Name, Value: k1.example}, {Key: kafka-cluster, Value: addresses}, {Key: kafka-broker-id, Value: '1'}]
  Broker1Template:
    Type: AWS::EC2::LaunchTemplate
    Properties:
      LaunchTemplateName: addresses-broker-1
      LaunchTemplateData:
        ImageId: {'Fn::If': [HasImageId, {Ref: ImageId}, {Ref: Image}]}
        InstanceType: m5.large
        IamInstanceProfile: {Arn: {'Fn::GetAtt': [Broker1Profile, Arn]}}
        MetadataOptions: {HttpEndpoint: enabled, HttpTokens: required, HttpPutResponseHopLimit: 1}
        BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeType: gp3, VolumeSize: 30, Encrypted: true, DeleteOnTermination: true}}]
        NetworkInterfaces: [{DeviceIndex: 0, NetworkInterfaceId: {Ref: Broker1Interface}, DeleteOnTermination: false}]
        TagSpecifications:
        - ResourceType: instance
          Tags:
          - {Key: Name, Value: k1.example}
          - {Key: kafka-cluster, Value: addresses}
          - {Key: kafka-broker-id, Value: '1'}
          - {Key: kafka-volumes, Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}}
          - {Key: kafka-stack, Value: {'Fn::Sub': '${AWS::StackName} Broker1Group'}}
        - {ResourceType: volume, Tags: [{Key: Name, Value: k1.example root}, {Key: kafka-cluster, Value: addresses}]}
        UserData:
          Fn::Join:
          - ''
          - - (broker-1/user-data.yaml up to the common end, as gzip)
            - {'Fn::FindInMap': [UserData, OfAllNodes, Gzip]}
            - {'Fn::FindInMap': [UserData, OfAllNodes, Gzip2]}
            - {'Fn::FindInMap': [UserData, OfAllNodes, Gzip3]}
            - {'Fn::FindInMap': [UserData, OfAllNodes, Gzip4]}
  Broker1Group:
    Type: AWS::AutoScaling::AutoScalingGroup
    DependsOn:
    - NodesPort29092
    - NodesPort9092
    - NodesPort2181
    - NodesPolicy
    CreationPolicy:
      ResourceSignal: {Count: 1, Timeout: PT30M}
    Properties:
      AutoScalingGroupName: addresses-broker-1
      MinSize: '1'
      MaxSize: '1'
      DesiredCapacity: '1'
      AvailabilityZones: [ap-northeast-2a]
      LaunchTemplate: {LaunchTemplateId: {Ref: Broker1Template}, Version: {'Fn::GetAtt': [Broker1Template, LatestVersionNumber]}}
      HealthCheckType: EC2
      HealthCheckGracePeriod: 900
      InstanceMaintenancePolicy: {MinHealthyPercentage: 0, MaxHealthyPercentage: 100}
      LifecycleHookSpecificationList:
      - LifecycleHookName: in-service
        LifecycleTransition: autoscaling:EC2_INSTANCE_LAUNCHING
        HeartbeatTimeout: 7200
        DefaultResult: CONTINUE
      Tags: [{Key: kafka-cluster, Value: addresses, PropagateAtLaunch: false}]
  Broker2Volume:
    Type: AWS::EC2::Volume
    Condition: MakesBroker2Volume
    DeletionPolicy: RetainExceptOnCreate
    UpdateReplacePolicy: Retain
    Properties:
      AvailabilityZone: ap-northeast-2b
      VolumeType: gp3
      Size: 100
      Encrypted: true
      Tags:
      - {Key: Name, Value: k2.example}
      - {Key: kafka-cluster, Value: addresses}
      - {Key: kafka-broker-id, Value: '2'}
      - {Key: kafka-requires, Value: 'release:5.5/metadata:zookeeper/security:off/quorum:1'}
  Broker2Interface:
    Type: AWS::EC2::NetworkInterface
    Properties:
      SubnetId: {Ref: SubnetApNortheast2b}
      PrivateIpAddress: '10.0.2.10'
      GroupSet: [{'Fn::GetAtt': [Nodes, GroupId]}]
      Tags: [{Key: Name, Value: k2.example}, {Key: kafka-cluster, Value: addresses}, {Key: kafka-broker-id, Value: '2'}]
  Broker2Template:
    Type: AWS::EC2::LaunchTemplate
    Properties:
      LaunchTemplateName: addresses-broker-2
      LaunchTemplateData:
        ImageId: {'Fn::If': [HasImageId, {Ref: ImageId}, {Ref: Image}]}
        InstanceType: r5.large
        IamInstanceProfile: {Arn: {'Fn::GetAtt': [Broker2Profile, Arn]}}
        MetadataOptions: {HttpEndpoint: enabled, HttpTokens: required, HttpPutResponseHopLimit: 1}
        BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeType: gp3, VolumeSize: 30, Encrypted: true, DeleteOnTermination: true}}]
        NetworkInterfaces: [{DeviceIndex: 0, NetworkInterfaceId: {Ref: Broker2Interface}, DeleteOnTermination: false}]
        TagSpecifications:
        - ResourceType: instance
          Tags:
          - {Key: Name, Value: k2.example}
          - {Key: kafka-cluster, Value: addresses}
          - {Key: kafka-broker-id, Value: '2'}
          - {Key: kafka-volumes, Value: {'Fn::If': [MakesBroker2Volume, {Ref: Broker2Volume}, {Ref: Broker2VolumeId}]}}
          - {Key: kafka-stack, Value: {'Fn::Sub': '${AWS::StackName} Broker2Group'}}
        - {ResourceType: volume, Tags: [{Key: Name, Value: k2.example root}, {Key: kafka-cluster, Value: addresses}]}
        UserData:
          Fn::Join:
          - ''
          - - (broker-2/user-data.yaml up to the common end, as gzip)
            - {'Fn::FindInMap': [UserData, OfAllNodes, Gzip]}
            - {'Fn::FindInMap': [UserData, OfAllNodes, Gzip2]}
            - {'Fn::FindInMap': [UserData, OfAllNodes, Gzip3]}
            - {'Fn::FindInMap': [UserData, OfAllNodes, Gzip4]}
  Broker2Group:
    Type: AWS::AutoScaling::AutoScalingGroup
    DependsOn:
    - NodesPort29092
    - NodesPort9092
    - NodesPort2181
    - NodesPolicy
    CreationPolicy:
      ResourceSignal: {Count: 1, Timeout: PT30M}
    Properties:
      AutoScalingGroupName: addresses-broker-2
      MinSize: '1'
      MaxSize: '1'
      DesiredCapacity: '1'
      AvailabilityZones: [ap-northeast-2b]
      LaunchTemplate: {LaunchTemplateId: {Ref: Broker2Template}, Version: {'Fn::GetAtt': [Broker2Template, LatestVersionNumber]}}
      HealthCheckType: EC2
      HealthCheckGracePeriod: 900
      InstanceMaintenancePolicy: {MinHealthyPercentage: 0, MaxHealthyPercentage: 100}
      LifecycleHookSpecificationList:
      - LifecycleHookName: in-service
        LifecycleTransition: autoscaling:EC2_INSTANCE_LAUNCHING
        HeartbeatTimeout: 7200
        DefaultResult: CONTINUE
      Tags: [{Key: kafka-cluster, Value: addresses, PropagateAtLaunch: false}]
  Role:
    Type: AWS::IAM::Role
    Properties:
      Description: Used by instances from version 0.1 until they are replaced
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
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': addresses, 'aws:ResourceTag/kafka-broker-id': ['1', '2']}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': addresses}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - Effect: Allow
            Action: cloudformation:SignalResource
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:cloudformation:${AWS::Region}:${AWS::AccountId}:stack/${AWS::StackName}/*'}
          - Effect: Allow
            Action: ['autoscaling:CompleteLifecycleAction', 'autoscaling:RecordLifecycleActionHeartbeat']
            Resource:
              Fn::Sub: arn:${AWS::Partition}:autoscaling:${AWS::Region}:${AWS::AccountId}:autoScalingGroup:*:autoScalingGroupName/addresses-broker-1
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
Outputs:
  BootstrapServers29092:
    Description: Bootstrap servers for brokers and companion services, listener PLAINTEXT
    Value: k1.example:29092,k2.example:29092
  BootstrapServers9092:
    Description: Bootstrap servers for clients, listener PLAINTEXT_HOST
    Value: k1.example:9092,k2.example:9092
  NextCommand:
    Description: Next command to run, in the directory where you ran render
    Value: ./output/addresses/cluster.sh connect
  VolumeIds:
    Description: Data volumes, in broker order
    Value:
      Fn::Join:
      - ','
      - - {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}
        - {'Fn::If': [MakesBroker2Volume, {Ref: Broker2Volume}, {Ref: Broker2VolumeId}]}
  AutoScalingGroupNames:
    Description: Auto Scaling groups of the brokers
    Value:
      Fn::Join:
      - ','
      - - {Ref: Broker1Group}
        - {Ref: Broker2Group}
  LaunchTemplateNames:
    Description: Launch templates of the brokers
    Value: addresses-broker-1,addresses-broker-2
  ImageId:
    Description: AMI of new instances
    Value: {'Fn::If': [HasImageId, {Ref: ImageId}, {Ref: Image}]}
  SecurityGroupId:
    Description: Security group of the nodes
    Value: {'Fn::GetAtt': [Nodes, GroupId]}
