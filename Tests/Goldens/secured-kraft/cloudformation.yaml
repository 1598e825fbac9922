AWSTemplateFormatVersion: '2010-09-09'
Description: Kafka cluster secured-kraft, Confluent Platform 8.3.0
Metadata:
  cfn-lint:
    config:
      ignore_checks:
      - W3010
Parameters:
  SubnetEuWest1a:
    Type: AWS::EC2::Subnet::Id
    Description: Subnet in eu-west-1a
  SubnetEuWest1b:
    Type: AWS::EC2::Subnet::Id
    Description: Subnet in eu-west-1b
  SubnetEuWest1c:
    Type: AWS::EC2::Subnet::Id
    Description: Subnet in eu-west-1c
  Vpc:
    Type: AWS::EC2::VPC::Id
    Description: VPC of the subnets
  Clients:
    Type: String
    Description: CIDR block that clients connect from; the default is that of a default VPC
    Default: 172.31.0.0/16
    AllowedPattern: '[0-9.]+/[0-9]+'
  Clients2: {Type: String, Default: '', Description: Second client CIDR block}
  Clients3: {Type: String, Default: '', Description: Further block; needs Clients2}
  Clients4: {Type: String, Default: '', Description: Further block; needs Clients2}
  Clients5: {Type: String, Default: '', Description: Further block; needs Clients2}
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
  Broker3VolumeId:
    Type: String
    Default: ''
    AllowedPattern: (vol-[0-9a-f]+)?
    Description: ID of an existing data volume with the tags of broker 3. Keep this value in later updates
  AuthorityKeyId:
    Type: String
    Default: ''
    AllowedPattern: '[0-9a-f-]*'
    Description: ID of the existing KMS key of the cluster's CA, if an earlier stack left one. Keep this value in later updates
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
  MakesBroker3Volume: {'Fn::Equals': [{Ref: Broker3VolumeId}, '']}
  MakesAuthorityKey: {'Fn::Equals': [{Ref: AuthorityKeyId}, '']}
  HasClients2: {'Fn::Not': [{'Fn::Equals': [{Ref: Clients2}, '']}]}
  HasClients3: {'Fn::Not': [{'Fn::Equals': [{Ref: Clients3}, '']}]}
  HasClients4: {'Fn::Not': [{'Fn::Equals': [{Ref: Clients4}, '']}]}
  HasClients5: {'Fn::Not': [{'Fn::Equals': [{Ref: Clients5}, '']}]}
  HasImageId: {'Fn::Not': [{'Fn::Equals': [{Ref: ImageId}, '']}]}
Mappings:
  UserData:
    OfAllNodes:
      Gzip: (the common end of all user-data.yaml, as gzip)
