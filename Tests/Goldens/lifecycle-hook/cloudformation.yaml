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
        UserData: H4sIAAAAAAACA6Q7+3faxtK/56+YqNxiUgsBfpOQlmDccoKND+De9kt9FSEtRrWQqFb4Edv/+zezq8dKiCT33OQcG3ZnZ2fnPbPrH2wvWDu6Hfhz9+bVD3BrzW8tXQ66vhu1wfIfIZhDtGDQhFkY3LKQ04Dnzpn9aHtMXwTB7VuwILJuIPDBjTg4VmTBXeCtlww4wwFaLheD6+yCZ619ewHWjDX3mXOEGw98AdPvtQCJ4YHHdmFl8YjBmrNQJ4T1my/1mcXZ4f6ugL354q5gHoRLSZ/LYe56DFyJiVu4t+OGzI6C8HEXz+EgKR5+Be0KUUoaFxYHywuZ5TzCjDEf5AbAfDtwmKPVkbQx+2eNeBDQB/bg8sj1b3InvHejhdgTOcBTFq6R+LCTZ1M8KTmhu05ncKpuQDgG3XMI8fh0KNfnkeXbDFZhIM4ml+dxEonTMFjPPMbxO1HXBr52ghjax4MA4onW/NV96EbMJFS8/UpHBkeLNhgsso0M1oipa9Yfl94rIHFEzEdNeMYvgDwM71yb1oP49wVJYGzFwmQAwF1aN6xNC+feGpe6vm3YKz2DPKrv1xspOG1guT4LTR9l1s4wphDMv3PDwF8SGekgwP+NRh/7/cv+2OwNB/2LqXk5Gk/b0GoeN0uhpoPeR/xx3keYRqNRCtO9mo4ur8a/9k35c3Ax7Y9/7w5xyb6y4GP37GPX/K3fvTRHl9NJG/Q/lg8HzdYSP/zR/qn/4EYjf7SORvNztkT964dhkJ1nFYQRb8OnarN1VG/g/2abiBY/qtcpmFQvnh1ZB4P0zvhyKwyibdxZoeG5MyNlmZgvg48efN0LbnjZGhxPl6AaRlaI0l77qCRc51GwWjEnnpeq8U1JC2X6hpQlqnTaQUp8h5uBj3xJSbv+lgpIOXwYo/jG5uC0Dc2NSUVLRhcX/d5U0bB2QVdy6Mbd3kf0fyu0ihAtE52R3rIU4B+g57lIDycXBZfDLunKH9P6Br7hYDLtX/THqCYpVNswGkL0jXbrpHHS2k1nzN9GE3WaZjdQdk9/74+ng0n/dBt2adDNOnuwliuPbdvFC2zLWwQ8Kt8nQW5O+r2r8WD6p3k5Hk1HvdHQPO9eqjumn4p7pF83D4G2ZvbG/e60b6LVDXoTs3/R/TBE+6zOLY+z6saS0/5Z92o4Ncf9y+Gg150ORhfmWbc3HY3LRH8+uEADnvx50UsWTMrARmdnk/50Imn4TtTTcfdigrMENZnSCYajX/+ntYLYSemCX8ejq0s8yWA66A5xkw/dYfei10duDLt/mud4qMam5BDl2fBq8lvqwszz/mTS/bVfyoO8K+PNRmt/KZxa8unbXs1n0X0Q3qJje3LY3Fp76EWeLM/FiErOrqCQ1y8vm/5QKKlU1eouKO5RjIvh73CPcqe8hxRjee/4dVeHkQ6/mzehZTMTXYUbOG04XKaza89dukT1ky9iMzK1Qf9etsZV+lFHP7YZU3soJ5RRp5qP7FL9P4xG0wmqzCVOp8YqWSTmceXlpFNdWfYtOmMOtme5S8x8+C0sg7UfpUmQi5PixHCHx5k/AndvfMsrZHJgL5h9G6wjiR1VAtUUlSfeJl6TBzrt/z7o9TtVw2F3BnfmcvR8dHUxpUFkuhw5Q23/YEqUiCvWEr7rB1bkLhn+nluuF2/87wviCDG1TT/inbpTdAKDcZ9sa9BHJHEsBCXGQaYAclVvdH45mvTNs8GQqCzIxQlsynfsYLkKOKOsJ79qcI5Gg9QKMCMG02eu375r1fcb9b1f+MJqHRy22d6JYx23Goe2vX9sH7KWfXJis72j5sneAWPzE+eIzedHzuyw0bBOTvbmzt7BkcOOZ0cHh60mS9gWR58J2iwylU6YRKs4ZkowdDWjyQC58GenuoiiFUZ24wYT0fWsjiQaxZBseR4m9Hrgs/Rw5wOUTtNp7Z8gXfuHx/bR4d5Ryz5qzI8tZ2/m7DUOGnuHx0ct67CxF7M/5jzumcNJzFuusV54lHAX3XPkWMHi5ZTwZUVNjzNinuPA4LRTlQP1LTmqsKavp7HlBocZM5UIEVvBZ2EvnxFiRQZC1UvMZk6lC6XTHBYsZPVvJ8yleymnacrj/D4aXp33zasrGjvcO5k5tm3rDKWg7x2ftPT5oW3pVoM1jw6OGDvcw2W5rfkjUr504t8KJfU4Od8k4tMVCke6zu6c6hKpzcoCgH9bmMt0Mmz6DKuJHMSnifwiEY3ZEhM6gY4iQ+eRcTHef2D2BH1nRzfWPDQ4WoqRK0XQrabZoFwyRetHb0KrJszuNBtL15c7DqgE8rzrlELmfHjsLNFtuDpVhnV0aDcs+k4GFY/0LS6VshbgEp3oaL5tNs8lyQ1c0CnnhrJwG0PHMlB1Al8n/7gOJThi9R0rdDAgr9ZR5+9gHaJr/ikun+XmWdZ8hjEKJULsUXLpr/ItryN1R9U08i9fZWBS1J5TDOJnQdjJou8WDl2GrJxJItqYMt7nKY6dsmNhPuLX/+aBv0nUk+a5d0yncB+ETGtDFK7ZLmgYKnQnxKkQxzQRWzUcnrkr+t48Oa43jyn5MFqHNB5HK91ynJDShVUQeBwhPz1p1DTIr2kdG60DWsXdLzTVOnq5fvkOJQ2DYPm/WfF/pX33VmQvEsZ+r+1akckX68gJ7v2vG2+it5Z3bz3y79HZlEElm+N6jIFLl3MXobFEaBwdHFRLfPtrgxaiTBaxrx+vfdlbETkMNVaSVAysCIRLiFsbEehsHcDKXTGytC3BR0nkyqb5ekUJbR33LwQbDp8pL/u8C59FakYflOzss2hSfU5yq88QrkUvC6tLiq84ycEiudOgG0qz4JL2pXUrGzum1KedGjzFueryds7rD3MO+hz0oZIcgb6E9dp1OlpFCUkaaJWmJta+yAOgxptRYM5RmjMFr7AYzB591tFELFOxQEWkf0D7VnJ5HzSgpcUobkKMwPo/D2e4JyHSJDPFTvD8jCn6yqP8Ww7EMCppKDIT9ZCFCl32AkdAHyO8SCI3DyT9CbLYJL66kbI4ksoMB0vAbArmSM4CKQRdd9gqWkATkWWpF6GWmZQGP/4oViTSo0Vn/WnvNyqtTtXdfwD0hksr7oqqjUR3jvkHuBwrEoxtTqyVqDgmqc0G62kwHqCPncrO3PUdc/ZoklRr8RQi/QT6F6SUgDS4fkv7+lljRjCD5rhJjVBrFgePErzUuqmRYMg6QPODlHLUzCiyEJcDFkpcVgR1POnax7qpsoOVATolgYDDMzxg1OY1LWskcVOeOSUz3UR8h0XgofYHSLns3NahK/aTjd80Y4vJUUjI9pgLrouTJrvEcwyzUfSF3CRTMV10J2G4XkUZNQWWbcc0d+MP4ZLMTaucfzybmOfdMaaACQx/9O28PnT9WOLQ/zBBnSZ/IFjqefCFhQHfBRwI0QEES5In8+3wkeiTGpIyb0NDbPIyiVnQZ5QlydjkIiPnwjJQHJ7LI5MwmHJzEtG9DbqnCLvSlJqZ6Egd/fvKQjeEpDlMyMKNUnZ/wgViRw06aPHX+QMHDqxCl1pnjNbFJ0apYS0hPAo56WN99hhhjApCh+Nm8vQJfQvrjqEbF7MEHLOJHCiOHstVNNGd9AYDuhSwIAzuJcM2jrvBOOS8KVB2qv/5BI3rN5Wq2MIkvJ0qNJ6ahy9VpNh23WRs51NDP7qu156OX5LGFZ5TR+Hqd4DF6THo9wfNFrKWJK33fdCMSrqR4bwFo5Lu8bxTyZATSmOVc2GKCirEi3grtDjzeSICSuYRPznYlo+nxErfc2/RVGQbIFpThSPh7yn8YbiwVCTFAKPOrdG6LWeJiZV7c4MGqutUOXkMP5DB60tKMzpFL/wDyNyw6AYVtyeiZM61k69SqEiII7hVgBpFbleTsUf4EBTnrURjivl4gRrSvolDtlGSkVepx5LkSuwo0dRSLD/2U+Qf0GYSAEw2JI46XPkSaWoxKU/yIW84uOi3kzHJKUx1wkeSv/gm0UiyUcnJfkJGTJe2QI0DuQwzjBuXWjfEPcni3FYKlzFcMCUQ12kpXNP57JUaoAsgCWvvb0nhBWGdlI3VSgted+RoVUXyXkXjs/vEJWMUl97p/RaI1I2i6O4KIMrXFJrUxY4waopaAcsBL7CcPO976NsipiikkpzlgnE6uuE4iPWv0ighvpJcKsXG1VtwgjSeLG8RJeirRMeMCq3LIhc50x26wgPdhn+t2/+6KUDWyMum6Y4QVZoZlSN1UFPyhxdlgnpTuxs3RnEId0Zn7jl4SE4KZgufnHFE+B2FFwuMpfOQoZWuUMGUGHJ2NUz70FrOaclSJomeIrKYlIxhOHbYQ1wJUxQT7TdzvYJKoVNWkKVIjoEysVyrSpiFK7sKNB0mKBXDEGdKErkNESNxQccIVlG+OElzrddkPhWC2si1KCsI53JSUWUQmSPdt5Pr2Zy1nWyQmMke3KiQv2XJLAHMLBqazzPOZ8ksfcfMQTJIuoZ1NKM8DUTm42MVZNnobbiSOynGJswtI0d8KmY/NmVONGFU0pahVqBc3kW7y+U6onQCNtuw8A6+3atNY1wvFiMxnG7kCm6PWngQBcFudl0vngiswuBvehRAanFnhS7Rwut5eYokP+0gayjfeRm5RWkXTygqzjq8e/cOtFxLOo8+z8xYoakzhHT8om3tQipl55Z+Z/wmoSqsAsvv7HmEeAeRPaEQHKJOKGkU3XAmZpFkF4pNxEGQM2SdF3vsQt5Lgqeey2b+K64JMshO8Uwyy6EerAAtS9E3zFNSkuwlvmDWu0lmTRaYmPj4+WqUP+C8BNSKJ8EiTzhjkUQv2IM8cLN1CE3hgxvNNNWVfkyCKUQmKWH00AT9b1zfQn26wN97WpKNRxgLHKhCVcGkVnalhSBXKkGOB555t65D8UJcyvhrLCX0CESdrlWelEodOe2zFyQiAFmkCcZ8gsrPeJ6WDCaK2aJJ7OxUdqg6uJeqLAogjvx8j0yoFUsl4X04u2NhQqjM3fN1GxFSh1MWl3TU8Fg9CpsMGTVoqIT0OJ4JOYP5Pd0v7KLfH3SHILffqClTXxRnEpLIEo5SVPxaaY0HJjFiVXJLjh2ZJytLgzvGw53zUiwOcyqVUkHJgMwH/Vgid0v2xm/m8gDhbrRcsZzUl3GEj/f+QaB42Szmc8fVlOEcVQpdaR6QgMR3w5JHCiEKi4h0cB3djkJUqlmqtiRqVDi6McavC2Qafd1rZSr9VwPVGtNIao84YFCJvFe+Hf+aSL6LmSVM3DwzpgACAQryZ0kItN5nJvNqw8OpZGX6GKtizAjpRwKo4kqsCU8sfX79RjXmspZLuVHLY5LRF8w73XwlrQH0AbQOTnZbjVathEtS/YvK9lq2/3LuTHZfUGjNw9gRaBWCivVPcRyGoZeroNq3+S9aBmVaqbjRuGVR4u9lR2BGpV78K/X+Ykp4QxxFqWJFesMi/mVLBJA4EH4nwWogK2oJRx1MkeaijoUZ7zQPP8ZNFarq5Qu7DjnTDbSb6/itu6JtYqJ1ONyv1b6Kg6QpoEmc+42TQzhunrTQLXL2DzQgw2UAkoPIVOzol2t54yinSKuIJVp8rubXT5UX0kZBrLagy2vrJJqSK17SHJqSaB4nELVNrUvC1fWGPZV3v1HNE/TpvoqFEw2vyQ2UTZbGMopOIkuK+yBpVS+SqCS7HouwJUJZ8oqzvpHZxUqca1DkGvf5sjDrrYl2LvoATCVUXl0rlZYkKb5nlXkdtdcERSGRRuZZh/NAxGI8B/M4uxcX3VrabcHcK4Sf3Fw3JM3kJP3jq4uOEa79YjEkHjZNOhWcN8Tdhxglpph4VtczSX02nR7zrMfOXmOzxs8KeB030aUpyOcs2dVZEvIfmA0n70FsjrRhFVxX3AKphFiu+3CypUKT5Kf9YZ61xOXSk2KAj0JrBVVKlKBZhWl/fJ40x+i0dJVjCjbkzBB3EzRSvaZTvaYGH2J2gR/IBo9hcKmIcSXUERQavPiAZdP+cQN+lsPwBpO4tvycObK86QqpBKiiaisx5Tdd+kHhDv37GJ1nlYoxE5u4VyzHXiqLlJFqfEjGNoMDPfGInVijaFZ5xORgBTiFS3FTmBPVN64BY71CJ0jvWOmFONYQiE2TDiahMBndiJkxjerDPMQVrCI38EXBIpFRbY/R8PZ7ErlK/Og756Jj6gq9GtFF1+Sp4zJEkP1ESwhzLDIcTAYI6G2MN8VesOmsoKrSTFVsQSw3slZw4aTlhD3ln6HpL7k7PVUFSjTAilhHumVg9GBR+MJORslG70arEMRmZiNSa9JyEu/7BKzoCBDP4MJEg6D3a4/ijqUR87T1/scmJcMs2QON5UYr2yXmV3GTbdWFOBc6AJmC++KWMsUfXzhUufGfTHvbYBhV5Yowr2zNIlGSiwnElhJLAGGlJqjRNohHWrASJCOoNOM4mQJvL0HEXc124/4+45V3oEzRP2lOW8snmm5Xdt4VV9S+nayyB2rDwG+j8z4GRoq0p/0Pg+6FeTYeXUz7F6eUTYkGhmVHLkbfYc/sDoedXpwOqLYpqVGlVnmDjP2xpdaxyMkca25knyjx0BSQFPDEqtR+PyZhJBNKthB9pQXaG7i+LiyKnyCod+WPKyb2gh+LNVOSt0fhY0mMF9U0o4A16fdGF6cT+An3T6OTjJho9b+0W1ReK4LMVrxL8dQ28/gkTu5tiXdxe1Q9S7DGaiQXjLfrJGZVPtYHynJB7B66peT9QPOA/pRoQQWwJqLk3ruYR5G9MipPTaNtGC/kUKkB1CrnHzX9cvcylT5lx+JCNUv15CsRLLRE247+8ifN4OI+N9aJSzhqNMT5kuTO4gyQDv0F3IxtFH1rWT4Ab99mHJXvimrFHC4Hg6lCTb4SEnE9N0XBCCcXwb0pvxDXWuTLFbAoCLya8Ob0KVUCFSTp1z/n3oWRl8u/LExGlPdKdK2tPHmqSe1VcL+pIWM8L4nV6iTjltq2TMHytcZr1VakuzMFl0vdvLbm4g9olFSIuPtMdD/HTPqk6/Su7fo5PvezYIyo+ev1+nPlSbg7wwDj+SXzDantH+6XBKjXWXCtysie/FlXtcz7CwU+Jn9O9lFpihxPK2TEx+VRIee80hvjmDFNLZWwwlpVRAp37xei6pKGnfMKIsJS/g+F9FnpOhdcgMVvzfjRcc4LIGvTJ0CN/J/rWStXv0N4en6GRQgJilPWrxPvWAiV9KX+NnsWsWxzV+kWXSdp4eIn9I1xJELdqewo1NZeNOUFQdXQ30N/PB6N6f0AN+pv/tpxMazSW4STa9Tm+hvjr6axoq4bp7Ck+2mnNB+8cVMtFw9wII0IT9lfWMn6eyNCiIYBegWHhf/f2rW2N3Fk6e/8ikqvQGqjVksCE9CgsB4gGy8J4RkgkxnL6GlLbaNFN9QSxhGa377nVtVV1SXbuxk+YLu77pdTp855z9tD9CtPRplrAiC38I/1wVrbtfFfikjaCSoVoI+YpJR8Or1/37FfUpkFNKiA39aN2mETB6qpomYU21oz6IFwazTpis0ZzFKj9qipHsV7spyrRu2h+u5fKv0ZzpR81VM0fGms4BjAI8ZpCt4GKY+u6qlpXaym2cUFqIdWhjLMBc5+p49YhlQQMx5G1wcDvziH/1B2R2qpB6mEvUypnZFXmFSuC5M/9xaWrXJFM5aUM1YWubMtliCPJqObdwonu2FzGO1EF72YVjbDen2lwf849wQldl3ErNKt6SgkOxL83qkodFhOsvYlU20LGjqoEe+OjkFJT7hclnLJRNUgk3gmdoqP8Dq9Q/cdvH9z9O6nflTDH5H676Pfjoak60U183tEfaxjZq+zdEfC2oas/AUv3MlnSJeIdmh1WitV9mjYp49XdqkhvOAOgoowB3VUbjAIzmMMySjbFHkTn/eUIHKpGRupPKqY2vJ5kc9CRmuythej1WS57tdJshSrLys4lR4QPpLvg+oXPOie3ntQDyElGvZ0SMw4rWcc/j0hnexhaKLPzLVziqYG00DgB9TsqXGRCtSCji4Shv9cLF5xxA0a97hlPHaEI/u8Waw2M9ubUF6xWgdWdCkL4ZSUszLc1t5XNvYhPJjL6QY2ccH4bXpO8Ww6Gmk6SSRFuYx4DV2qL7PWLPs6nGWoFZE9t/3w8eH3jyr+WL3w8jn5qdHAdqn83fadHjKtf8lZ6O240rritktRd/COWiJsdYEEu7G87BRxFSk8aWIbzlAavCTjUia25wEDomrtkmU102shZIyV7NZMBGWPbudfj1697FOkqj82hP10QQOeJCiBLAH0cedwxkqNLm+zRIdZkixRsSEMPMj1JIG25Wt+SMqqP1ZcFb4fUqi2LcEtJA1ZVFkPpF9XuZkSp828WunGbhUkXYfBXuJWg67Xt9vWWzQGtChCdLera/uHrZ6xOGi50lGE03ViTXsNpN5lQfhsGHBaYB9qnRrZwq1yPdMm765ZtoLslh2ohckqoOmtMeYkAWeXo70KkNhYkbiG/ZmwJ3zvNGlDi9KDkThwSDLQI65/YhaAtbPhRCcrTCdk0f/PkDXfXN1uYwm+Y8XJegFdWq18yzG1cqXPxJtPcGafogJfRH5TrLube89iSJxpGZyX/EciC4g8RxTRizvFnwE2eDnLqmIJkuVFfUbdotu2zglrkC29Yt9YONPpJbF3P7oQzqebQl9+1Mvfj985gHK6gJ3j9hHHih2yHFIAqDZu93C5WiCsa58+ELmCgbLetnKra25llW23NK5sPPXhLz70lyQM/if7ksW+5Q6vqrROhoTJjFIsOq1B1qoZXWyMMu1CV2HdO/HfpwmJS8xvPTWiF+aZzajJkkJjMB323r3QXWcBtKfQXbVhP6hva8U7BQcP2F4/96CyLB8VfDRFtMoTHlez3MZJ8XEyI83QAhQ5ZmDXieu17f8E7LwOx+n0JpAs4Oa/ICiaZ60fG3hrGdckjtCJvWygXET83wqro6tCmAXe2McZnp0YLMDPraAIRsXSLkK4C5EATUiRpV7Q2vabV1rnzCGjS/6zLWfjL4GzpgLOMkXHbstywnvquIkCTyGMmtnq9Hfv1uqDef1g18JslKsVqUF5iL3IpzlRIbGPm0slJiYSHlJME802UPYr7I+6xK0HZ8BmAqN2vlrM2B0teGI9LmSeYLzQvM66P+gUd4sW1TJo1/2uaZOGStosqm4qyHTp1oVZBhx/OVSWKvnazdTA7xJBFVyqFCGh6gdlm+oqwahRdb/TGVVN2yfiVdFrRczT7WCX0RXUbqvkjeo8Eqn2eQQiTvos5XhGM6c6t7y9RXxzQ10equSSIl2YwitRT7U5i9PHgkvl3SamrCL9oAaX28c71cb/6NfButE6iAfl4NTYnOUqjZXNUj11+DSyTx45DBFCRgcKX9ZuOnxqkq969Pz/EHZu+Y6xH/Q28h8FOEwYghyUfPbICPBkOMvXmVf8502+ujIvBLn2zYK4GO4xk0ZMxGo80RKP3cydlq22uQVXJmKzmvaRrqKXpp1HT1rdw4ct+ZlOMfZiDRrxJzOu9DvsntEGkYbF+Uwd0g0FJuHrFWwaWOG/qzfv36nkJ1X/PckuiyQfdRNde0L5k/V6mhQgY+bjoqcewY6vQXFptpyk9N7aY4YY55oKf1LRvppA06CfeNnDKvAtzYvn74YVOoQSrMEhm1JazLNlikXDtT6FJqxAvGAwc4+MTT1+f2bcNbI8tbMhW64R3BY4sU2KywL7KglhI18ZDxG8gkpJY4RK7MfYGBgDUCrg1jkKIWICVVxtZkNdBlkuMCQb3lV8BOwsnS+GNMJ9b000a1v9KqltX/+K7FO//yMx1EFHf39rUUL91/Gvr2GxVJa9ojAnlNXpKr+YLOaxW3u1FHr0BlSZv/VD+2mdXTiWbThNR101ztG2dJYnRAOYJAKyX+df13RVh32h6u/g3clp67dsusnr1nGaJCAZ1+i1il7jNXaVF4vNapQnk3GTEhfBnuknkAxuPJz1U35lsnTcG1W+HGqeIFcxvXkdjZef0OLATJGbVY7hgf5FyCtIbptykeIfYwp1MSHpBCVm8y1B2qSWbDOGVMJuMFnEIU/9PnnrxHCXS/2z2ixhyMrGWrvg3Kx32vd597yANQeTiG3FJtIe+KqfQrcD3az0K7g/9Cjs2Yamy9dkvj4vNtW2RnwXautottw/H95I21t5PDk/38BNvjDm0+uHKqTsW+VZaxCeUmcodHSxXPe3Mov9TrsJCtcfi/l0Mt98bSFOdTg5H27mcFecTNEi0m/vzCBULFYYyYX3oaq/TR9wf1BUGOQVQjGFjmK56ss9nOI5CxuCDgsWtOXnPx8d//LyxfCv/xDF/boNCnqWleGWgfsmap8BWROcyuXVrS4DcsrYUABoyI1ixPB6zvMbhKlMwGQ6WV8lmF7nhcHUdycZ09iJFkJZBsmRVk3MBdBPyGS8cjADkEQiSU3Lo5r+FeNJD1W/X07ilrT7v5DPe6d1eqktCo+oN4j4Buq1ULTDjEfbZimQBaELiVA3IZunVoixiDjaU4TYB0nWcV1eI5yO0xRENfyBHX6AHabFiqiRh/hXZPZAdLsRCHYTcSMYP2j6xjXylFiFlKJTTjymfEgkH1JkkIIYCfcCaKmJvf7t+UskFz8PD2KFU4EiSlbe3hxaedxNdZlN1kPQ9TVRA2eI7HZUSTKMp7s6OWegQ87ycsXyL+UIVRrMYqOcUM7QL3PCM87aL1tXr3VwaqUWAghh5LT0lmcZnpkppknyfPqy0Ll+ER4Vio0gul2qqZW8HmfTbP6Jo8mlTdJ82ObFgkDvUpFjH1AqercgZlQKw6SAeC6UPI0IRb/C6FuijFxnjAFopRKj2Co+Ckn0vniucilVxepOWBX1w0pcIZ0I+Tg5u9JXSNykbgi8L95xCK8V7zrw5/OXrz+e72mTZaCzajNyPSg2Spiffmxl1Re2SVHKQmQO4QC6BbSj8dRuS9xUMGmGo3uWIe81OnYwOucd8ivN0fFj8RKYyl0xUbV6UAixQ+tLj2T511//WC5eFamG3kaEPGzizwf8s8GiPXpNUugZiroeSDpNL7NeYNrDWIGEMJugW9kCstd8YdqhTfcpBw0DStFypyPFPCiLUfZi9oTvd2SKaGAp2GABT0ax6WDHE8NdI2hEymgBYMH4vM2F+0qHTYoALul0aGAxyGQm4RtEvu6Ri5cGtsvVYo7c7HlpYzMEPg7/ECwcfaCQ6bJTVrmlOgX+41oC/55hcLmACRbTcbkSYa7Wek0Z1nchaOc66wWNKnmERosVxiO7b/Ey1YpCcUb/jshfYzc7sWJ+KeSoK9FtDi7NOk+qlDHrdT5brv04Rf0Yer3ttFoPD3duIBYfVX44nw5u/abpNKQ7iAfjhiGhBixJ6ZZZeLt6XGEI4Dq2+KOXuGROlYATvM/FOz8i1dJBQzpQJ/qzYagSV6wH6y7iZ6F37Uo8sSL0PJLmpWebIl2OJnCnL5DSBnda5xoAoOunIxRht2qiKy/zrmrj6jFdX4HpEPLSG3n3RO0Yw1m2XObZiuC6sCqetJUYp1rqeI0x7lJ5PuZTl4zmIKRLgq2LbDJ39oStalexVNlFPyK7w7NX+VVf87IaOVE//XbSFpNEpNDnVU0sx7Kfep8FRN+kXCPIfmsHNLHnVGQMGEKNHFUSmuabpDZI8WAXOdWx9SX6jdt1cto6qUFRTf77eNw8sq4y/0R5RPCFJnOMkZUfO30siwAy1KBi7+0L0n5PI8u2rW8w6EfcSleofa85iLFee0S3mLGo9KDnRWPxqxA8oPY9wRIbX7+Ms2/FOOs8i2upBeZ0QA72hSogHPks0ayNSj/pV05BCmLezCef0e4f0izFZ0XZ94TJRLbPNXw/5buObVSTE0zfGb3tZCQhNxtOXd0nOtOxOLna1OWAlvfuGU3XdHwLSZugi8R10207RMDW9cMenv4eHmATUXRSBhMVGCjmBmh28biFTl/AjqbgXjn/O9plVkLO8ECUT4C01HM5JVGHC5z6pRt/aeq+mk2j21OpWEGXVhnU/ms5lsOY74pqitgy09dWxVjD3OQOAgv5rkBKwskj2ILN0vZVGB4JyzNRLBfs30QrUgsVPVa8tR9ccsSeYmHKvwkBVuIKtwbYeveuQrGDR04IXQi72cZ/+/1mYvVQ+Nrok3QI7lICWqpwv1DmO26wk2CKqiREt7AWUbXh3UmvvIsmPTNGKt1aUr6RkH6xGTOTC1zyhHU+0QZutPhxoMPb98+fv3z71pHbKIU22khwk/k74bYlQvmwpb94UhIkhp+MrHq5TE7zHwdqx9F5vrpxcoIERzL4fXUAZ81kTP0gZNsByWiTAMT3QX28yHnj0reC6oiTt3a9Tlu51koAEs+ZvzhctvQAI5U0QCO+9ywTt5h/43IhjhQz6RQaQ98SYM++9cEiBCYt5slH0H/WZ3m2Dg669AKxohpPrjULDPoJRhrYBi46nqQQR+aiHD3awKXkLTQRx+litQBZgqFToNoTYignMLTS2S1yirJXKDLhjM4r/cJl5ncVxmUzXStEmx+/fv8y5D/zF1n99ULp2EBdnDqi4v70cjK98BxYGQxLIaNC2EB0wqwXiTxLaKT0ziIO/8jpLbH4C4Y70Z5ieye7CvRNe9nfAGWhDttlZWtY+WxEkuYhxKlGAFtLvZxPkTjeumsyKBHRfnLcjjcj1FDJ8YI6Wa6hPDDoGNQga+Ptu6NwReSQcJnWRNLhp73g9EayV6G8jMquYhyTffyU0Dsp0OUlUgkogo/a6ql62mCk6Hqhb2ihu91fkL7pGXI1dR9XbldWFKRbmWD78PJrbn9OxyP16vjnn8OcfPulSJBE07uZVyFnX88L/mMG1z6MzljCQExBFKqE4tcCXBXGN1mWFCB+sCCO/ldihv7XYfRzDmS+oZ/WuFqFC5XWLM8KdKiS6aWk81A/9FV1hqrT4CDviHjCNcI5ouam7NdNYgCUbJaai9feN6caUwTzB/Lk8ryokKq6I7Ic5RZtSwxr/PFhgGEMpx6NlskUSW/K7ISiKnOnqtuO418MbEa28R7R6bWMQZnjQIP58DTQWP/4tMGgoYGUxtp4+nMkZtdXZ7ZZioWzjO8XSq2RaidPPDhRucQDZO2zybr/5PGtWy8ZHvljdO0s9TmbxHNb0OBy4V3Hm3prGHN5xbQDiHQoto/kKoMLdATIDehhjizxwMNyueVooh9+CMGwLfA4QY2TgqdP57p3LUYMNREHGuuIn1vzzXpb2B8Mm+qQW2V3ZN/AYOigNTB80pEDx7FJuQE33AEv6sYA/yZIgo1v0nEUHsz9pGC2AL52QYXkbIriBFm39h+BCL5LLHmtvbe599oYRitxKnti+kqVvHoIBWveEyK3JJLu5LMLmacOW6E6e5f7vjmqGE4d06m1Vt24hjKwP0SZO8WvK+nvx6IvctmnmzLs5rNpPivIRHjHCvYllIAd+Ow1Sx5roIEumnhnMbeYeqgmitHSiHipUKMuTANqlNYqgC8nXrXYTMhK9vaSx0BqjxggSuWFs8uFuYNeBg7sr8hcLppemSZZ5WMDotDZLqLJfm+mTS5FZdtsv0ZZYZBixZkaeqDHnN9+U2iAX+bcZB2bjnjexsmH3ulB3GucZMkf8Eujp+JnCOhNo0En6qltRJQx+OmcQRd9f0wGg38+jHZk5xQAcTFWzdidAekuueyqDaBQzDS6F+0rhbNvB9FmOYh6ZHYbREWeF/jXCfp/UpU21e6UnmNH8cWWaGCKHT7EdnBi/O3UoTCwGmRfWMzInJz0RvP1ato7PU3TC4zcPxkMotN0MLiXXtQrc1PZVtx6bUarhucvyAFN9maFndK7BR15HUkUuQ71bbeH9/Lp+uOVeYWqyEdQnDytp5z8O7eNp7Illv+QvtmHXGxPtK1MiJL4lPqiavUPA2Q/r1sqUIWAzY5cPsOILSu2DNJ32z73q94MwaOjsA8Qzelt3YscU657E6oMks3XUKQf9K7gg4vI8dRAMyJpbLuGChBBiEpv+P4B4fxuFVwkk20uqWio0nr6VW6TcYZvMtXbmJQYCgCyu+AtobBVldLjBy6H1ujTdKBZSeLSGIJKSEHmLHGcmHHZJvOeiQ4+zcnir008mi98lSP/N6I9rHDdVkizpNPRJfDzzcpRmGQ/NG7O+HI5tGIlNNMIi/Luln4gY7eWpiDf7rXU8Tnz809BxBXCkVIibnD1F6SiyTfBvRN/0ElLzceqqZa21IuFNqZTUvwCDX8wgm36RH+XVmltqRPVYE068ThWOuwwuoUh/6bF6ZITuOKtG7nbMMCUoqlUYGClHQP65g2CxtEpiQ7ZM6RN1xZeaV65Z6v2Si/kOWy8LJdshZ3DW7QOzQZLjCo7A204dwZC97UO2xieVJ3s2oOHnQ/mu6vo+1QBK1rrmnBFs7Gr2An+pp6H85OniPBTTxsXOTLaqwxLKb48xBMLkRKJ+SjuLoor8c9oytXFWDRXdTxJOu3WAf74vss/n8BPmxYGzbKNCTE5SxGx0OHIn2mkrbEyYETKhA6G6Rf8/MACDltJikcuevsvQHOYEy+s5RVzrk17+aZcSRPkOdxY7htkk6SPhljXAI7xcS8PTtw8OubJUWNC+DfFbufxBIqSoMQwwXXdjgUdZcGJJqaEwazLJwLxVtnoPPg+Jvt2gHtwU9zv11vqDRzZ2dn0ij7rATrOjD5D3aqHMYKlWOaljAO/WaIKxEX2EmFS2HluQOlhyM/CH0lZLmDnXnnL1XtLizbMjSC9fo7CYLdT8OQnWL/P6VzTL99QIS1EPQT5E2JnjXft1X3wBmXFGBf1wWYunQEJx9LXYjt7vzxg6Am8PGFvAvVAvtnlJY3ZtWk9rONnSkF8NdowcbHFKTZfqPJjpdh4HhKfas1rkLfiNQlcZRqYhrIfYBmir34ZEtUwxZ2wBW/mHNIU6+JAJlit41QHqLvJrwnTvpgH8s1K+gmCb2VeMDdTkk9zctnE1WJ1Vu1kMG2obd/87dcX75+DLs+Mp0mN3+wChTBSJpZOd72xDfTKjG8JEKZE4rg9QTW3dqD6/wIx0CjH9puhrom/6RbDYakhB6jnBjYtBqckbIzr9KiJO5CcXKHLBgUp+Gtt91VnF7DGLpyoDpi40Wzcu5NUeWssZgr77Xp1lWglRtTN5Boy4jv/Cz6B4c0UhwAA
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
