AWSTemplateFormatVersion: '2010-09-09'
Description: Kafka cluster route53, Confluent Platform 8.3.0
Metadata:
  cfn-lint:
    config:
      ignore_checks:
      - W3010
  Nodes:
    About: 'For reference only. The launch templates hold the user-data as gzip, because EC2 limits it to 16,384 bytes. The full text is in broker-1/user-data.yaml. To read the deployed copy: aws ec2 describe-launch-template-versions --region ap-northeast-2 --launch-template-name route53-broker-1 --versions "\$Latest" --query "LaunchTemplateVersions[].LaunchTemplateData.UserData" --output text | base64 --decode | gunzip'
    Steps:
      packages: (its comment)
      claim: (its comment)
      disk: (its comment)
      mount: (its comment)
      directories: (its comment)
      secrets: (its comment)
      route53: Points the broker's host name at this instance in Route 53.
      start: (its comment)
      verify: (its comment)
      signal: (its comment)
      services: (its comment)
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
            Action: ['ec2:DescribeTags', 'ec2:DescribeVolumes']
            Resource: '*'
            Condition: {StringEquals: {'aws:RequestedRegion': {'Fn::Sub': '${AWS::Region}'}}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:volume/*'}
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': route53, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': route53, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - Effect: Allow
            Action: cloudformation:SignalResource
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:cloudformation:${AWS::Region}:${AWS::AccountId}:stack/${AWS::StackName}/*'}
          - Effect: Allow
            Action: route53:ChangeResourceRecordSets
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:route53:::hostedzone/Z0123456789ABC'}
            Condition:
              ForAllValues:StringEquals:
                route53:ChangeResourceRecordSetsNormalizedRecordNames: [kafka-1.example]
                route53:ChangeResourceRecordSetsRecordTypes: [A]
                route53:ChangeResourceRecordSetsActions: [UPSERT]
              'Null':
                route53:ChangeResourceRecordSetsNormalizedRecordNames: 'false'
                route53:ChangeResourceRecordSetsRecordTypes: 'false'
                route53:ChangeResourceRecordSetsActions: 'false'
          - Effect: Allow
            Action: ['autoscaling:CompleteLifecycleAction', 'autoscaling:RecordLifecycleActionHeartbeat']
            Resource:
              Fn::Sub: arn:${AWS::Partition}:autoscaling:${AWS::Region}:${AWS::AccountId}:autoScalingGroup:*:autoScalingGroupName/route53-broker-1
          - Effect: Allow
            Action:
            - ssm:UpdateInstanceInformation
            - ssmmessages:CreateControlChannel
            - ssmmessages:CreateDataChannel
            - ssmmessages:OpenControlChannel
            - ssmmessages:OpenDataChannel
            Resource: '*'
  Broker1Profile:
    Type: AWS::IAM::InstanceProfile
    Properties:
      Roles: [{Ref: Broker1Role}]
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
      - {Key: kafka-cluster, Value: route53}
      - {Key: kafka-broker-id, Value: '1'}
      - {Key: kafka-requires, Value: 'release:8.3/metadata:kraft-combined/security:off/quorum:1'}
  Broker1Template:
    Type: AWS::EC2::LaunchTemplate
    Properties:
      LaunchTemplateName: route53-broker-1
      LaunchTemplateData:
        ImageId: {'Fn::If': [HasImageId, {Ref: ImageId}, {Ref: Image}]}
        InstanceType: m5.large
        IamInstanceProfile: {Arn: {'Fn::GetAtt': [Broker1Profile, Arn]}}
        MetadataOptions: {HttpEndpoint: enabled, HttpTokens: required, HttpPutResponseHopLimit: 1}
        BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeType: gp3, VolumeSize: 30, Encrypted: true, DeleteOnTermination: true}}]
        SecurityGroupIds: [sg-01234567]
        TagSpecifications:
        - ResourceType: instance
          Tags:
          - {Key: Name, Value: kafka-1.example}
          - {Key: kafka-cluster, Value: route53}
          - {Key: kafka-broker-id, Value: '1'}
          - {Key: kafka-volumes, Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}}
          - {Key: kafka-stack, Value: {'Fn::Sub': '${AWS::StackName} Broker1Group'}}
        - {ResourceType: volume, Tags: [{Key: Name, Value: kafka-1.example root}, {Key: kafka-cluster, Value: route53}]}
        UserData: H4sIAAAAAAACA6w7bXvaxrLf8ys2CqeY1EIIv5OQlmC54QSDL+C0Obk+ipAWUC0kKgnbxPF/vzO7K2klYcd9etvnSdDu7OzsvM/s5pXtBWtHtQN/5s5fvCLX1uzaUvmg67txi0zD4JqGRCfBjITBOqYHe7sCTK/TO2u58ugu8ay1by9IQ2/sHc4sHTD1fBIvKDG6TQLYowChVlYUU7KOaKg6VmzV59/qUyuih/u7DHb+zV2RWRAuca944UZk5nqUuBxTZC0pcdyQ2nEQbnaJ5Tskoh58EuUSUBJESRZWRCwvpJazIVNKfcI3INS3A4c6Sh1IG9G/1oAHAH1C79wodv05X30TeGvY5daNF2zP2JpHKU/WQHzYFjwQo5w7quu0dRkxru11zoFhQD8cxvWj2PJtSlZhwM7EVwtcCRa9XsQxQgACuy0C2Nwh3wKfkv809Obe/sHh0fFJ530X10wA0dSj0SII8CwtEq2dQOzhw7EJ7B6voxe3oRtTEwmIWi9UEEe8aBGNxraWwWpOYCMxdrBcBRGtb5beC4IijKkP6vAdPgjwPbxxbcRC2H/8AMkXIe7SmtMWrpp5a1jn+rZmr1S2S+u4vldvpKCI2XJ9Gpo+CDjRt3Tap/FtEF5HLXLv0Jm19oCGe8tzQaow9qWgiFcPD+lK6t+4YeAvkex0kJCPnbOPHXMwPDXM3mmL6KWpi9Gwa4zH5mjYN8YJPbtIJkjTk0gjpNu/HE+MEUP0sbEY/Gd029/vhpPDrnEXnpp2Y17C3h0OJoC5D6v+53I4ujw3Pw0BBWyk/1o4TOukcbL3FIJ+D3YfwI9B5xxJzaZKq96Phh8BcNTpfmwRawWSDkG/wBzVpiUBvyJdzwWGRWik5KLf6Q0mxh+TeglfsjXsmkK1NK1RZ/+3mkB6czedMT8Mx/I0m82ohZntZ+2cfjJGk97YOH1swyLLHtnYC2zLQxtiWz96GnNsdC9HvclnVILJsDvsm+edC3nH9Fdxj2xCOlc6WD7Z5WRodkdGZ2KYk+FFrzs2jUHnfd9okerM8iJaLS05Nc46l/2JOTIu+r1uZ9IbDsyzTncyHG3T4vPewOwNxp8H3WTBeBvY8OxsbEzGnIZnop6MOoMxzCLUeIIn6A9/+0drGbHjrQvGHzojA5R+ODrtDTqAVSz7OwQ/jeOJzX8bDS8vgI29Sa/Th83ed/qdQdcAUfQ7n81z4GijrEtwnjPwCx9MFP3oEywE4xx3fjO2CuCD0bkwhxcTmFT/WEZ6o7m/xF93ya8/Wj8bd2489IfreDg7p0sIfkYYBpkfWoEtoy+sMuXnJlDdJVW9ecTsTWdKz/6oXqWreKiLMteoEg1joDAp/NnSbqxQ89wpH2PTKTiEqNgKwRuvfQgnkRrFwWpFnXQev815aNnUXNHQDZwWOVyms2vPXbpI9b3PAiKwpoH/Je47shd0CQGSziE8h5sfRpYi/NMxpgCdwjl0RX0nMgMf2Mkd/9WP4sm4+8E474By/AZOZPSZeQPmkB/fpryI6cIYNNMw3w+HExgDrRiD9pQcnoi0zYIfK1GRU6u7A735N3XpuHGst/APSWWeFjnOqpDf3G2elweouOAHgspw/iMZcVMbGeOJLJ5C7NgOv0Ucj4hAWlSUxuWo3yKLOF6BAEuaCjwuYuGU5kXYPDj8+yJsIvrms0XIObJ2SwKcL+yw7gboB6ZWrKVwN3r94AnxJXD/D8ITqdbYbAjpidz5KcBUds8TnbSSCzCR33NlB0H9gzn5fAHUQRSAsHI2HJ3LRnox6g1+y5KMy7HI3SAlc5au/yPQi854/DsEsRap3HOSL3vp4IO0+t+dT51/qjoNPF3jGarzWB2Bf9RBpuXqQTC6XRUy5LmOSFF7p+2qLkYS+bWrWQLHwxubByQX43Z1ZdnXoKURsT3LXUKJGF2TZbD247RadGEyonZIIbFN6jd2GHIDoWm2IZE79y0vLWuI586ovbE9qkJJdU1A7PY1rOPbAmMh34C4LvYXi/NAp8anXtdoVzWH3miRM+Ojn4b9y3PDvLzEUx5Y1D7ct6CI3Duaqsf2yUy1j+191bIaB83GDMo7SzDifHg5mCAuCMB85AwymPcmpwRIEKVRtOsHVuwuKfw9s1xP0Pv7AJmNAbaFfwgCOxPIKXsjA7OmngFIssAv2GtAgjqBiZKu8fnu8PxiODbMs14fD/rDMjK/qncOKRFQzsA0AaZOXb9106zvN+p7v0YLCzS3RfdOHOu42Ti07f1j+5A27ZMTm+4d6Sd7B5TOTpwjOpsdOdPDRsM6OdmbOXsHRw49nh4dHDZ1mnBeaBd6ApALHIq7Aj4JaeRw3AM+fG5X0dQjsPW5Gy/W0zoQphXDl+V5quurUIunRzrvgXwOdbvRPDqg0/2G7swaVLeo5UyBzn1dn06b+1PdOj5ozARFCe9hzxxOZNly7bvxhsOhg0iEkwYrPoXB7IkpKJv+MxzA4nzHgAOw3DY1wbQFUc3bc7SJYrp0xN+SfOvCVsrW/eUSaOduozPDjgkXsbSAkN8tqDHbGTZ1GgRxDuLLmH9wRCNwu67P0KELa29oxMaNO2qPwQ+1VW0dhVoE6qPl2h6Qg6ZBiS+ZgHnAmXHVmNptvZE43i89bNJ43lVKIXXeb9pLsCtXxZ5VHTzGnMbPZFDxSD/i0lbWEnIBXmo4e2w2zyXODVjQ3s4NaeFjDB1xJ98OfBUdyDrk4IDVd6zQgcixWsftP4N1CC7vZ9HY45tn0fsMEnqQCLJHiulP8i2vI3VH1jQ0vycZmLTMztHpR2dB2M5KlUc4dBHS7UxiXtzkxVGeYuGpHAsCp1//Mwr8MlH3iufeUJbZBiFVWiQO13SXKF4wV50QpkIYU1gwU2B46q7wWz85ruvHWKlpzUMcF+5ctRwnxFC7CgIvAsgv9wq2M/Nrmsda8wBXRe43nGoePVw9PENJwyBY/jMr/lvad2vF9iJh7HNt14rNaLGOneDWf9p4E721vFtrEz1HZ1MGbdkc1kPNunSjyAXoFqk2jg4OqmUmvXqp4UKQyYJ/k9Ha551blhtg6zdJg4gVE+YSRAM1JipdB2TlrihaGhutP5VEbZuO1ivM2eqwvyBggp3ymK4i8hUToa+75CvLhfCHlA59Ze3zr0nO8pWEa9Zlj8ACIPzAZEQslDsOuiE3i4jTvrSueRPZ5Pq0UyP3IktcXs+i+t0sIuqMqH2SZRREXZL12nXaSkXKgRSiVHSFrX3gBwCNN+PAnIE0pxJeZjGQlfm0rbDkScZCKiw/IrhvJZcYkQZpKgLFPKQrov51dwZ7IiKFM5PtRL5/h/R25WGzgg8IGJk0EJkJekhDiS57ASNEHQE8y7LKB+L+BFhsIl/dWFocc2UmB0sCyQaZATkLoJCoKpRJ8YLogCzLTBA1TzQU8tNPbEUiPVx0Zky6H7BmPJV3f0XAGy6tmOukfMXhzghgcCPI5iG2OUIrQXFMVJsS63FQDODPdmVn5vqOOd2YKNWamAKkX4j6DShFIIVcvcF9s7qGMwPnIhOvaKypVHYX8GIFWUPBoHUQxQ9SykEz49gCXA6xQOI8067DSde+A6XRDmTc4JQYgoh8J3cQtaOakpW0kcnPnJKZbsK+ySLwQPsDoJzfKdVJh+3Hr6RE3hgl5EgkZHvMGNfZSZNdxByF0gJ8YWSiqZguuJMwXK/ijJoCyx7HNEvK6nCJ5qZUzj+ejU2oWiHPTWCijW/n9aHjC4kT4/0YiyLwB4ylnke+0TCIdgkMhOAAgiXKk/p2uEH6uIakzCtpiI1eJjEL/A2yRBmbEctKI2YZIA4PSmcTMZh8cxTRrU1UTxJ2ReeamehIHfz7ygI3BKQ5lMnCjVN2f4EFbEeFtMHir/IHDhyyCl280qC4TpwYpIZXaWjk6KSP1ekmhhgVhE4Em/HTJ/QtrBsKbpzNIrBgEzpQGD3mq3CiM+72enhdaUGVecsZVjpuiXHAeZOhbFf/+4U0rl5XqmwLE/G2q6Rxrx8+VIFi23WTsZ0vDfXoql67P35ILgrgnCoIV70hanx3TNTbA70JrEVJq4ZPFK2SbqQ5b4hWSff4vlPJkCNKbZVzYZIKSsSzeMu0OPN5LAJy5iE/oSK3fDglVNCeew2mwuvsGLLK5EbpFsMfhAtLRlIMMPLcGqzbcpaQWLnzORioqoJfjj0KP9Dg1SWmGe2iF35FeG5YdIOS22NRMufa0VdJVCTEIdwqAI1Ct6vw2MN8CIjzmqMx2bxYIIe0H+LgfYtk5EXqsTi5HDtINLUUyxd+Cv0D2EwCAMkGx1Enlz5HmlpMypN8yOv3BthW42OcU5DqhBuUP/viaDjZoORoPyFFpnNbuKaYdSAgZBhzF1siyD3O4txWEpchXFApENdxKbnC89krOUAXQBLW3l6jwjPC2ikbq5Umednmo1UZyTsZjU9vE5cMUZx7p3ePQKRuFER3UwCRPlNoVBc7hqjJagUoB7zAcvK874Jvi6mkkFJylgvG6WjJcSDrX6RRgn2iXCrFzs4b4gRpPFleA0qirhId0yq4Lotc6Ex38LkAUW3yr3XrX/MCZA29bJruMFGlmdF2pA5oSv7wrEzgZxfX66KpCEOwMzhzz4FDRqhgNvPJGUeY35F4sYBYOgspWOkKFEyKIWeX/fTqTck5LV7KpNcWGFlMTMYgHDv0TlTCGMVYT8pcr0il0D4qyJIlxwQzsVwnh5mFy7sKOB0mKCXDYGdKErmSiIG4oK0FqzhfnKS51ks0nwpClXItzArCGZ+UVJmwzBGf9qDrKc/aTjaIzKR3blzI37JkFgGmFg7NZhnns2QWvyFz4AzirmEdTzFPIyzz8aEKsmzwNpGUO0nGxswtI4f9KmY/NmZOOKFV0o6aUqCcv3txl8t1jOkEKfcmydvnvYMRAhdiRIbjS4mC2wOHDHNBsJs9JGKPl1Zh8Cc+V0K1uLFCF2mJ6nl5siQ/basqIN/ZNnKL0i6ekFWcdfL27Vui5Pq0efR5ZgqFxs4Q0PGr8mhrXyo7yzUxK0HFa6kqswoov7OHW+yFVva4i3HIBWeAGoUvTxKzSLILySZEEIwosM4THruQ96LgsedSzn9ZHz2DbBfPxLMcfD7FQLel6CXz5JQke7EPyHrLZNZ4gQmJj5+vRqM7mOeASvEkUOQxZ8yS6AW94wfWm4dEZz64oaepLvdjHEwiMkkJ4zudqH/C+ibo0wD+3lOSbDyGWOCQKqlKmOTKbmshGEmVYAQHnnrXroPxgl12+GsoJdSYsDpdqdxLlTpw2qcPQERAeJHGGPOFVH6B8zR5MJHMFkxiZ6eyg9XBLVdlVgBFwM93wIRasVRi3ieiNzRMCOW5e75uQ0Lq5JSKkg4bHqsNs8mQYoMGS0gvgjMBZyC/x/b7Lvj9XqdP+PalmjL1RSKT4ERu4ShGxadKazgwihGqkmt07MA8XllqkaPd3TgPxeIwp1IpFZgM8HzQFxK5WdLXvp7LA5i7UXLFclJfiggv9n7FUDyUi/nccRVpOEeVRFeaByQg4jkM55FEiMQiJJ24jmrHISjVNFVbFDUoHD6Sgc8FMA0/95qZSv9vA9Qa0khsjzhEwxJ5b/t20VMieRYztzCxfGZIARgCEOQvnBDSfJeZzIuSh5PJyvRRqKJgBPcjAanCSqgJTyx1dvVaNuZtLZftRs2PiUZfMO908xW3BqL2SPPgZLfZaNa2cImrf1HZXvL2X86d8e4LCE0/FI5AqSCU0D/JcWiaul0F5b7N32gZbNNKyY2KlsUWf887AlMs9cRfqfdnU8wbwihIFSrSOY2jb49EAI4D4HcSrBqwopZw1IEUacbqWDKN2vrhR9FUwaqev+ZtozMtoS2vi67dFW4jiFbJ4X6t9iQOlCaDRnHuN04OybF+0gS3GNG/SINkuDQC5AAyGTv45VreOLZTpFTYEkWcS3/6VHkhlQpiuQW9vbZOoim64iXOgSmx5nECUStrXRKurkr2tL37DWqeoE/3lSwcaXiJbmDb5NZYhtGJZUmiD5JW9SyJSrLrEQtbLJQl78zrpcxOKHGuQZFr3OfLwqy3xtq54AMglZB5dSVVWpwkcc/K8zpsrzGKQiQNzbNOzgMWi+Ec1IvoLWbJKZ021H3guH92c92QNJPj9I8uB20tXPvFYoi95hy3KzCvsbsPNopMMeGsrmei+pSdHvWsTXuvUa7xswJehU1Ubgr8vUh2dZaE/Dtqk5N3hG0OtEEVXJfcAqoEW6765OSRCo2Tn/aHo6wlzpeeFAN8HForUsVEiehVMjHSR0bstHiVYzI25MwQdmM0Yr2mYr0mBx9kdoEfwAaPQnCpsHEp1CEUGDz7AWXT/nGD/MKHyWtI4lr8d+bI8qbLpBKAisqtxJTfeOlHCnfoz2N0nlUyxkxs7F5xO/atskgZKceHZKwcHGA0cWKNolnlEaODZeAYLtlNYU5UP7gGFHoFThAf0+G/XYEaArAp3MEkFCajpZgpaJRfrgGuYBW7gc8KFo4Ma3uIhtfPSeQq4h+Y5Fy0oK7Qq2FddIWfWpQhjOx7XIKYhchgMBlAoDcCb4q9YNNZQVXFmSrbAlmuZa3gwkm3E3aff96lPuTu9GQV2KIBVkzb3C0Tii/rmC9sZ5SUejdKBSHKmQ1LrVHLUbzvErCiIwA8vYEJBoEPvDbsjqUheNp895OOyTBN9gBjmSvbdhH8Km7yWHXBzgUOgKfgPrulTPGLC4dqpP03094W0bSqdEWYVza9SBTnYgLxSInFgKBSY9QoJeKBFqgE0QgquoiTKfDjJQi7q3ncuJ9nvPwOlEr6x83p0fIJp1uVnbfFFbUfJ6v0Dtsw5MPw3IDAiJH21Hjf6wzMs9FwMDEGp5hNsQaGZccuRN9+1+z0++2uSAdk2+TUyFKrvAbG/tSU61jgZI41c94nSjw0BiQJPLEqud8PSRjKBJMtQF9pEuU1uboqLBJPEOS78s2Ksr3IT8WaKcnb43CzJcazappiwBob3eHgdEx+hv3T6MQjJlj9r60mlteSILMVb1M8tXIen8TJvUfinWiPymcJ1lCN5ILx4zoJWZUP9YG0nBG7B24peT+gH+A/clxgAaywKLn3VvAotlda5V7XWpr2gA4VG0DN7fzDpl/uXqZiYHbMLlSzVI+/EoFCi7Xt8F8Zphmc6HNDnbgkR40GO1+S3FkRJUCH+kCkR84YfWtZPkDevMk4yt8V1Yo5XA4GUoUafyXE4npuCoMRTC6CW5N/INea6MslsDgIvBrz5vgrVQIZJOnXf8+9C0Mvl39ZmIxI75XwWlt68lTj2ivhfl0DxnheEqvlSRpZctsyBcvXGi9lW/m/1q60u20j2X73r2gjdEDKAiEqXjVhPB7befFJxvHxMpN5kqwDiZDMMTcTpGWF4vz2V1s3qhtNSfOSnBxLAnpfqqurbl2wuDuiUY6K+WRZEZRfqUI4upfY7ksZpP0sQ1zb4aX0+5IGhu783W73srUicZfnJr9c17LB7f0H9yIH1O36cE35ZLco6zQm/WkBP0J5jvuj1SMdLwk04kfxU8ETXs5jLAPTS9wMq6HVU6RG9/wj3bp4Y3tSgU5Y1P9NoD4rq3MgAorq0xFbHytPCsDQOgjQjh9PXMyG2RdIj/AzuITgRFWo9Wc4duXctBw0ftN+prOsWSuLxeHAmnDhN5CNchLB2mm1VWs760QhCNI8+8G8ePPm1zeIH6jy7tZBewjHKmIRHh/Cau5u5Qe9fIZWtwqPpWziLKX+4Q2VJt55AA/cibBycQB7fP9unBBkMACpMCjnR+hXHp4UvgmA3MI/pgcLa9fG/3JE0g5RqQB9xCWl5KPR3bue/ZLKrKBBFfy2aLfub+NAbZtkO+lorRn0QLg1unTV8hhmqd16sG0edDZkOTXt1j1z+z8m/wXOlHK+Z2j48o6BYwCPGK8peBukPLaq713rOmZUnJ2Beqgy1DEgcPZ7fcQypIIO42FsfTDw01P4B2V3YmZ2kGrYy4jamQSFSeW2MPlzY2HFvDQ0Y1k9Y3WRa22xBHk0PLl+p3CyazaH005s0dNRYzMsFhf9NHUnMEGJfRcxq3QLOgrJjgS/9xoKHZaTLULJ1FqBho4hwU9fgpKecbks5bKhaUEm8UysDR/hKb1D9x28f/303U/9pIU/Eo7qIV0vabnfE+pjipmDztIdCWs7YuUveuHOPkO6TLRD1WmrVOnR0KdPUHatITznDoKKMAF1VG4wCM5jDMlJsazKbXy+ZwSRS81YSuVJw9T2eTmdL8fXLodxuSgQR5Fx+mvWxaCsTubDY0QN2fUIyzQwiZAcqQVI69WPpt83Ce/bBC6sk+k57P1WG16g3VNtP5v2x+loND3H1LBuMHmmkv8AmtsOaEor2UNJzTFglWQZRoKUcccS2CziaWVNCU/+XOVsOflpcuX4MjnKbJ2u3a5T3uXwW1BvOY9Kl6MlIFAlcCZlnAfDAc90Wc2m5NenudHzqEEXURCLmY2WID0qBo7Tc4o6trFBo2EmKer1y4v33HwZd8fF16NxgeoYGZJ37j26//BBwxFsV3w5IQc5WvbOTbjNb8sTp/jJIRxs9dqs47fLUHfwclxDe22BhPdR7n2Kf0oMHnEdjaOoLW2SEZVDCqcMEAlJs3bJMh9LlqgVWLKrmYgKPdvOvz39+UWfKAnCsSHQqY9WCERQjaCJwJ5798esTdnyljP01GXZDHcfge/hQMlgQw/LBT8kLTkcK64K3x9RtKo+OhSEh0y5rIDSr/PSTclfm6uVTAWqIOk6DPYMERzQ9XS16r5FK0SXYijX69QaXjwZQnapri+WRSpeJU+tu0LqnVUEDIcBpwX2odVrkRFelRvYVHl3jYs5ZFcGqC4ma6C1V86KlEW8bJ7aLAhmZ77iGjZnwp7whdeljS3KAL/i4TDJM4ABBUO3ANTOBtFN5p9ezJXw15gbwd0Zb2KCvqXYDIJIMisN33IgrNgSCoEREI465OHBF0nYFHVp9C94jMVzLYODmv/IZAGRy4rCcHGnhDPAljZvWTVMULK8qM+o1Ozu2OPCH2Sl0GwaC286gyR696Pv4nS0rOyty7z47eU7D8lON79T3D7i0dEh6jHNg2rjdh/N5lPEk21SRBJfMFDWm1auuuZX1th2M+dDR2Mh/EW2wvaMhMG/iy9FJzQZ4h2Z1skRgUGTHIvOW5C1ab8X46ZMu4S0qwsvRfIPSVxifvXUiV6YZ7bfZjOKycF02Hv/JnmV6VFPob9q4w7Y0MiLlxmOWtDuRv+gUiaXBjCbYr3lCY+rW26DrPo4HJNKqpBMnv3Z9x4HbfuvEKVXAUi93kSSRfAFZ4SBC9wEA4errQOqxAM71MsGysVQgxuBhGxViO9AU8GgwLMToxT4uYrGYDguK3nFgHnRhoQ1pl7Q2g6bV5sF3SFjS/6jLWerM6HCRoIKc0V3/JaVrJBKwEaFpxCG66xs+jt3WunBJN1adzEb5eom5qA+xJ6Xo5LY4di5zqUSOR0JDylmG+1FUPbP2B9zjlsPzoDlEEbtdD4dsx9cgMx2XMguwkClScoXANAp7lRdquVgJw27Zm0pJtthUXVdQa5LNy5MWY7C5dBYquTkd1MDv0voVnSpUmiGSbfqNqUmw3BVc7fXO2na1PfFnWPXitjFd6JdRh8U3KKy16b3QKTa5xMQcdJnKSew1nnV+eVtLOLSj7G5Z7JzCrFhVsPMfG/taJy+E1zTyIZW5R/Mwfnq0drs4D/068Gi3d3qHNSD02I7mq80NjZL89Th00ifPHIYInaNDhQ21V13+LQkX/Po+f9B+/zyPS8D6G3kuIowTTH2OSr59MgI4uXIGgBU8Z+X5fzCvRDI3KXC1jhaRpdGbNPqWsv+7V5Xq21+wY2JWM5HfWGM6T143N29f68rP/MRBn0sQCP+5MaVfofdc7JEiGN1Ojb36YZCtEewaWCF/2Zev39nsp9M+ltWnFdZebJbGzwof7ZYjLIKZMxkUO2ZB7DjW1BcXsyGOb1Xe8yRkF1R4U8m2VQTaBr0Ey97WAW+pXkJHO2wQo+gBDU4ZMzKq0kxy7FouNbn0IQ5iBeMot4jK9cevz92fiJZntbLUcwWiKqLnNguxXmFfZWEsJEvnGsKXkGlpDFCJfoxNgbGAJQKuHWexKA4kSouluMjWwZZLjAWHN41nBPspZ1Mj2iE+8Ga2G6t7KustXr1K3IP/vavzDFZPv3nW8X99z8vf30Fi6Wx7A3FV6GszpGeaDrp+LU3S6FHr0GVedOP7adFceaZ1OE0Pdl1hrOMmFGzTND9i/Lrgq7qsC9M+g7e7R92/1GMlmWqjtMsA8m4QHdZ8gqvsfOymi7nJ2U2HGxT4iraM/sEksGNh7N+Ki9clp5/oypnR5YRyFdMr19Hg9kntDgwG+5yXmJcYngRCgqS26ZcpPjHgGJsXCw8YZjZbkxYOqmlWA4gldAqDKedGERgk7z1gsfrpf7ZLGcwZHVj1S44deud9n25e1rBmoNJxLZiE2kPfLVPoduRbjb6Fd0fdhQ2bEPX5SsyX50Xm6qtEbdjbT0ZzzbPRzDSeisPhqenS7jJV7Yp1wxVTNlX5ak1eIF2aegMxaxOZ4v+Smax39vZBoXr9+lkNJwsv3YRIHs0PD1aTuCuOByhRaS/s3aD0LBYYQgZ3oeajj57wBFxMOYV2keDHmq56ss9nAJJK419hwUL2vKzX56+/PuL50d/+5co7ldtUNCzVIYbMgY4ugBGgg1xKmcXN7oMyCmjMQjQkGvFiKTHUblGmMoEDEfDxUWG6W1eGEx7d5Ix7XhhSijLIDmSX4q5APoJmZw7EGYAkkgIq2t50rK/YiDrffQiuElckXb/F3K2r61OL7Ul8RENBhHfQL0KvntU8GhregRZELaQBHUTsnlahRiL6CQbihD7IMk6ritohNdxmoKkhT+ww99hh2mxIlzlHjlR3B5IbjYC0W4iYAUDF13fuEaeElVILTrlxGOuiUzyITcHKYiJkD6Alprp9a/nL5Nc/Dw+iA0yBwplmQd780jl8TfVeTFcHIGubxkiOEOi29Fk53COn+bkHIMOOS7rFcu/1CPUaDCLjXpCOUO/zgnPOGu/bl3a6uHUSi2ETMKQbektzzI8c1NMkxSACWShc/0iPBrcHlFYvVTTqglFjkfF5BOHsUubpPmwzaspoe2lIs8+YEzybkpU2RT/SZH4XCi5OBEDf4Fhv8RgvigYfNDNJTiyW30U3vxNgWT1UmqK1bVQKdqHjYBGOhHKQXZ8Ya+QuEn92PtQvOMQXinebcTR5y9ffzzd0CZloFO1ObkeFRs1vtA+VlnthW1Y1bIQKUs4cm8K7Wh/r9vS2TYwaRhUSu0fF/gpAHTsYFjQOyR2mqDjRxEiuMp9MdG0elDsskdRT49k+aevfqwXr0lM224j8uZu48/v+GebRXvyiqTQExR1eyDpLK/NYopp73cMSAi3CXYbW0D2WihMe7TpPpWgYUApVu70pJjv6mKMXsyB8L1Npog2loINFod00nEd7AVieNcJGpEyVgAo/GCwuXBf2XhNEcA1jw8NLEa3jCVuBL/GEH52oTawnc+nkzMkpahtbI45yCM+goVjDxQyXfbqKldUp+COfEvgPwuMahcUw3Q0qFcizNXCrin3IQz5ZgXXmVY0quQROpnOMRDaf4uXqW4SC3D6M0KOnd1sXwUbU6zTroTVeYA4dZ40uWoWi3I8W4QBkvYx9HrV63bv3V/7EWB8VIVxhDaq9tLyeEh3EIjGDUMmD1iS0i238NZpp0FNwHWs8Mde5rNINSJd8D7XWYehsEoHjelAveSPxr9KQLMdrDsI3IXe7TQCmQ3B9pGtLz9eVvnsZAh3+gq5dHCn9a5AHvp+OoIv7jZNdPVl3ldtfD1mN1RgegT5DEbeP1F7znBWzGZlMSecMKyKxztGjFNd83KBwfVSeTngU5eM5iCka2avs2I48faEVrWbIK7irJ+Q3eHJz+VF35KiOjmRHl7u74hJIjHo82omlmM5TL3JAmJvUr4RZLO1A5q451XkDBjCh5w0Errmu6QaHbm1Trzq2PqS/IPbtX/Y3W9BUdv898vB9lN1lflflEcEX9hmcjOy8mOnX8oigAwtqDh4+5y038NE2bbtDQb9iCv1RZTsFUdPpq0HdIsZiEoPel4yEL8KwQNaDwkP2f76ZVBcVoOi96TTyhWK1AM56AtVRDjyWWLpIo190m+cghQ9vZwMP6PdP6ZZis+Ksm+Iz0m0zzV+P+W7jjaqyQlm74zBdnKSkJsNp67tE53pWJxcbVI5oOW9f0bTNR3fQtJt0EU6qet2aDgQXuw4MIvDl9gC322AIpbjAu4cOw8feoENQaySZiYSRmnvcBB90iQfCLLU7yYuKAqHhsfZwqootD9DshZyZ6CE/IQ0MqOcGetysi0QkZPfDCX9yPXsv23GpTnlF9rA2BREZKZpA7ICj5vCCAUBD91K46Pu5FvrXIXxYTpcmYWLF9aDTHvDrbOOBqnJU8yPyxgtXVll+xSs1HCSjJ/bDhQS7CSadkc9joefqTUkJNJNdYH5ay0MKbyh+BT+kjhqj6HisuHsy73ORhQAjYwLA0SaTykRtgU3oMFGWUzOyqPBBJkR0Dtr3uOXAt7pnBEnOM076W/PX70Vvy5dQpByG5e5/lZXS/FwK/YBmQJXzQ+2ib5V86xEZh1TYInVl3uQA4tzvA+wZewIXxVL3r5BRzuBIhEAMYL8jYmmvuI/MH2qx3Ej3Smi/nUyRP53EeQfNFwKbOPRa2n7UQvIeITJHFfB/ZbdyxlollUmHByq9GTjCa0OzZ+oRDwVQSmgU7ifenOX4m58Ro6B7uv58AucnJgazsuB25seAwsNCQo9amXoctVd4uHNnDeExxhtxKhcqL6yGsaGqyyTbMcYwWLSVfKM/maaaG2heHqCdgfkjE5RkKR4/3wjdb2hqt6WC3i9Iu1D0tE6o6TvLmb08Cn98e6XBN2L26oCExYnTNWsPXFxu/DP+nAN/6d/kk+Z5A5/vcFDsiJhIWiboMELRms50z7fGg+9AbjcxQszyxaLJ5IcneCC5sq/DkkrIXx44XII9Dt3DKpvuOOMjgmoLWI6gKdxZtMXJ2LxxyefpENVuUnqcuZbfrSqiJ8mi9wNrO5UbVzLoVeBwY6eOWO/ba1sc/ryJFNxISCf2+q2BnpOOFLt7ftn+JE+T/9FbW5pja3XuREzbpuVFyv6iycly0bTs+GJqpfL5DTfbJk1h1eH1zaUam7wQaTBBhgOqB+EEN4iXdclADV4Kx1MS8Yn0mcoU5SBCm9m0zbMgxJBqo4MT6Hj8LqoRlexMibyEJSo41E5rprxLzR9/yVO+Dq+RNUBagqqPgLDZI8rOca48Z2Y+ki5YuAV0d2CShOLgm+IHNzaw0n81sxDQ84bMvNTCYIKx+YWE1yY9jmtA5wyO5R3UWenFrdbKy7rm2+2CGa27jQUAE4QUVJlwG2pnhGtVkWoVXWiBordtVetBQWUd4gYb5fHloCa2pAMQae+MUVpMFP+nDqAvBvlektwCUFw0bupcEYMFxJatBl33QCy0p7xv/cToeGUTWvD3DaIVr+YP1HEEjGcE5QUD0wfJhJVoa63oMM++1jCcByXcLGICSrpBV6obBCdC4i63BBeqZ1rtDSlEG9lolL8dLmYmrfQRBynM9BxZjhfaFYktHJJEWDGZlc6cd0rXG0jUH0b/ULRHHYVxmU5WtC3T1++ev8iht0JBXP6amosIYItzrCa9IdFsOtFAJ4pYFgqGRWKS0AAyGKaybOMRsqeRvRtnsTrLRaZyf6xUtI7/Xzj3XXnX7gB6kI9iu/G1lD5NBraki/jVCN4vmteTEb4tRxl5+aACIw0wGcgtAbLE7SOEegD7UGlhRHDoGPEnqyNt++exisiMIRPLyvaAX5xGZRnZLgXnu9EX1an2i+lYP9SoE/GaDIQLA92zPfm+zZf+RdTax2O2ZX/gpyVTzC4b/dRw7KrqB/8yiSuAA3vzvLsdTwxP7/85ZdNB+smKRJlDg+8Ak24+9fTiv8YFxMKSZ3BQIxAFJqMgvYjBF3uKK5LirBdqfCK8LNyR+H3Q+1zZm+5pp9qXFXhwh86LosKwVzk9qk5zMwPfdOcoeY0eKh/YtvyHYCeqLku+1WTGAmIckvNjxXbNKcWzwzzB/Lk/LRqMMn7IzI7KRVXXQfW+KP7EVpVnHp0mGYjjBqtsxOCu86dm92dTufvzpYl23iD6AxaxgEhg0iD+fB0YTnh8akDUWIDKY3VsXyn+DUaaxRgf6l4V2tSI+ERPTE72eMAylwv8cgXasbDRf/xoxu3XjI8CMfoylnqczYhsVFhSfXCu0oTu3EIVW3e1sqb5Z8JFfGm3nZN5BJHtQaBS8rgS2bcSAiYClyjMCcyfe46bd98e6UtATURT3/1xM+fo8GeevzO3CrdkU0Dg3wJamD4pCPwiOcP84N9uQNBxK8LOhjilz/wTT5I4oO5mQlVC+ArF1RMzuYoTpBqdPMRiMD/TMlrixwrg9fOKduIkd1AZFCr5M1DKFpzMLk67LaAov1wPeqwChPeuNw3zVHDaetdQNVa9S3tNZtR7DsBI/zIqdiLCAc165N1yd4Oyfh5SzGcsGlVsb0EzZLHFuRoiyayfcwtbiaqieLD7QXTGhXEC+8a0KK0qoD69qyqFacI+fpr8iapPfHuxLHsYmTqIcKB2YwaMpeLpleuSap88ovEznbtNwnldfO+rmPTXYVRXjlvauiBHXN+e2nQ+T8rucmWkAdjidr7H/YOtzp77f0i+x1+ae+ZzhMMJsqTgx6ZdIknD42wB7tov2UGPPzzXrImH6sEL1UDs93xZ0C6S3ChZgNSJADKk2+TTaVw9tVBspwdJCjlt81BUpVlhX/tI/YkN/m2WR/Sc+wovlgR9121xofYDk6Mvx16vE2qQfrC4kZmf3/vZLKYj/YOD/P8DKkv9g8OksP84ODb/CxtzE1jW3HrLVypyUk0JfAb+boNdsruFgQR9SRR4oP5Vrt7eC8fLT5euFeoinwExSnQeurJv3XTWG4tscKHI8SuIwHtY2tfFnZIPqW+mFb64QA/+ZIqFajBOqvpWo4xWlzZVyD97k5IeG83wxWGSLd7bjupL/cij2DYvwk1BkmTVFX5B7sr+OAiRmBzYGkgbVyd9SASK5rJr/noE3njbhTYLJPtLqloqLJ6+kWpGcjjN5nmbUxKjAUf6y4ESyjuiaD06FE6UqN/rTHWA1B16ja598zu9GlCaANr4rEfSZmX+NETRJoqV3g3uZmBN3TFJPEvC8XGzRtfLodWrNBCOGFR393yD+QgstIU5Nu3XfPylD9KNAIRVwkxXI32xdVfkYomRsfgxD/o5bXmo2pq5V3zfGodUJQUP7vHX8liikXi/M2bXP6hpVWfeMzTEger3MD5dd3i1IxMvnDbTfxNGCGHs+xxMKzSigP6zB+GqyEcCqFgx/ilGOsTkcbVO7ZprQzIVuKmy3rBNgjJgiXrMYuxvGgSUtF288c/dlvrsYXhcRPeZzEd2PlovjuGPskZsaF1ryBKcNt6EwwjiDCw0IEjMm01oQYrxGhmVAI+XDcwAkzraYtRzJ4pniO9ne4W/ni4yz8fw0/NhIdG2faQPl4hRXSEAVD+zBNri5UBIx5KdMmNvuAXl6Zw1EpSPHARZ3gGesOEqPAVVNy7NG2k2PTlTJTaeakcnkigTd9JU5cA9qX4VwePsQchgeTadORBy2q9DqiRRUUwYpbgum724RdBVojS3DepfBUZ75Tt3ncPO2kEZMGp7/bTrnkNB3ZxPLqgL5mBhjMux9P5RTeNRyfUQpmXMg78coYKEBe5lwmH0zpwnEsPY14W/i7cbAo79yJYrsFbWrRxVibp9TMUBuu1gSeI7hDshrx8TYV0EfEQZW7qeGt8V6/urdcoKwa4qLeWE+kMSDiWvYrg9f1si0Gv8HKffQnUA/lMaZC0w2AA9TDFL7OD+GrvwMR1FI3qZGrq77Nj43lIQnbZoEHBire8t41pYObtfoRAjz506njj46y+8oGE5YSDqTu2OJAJqnWcags1N/nV8vbZB/KZbvoJgm/uXjAdZVaOSnLYdJrF2qzWxeDa0Fq9fvPr8/fPQJNnkvesxW/WkUIYo9uRTu8GYxvplRvfOjSJEgnUYR+V3NaW6f8HxEC7HtvL36dT/HQm1HVpWwyHpcX+opYb2bQYFpuxKa63R01cg+TkCn0CTEjBH6i9a3rriC126sWTwsSdjAd7t7ImY56Cf+q3i/lFZlUYUTazK76/cOv/APHZnXFylAAA
  Broker1Group:
    Type: AWS::AutoScaling::AutoScalingGroup
    CreationPolicy:
      ResourceSignal: {Count: 1, Timeout: PT30M}
    Properties:
      AutoScalingGroupName: route53-broker-1
      MinSize: '1'
      MaxSize: '1'
      DesiredCapacity: '1'
      VPCZoneIdentifier: [{Ref: SubnetApNortheast2a}]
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
      Tags: [{Key: kafka-cluster, Value: route53, PropagateAtLaunch: false}]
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
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': route53, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': route53, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - Effect: Allow
            Action: cloudformation:SignalResource
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:cloudformation:${AWS::Region}:${AWS::AccountId}:stack/${AWS::StackName}/*'}
          - Effect: Allow
            Action: route53:ChangeResourceRecordSets
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:route53:::hostedzone/Z0123456789ABC'}
            Condition:
              ForAllValues:StringEquals:
                route53:ChangeResourceRecordSetsNormalizedRecordNames: [kafka-1.example]
                route53:ChangeResourceRecordSetsRecordTypes: [A]
                route53:ChangeResourceRecordSetsActions: [UPSERT]
              'Null':
                route53:ChangeResourceRecordSetsNormalizedRecordNames: 'false'
                route53:ChangeResourceRecordSetsRecordTypes: 'false'
                route53:ChangeResourceRecordSetsActions: 'false'
          - Effect: Allow
            Action: ['autoscaling:CompleteLifecycleAction', 'autoscaling:RecordLifecycleActionHeartbeat']
            Resource:
              Fn::Sub: arn:${AWS::Partition}:autoscaling:${AWS::Region}:${AWS::AccountId}:autoScalingGroup:*:autoScalingGroupName/route53-broker-1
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
    Description: Bootstrap servers for clients, listener PLAINTEXT
    Value: kafka-1.example:29092
  UiUrl:
    Description: URL of the web UI, for administrators only; open it with cluster.sh ui
    Value: http://kafka-1.example:8080
  NextCommand:
    Description: Next command to run, in the directory where you ran render
    Value: ./output/route53/cluster.sh connect
  VolumeIds:
    Description: Data volumes, in broker order
    Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}
  AutoScalingGroupNames:
    Description: Auto Scaling groups of the brokers
    Value: {Ref: Broker1Group}
  LaunchTemplateNames:
    Description: Launch templates of the brokers
    Value: route53-broker-1
  ImageId:
    Description: AMI of new instances
    Value: {'Fn::If': [HasImageId, {Ref: ImageId}, {Ref: Image}]}
