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
      - {IpProtocol: tcp, FromPort: 9094, ToPort: 9094, CidrIp: {Ref: Clients}, Description: 'Kafka, listener CLIENT'}
      - IpProtocol: tcp
        FromPort: 8085
        ToPort: 8085
        CidrIp: {Ref: Clients}
        Description: schema-registry, by TLS with a certificate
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
      Name: /kafka-cloud-init/secured-kraft/board/af164b0d6d664acc62dd5eed7eead727f6ca95585fe94344fd590eca90d7b51f-1
      Type: String
      Value: H4sIAAAAAAACA7U9a1fbVrbf+RUnilvbxLIxNJmWxGld4ky5IcDFpJ25gXoJSwYFW1IlGUKJ57ff/ThPWSTpzL2z1jRYOs999vtx9PhR7yJOehdBcbXxWPx2FZQiTKNCJGkpZnEp4qRMRXkViWUR5X4YlEFXHKYhtJheRdNreBUX0HAeNQsx/mXobz991hFFCoPQEFGIY5TdjY2iDPJysrieFa22uN8Q4iadLxfRBIaNg7nwGn1PvIR/3r55PZ68HZ68GZ144tMnUebLCFoXd8l0Y7VhvR30onLauw5m14GfwIp6szRfBGUZJ5cbt0FBU01g+VGeL7MyCuW083QK0/GsOC79MWi01pfTxunzqFzmCTS8zKNM+H8UH+EdN/Kqq/32W/EenrXyKAgnV9FH3lR/+5notz0xEFt9cQ57UK/lgtJQ+MNE+OXHvvA/QJ9tT/iH8O+OxwMgDIQfiqZoQu9ZnISTi7vJchm7Wwrj4rqAX/QvbOhifh3D0FPRC6ObXrKcz2EO8e7d/quB17j/9ejg3dvRBH8C9JJoBZPCqUU38TSijb8XjR9hzdviHH9FH+MSxo5notVqtG6nwr8VL168gAXSdACrl7DJ9nNEFYSWELMgBjAW0U2Uq8WJq+AmYoy5yNPrKAecwQV0xauoDKZXhGfTNLsTQRIC5C/StNwVjda8gL0ABJJUHA7fjjrj0cn+8EDw1ACej0F+WbQ9mHYWw3+i6VWqF2ZBLAkW0RrEeFN4JPM4gUki6Hn/avTr/t6oV4S9jzfhyrN2pdGBZgKMo0GASiSUbxbRZtJ/DuhPzWFowgiGK61ArswjjNBzPabucAjn1mTOVjz5SK9AriGEw9tQj0Uf9mtNJreLyxJx6E/LHJDgQqMVHhEgSH9r+zv4eQVAwJ872wblzrYA7T6J6bLEnz3hz8SOO0VRB9IvAqYGIGYv84I7AfB/3FiJ7ZcGhTccMlVTG/yQqCE3yDSbiib0er/l/xD4s/NNJCLiXRPCkAmefXAxX0eNgreAhGaRlZ4sY2wU/r7YfvpDZ3tru13ZOaOgjQyPaLSBwyJo8wj0/jNJeF4DW0n8sAi11/PXUYTprMFzFmKZqP0QES2CO3FRpTmGYVecRFkQ5wJXzPQHjNqrYJZkV0WwyOaVsy6iaZnmMC78vJb/EEelx8SB4AmcnPD9y6gs/qzhqtwX2rbUaD0ARRshGYYAsQGd5EUx6D97A6xhmZSDp/1tAcKkXBYDZFzOcOt9ius4w+HlIn3x7Lt2+8H+eHrUEo/vu60fnonv+z9sAwsqoj/EljDj9AQsAwayRwb+1zYIXr8Sr0HNPbmX/sM7YeDHxURi/AI7aClGv7IUxBvIJJRDR+8OT40EQpa3wHdAEog5ukV7HasU+z/XdIHifFLcFWW0kNMB6qoh9VwWVeK8j5Bs616uyQTk8jiF4CkEqBzcDeRDQW2iEJET2X9XcvXVBoKNgTChfStAXIeAwn6mp4Zn74WPuAakCpLV3jqJMkkwPOM0TYALJqzCFCJNSAblMDNRcVe8TUlkRQtayRT0I+CMT2KzU6WirDaC4nrCNKbopEzTuSjjRZQC/3y6JVhZ4TZ+kMU+CMciTmF638fdFmUeZD7wNnguGj8fHZ2OT0+Gxy4HBFDERVmZiSkyDlEBgP8CxkvRcd/3Gy1rZe0VMsYiAk4/SkSz578Uo5OTo5Ne+FwUve7mWSsOd0ULueX5Zlt0N3tn/V6GMqBIc0QoLW+NpIUJCeyAegJ/CESyTfj7/ueTI9CMJvuvdhnLhLcpzgnR6CCXSRjlwICzeTwNDHIHt8BgXzfPStR4EG96x6A7xiVAahco715yvmA+f/JES0Uao4CJC/irbDWedhAQHeF1vLZsFCcTVCN1m2J5ARBvNUBjfdauaQ7KTuM78ehfoncAPDDKdwWBpdcW6WwG6kKkp4/mRUTt1RQv9IraYh5cXoJSKhuv6L+jw1d6H9hPDtgWWY40LX8CINMZ/Ad2Cv/NFBCkIgW0Pad1edZAcjI1kPz54EBBDpo9noJvToGHW6GcLNMsnn4em7nJFxDYa/zk0XDp3EHYsrwbNJukvvyxjPNoEgKVR/mG1JxAX90CoiWuBn/3HdGHff1SqWKN+/3Dyd7R4elw/3B04vM4oLZGoKrGogGNpfxbieIKtZwmvYuSG3x/PDz9BXgz/uOJ/xr+Opz8cvR2BE/03x7toYmd5WaANfMsk2BaxjdKf2CmNi3nyJjjwueXQm4Mxam9U8VfK2MZPvWKNxKzRZYvkwSOs+tpXv3HMs2Xi8+e0AKEOxpuPrf9wlGBaTfNY9AZfI0SgCkOCwIWgCTKtNk4fC0GIFOYRDxxDwu9BRJrtOAFCkWJ8ard63Q+T2+xJRwrNvWtpmBEPN3a2oJBGH095M859IA1Aj/pw38kJEA+B4I35AGuAsA2jMKMPFxuNgQbiCAXFVkKChH0QwAhANkidc6BsZK00my+BMopBr1lkffoeW8eX/S4eW86j33Zgs+cD/xW3Cy6i+DjZBFkEynit777/unfnjmmrMKQKCFFzfcRDjbqP5K/QD4tshR4ixQUFvprwdcw6xC0dGD+GgcWeiBQ40rUtfeO3h4fjUeT/bfDvwNWI1smlewiAGwCvsPai+yEYhWH3JX79uV6PHdW2TxfyOZaaMvmErprRK7W8vPwzWgwC5CJVvYN9oZZ8uv9A0mHZujJMlPIL/fcf4rL2PL0GMsMbRffzxB1F3FRIEP0gRriqOSHOKQDg9UGPp/Ei+BSK71mQjown9CH/8wjDd6fDGZFeZ4qxJLbAoBloOfitpr3990xKH9Rd4TtVoDDpC1WCI1MmC6zG0n9D/EMpfzJubICORACkJDi90a/QToQjJUmU9fcWQQ5dBk0xqfD09G41+h3sYlmw6hNIX89eXeIzLVig8C7n3a3V3jo0Zw6PGI7mketb4yrLdPl9Mq0U0hzm8dlBLBfLEvLLpOqF+zHj/WBSYoCHkW+o35VR/vJ1s8KEFWToJwUV8syTG8To9sS2AxZAtfmH76EOGnN2D1D1LG3A52r5+BYZ/IssC9JsO0tKYas1UsJJqjVRGqkQO8KHpXHipgWCIvG63cHB9IB9YAcoe486STL02lUFA+LFY3m1E1N7vZ2MCcj4xjtJviLjN5WRjj7IbgJ2hVHSA9H6DWgZQ9V7N5NkBNTJTnVQxnlAebMlHItnXv83LV65ynoNPpEeH27ghEA/3cdE1nDTOqJZg9wBOz48OHtgNsgKI2GXbWAWdKyHaaxER9N50G8gF+8Y31EoV9cxQuS4ZazbkNhi2vQWdsC82cyyyOwvbJgaukA8pBH4zGy7A3eP0wfzyYX8yC5VogC3KUMgG4nZXCpVekCZOK2luo+vEJlDSCRATDK6GNJrDDK70TzFN69P+/+GsyXUVOc0US+D5ZRCWgnvENkIyBH02U+jfw47FBDtDX0xErVEOoJNAPi4a7X0Z3u0mc2GWUMQ9eKkX3Fn2gUo8rKEAPz7DZR5MOPRArAywvldgJWVYjG3sFw/+3o1eTnf7LB99nVAd+wOkg/z4AtaHVybcMl2FlzzgYvnCV6Kx90Dy5BWsABYG854RdhBW1x17XtsjlgxSJKyh6QVjwPLmIwYu58bI/9AFDonkLbUMKrrb3seEjQbJIBFUsAeg3oQLYOQBVek9F1Y1YKZp380xPNxlPU3fTB3JN29py8wiC32BEsZ/LWoWUBCJ/CfJYpPgkYiswmFHXozsCYyfk4E9tyHuze9mq6S+FD0ornsCZ2Nkkg9hr4D25uBzdHyAbHChYfqqkSxHNo8MXd1m7rNi6vgMrMfng2Brs1APVXZAqSK5he+bKP77ObFFqzlxj4lG/jrn1GvuzFz+uBphAzJ09vXqGlidXWEMJtEJcT4O/kLdXr9uy5246ioG1+9wAuIpAskcE+/sNAQi+OSdocFjccmB7wjLsMzGqaYBvAscnR8Ri3xaOB2hmfIDzTx0eHYHkyJMLy
  Bundle2:
    Type: 'AWS::SSM::Parameter'
    Properties:
      Name: /kafka-cloud-init/secured-kraft/board/af164b0d6d664acc62dd5eed7eead727f6ca95585fe94344fd590eca90d7b51f-2
      Type: String
      Value: 3JLAARmXyRJdJRIZ1zxZcni5CpSmxI875HqVa5HLBvIsUnJwyUm6nuSwoBOdpsgryPVEL+W6OyiY0Sd1ByxX3Kb5NXoLyQvSBQtkCfwz74JBOg+WyfSqGv8wqOGyuNWG+bEWQyNuHIX+xd2G5G6SNdewVgTRZ1mrcsD/cfPx9ayyBkuAyhk0P10j7dWG/VM2V75EALrmS/B3wAGkFOZrvbDnbFNYMi5BWOA6pWMcOs6jrjiN8kWcoAZPLnA5oUvCjoyagfBWR0z6D/yUKNsEY1YjHBisLYXyZL928N8d/rfFbNU7JM7wI7KeXeA8xAMA68oU2z5tC6BcjbjbDtpK2qgytj4RyXWUlQMYQfGCvhxixwwhFBJWmOAjkH7RxxaOgAuVprfX1hvrV9jhNjEByQEUoVru1goxIB2o0KBkhF3xGoEIShwBEx3AC+l7BX3t0vWdAnLN8nRBL2/zFFRAWHjBzmKaL0n5mA1laoZOSmrfTHdP80kHpaZK7zfge6TXElXOQ4NlGBBX+NKRxEd+BWjI8zULgmQHQyvTNM/R5HPeohbW9Wz//n8SnRZbGyyCVFyaXPzbMlqEFpXNw52ZANmiRVbacTv1CHZ03+92v3u6MkENFgnVEJgKyLJbCDBPLhu9z7yIJlACoJdcvkaiVbNtBZfV+Pf4z65vdDDyx7h2MRtP7ZUdZbV0szo9ou/91dCqjHcrgHwj+kSvW06cGyyLKBI9MBh7F8uil03jHujI0yAhyuiLmmU7Nt88Aha5bYKfRmN3VQFX7m9XBT5mT3y7bUHTlVB97QgLsiwKQJoAb4MT/mEL43VpEgL97ZfiFuiSJ45ClmK3aEgBo9RcKbgEG4dw11Y1Xa9ucDnwyJj48U10Nxg0K7TbPP/0fkvaGZ5AI2y9sRRv1dZ1Jo2yDlyrpt58gaXtOhNoi2Tv4N34FLM4qg31snVTO6yxufL0VGxGeb/yesCSet+AYTr8ez/sDC21/X+QP5D/pzMk0KJiX+BG9+VBQ4cGTFp5+4o0wnNg4VJxZK0dDdl7uQVa1yEH9ZqNZ6S5h1K1BZ3IC6N5hFky5INp/I0CHK2PN2HwqQiD/o/tRs8K95C3yDYcKoyKeTiojMSt6NdgTeJQMH6ZxH+gI66qdZHIkF1dlVGSqDTqXduK9Xnb4pUSQtk+FilorsTLA2mm1k1yEoeS6ntTCj753pV9ZEriW2jaAdneburtKWO2QEdgWax7kzG8OJBeja7Rt9BIXASgV2/97W/kv2eHGLb2JDum7iiyxqO9k9HpWDNjqVsJ73fyuQ66nupJW2fYKX8wZXP44oVgFwxyKzjLJJr3cqDydNEjOxd4yEtresmRKKBlnqKXAnRRZDqAbcdjT2jlD+Zl5x2GVZpN7cuDny6DQAJlkNzbzt1vepurXhdaIyygDWJSoEPONuAIdzV+tJXXXD7Bvohy00WGaqtcu4VZNtCF20sBoJtEt4x4ixv7kX08sTr36+hu/dDVomJMQ0NFcw7sM82ipCjsoPi9sLz1QVZirgSc6x9imYWokcJGzdM7IYcyA60Q7HfLxaTyxk5S0kj0ang6nLzaPxntnR6d7I8MNk0DMEAaqp1xvCEUdQxGPfnz2vqr/Jj48xSVSWBTaSj+trWlT4yjAeI5aItFMDUoRZI9W+boaWQwJVEUgn4f5WU8ozBkYYGIHUXWu7/ie2U/uOQ6aPWqaEUkPfil2NnaMjKZTnV9OdoOeiT8A4OSdhOp8aIuIvfmEcNVWPxm9M9xbxGEkQ9n4nr6ZXICrQIz7MiQoCCxtiSeiC2KEdAoEUhsYElg4bQISZ58U7TbzKIAJNLdXQFaVcUk18I1nMT6gaDnahqgZxOYTIAhmzin/Jw7iVCqO+LU3ujkdP/1/h6GDjQ+LYJrUFehR4T0dy/bf7O7ubI4C46EC6BhDo7+vn9oBvBo45PGPTZYTQDDAL9VX6DSD0FQdAE1ZzUr+q/h0FqJzhCRTYpeQ/7F9D3NzGAPNJLrZQT3T8RykP+jc5kO1KwFvUT3JLz0Gke/HaImYb38KphZIyiAPd7cBSluLeoBSMIepkE3ixb2pFmc8ClyrKCKgIo/SS4p+8tW/MtJfbQHIfyrOBwMJmIQgE4v+pjF+Z2SK05PWDHQou8DhlEQegCgjToAAFDWruJM76O3KXt6KgtYT6iJ7OX63lYbvHvXarelMLxPotDnjTIsqpCoig1XBTEwdyWGJS/VowdECCyySl/raU20Mcy+ZrBZPFZBRcXcHmZLlWPMZw+11I8p3dt5x3GHhAWqtai/1Md7YGLFd20+5MaZghgdLWhujgc2+UzokYpBYT4j0tc9sJLT4eHeaPJ2dDpEqecbM5Z6PCHXyLoDC2gPR3m8OVixx1RSmFwUaIo27XaY2cA/NKhnXIl7B/ujw1OYfu+X4eH++C1a5ccHw/1D5zTkqLCYjpDOe4Jq2+S96WcqwQRztxLRLHq/42PRw/Ssqh8vmM4L6Az0h2o8Qn7N1Yc6ywY6FQe9fJlYb7qNxgYLADdCevzbK3YtYKcKUjmEIZF3IdGUmqNGlweZaBL+qadNMfrH/imidWg1ZN4xDaw05PxsqwlkHizLqxRUyjtJswoWvd99/N/PIxAhAs+n15GPUIYigJyeMJIme6ktiQzggfmSqIj5WYBZAgL/2RU+5po43bVbC506e0NyZyUprvsGWSCOBH2OR28F1yTI3EH0eALXwXXHlwlouAXmNH1b8RA4I0/T5ZztduoSCItqumKPSjDQp4mxNfqDOa4gVoz2O6XUY7RwV6kK/rKt7RW9LXnSUu6j/nOLSq0qUZAwuowSBlMwv8RuVwsx2gNowbM0K4EtT4CZBQtoNpkugafvHmM9yHoDMAimu6gahtwOlwPbU9nqPDccEvzXmj2PwH6El8BNrgIat1hefBBeb+9wQC5P7MQdMdMEoKtwaSaa3xRnSVNcBEU83UsTTH6C58VgCrsAYM47e8Pd18OD8QgHeFcEl5F5FcaXMSjWY1hhAGgeCZwWuPWb6G4/BLscjiPKB4ADV9IToKHqtoCRyVVz/9PuzgqFFtgbsDPMw7N2+fHp1g9AIbhXtc0wuCukz6eISu0E3Pr4Fww76aMAlHJRGZ4gyCoPYWWUoWtWSFQgwYrkY9AQDBSOsMkNgOUcz+6QhqBJMJ9MrwDUOA+NKCWm3b+SSIy6Mi7JakKC0ugTazJdcn+aAOayB3c2ZhyZRAgUKHPhLukflBRugrKEhtU1EAMKqwFEQdFR2ijr7SZBlispuBrDUoQrFQZS4g+MctenKqsB/zvg3LwhbKAznceARvin9Fb0lcAR1wk7X9iA64tYhttklollvbV5dGL0YJJRsz9TaBZl+FI+ucyDWZAg72WJsIzhTxQLPgsTGhRwDQTmVbQEXU8tiLZ1lRalp4bapBkHlcVDU3ovLUKQTZMxGKOjyfFwPP7t6OTVANPttYyreU8Sr84pQDnJWuRVurlalQa/V9HknBd0eICMfIBYmFFgYAP/EegxIs1T9+iR9Mz625Ya0KfUIeD9iwCI+hKEOXBnW3TS+SmXGRV5keesoyK3fMxtY1SZ5WiIi3pUodkbNEFloVdlmRVqpSSzmb7KfAnaBo/u9gD4fLhmDVQmW1nvaMouIEWGlId6JCz9+OToGDUlUM6KCNg80WCeluk0nQ/G44MNyU260v3RXRQDMMTBFAdy7KJ2gsvolndZNDh+szfub7svcPcYDLUUm570v+mDcHugOEfP1aBRgx3Ykrb/5dEZFtUenx3dAoaLGjJFFyjuEijLUQ215OqGEfP8+E+g3zS/7AYZOuMZ9cFuXSzSpKua0LK7P9+V0TDPg7tXVl8Ugchab9CRrcPPL790mkoVddFv3ckZhCFwuSIqOKfbdjwpqeckhL2XDqfBv8TvmFnfPX/S+LQrzt1ULz3qk0Fn/3i3IV1rnHRf0+bV4dhqZNfIkQpFcN959lR4JNzCKHyjJD5KWE8K9+G8pDhA416P
  Bundle3:
    Type: 'AWS::SSM::Parameter'
    Properties:
      Name: /kafka-cloud-init/secured-kraft/board/af164b0d6d664acc62dd5eed7eead727f6ca95585fe94344fd590eca90d7b51f-3
      Type: String
      Value: /bhDUptxi3RHJAX1U3GQT5ZGOS3620LyTeBnuFdszvolCpooudldxxZhYdDR8en+0eFYS0CLQuUBZHcg4ZIdJLnm8T9Pfzk6bG7EC5oSdZJ5fNERadEB4d0RsCz4D4wxLTuYh7xhG2GAjYDGaIEF83nLMxp1d/NHVKMtu4fegcmCW2150lfQ7mJeSauNU3VfHZ0ODw7a1QmiZLmIcvjRWgRZCykItGTyUk3KdPJqdEJ/d2wRXrTbG4CQeUwDvOfVA7VNr1vey/1fdor//uVpsQ+L2e6InY648L7Z2gk98Y2AqS6ivCO2OuIpPv9HF0Q8tJvDmkOQeG3xRMC/jKeybUhJus705xvMDweiMvU+Trr18fVo9Ar/TwvAseViafwLz+t+SGPzcEOxCRgvLdDXHedp8t5bxwLvHN5OAV1a3rKc+f1n/gVKODi1blGGyDAvlrNZlHfJx97iRT5RZ94F5bHf0pPhSt7Gl1flnRhmV3kaQhdQYQT1andBxQVO3AJIMwYp+yCPQN8O3JoNfCFkpI1SnA210yvbWhJrLgFBQ/rxzA+XkeEGxSSMAPMw14YmbuB/KZCB+kucyKApTwvSkhK8qZHYfvltn6M9tJjGPf276zfuufXjx5uNJnC+1cp29vM7275ndvsNuStpiMdGs9gVK8vLJKHiUyur4Ix/U8TdQE9u1dX9UKGHd6hLywodnR1KYHE93zSOEtTYd4Cm3F0xmUezss0WEwyFZY61ruM1t7HvuI1FT3z/7LutrXZbV3jf4/C7PrDJFWx75ylgio55AmXtbCG85QZeDGhNTlDc9QfILWIcShUL6SqTT6K+FMxKJ5HdnXwSqtKTDnyiXzALHTSLC5GBZpSliFMXYODgIjEJLSDdTY7Z9dyKHUzm5/pPNbgVq7NP1TlOdNHAQ/Tw0vUDUv7VRS1wrbo5ZUvblUpSacfo2Sfbz/Nm+PrNcHKwPz4dHcIZjEd77072T/85Aa3i9GjvCBPAj1krJo9JB7XIdlXU6mkfDcQm6F9VOesQmsxOUH2AqtSf6Hhm1JSbRd+VetlFGdc1jTudVfcvK20WUZJ/mqqaZNA+TWbx5ZeqzXw/wJg//Iu2d3nnow4pgVuYp7L43MpXVIF8EPlyKnbF80ZR/ruO1BqPul3kKo8zj1ChgNNE/0wFUbvi9EoqBQADknFlukiBkdx2Tbqm7XmvMB+uQyP+0tIOHDSj77/g2edIFRfKosxfj0/5C9TMhb+z1SZv32qj7VaiwswpgN5wt68cb3st9IVXCiiGVhumYmKMKFYVUardV0VUqNtAE5lbfgPIJStwTrj+YbXSNTlj7BiFwxKfwYRcnuMEX9xNmEQkzmfA/tWihToKU7kJtFAVQyHPhBwCWTTnt74YSDDggrDCbnslLD6PD9djhNpFUeeeMDkYqBdD+5r8CxQqOPRnZAaXenFC50PxRjxexpCoiojnlUy2OgnniKX+Sryo3DZi6v5MoUzTlQhUM0sOJCovXya7oliGqcX+13m+JkGGUlFPhDVJK7YLSjaWle3oh7XCwe5IbXGaEiO4o9xfuUKzHjWWvS5DhV+1ChCMsnkXJyuiSNxePTSdVuS0DagEd31s/OsOl07VSDgPJNz7vv/DeXez99kTxGJlMF0x+ROI/1saq5fpOGatJ4/QEvF3p/905xnWlvpkjjqLrL+twODU3lAiTqHy5gJxFwVgLwQzFDS3V/H0SpwejOmMC4ldTo42gR9FSwWiQuexTSgXeSIjN2CGol0fIK+77/vK/NMxGVlbgkl/MieuKBbiEisa0cMesfzD1YKuNc3vMqri9ZXQG74DNZ91iOHJ8O2IMt9UBtuxGoGT7iqJdTJLgcWciU9QTYEElllC3UQqboGNdVJtns4jq6w5ixOHfZCPzDozK+oZPVju8UCg1xC001smT6CTwKnKcnVZRgoU2suEm6oA0AOuZJCFl1HOLFp79NHEpOW0u548Qsrf1YeOriEH989duNfBVVyl8xAz4BHTYFElXuZFBLXMAf1KfKayQHHpdgXC/gyLDOjSgmAa6YNMOU0GNLdQBAmlQRdJkBVXaamLEygFn42kKvuwd2DPdoRFDrdxEanRab4sj27idFmoYmdM4qfnGh2lusNwV/iB8VEHVC+MK4Zz5Kj84EWrrqWsjEG3DplY8tarPqODij4mTWiKUDXOnfCysM5Txjxe1KNAtrygqBkxHp5PapqFjim9sH3e4/2/Hw5P352MWKmvBB8xihU9+w6W1hY1F4PUMGZrH8x1YRIdHa26dXrfniW9y6b2OAF3ChYy/0aOR0TQfIMHPWbt+1487JaUvl8apzvG/x7gYG/TcDmPVFE4UNzqOU6K6YUYiHdlSrUeFOTmFMXYnU+XwfjpbAZqOnN7esJKpUyb1zelVdPonYtyxkfvTvZG9n0xpnYYVwUnZ69MLZRrAdX1cJjo0dLTtq18B52t7anbbFT9pgmzPxL2RFU/gPLRxjIBTtkFa8Dp0h1DMqeocmONXVSrK66xPqCymvU8xgeWVi1FxaQGXTtvSmTcWmjrsZOfqFKrx6MTLHgb97hhzyRvAG9PqCSOUwutqnxz94C2H4XQpQ9SFis+ro+ILx1cOyKdxlP3StWi1wPVqreQkzoglXbooNm0LmLBX7LwjXwHBHBSBMWzLc7Ok2MxunFpBI/klqM/MojJAi2LonzCBjmIorW7w7CsCtfLPigl5eYyRiGnWMv2gHXtbKmUBnOdjFW5ZdCBSxx2JDp+uYdJBHLBd7++GwSGC4qV3DUmEagjJ6HhdtTcxVNZN3hvGpwrFgiBoXc8Gp2Mv/lGbGISECdx2s+IudgTy/HU2fKVSzhlIezbmvQFbwauOsXHLKCOAl0q6fd6nZ4wRAEqc4KGraIK5FqVLHDLEsyCAo3MIhQdeW0VrVROq/0ogwbtWNgX6wya6n4AlP6+jywInWZhhGm2p+xcAW0zZYtUVW821c0Yh0eTg9HwFQ6k7lRq+f1PdAtJc6OKHQ4gEK1R1xh4GCvqnG+eXRjfzdkFJQ4ZerJPYM3r6N5BpwtO6Rzo10TfJ+X1TuSfYLipJfQegbjqNfRmPu0Xuf06Q7Z/f3A0PvVXdmGcKS+F+W12qpDAnfyLeNBS93hRUIvjxQYG1g2IxyD8S7ORszdn4yfGWSj1AvIPLI3f0Er0N85fipFJLHsQwSjVWu0pQO7iqmtrMDagdGAnNJ1YNaCSWbneBc6BCDmU/hBBT349AjV5LM+EFWk5GsG1cY8DYOTAkPrKzrJS1kpHvDocC1RB8pCyrDDa1rUXuS5JsXQ3GjRlYSIodSF6kgZN8jRZpb9yx92mZE8OzqwzbODTit876gJNZophcfWy+tCygGwORtfHkEl0IxD6VBxkMerBv4Q5JXwJGC1BLU+47XqU1Qa5gIlWgIkIqiITQAkMoCv2cXHolZinRbluQkRz4Gs+33NW6LVbxb9WRWmDti3r1sgwjfJA1lVrZEv1FRKqEFs0eKk6K86Z0zlEBMygsal9yRZ8JApKZztBcCA23z8CXnUmzvHaO0X0kqawief4n9fqy4nQ02R+5+JGBwMacdj1HjhKO4ngazmi1JoM/ahDlfcbEP8K3TsOTFkvvqCSanKyLdCiY+oA6DKCx2XlqDsYtGeqolJnOkxp/cpbSM166USApKdwKNoU54orHJ0lvCXy12u1rSJt2p7K93VFAR4dl3ZjkOT06Hh/b0JHB/hevfiY2xk2j2X29//97ujk3Vt/a9VuK/6nZnLW5MpUOwZk8rWanK9ec0tOb6I2qkf3t3pbNf8DS+DSXD9VmYAzULGun1Lctt1EPL5kr/ZGuXC5yLDmBxBI1WnqdYQRxqxzrryM1NifrJK1dCSar0dk304+MYw/mUXth94u3z5pCSVMZbZRQN2BtEwmVnSIKdanluztUn9yBEh2pvjQnC8u9F1VVFp7rIeozutyeCBH6vKMXdWyyxe6GTbQRx7ARXg49CYx1VZl2Sao9dlw
  Bundle4:
    Type: 'AWS::SSM::Parameter'
    Properties:
      Name: /kafka-cloud-init/secured-kraft/board/af164b0d6d664acc62dd5eed7eead727f6ca95585fe94344fd590eca90d7b51f-4
      Type: String
      Value: VRjNguW8dNQYvmZTj0+3a64XULK+gKwPb9qeR3TNAXky3RW4NW3s09BXt6HK/8MWqtbyNiiwuKxwrOHED9y410W/N8cIlH9X9mhLt44e96Hr4oyWe6+VVKmPk8JbE0oFeNv6t67TpIS8oro5vsVNvV3LzK681rs3TlB5DVzjfrz3y+jtkFUIxQLXZTz5O51B9UWOkj/LAX3GVtGQ42LdjEHcPjbkcCWh5TLrZilIu7sBKuvBtCTUVkMiPLRm+PE1QtNerZaCKnekppoVcD6+AdVTp5fY7laqVagUtlbKWTyr1pVEivTH6ynXil/t0gg7sK16TPB6U6mW1nvz68NvutBNqE2BgJC3T8pq3ueSjKjYgqcgM1Ow869YLlRy8FT0/Z3t9hrpNeTQVAYl/5bSWaUM8l0HGp5qK8pd+OmT1dYewZlGNbHLrRyQmqg6udXUMdosw/KYqtfyjF7yH1zBZD4QgN80IJWT3SWqhamc1X30zUKGx2B+zMN4tlF1cXV1xdH63igjSD8x6TQyrUiSGR0iMIX1ImZcCg1va2FfREHhDFzjgaK92uhkO/tUCffvKudrwkXeg2raupsUOuG6CFaCjNe4Osjnfcd6WabMo7aaprt5fLL/6/B0hCnVblnNffbc/vnHqjIdTmHoU93bU0H0ft1xqkIw+cS+F/qGJTB1xKi45+EFB3RKOuFJX04j78vRl2gS0q3lpNWX61dY2JdxgasLTWUcVz/LoJPCRxWLUaX63/6b3ErmsjKbANG1lsxq5YG/pDQ8vZBppn9bxeyKl9hJb0E1XYXNZKVPqOIIz7mvXu6wUjr0+aqQauBkLUTbZkyplJrUR3qf9r//zgR6zeUMmsK1kGUJZPMWH9NVZESZzaDpHD8xgvwC7Qv86XhCg5AjtvKMgiyb3+kYLqkaGOKpZlAGnGEG+hGYp/Ly1Wp9Hne02LW8J/UzhXfmwkGaov6CDHpl3XlGv/WdhmpVdKdUgaVjy5CL2FCj5jX56hJI0Cb4+wVi/G5vbzQe6wwqvOxjqe6i+9L1kD6vScWm7+kX63U+mhlYheVbF0/qNo83BeXhfNu3c0FQ8dbABQ35V0wZoPXTTbushOsGaOg19SePgG8UZVNZ6zLWqtpqe5sxR56HzVb0XcFUjINxe1WPg7dp431WbZXSiT8YHVW5jK9FoWxkS0e60Qlv3jW1NVLyyBuNJ9ZYVFqjVUunwVoqbyV1l8VhNXeQ3g6MeEXgqIfrKb6VxEKTq7uWkf9ZEiT6M0kRdqDGNHQqrOvfPjS+TbzrdGufUCXbM0GaDaPB+rCVUW+vkLntvx4P9JWL2FtDl+fA1pjmGuMtcC8qJoctBbRuxjFR7oDXJ4eyBt5s2b5pikBjQ0MBQLF8XgZmJtGQyo/7QsXMzRm0Kxt8VJe9ogVunYWU61vdCs73MDBwLybLL5d06ZG80vy+/5hUrJVhXCz7BiwZbJRbBBlJFb+0hnmhQuwjVJZEy/ffB/6f/vmTtvixd5ac9Snqzb4dYX0+qNs2jhBmoLTHL2Wgyn36mPpI4cp7vZT3P52vHCtFBdywUqtwNEmH0xOc7LdULXkVJJfRmuWwlq5ljsd2xNuHJpN6KTng9x5+XCLFzBV1s12WpwjUjrhY0t1w0WyGtvgS8HPOuSNLTOWquG+ZKSlweLui11R+sbUVKTlXR64P2SgSQyXa0Wc9GFHrRzGYqTxLFqWYcvvqouqr+cd7J8O3Pn70Dj9JZC8Q8/tqK/KtoiW5CdHkKv7mQx3YWNIbcz6RgrWCvv5IirwOQKrBK/nQ980XU+h7XZg5evha/AveaZma4R13ObvJeuJHvBfL96jZLijYKloMYqIV4zfhnosYs1EPX8MfT56o76XIFh+gRSyeiP5z8UG1+mC3kl9WiWkJWGRGsrlHYvkD3Ub2e0s//qTX2O6pj5rQhVy0wFj98YH3Zr5cormUy1Ukt4d/qBrhr9E0eU4sBt2uY3DUiFJjmoUY7h3wrZRUhMkSWAf4LetUk2nVArX74Wfk7GZ/bSnUxYQMGCVw2xhPSjP2JMnLceGpp9kBZ2h2N0nO4wFM4wxA2TxrdTfP2k3KyuxuOsQw6G6SCSTw20EqMGltBQdfsZOiRjKvNgwjlKfHxPKanTD2Ihp9WkDdHIrY3ZVVMqYqAHAM4ZEiLIWCp1iKaqgJgeK8AoC0Oyyv+E9JVvrlWRsAA4h0dgDiZiTOtokz1tCggBY7PT0PYGRSBORiBtPJ/embZi3tjlcfbtKvHpwI+AredNdTTa+sjxT1NKCdXWvaHLTeD/3/AQk6+ZH/gj1bb2EPS9jn8my707NAZgZlIGEBs/zTGpnhh9esFpgL6IKQIPjd2cjChLO+0E+pJJqAqwcUNjgFy/7zJ7Llpt7933Ub0AZ6mWEnRj9c1wXzaIa3RDNds8pXq+3ZNqTEV1bhqnoe8IYgDB9SCx3d2ggGZ8SHSKtSNitX/mQAiobW/SwN3aiASvmrS1bW4UE5nBMhrPrGdxv3stnj5+RrtqGiyM9syknhrBXpFXpmuP2fqZLyIANbkVR3Pv47aiHGPL+sC8oDWtcHrShExeFY71N14MB3S1AyuXjINarPjaLOxDotqw9vtb2IpM6JkZ0wvonDZTCf33XFOKIITNGjjM+ou+AwrvGU2UEH31ymUHv9zTLhawvIUSXIo7WeG6CUS6384l0JMj+vohTTVBtVby0/xXif037tfhENgopP0PLf60tqMPnAxy979p+1K/eSfNGNrVnF/YO+zkfs62ya28nULZiW/x/jE3/hHkvpu3O1C/uTYn+t+M76gpgd0OS4kPZKWNLdDeL0PZOk/HvPld4a4HhFbZUA/5PiQIVKbmkgXipkFQNSRJuxtSjDODHWq7WZ//8F0f29kYr4OQAy99DylTJrnm3mgap8G2y6i3m0KNxv8NHiv/LbT1b6baOSuqs0TZoWLziRiYNy3b6vFtmueteph+2CWs9EU5N4NZZyve9cl4476cP8pS4KkyaoJqjnuqhcgYiui6MVttYKy9veZyvLJRDVSA+IR1qJaaS/IqbXpojFSq5mYrHyV6pH6GRH9z3r84PU4osJhhVo2/X68ptRtmSS7lIVHqh+WUqyGeuLVYMGYFVvhmLP/sTRQH2dFT8tDy+7YpTMQWRG1iX6dLc+pZJL50S4nCLFIPtlApEfle3J+yVhCezXS9OF+YKa+y2mSq3ax1kxuczT21mx/rnXuq81YXv6scAkk6loZsDq5gBd4RfNuiEkaptRHM2Dz58+ciWjveoZVxIqtxEmJi2ioMAyEvrKgSlhEC8H4nunUJK+54Wp6bzq09HJW5OMrzWPSqs3+wcHD9J3ZQXZNLK+EoxX1H7/tPJh+DlVgYN8mGN1qelaxH9GVs+e2N5qt99qsSkP0lxHw93UF/ZmeOOgKlUbyMDitvnOeSL66kLBqdjyf5C6pwF+RbNfxOXgh+/t+IuFuQ4TlG2fKYh8FhwDbk75YS6Y66hRRhr+za+8rX04bO1Knm33Sp51uv7MV9f4y5Ci5utkTl4CWSOVHVjlIPSlNr9QkWATQHe/Qe4Qw7/Pt2a6UOejXp69trrtYsTS2q71qWpAHUFH1/XcTalK4vr91H68z2ySqfuBMpx1Yu8hjeFXze1v4zLaIHfFD+35M8vLzLjsvNIfzVj7oOQDX7M1Srh7IcLajNW4uXUndwBD2okUsDTru5m1+PcQfJ1wh5b4dgaGSrlzi0rJ6TOoUc9IHR/0SaLiDBN1B4R0FPGHtVdebajPMgc/uZ+t2dQPlGqofm/6IGiWmf1AJtDqJ7OIKgXNA0BPP4yxqETGBFVP+elbM5Sd5Oh+ttlaT5HOSaks8IYmM4mbU1mZS3VT8retYNq4Pz45evVuD4iQb7DyG/xmVRlA+asY4ttWeFOO1Gw61wWqD3XRSxm1prT1xiamqPt+yxzmJ3O74Se1wu6mr06D3KNOrLLAO/Z95oz9XVoS6LtyMvd71tCCbeInor+y
  Bundle5:
    Type: 'AWS::SSM::Parameter'
    Properties:
      Name: /kafka-cloud-init/secured-kraft/board/af164b0d6d664acc62dd5eed7eead727f6ca95585fe94344fd590eca90d7b51f-5
      Type: String
      Value: AsPpXJW61GOOEyDuuyijgWGV4JhMxx4m+VF6tA9/ruoPQp3fV42hGndXXzrVrxhMA7gy2BoCfcVYQbiIEzWQDGZvyM8bTC6WSahrpKQ1vr3tJhm24C9iOs26qEqz7TkXPjXJHcAJMxuUHJzeWq7Fd/B2d+9wUL3F0XYvDlGIySRNnSDqM1FXr3/8zBT6yk177FfSnt7T5qR5d0L+KTnx5r87sl7pfzLC5xasKvEeGJ1B74yxpxJf/xIczIPf8FK0L0OmZmY51BcAUtNRT+m45+OQBgmj5O4rxhiiK6BugzJv++EtKqz7+rmcjVZxFG/briceoMX/BRt5tkU1jAAA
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