Resources:
  Nodes:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Nodes of the Kafka cluster secured-kraft
      VpcId: {Ref: Vpc}
      SecurityGroupIngress:
      - {IpProtocol: tcp, FromPort: 9094, ToPort: 9094, Description: 'Kafka, listener CLIENT', CidrIp: {Ref: Clients}}
      - IpProtocol: tcp
        FromPort: 8085
        ToPort: 8085
        Description: schema-registry, by TLS with a certificate
        CidrIp: {Ref: Clients}
      SecurityGroupEgress: [{IpProtocol: '-1', CidrIp: 0.0.0.0/0, Description: 'Packages, images, git and other networks'}]
      Tags: [{Key: Name, Value: kafka-secured-kraft}, {Key: kafka-cluster, Value: secured-kraft}]
  MoreClients:
    Type: AWS::EC2::PrefixList
    Condition: HasClients2
    Properties:
      PrefixListName: kafka-secured-kraft-clients
      AddressFamily: IPv4
      MaxEntries: 4
      Entries:
      - {Cidr: {Ref: Clients2}}
      - {'Fn::If': [HasClients3, {Cidr: {Ref: Clients3}}, {Ref: 'AWS::NoValue'}]}
      - {'Fn::If': [HasClients4, {Cidr: {Ref: Clients4}}, {Ref: 'AWS::NoValue'}]}
      - {'Fn::If': [HasClients5, {Cidr: {Ref: Clients5}}, {Ref: 'AWS::NoValue'}]}
  MoreClients9094:
    Type: AWS::EC2::SecurityGroupIngress
    Condition: HasClients2
    Properties:
      GroupId: {Ref: Nodes}
      IpProtocol: tcp
      FromPort: 9094
      ToPort: 9094
      SourcePrefixListId: {Ref: MoreClients}
  MoreClients8085:
    Type: AWS::EC2::SecurityGroupIngress
    Condition: HasClients2
    Properties:
      GroupId: {Ref: Nodes}
      IpProtocol: tcp
      FromPort: 8085
      ToPort: 8085
      SourcePrefixListId: {Ref: MoreClients}
  NodesPort29094:
    Type: AWS::EC2::SecurityGroupIngress
    Properties:
      GroupId: {'Fn::GetAtt': [Nodes, GroupId]}
      SourceSecurityGroupId: {'Fn::GetAtt': [Nodes, GroupId]}
      IpProtocol: tcp
      FromPort: 29094
      ToPort: 29094
      Description: Kafka, listener INTERNAL
  NodesPort9095:
    Type: AWS::EC2::SecurityGroupIngress
    Properties:
      GroupId: {'Fn::GetAtt': [Nodes, GroupId]}
      SourceSecurityGroupId: {'Fn::GetAtt': [Nodes, GroupId]}
      IpProtocol: tcp
      FromPort: 9095
      ToPort: 9095
      Description: Kafka controllers
  NodesPort8085:
    Type: AWS::EC2::SecurityGroupIngress
    Properties:
      GroupId: {'Fn::GetAtt': [Nodes, GroupId]}
      SourceSecurityGroupId: {'Fn::GetAtt': [Nodes, GroupId]}
      IpProtocol: tcp
      FromPort: 8085
      ToPort: 8085
      Description: schema-registry, by TLS with a certificate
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
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': secured-kraft, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': secured-kraft, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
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
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': secured-kraft, 'aws:ResourceTag/kafka-broker-id': '2'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': secured-kraft, 'aws:ResourceTag/kafka-broker-id': '2'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
  Broker2Profile:
    Type: AWS::IAM::InstanceProfile
    Properties:
      Roles: [{Ref: Broker2Role}]
  Broker3Role:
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
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': secured-kraft, 'aws:ResourceTag/kafka-broker-id': '3'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': secured-kraft, 'aws:ResourceTag/kafka-broker-id': '3'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
  Broker3Profile:
    Type: AWS::IAM::InstanceProfile
    Properties:
      Roles: [{Ref: Broker3Role}]
  NodesPolicy:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: nodes
      Roles: [{Ref: Broker1Role}, {Ref: Broker2Role}, {Ref: Broker3Role}]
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
          Action: ssm:GetParameter
          Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ssm:${AWS::Region}:${AWS::AccountId}:parameter/kafka-cloud-init/secured-kraft'}
        - Effect: Allow
          Action: kms:Decrypt
          Resource: {'Fn::Sub': 'arn:${AWS::Partition}:kms:${AWS::Region}:${AWS::AccountId}:key/*'}
          Condition:
            StringLike:
              kms:EncryptionContext:PARAMETER_ARN: {'Fn::Sub': 'arn:${AWS::Partition}:ssm:${AWS::Region}:${AWS::AccountId}:parameter/kafka-cloud-init/secured-kraft'}
            ForAnyValue:StringEquals: {'kms:ResourceAliases': alias/kafka-secured-kraft}
        - Effect: Allow
          Action: ssm:GetParameter
          Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ssm:${AWS::Region}:${AWS::AccountId}:parameter/kafka-cloud-init/secured-kraft/board/*'}
        - Effect: Allow
          Action:
          - ssm:UpdateInstanceInformation
          - ssmmessages:CreateControlChannel
          - ssmmessages:CreateDataChannel
          - ssmmessages:OpenControlChannel
          - ssmmessages:OpenDataChannel
          Resource: '*'
  Bundle1:
    Type: 'AWS::SSM::Parameter'
    Properties:
      Name: /kafka-cloud-init/secured-kraft/board/(its hash)-1
      Type: String
      Value: (part of the bundle)
  Bundle2:
    Type: 'AWS::SSM::Parameter'
    Properties:
      Name: /kafka-cloud-init/secured-kraft/board/(its hash)-2
      Type: String
      Value: (part of the bundle)
  Bundle3:
    Type: 'AWS::SSM::Parameter'
    Properties:
      Name: /kafka-cloud-init/secured-kraft/board/(its hash)-3
      Type: String
      Value: (part of the bundle)
  Bundle4:
    Type: 'AWS::SSM::Parameter'
    Properties:
      Name: /kafka-cloud-init/secured-kraft/board/(its hash)-4
      Type: String
      Value: (part of the bundle)
  Bundle5:
    Type: 'AWS::SSM::Parameter'
    Properties:
      Name: /kafka-cloud-init/secured-kraft/board/(its hash)-5
      Type: String
      Value: (part of the bundle)
  Broker1Volume:
    Type: AWS::EC2::Volume
    Condition: MakesBroker1Volume
    DeletionPolicy: RetainExceptOnCreate
    UpdateReplacePolicy: Retain
    Properties:
      AvailabilityZone: eu-west-1a
      VolumeType: gp3
      Size: 100
      Encrypted: true
      Tags:
      - {Key: Name, Value: kafka-1.example.internal}
      - {Key: kafka-cluster, Value: secured-kraft}
      - {Key: kafka-broker-id, Value: '1'}
      - {Key: kafka-requires, Value: 'release:8.3/metadata:kraft-isolated/security:on/quorum:1+2+3'}
  Broker1Template:
    Type: AWS::EC2::LaunchTemplate
    DependsOn:
    - Bundle1
    - Bundle2
    - Bundle3
    - Bundle4
    - Bundle5
    Properties:
      LaunchTemplateName: secured-kraft-broker-1
      LaunchTemplateData:
        ImageId: {'Fn::If': [HasImageId, {Ref: ImageId}, {Ref: Image}]}
        InstanceType: m5.large
        IamInstanceProfile: {Arn: {'Fn::GetAtt': [Broker1Profile, Arn]}}
        MetadataOptions: {HttpEndpoint: enabled, HttpTokens: required, HttpPutResponseHopLimit: 1}
        BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeType: gp3, VolumeSize: 30, Encrypted: true, DeleteOnTermination: true}}]
        TagSpecifications:
        - ResourceType: instance
          Tags:
          - {Key: Name, Value: kafka-1.example.internal}
          - {Key: kafka-cluster, Value: secured-kraft}
          - {Key: kafka-broker-id, Value: '1'}
          - {Key: kafka-volumes, Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}}
          - {Key: kafka-stack, Value: {'Fn::Sub': '${AWS::StackName} Broker1Group'}}
        - ResourceType: volume
          Tags: [{Key: Name, Value: kafka-1.example.internal root}, {Key: kafka-cluster, Value: secured-kraft}]
        UserData:
          Fn::Join:
          - ''
          - - (broker-1/user-data.yaml up to the common end, as gzip)
            - {'Fn::FindInMap': [UserData, OfAllNodes, Gzip]}
            - {'Fn::FindInMap': [UserData, OfAllNodes, Gzip2]}
        SecurityGroupIds: [{'Fn::GetAtt': [Nodes, GroupId]}]
  Broker1Group:
    Type: AWS::AutoScaling::AutoScalingGroup
    DependsOn:
    - NodesPort29094
    - NodesPort9095
    - NodesPort8085
    - NodesPolicy
    Properties:
      AutoScalingGroupName: secured-kraft-broker-1
      MinSize: '1'
      MaxSize: '1'
      DesiredCapacity: '1'
      VPCZoneIdentifier: [{Ref: SubnetEuWest1a}]
      AvailabilityZones: [eu-west-1a]
      LaunchTemplate: {LaunchTemplateId: {Ref: Broker1Template}, Version: {'Fn::GetAtt': [Broker1Template, LatestVersionNumber]}}
      HealthCheckType: EC2
      HealthCheckGracePeriod: 900
      InstanceMaintenancePolicy: {MinHealthyPercentage: 0, MaxHealthyPercentage: 100}
      Tags: [{Key: kafka-cluster, Value: secured-kraft, PropagateAtLaunch: false}]
  Broker2Volume:
    Type: AWS::EC2::Volume
    Condition: MakesBroker2Volume
    DeletionPolicy: RetainExceptOnCreate
    UpdateReplacePolicy: Retain
    Properties:
      AvailabilityZone: eu-west-1b
      VolumeType: gp3
      Size: 100
      Encrypted: true
      Tags:
      - {Key: Name, Value: kafka-2.example.internal}
      - {Key: kafka-cluster, Value: secured-kraft}
      - {Key: kafka-broker-id, Value: '2'}
      - {Key: kafka-requires, Value: 'release:8.3/metadata:kraft-isolated/security:on/quorum:1+2+3'}
  Broker2Template:
    Type: AWS::EC2::LaunchTemplate
    DependsOn:
    - Bundle1
    - Bundle2
    - Bundle3
    - Bundle4
    - Bundle5
    Properties:
      LaunchTemplateName: secured-kraft-broker-2
      LaunchTemplateData:
        ImageId: {'Fn::If': [HasImageId, {Ref: ImageId}, {Ref: Image}]}
        InstanceType: m5.large
        IamInstanceProfile: {Arn: {'Fn::GetAtt': [Broker2Profile, Arn]}}
        MetadataOptions: {HttpEndpoint: enabled, HttpTokens: required, HttpPutResponseHopLimit: 1}
        BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeType: gp3, VolumeSize: 30, Encrypted: true, DeleteOnTermination: true}}]
        TagSpecifications:
        - ResourceType: instance
          Tags:
          - {Key: Name, Value: kafka-2.example.internal}
          - {Key: kafka-cluster, Value: secured-kraft}
          - {Key: kafka-broker-id, Value: '2'}
          - {Key: kafka-volumes, Value: {'Fn::If': [MakesBroker2Volume, {Ref: Broker2Volume}, {Ref: Broker2VolumeId}]}}
          - {Key: kafka-stack, Value: {'Fn::Sub': '${AWS::StackName} Broker2Group'}}
        - ResourceType: volume
          Tags: [{Key: Name, Value: kafka-2.example.internal root}, {Key: kafka-cluster, Value: secured-kraft}]
        UserData:
          Fn::Join:
          - ''
          - - (broker-2/user-data.yaml up to the common end, as gzip)
            - {'Fn::FindInMap': [UserData, OfAllNodes, Gzip]}
            - {'Fn::FindInMap': [UserData, OfAllNodes, Gzip2]}
        SecurityGroupIds: [{'Fn::GetAtt': [Nodes, GroupId]}]
  Broker2Group:
    Type: AWS::AutoScaling::AutoScalingGroup
    DependsOn:
    - NodesPort29094
    - NodesPort9095
    - NodesPort8085
    - NodesPolicy
    Properties:
      AutoScalingGroupName: secured-kraft-broker-2
      MinSize: '1'
      MaxSize: '1'
      DesiredCapacity: '1'
      VPCZoneIdentifier: [{Ref: SubnetEuWest1b}]
      AvailabilityZones: [eu-west-1b]
      LaunchTemplate: {LaunchTemplateId: {Ref: Broker2Template}, Version: {'Fn::GetAtt': [Broker2Template, LatestVersionNumber]}}
      HealthCheckType: EC2
      HealthCheckGracePeriod: 900
      InstanceMaintenancePolicy: {MinHealthyPercentage: 0, MaxHealthyPercentage: 100}
      Tags: [{Key: kafka-cluster, Value: secured-kraft, PropagateAtLaunch: false}]
  Broker3Volume:
    Type: AWS::EC2::Volume
    Condition: MakesBroker3Volume
    DeletionPolicy: RetainExceptOnCreate
    UpdateReplacePolicy: Retain
    Properties:
      AvailabilityZone: eu-west-1c
      VolumeType: gp3
      Size: 100
      Encrypted: true
      Tags:
      - {Key: Name, Value: kafka-3.example.internal}
      - {Key: kafka-cluster, Value: secured-kraft}
      - {Key: kafka-broker-id, Value: '3'}
      - {Key: kafka-requires, Value: 'release:8.3/metadata:kraft-isolated/security:on/quorum:1+2+3'}
  Broker3Template:
    Type: AWS::EC2::LaunchTemplate
    DependsOn:
    - Bundle1
    - Bundle2
    - Bundle3
    - Bundle4
    - Bundle5
    Properties:
      LaunchTemplateName: secured-kraft-broker-3
      LaunchTemplateData:
        ImageId: {'Fn::If': [HasImageId, {Ref: ImageId}, {Ref: Image}]}
        InstanceType: m5.large
        IamInstanceProfile: {Arn: {'Fn::GetAtt': [Broker3Profile, Arn]}}
        MetadataOptions: {HttpEndpoint: enabled, HttpTokens: required, HttpPutResponseHopLimit: 1}
        BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeType: gp3, VolumeSize: 30, Encrypted: true, DeleteOnTermination: true}}]
        TagSpecifications:
        - ResourceType: instance
          Tags:
          - {Key: Name, Value: kafka-3.example.internal}
          - {Key: kafka-cluster, Value: secured-kraft}
          - {Key: kafka-broker-id, Value: '3'}
          - {Key: kafka-volumes, Value: {'Fn::If': [MakesBroker3Volume, {Ref: Broker3Volume}, {Ref: Broker3VolumeId}]}}
          - {Key: kafka-stack, Value: {'Fn::Sub': '${AWS::StackName} Broker3Group'}}
        - ResourceType: volume
          Tags: [{Key: Name, Value: kafka-3.example.internal root}, {Key: kafka-cluster, Value: secured-kraft}]
        UserData:
          Fn::Join:
          - ''
          - - (broker-3/user-data.yaml up to the common end, as gzip)
            - {'Fn::FindInMap': [UserData, OfAllNodes, Gzip]}
            - {'Fn::FindInMap': [UserData, OfAllNodes, Gzip2]}
        SecurityGroupIds: [{'Fn::GetAtt': [Nodes, GroupId]}]
  Broker3Group:
    Type: AWS::AutoScaling::AutoScalingGroup
    DependsOn:
    - NodesPort29094
    - NodesPort9095
    - NodesPort8085
    - NodesPolicy
    Properties:
      AutoScalingGroupName: secured-kraft-broker-3
      MinSize: '1'
      MaxSize: '1'
      DesiredCapacity: '1'
      VPCZoneIdentifier: [{Ref: SubnetEuWest1c}]
      AvailabilityZones: [eu-west-1c]
      LaunchTemplate: {LaunchTemplateId: {Ref: Broker3Template}, Version: {'Fn::GetAtt': [Broker3Template, LatestVersionNumber]}}
      HealthCheckType: EC2
      HealthCheckGracePeriod: 900
      InstanceMaintenancePolicy: {MinHealthyPercentage: 0, MaxHealthyPercentage: 100}
      Tags: [{Key: kafka-cluster, Value: secured-kraft, PropagateAtLaunch: false}]
  AuthorityKey:
    Type: AWS::KMS::Key
    Condition: MakesAuthorityKey
    DeletionPolicy: RetainExceptOnCreate
    UpdateReplacePolicy: Retain
    Properties:
      Description: Authority of the Kafka cluster secured-kraft
      EnableKeyRotation: true
      PendingWindowInDays: 30
      Tags: [{Key: kafka-cluster, Value: secured-kraft}]
      KeyPolicy:
        Version: '2012-10-17'
        Statement:
        - Sid: Administrators
          Effect: Allow
          Principal: {AWS: {'Fn::Sub': 'arn:${AWS::Partition}:iam::${AWS::AccountId}:root'}}
          Action: kms:*
          Resource: '*'
        - Sid: Nodes
          Effect: Allow
          Principal: {AWS: [{'Fn::GetAtt': [Broker1Role, Arn]}, {'Fn::GetAtt': [Broker2Role, Arn]}, {'Fn::GetAtt': [Broker3Role, Arn]}]}
          Action: kms:Decrypt
          Resource: '*'
          Condition:
            StringLike:
              kms:EncryptionContext:PARAMETER_ARN: {'Fn::Sub': 'arn:${AWS::Partition}:ssm:${AWS::Region}:${AWS::AccountId}:parameter/kafka-cloud-init/secured-kraft'}
  AuthorityAlias:
    Type: AWS::KMS::Alias
    Properties:
      AliasName: alias/kafka-secured-kraft
      TargetKeyId: {'Fn::If': [MakesAuthorityKey, {Ref: AuthorityKey}, {Ref: AuthorityKeyId}]}
Outputs:
  BootstrapServers9094:
    Description: Bootstrap servers for clients, listener CLIENT
    Value: kafka-1.example.internal:9094,kafka-2.example.internal:9094,kafka-3.example.internal:9094
  UiUrl:
    Description: URL of the web UI, for administrators only; open it with cluster.sh ui
    Value: https://kafka-1.example.internal:8080
  NextCommand:
    Description: Next command to run, in the directory where you ran render
    Value: ./output/secured-kraft/cluster.sh connect
  VolumeIds:
    Description: Data volumes, in broker order
    Value:
      Fn::Join:
      - ','
      - - {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}
        - {'Fn::If': [MakesBroker2Volume, {Ref: Broker2Volume}, {Ref: Broker2VolumeId}]}
        - {'Fn::If': [MakesBroker3Volume, {Ref: Broker3Volume}, {Ref: Broker3VolumeId}]}
  AutoScalingGroupNames:
    Description: Auto Scaling groups of the brokers
    Value:
      Fn::Join:
      - ','
      - - {Ref: Broker1Group}
        - {Ref: Broker2Group}
        - {Ref: Broker3Group}
  LaunchTemplateNames:
    Description: Launch templates of the brokers
    Value: secured-kraft-broker-1,secured-kraft-broker-2,secured-kraft-broker-3
  ImageId:
    Description: AMI of new instances
    Value: {'Fn::If': [HasImageId, {Ref: ImageId}, {Ref: Image}]}
  SecurityGroupId:
    Description: Security group of the nodes
    Value: {'Fn::GetAtt': [Nodes, GroupId]}
