AWSTemplateFormatVersion: '2010-09-09'
Description: Kafka cluster arm64, Confluent Platform 8.3.0
Metadata:
  cfn-lint:
    config:
      ignore_checks:
      - W3010
  Nodes:
    About: 'For reference only. The launch templates hold the user-data as gzip, because EC2 limits it to 16,384 bytes. The full text is in broker-1/user-data.yaml. To read the deployed copy: aws ec2 describe-launch-template-versions --region ap-northeast-2 --launch-template-name arm64-broker-1 --versions "\$Latest" --query "LaunchTemplateVersions[].LaunchTemplateData.UserData" --output text | base64 --decode | gunzip'
    Steps:
      packages: (its comment)
      claim: (its comment)
      disk: (its comment)
      mount: (its comment)
      directories: (its comment)
      secrets: (its comment)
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
  ImageForArm:
    Type: AWS::SSM::Parameter::Value<AWS::EC2::Image::Id>
    Default: /aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-arm64
    Description: SSM parameter with the newest AMI; looked up at each update unless ImageForArmId is set
  ImageForArmId:
    Type: String
    Default: ''
    AllowedPattern: (ami-[0-9a-f]+)?
    Description: Pins the AMI of new instances, for example to the output ImageForArmId
Conditions:
  MakesBroker1Volume: {'Fn::Equals': [{Ref: Broker1VolumeId}, '']}
  HasImageForArmId: {'Fn::Not': [{'Fn::Equals': [{Ref: ImageForArmId}, '']}]}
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
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': arm64, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': arm64, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - Effect: Allow
            Action: cloudformation:SignalResource
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:cloudformation:${AWS::Region}:${AWS::AccountId}:stack/${AWS::StackName}/*'}
          - Effect: Allow
            Action: ['autoscaling:CompleteLifecycleAction', 'autoscaling:RecordLifecycleActionHeartbeat']
            Resource:
              Fn::Sub: arn:${AWS::Partition}:autoscaling:${AWS::Region}:${AWS::AccountId}:autoScalingGroup:*:autoScalingGroupName/arm64-broker-1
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
      - {Key: kafka-cluster, Value: arm64}
      - {Key: kafka-broker-id, Value: '1'}
      - {Key: kafka-requires, Value: 'release:8.3/metadata:kraft-combined/security:off/quorum:1'}
  Broker1Template:
    Type: AWS::EC2::LaunchTemplate
    Properties:
      LaunchTemplateName: arm64-broker-1
      LaunchTemplateData:
        ImageId: {'Fn::If': [HasImageForArmId, {Ref: ImageForArmId}, {Ref: ImageForArm}]}
        InstanceType: m7g.large
        IamInstanceProfile: {Arn: {'Fn::GetAtt': [Broker1Profile, Arn]}}
        MetadataOptions: {HttpEndpoint: enabled, HttpTokens: required, HttpPutResponseHopLimit: 1}
        BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeType: gp3, VolumeSize: 30, Encrypted: true, DeleteOnTermination: true}}]
        SecurityGroupIds: [sg-01234567]
        TagSpecifications:
        - ResourceType: instance
          Tags:
          - {Key: Name, Value: kafka-1.example}
          - {Key: kafka-cluster, Value: arm64}
          - {Key: kafka-broker-id, Value: '1'}
          - {Key: kafka-volumes, Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}}
          - {Key: kafka-stack, Value: {'Fn::Sub': '${AWS::StackName} Broker1Group'}}
        - {ResourceType: volume, Tags: [{Key: Name, Value: kafka-1.example root}, {Key: kafka-cluster, Value: arm64}]}
        UserData: H4sIAAAAAAACA6w7bXvauLLf+ytUl1NCN8aYNG+0dJcSp+WUQC6Q7vbm5rjGFsEbY7OWSUKT/PczI/lFtkmaffbuPk+LpdFoNO8zUl/ZXrByVDvwZ+7li1fkyppdWaoYdH03apFpGFzRkOgkmBErXOy93Y6B9Dq9tRZLj24Tz1r59pwcTJvThqPrgKfnk2hOidFtEsDNAoRaWiyiZMVoqDpWZNUvf9SnFqOIEWEvf7hLMgvCBe4UzV1GZq5HiSswMWtBieOG1I6CcL1NLN8hjHrwSZQzQEkQJZlbjFheSC1nTaaU+kRsQKhvBw51lDqQNqJ/rQAPAPqE3roscv1Lsfo68Fawy40bzfmekXXJUo6sgPiwzTkQjwnOqK7T1mW0uLLXOSEhHBqP4vossnybkmUY8BOJ1RxTgkNHwiZhsJp6lM2DAGlqEbZyghjaB/IJ4IlW7MVN6EbURFSs9UIFtkbzFtFoZGsZrOYENiK2g8UyYLS+XngvCIoioj4I9R4+CPAvvHZtxEL4f4KY5IsQd2Fd0haumnkrWOf6tmYvVb5L66C+U2+koIjZcn0amj4IKtGadNqn0U0QXrEWuXPozFp5QMOd5bkgHRg7LyjUxcNDupL6124Y+AskOx0k5Evn+EvHHAyPDLN31CJ6aep0NOwa47E5GvaNcULPNpIJcvEk0gjp9s/GE2PEEQ3CT/u/D/+8nh7/b7R7fTj89G33399uSti7w8EEMPdh1f+cDUdnJ+bXIaCAjfTfCodpHTYOd55C0O/B7gP4MeicIKnZVGnVx9HwCwCOOt0vLWItQdIhaBuYldq0JOBXpOu5wDCGxkZO+53eYGL8MamX8CVbw64pVEvTGnX+f6sJpDe30xnz83AsT/PZjFqY2XzWztFXYzTpjY2jxzYssuyRjb3Atrx5wCK+9aOnMcdG92zUm3xDJZgMu8O+edI5lXdMfxX3yCakc6WD5ZOdTYZmd2R0JoY5GZ72umPTGHQ+9o0Wqc4sj9FqacmRcdw560/MkXHa73U7k95wYB53upPhaJMWn/QGZm8w/jboJgvGm8CGx8djYzIWNDwT9WTUGYxhFqHGEzxBf/jpH63lxI43Lhh/7owMUPrh6Kg36ADWeNnfIfhpHE9s/mk0PDsFNvYmvU4fNvvY6XcGXQNE0e98M0+Ao42yLsF5jsEvfDZR9KOvsBCMc9z5ZGwUwGejc2oOTycwqf6xYHqj+XaBv26TX3+0fjFu3WjoD1fRcHZCFxDEjDAMMj+0BFtGX1jlyi9MoLpNqnpzn9ubzpWe/1G9SFeJkMUy16gSDWNZbFL4s6VdW6HmuVMxxqdTcAhYkRWCN175EE6YyqJguaROOo/f5mVo2dRc0tANnBbZW6SzK89duEj1nc9DG7Cmgf8l7pvZc7qw1JBeQpgN1z+NLEX4p2NMATqFc+iS+g4zAx/YKRz/xc/iybj72TjpgHJ8Aicy+sa9AXfIj29TXsR1YQyaaZgfh8MJjIFWjEF7Sg4vjrTNgh8rUZFTq9tdvfk3demgcaC38A9JZZ4WOc6qkKncrp+XB6i44CeCynD+IxkJUxsZ44ksnkLs2Ay/QRyPiEBaVJTG2ajfIvMoWoIAS5oKPC5iEZTmRdjc3fv7Imwi+uazRSg4snJLAryc22HdDdAPTK1IS+Gu9fruE+JL4P4fhBenWmOzEUuPZ8FPgaWSe57gpJVCfIn0nis5COmfzcm3U6ANYgAElePh6EQ20dNRb/ApSzHOxnHmBmdxFq7/M9DTznj8O4SwFqncCZLPeungg7T6352vnX+qOA08XeMZivNYFYF/1EGi5dohZnS7yiUo8pw4Pe0dtat6PJJIr13NkjcR2vg8oDgdt6tLy74CDWXE9ix3AWUeuyKLYOVHacXnwiSjdkghqeVHINcQjmZrwtxL3/LSUoZ47ozaa9ujKpRRVwSEbV8Fq0hsB+yEHANiebxvvDgPdGR87XWNdlVz6LXGnJkY/Trsn50Y5tkZnm7W0Pfs/d1D1aG7tkrtg5m6fzCbqk26ZzlTizYc2xbLToZngwnigqArRo4ha/loCkqAhLgcYtt+YEXugsLfM8v1Ynp/HyCLMai28I+YwM4E8sjeyMBMqWcAkizYx2w1ICmdwERJw8R8d3hyOhwb5nGvjwf9aemYX9U7gTQIKOdgWgymTl2/dd2sv23Ud35jcwv0tUV3Dh3roNnYs+23B/YebdqHhzbd2dcPd3YpnR06+3Q223eme42GdXi4M3N2dvcdejDd391r6jThfKxVaP8gFziUcABiElLH4bgHfPjWrqKBM7DwS6jfV9M6EKYVQ5blearrq4FP0yOd9EA+e7rdaO7v0unbhu7MGlS3KAgS6Hyr69Np8+1Utw52G7OYooT3sGcOJ7JssfLdaC3g0C0kwkkDlJjiOWlsPGkToJq3Q7ZmEV048d+ShOqxtpet8vwMdhfm3plhv0IISVpAyO8WVIbtDJs6DYIoB3E+Fh8C0QjcpetzdOh62mvK+LhxS+0x+I+2qq1YqDFQAC3XrIDMMQ0lYskEFBzsDFeNqd3WG4nDPO9hk8TzLlIKqfNx3V6AZbgqdozqYPOXNHomg4pH+hmXNrKWkFPwM8PZY7N5LgluwIL2Zm5ICx9j6Eg453bgq+gCVqEAB6y+Y4UOePzlKmr/GaxCcFq/xG01sXkWc48hDQeJIHukSPwk3/I6UndkTUMDepKBSdvrBN01Ow7CdlZgPMKh05BuZhL3w6YoafIUx77GsSDg+fU/WeCXibpTPPea8nw0CKnSIlG4ottE8YJL1QlhKoQxhYchBYan7hK/9cODun6A9ZXW3MPx2CGrluOEGCKXQeAxgDy/U7CZmF/TPNCau7iKuT9wqrn/cPHwDCUNg2Dxz6z4b2nfjRXZ84Sxz7VdKzLZfBU5wY3/tPEmemt5N9aaPUdnUwZt2BzWQ6W5cBlzAbpFqo393d1qmUmvXmq4EGQyF99ktPJF95VHd2y9JukLsSLCXULc9oyISlcBWbpLipbGR+tPJT+bptlqiblWHfaPCZhgnzqiS0a+YwrzfZt851kM/pASme+8ef09yTq+k3DFe9wMLAACCEwyYqHccdANhVkwQfvCuhKtX1Po01aN3MXZ3eJqxuq3M0bUGVH7JMsJiLogq5XrtJWKlMUoRKnoCl/7IA4AGm9GgTkDaU4lvNxiIK/yaVvh6Y+MhVR4hkNw30outSEN0lRiFJchXRL1r9tj2BMRKYKZfCdyfw9p6dLDFoMYiGFk0kBkJughDSW67DmMEHUE8DxPKh9I+BNgsYl8dSNpcSSUmewuCKQLZAbkzIFCokJKt4zmRAdkWW6BqEWqoJDXr/mKRHq46NiYdD9jpXck7/6KgDdcWJHQSfmCwZ0RwOAyyMIhtjmxVoLimKg2JdbjYDyAP9uVrZnrO+Z0baJUa/EUID0n6g+gFIEUcvEO983qEcEMnGMmXpBYU6lYLuDFuq+GgkHrIIofpJSDZkaRBbgcYoHERa5ch5OufAdKmi3ImcEpcQSM3JNbiNqspmSFKDPFmVMy0034N5kHHmh/AJSLG5066fD9xIVQnPmxhByJhGyPGec6P2mySzxHoTgAX8hMNBXTBXcShqtllFFTYNnjmGZJMRwu0NyUysmX47EJ1SZkqgkMW/t2Xh86fixxYnwcYzkD/oCz1PPIDxoGbJvAQAgOIFigPKlvh2ukT2hIyryShtjoZRKzwN8gS5SxyXjKybhlgDg8KHlNxGCKzVFENzZRPUnYFV1oZqIjdfDvSwvcEJDmUC4LN0rZfQ4L+I4KaYPFX+QPHDhkGbp4EUFxXXxikBoky9yjoJM+UKfrCGJUEDoMNhOnT+ibW9cU3DifReCYTehAYfRArMKJzrjb6+FloUXC4EYwrHTcEuOA8yZH2a7+55w0Lt5UqnwLE/G2q6Rxp+89VIFi23WTsa3zhrp/Ua/dHTwk7X04pwrCVa+JGt0eEPVmV28Ca1HSquETRaukG2nOO6JV0j3utyoZckSpLXMuTFJBiXgeb7kWZz6PR0DBPOQn1NKWD6eEGthzr8BURKUcQVaZ3APdYPiDcGHJSIoBRp5bgXVbzgISK/fyEgxUVcEvRx6FH2jw6gLTjHbRC78iIjcsukHJ7fEomXPt6KskKhLiEG4ZgEah21VE7OE+BMR5JdCYfD5eIIe0n+IQHYdk5EXqsQS5AjtINLUUy4/9FPoHsJkEAJINgaNOznyBNLWYlCf5kNfvDYxWMiY4BalOuEb58y+BRpANSo72E1JkurCFK4pZBwJChnHpYlMDuSdYnNtK4jKECyoF4jouJRd4PnspB+gCSMLamytUeE5YO2VjtdIkL9titCoj+SCj8WlypUohigvv9OERiNSNguiuCyDSZwqN6mJHEDV5rQDlgBdYTp73XfBtEZUUUkrOcsE4HS05DmT9izRK8E+US6XYm3lHnCCNJ4srQEnUZaJjWgXXZZELnekWXvIT1Sb/WrX+dVmArKGXTdMdLqo0M9qM1AFNyR+elwni7PGleNwMhCHYGZy558AhGSqYzX1yxhHudyRezCGWzkIKVroEBZNiyPFZP70wU3JOS5Qy6WUDRhYTkzEIxw69jSthjGK8q2SulqRSaAAVZMmTY4KZWK4Xw83CFV0FnA4TlJJh8DMliVxJxEBc0NaCZZQvTtJc6yWaTwWhSrkWZgXhTExKqkx45ojPatD1lGdtJxtEZtJbNyrkb1kyiwBTC4dms4zzWTKL35A5CAYJ17CKppinEZ75+FAFWTZ4GyblTpKxcXPLyOG/itmPjZkTTmiVtCemFCgXr1XcxWIVYTpByt1F8v55r1digcdiRIbj+4aC2wOHDHNBsJ094+FPh5Zh8Cc+FkK1uLZCF2lh9bw8eZKfNkYVkO9sE7lFaRdPyCvOOnn//j1Rcp3WPPo8M2OFxs4Q0PGb8mhLXio7yzUxL0Hjt0pVbhVQfmfPpvj7qOxpFeeQC84ANQrfiyRmkWQXkk3EQZBRYJ0Xe+xC3ouCx55LOf/lnfAMsl08k8hy8NETB92UopfMU1CS7MU/IOstk1kTBSYkPn6+GmW3MC8AleJJoMjjzpgn0XN6Kw6sN/eIzn1wQ09TXeHHBJhEZJISRrc6Uf+E9U3QpwH8vaMk2XgEscAhVVKVMMmV3cZCkEmVIIMDT70r18F4wa8r/BWUEmpEeJ2uVO6kSh047dMHICIgokjjjDknlV/hPE0RTCSzBZPY2qpsYXVwI1SZF0AM+PkBmFArlkrc+zB6TcOEUJG75+s2JKROjmhc0mHDY7nmNhlSbNBgCekxOBNwBvJ7bKBvg9/vdfpEbF+qKVNfFGcSgsgNHMWo+FRpDQdGMUJVcoWOHZgnKkuNOdrttfNQLA5zKpVSgcmAyAf9WCLXC/rG13N5AHc3Sq5YTurLOMLHe7/iKB7KxXzuuIo0nKNKoivNAxKQ+BGL4JFEiMQiJJ24jmpHISjVNFVbFDUoHD5tgc85MA0/d5qZSv9fA9Qa0khsjzhEwxJ5Z/N27CmRPIuZG5hYPjOkABwBCPJXQQhpfshM5kXJw8lkZfoYq2LMCOFHAlKFlVATHlrq7OKNbMybWi6bjVocE42+YN7p5kthDUTtkebu4Xaz0axt4JJQ/6KyvRTtv5w7E90XEJq+FzsCpYJQsf5JjkPT1M0qKPdt/kbLYJNWSm40blls8PeiIzDFUi/+K/X+fIp7QxgFqUJFekkj9uORCCBwAPxWglUDVtQSjjqQIs14HUumrK3vfYmbKljVize4bXSmJbTldezKXeI2MdEq2Xtbqz2JA6XJoVGcbxuHe+RAP2yCW2T0L9IgGS6NADmATMYOfrmWN47NFCkVvkSJz6U/faq8kEoFsdyC3lxbJ9EUXfEC58CUePM4gaiVtS4JVxcle9rc/QY1T9Cn+0oWjjS8RDewaXJjLMPoxLOkuA+SVvU8iUqy6xEPWzyUJe+866XMLlbiXIMi17jPl4VZb423c8EHQCoh8+pCqrQESfE9q8jrsL3GKQqRNDTPOjkJeCyGc1CP0RvMklM6baj7wHH/4ua6IWkmJ+gfnQ3aWrjyi8UQf4M5bldgXuN3H3wUmWLCWV3PRPUpOz3qWev2TqNc42cFvAqbqMIUxIuP7OosCfm31CaHHwjfHGiDKrguuQVUCb5c9cnhIxWaID/tD7OsJS6WHhYDfBRaS1LFRInoVTIx0sdB/LR4lWNyNuTMEHbjNGK9pmK9JgcfZHaBH8AGj0JwqfBxKdQhFBg8/wFl09uDBvlVDJM3kMS1xO/MkeVNl0slABWVW4kpv/HSjxTu0J/H6DyrZIyZ2Pi94mbsG2WRMlKOD8lYOTjAaOLEGkWzyiNGB8vBMVzym8KcqH5yDRjrFThBfAKH/3IEagjApggHk1CYjJZiZkyj/OIMcAXLyA18XrAIZFjbQzS8ek4iV4n/WUjORcfUFXo1vIuuiFPHZQgn+w6XIOZYZDCYDCDQuxhvir1g01lBVcWZKt8CWa5lreDCSTcTdpd/oKU+5O70ZBXYoAFWRNvCLROKL+K4L2xnlJR6N0oFIcqZDU+tUctRvB8SsKIjADy9gQkGgU+01vyOpRHztPnhtY7JME32AGO5VDbtEvOruMlj1QU/FzgAkYL7/JYyxR9fOFSZ9p9Me1tE06rSFWFe2fQiUYKLCcQjJRYHgkqNU6OUiAdaoBJEI6jocZxMgR8vQfhdzePG/TzjFXegVNI/YU6Plk843apsvS+uqP08WaW32IYhn4cnBgRGjLRHxsdeZ2Aej4aDiTE4wmyKNzAsO3Ih+va7Zqffb3fjdEC2TUGNLLXKG2Ds66ZcxwInc6y5FH2ixENjQJLAE6uS+/2QhKFMMNkC9JUmUd6Qi4vCovgJgnxXvl5Svhd5XayZkrw9CtcbYjyvpikGrLHRHQ6OxuQX2D+NTiJigtX/1mpieS0JMlvxPsVTK+fxSZzceSTexe1R+SzBCqqRXDB+XCchq/KhPpCWc2J3wC0l7wf0XfwnhnMsgBUeJXfexzyK7KVWudO1lqY9oEPFBlBzM/+w6Ze7l6kYmB3zC9Us1ROvRKDQ4m07/LeBaQYX97mhTlyQ/UaDny9J7ixGCdChPhDpcTJG31qWD5B37zKOindFtWIOl4OBVKEmXgnxuJ6bwmAEk/PgxhQfyLUm+nIJLAoCr8a9Of5KlUAGSfr197l3Yejl8i8LkxHpvRJea0tPnmpCeyXcb2rAGM9LYrU8SZklty1TsHyt8VK2FeHuTM7ljW5eWTH+AF9KhZC790j3fcykc1XFd20X9/G57zljeM1fr9fv/9valXW3bV3rd/+KY4QOCFkgRMWjasZ1Pdx4JXW8PLTpFWUtiIRk1pxMkJYVmv3td0/n4EyU1JvkIaKBMw97/PZGa03krihU8W3T0AZz9w2K3mZQNxvmmjJn1zjpNEb96QA/QHqO96PVJRkv8STiB3Gu4BAv4zGWhekmZoetpbW3yFrd84+kdfHFdqgCcViU/5UnPltWZ48ElPWnY7Y+1g4VgKU1EKA9N563nI/yL1Ae4WeghOBG1Sj157h21UK1DKh9230mXhb2ymRxNNQmXPgFtFE4EZydVtsabbZJLARBWuQ/qudv3vz6BvEDddHZ6bdHwFYRi/DwCE5zZ6fod4s5Wt1qZEv51FhKXeYNnSYOP4AHhiOsDYL/gPXvgEOQwQCowrBaHKNfeTQoXRMAuYVfpP2ltmvjfwUiaUcoVIA8YopS8fH49m3Hfklt1jCgGn4t2627u7hQuyrZTTJbagY5ELRGU65encAutVv3dtW9bEuVU9Vu3VE3/6OKX4CnVIsDRctXZArYALIYZyioDVId3dUjM7pMjcuzMxAPrQpN7AbwfmeO2IZ0kDEeRvcHCz87hf8h7U7UXC9SA3sZ0zgTrzHpXDcm/9zaWLmoFO1Y3uxY0+TGtlgCPRoNrr4pXOyKy2GkE930bBxchuXyopemhgMTlNh1EbNItyRWSHYk+N0NBDpsJ1/6lKm1BgkdA3mfvAQhPed2mcrlI9WCSuKZ2Chm4Sm9Q/cdvH/95N1PvaSFfxKOxiFZL2mZ3wnNMcXK3mRJR8Lejln4iyrc+Wcol4t0aE1aC1X2atjcx2u7kRCe8QRBRJiCOCoaDILzGEMyKFd1tYvPD5QgcmkYK+k8CUxtn1ezxWpy5XGYVMsScRQ5l7/iXAyrerAYnSBqSJ9HOKaeSYToSENAWq9eqF5PJXxvE1BYp7NzuPutNrxAu6d1/XTZF7PxeHaOpeHcYPHcKv4jSG57ICmt5Q4lTWYALSTLMhKkjCeWwGURTytLSsj5C6tmy9BPVViOL1UgzbbLtdtNydscNAviLdexyhVoCfBECdxJWefhaMg7XdXzGfn1aW/sfbRBF1EQi5qPV0A9agaO03OKFdbRPeNRLiWa88uH91x9mXQm5dfjSYniGBmS9+48uHv/XuAI1ie+mpKDHC1758q/5jfliRH8hAl7V70x67jjUjQdVI4baK9ukPA+lnufIpgShSwus3EUjaVNKqJwSEGQHiIhCXuXKouJVIlagaW6tRNRoqfH+bcnPz/vUSIBf20IdOqiFTwS1CBoIrDn7t0JS1O6vdUcPXV5PsfbR+B7YCg5XOhRteSHJCX7a8Vd4ftjijG1WYcF4SFTLgug9HNRmS35a3hayVRgNSRTh8WeI4IDpp6u1523aIXoUOzjZpNqw4tDQ8gu1XHJslDFy+ipdldIv/OagOGw4HTAPrS6LTLCW+16NlW+XZNyAdUtA1QHiwVo7bWxIuURL5sjNguC2ZivuIftlXAmrPCasrFD6eFXHBwmeQYwoGBkDoB1s4F0k/mnG3Ml/DXmRjA643VM0DesHAReJJmmhm85gFVsCaXACAhH7WfPwReJPxRLaXQVPMbimZEBo+Z/5HKAyGVF4bN4U/wdYEubc6wCE5QcL5ozCjX7e5pduItsCTTb1sLZTq+IffvRd3E6XtVa61LPf3v5zkGyk+Z3itdHPDp2YHlM8qDeeNzH88UM8WTbBJHEJQxU9bqdW1NzOwuu3dz40NFYCP8iW2F7TsTg3+WXMvNNhqgj0zk5JjBoUmDTRQuqhvZ7MW7KtksouqXwUvz9iMgl1reeGtIL+8z223xOMTlYDmfvapKXmR7tLXRPbdwB6xt5UZnhqAXb3egyKsvkEgCzKUpbnvC6muM2zOuPowmJpBaSybE/u95jb2z/FaL0MgCpM5tIsQi+4IwwcJ6bYGhwtU1AlXhgR/axgXYx1OBaICHdFeI70FQwLJF3YpQCP7eiMRiOy0JeOeSsZCPCGtMs6Gz7w2vMgobJ6Jb/6MjZ6kyosLGgwkzTmTuyigVSCdiokQthuM5al791q5X2p+nOpoPVqFYnUf2GiT2rxhXlZmPnOrdKqeGIeEgzu2gvgrZ/xvmoc7x6wANWI1i108Vswn5wATLrdSG7CAOVpikrACBT3Ko71Et/L/Wnpm0pKt9jUnVVQ2ZK127Mshz5xyE4quTkN1sDvyV0K3pUKTRDpTvNmFKVY7iqut3tDkKb+qG4c/RZEbv4XnTK6IMCLSp/rbr3hKp9HgCJkzlLO561zunObW9rE9/cGJs7Kj+nEBvOKZirR9qOxuUzT00jG1pdfFD98/WDjdrD/9HP/rLd2cn6zeK02I7mCo3BZQm5DnMjm/MIM0TsGjEUNtVdxXxaUi9kPf8/aJ/bvuNlALmNHFeR/FCMfY5SPntlBPFyrA0AVvOfV9XiwrwQyNw3C1tj0iKaMmKbttRa9m93O7bY5jYcbMRqMe5JppfuvYed/bt3OvK3GGPQxxIk4k9mXek33J7BCiGO9elE3SUNhZIVwaWBE/6bev3+ncp/UulveXle59VgvzF4UP18uRznNdCY6bA+UPfgxreguaKcjwp6b90xkzrskg5/Usm2nkDSoL+o7GEX+Jb2xXO0wwk9hhasxSFjVlFPy3mBTYNaX8AQFkBeMIr6gKxcB/z+xPiJ5HhqL0c5XyKqLsKxTYnzGucqBeEiXxjXFLyCTklihE7sxzgYWAMQKkDrHMSgOJEuLlaTY90GWS4wFhzeBc4J9tJOZ8e0wj3vTOy21vpV3lq/+hUzBv72r9zkn3zyz7dWxr7/efnrKzgswbFXFF+FtLrAtEKzaeb2HrZCj16DKPOmF7tPy/LMMakDNx3sG8NZTnlJ81zQ/cvq65JUdbgXKn0H7w6POv8ox6sqtdhpngNlXKK7LHmFauyiqmerxaDKR8NdKlxHZ6afQDHQeLjqp+rCVOm6GlU1P9a5fFzB9OpzNJx/QosDZ6JdLSqMS/QVIa8h0TZFkeI/Q4qxMbHwhGFmuzFh6aSXcjWEUpJWYTTLYhCBbfTWCR5vjvpntZrDkjWDtW7BqTnvdO+r/dMazhxsIo4Vh0h34Kt+CtOOTDOYV/R+6FXYcg3NlC+pfHldHKptjbgZG+tgMt++H95K21d5ODo9XYEmX+uhXLFUMWHfas86gxdol4bJUMzqbL7srWUXe929XRC4fp9Nx6Pp6msHAbLHo9Pj1RR0xdEYLSK9vY1ZhMBihSFkqA+Fjj7N4H6ncDSoK8kaFXqoRdUXPZwCSWsb+w4HFqTlp788efn358+O//YvEdwvu6AgZ1kVrpkxwKQLYCTYCLdyfnEtZUC4jI1BgIFcSUakPK7KFcRUNmA0Hi0vciyv68Jiat1J1jRzwpSQlkFxTFkp5gKYJ1Qy7kDYASgiIaxm5ElL/8RA1rvoRTCbuCbp/i/kbN9omV56S+Ir6i0ivoF+LfjuccmrbadHkAOhG0lQNiGbpxaIsYks2dKE2AeJ1nFf3iCcidMWJC38gxP+ASdMhxXhKnfIiWLuQHK9FYhOEwErGLho5sY98pZYjTSkUzge55rIpR7m5iABMZGkDyCl5vb5t/cvl1r8PL6IQTIHCmVZeHfz2KrjXqrzcrQ8BllfZ4jgCok9jjA7h3H8hJtzAjLkpGpOLP9oVigYMJONZkO5Qq+pCc+4aq8ZXdrq4tZKL4RMwpBtmS3vMjwzW0yb5IEJ5KBz/0I8gtweUVi9dNNqEoqcjMvpJw5jlzHJ8OGa1zNC20tHjn1AqeTdjBJcU/wnReJzo+TiRAz8BYb9Ut7xZcngg04hwZGd+qNkrd8WSNYcpZCsbiQFon4YBDQSR6iG+cmFViHxkrqx9z55xyW8lLzriKPPX76+ON0yJstAZ/Vm6HqUbDT4Qv3YqqoVtlHd0EJMWcKRezMYR/uRPZZsV8GmYVApjX9SYiJ+dOxgWNA7TOw0RcePlRDBdO6SidDqQbHLTmJ5eiTHP331ojm8KlFtfY3Im7uLf3/gv20m7ckrokKPkdQdAKXTeW2WMyx7N1NAIcwl2A+ugNw1n5h26dJ9qkDCgFY03elKMz80zSj7MHvE9yaZItrYCg5YHNJJZibY9cjwviE0QmU0AbDwg97lwnul4zWFADd5fGhhMbplInEj+C0E/7MHjYHtfDGbnmFSisbGZjIHOYmP4OBohkKmy27T5Zr6FNyRawn8Z4lR7YJimI2HzUmEvVrqM2U+QyFfjOA+05pWlTxCg9kCA6Hdt6hMdZJYgNOfEXJs7GaHVrAxxTrtS1idA4iz+EmYq2a5rCbzpR8gqR/DrNfdTufO3Y0bAcasyo8j1FG133QeD5kOAtF4YJjJA46kTMscvE2aBakJuI81/jnI3SxSQaQL6nPZxg+FtWTQmAzUTf5o/KsENOvFuoXAXZjdXhDIrAi2j9n6ipNVXcwHI9Dpa8ylgzetewny0PXTEXxxPzTRNcq8K9q4csy+L8B0CfLprbzLUbvGcFbO51W5IJwwnIqHe0qMUx31conB9dJ5NWSuS0ZzINJNZq+zcjR17oQtaocgrvKsl5Dd4fHP1UVPZzw1dCI9+na4JyaJRKHPKywsbNkvvc0CojUp1wiy3doBQzxwOjIGDMljnAQFzfBNURsdubNJnO7Y+pL8g8d1eNQ5bEFTu/zvl8PdJ5Yq879Ijwi+sMvJzcjKj5N+KYcAKrSgY+/tM5J+jxLLtq01GPQjrq3vmOSvOHoybd0jLWYoIj3IeclQ/CoED2jdJzxk++uXYfmtHpbdx1mrsFCkDsjBVqgixJF5iU4XqfSTXsAFKXp6NR19Rrt/TLIUnxVV3xKfk9g+17h+yrqObVQTDqZ1Ru86GUrIwwauq+dEPB2bE9UmFQYt710eTWo6voWiuyCLZKmZtm84kIzWcWAWhy+xBb4TgCJWkxJ0jr37953ABi9Wyc5MJDmhHeYg8qRKPhBkqddJTFAULg2vs4ZVUWh/jslayJ2BFPITppEZF5yxriDbAiVycodhUT9yPbtvw7g0I/zCGBibgojMNA0gK/A4JEZICHjp1jY+6laxsymsMD4shyezNPHC9iLT3TDnLLNBavIU6+MxRktXXus5eSfV3yTl1tYLhQl2EjvtjvU4Hn5mnSHOg+4gyjBxGFB94KSClVjNbd9Lg0vcAiDsoODKioT260uNzBOUTPtXIdoklAYFH4MEvXVLIRlFFqpsbG6jmdpA+uDuUO72WBzg4JNMCHRDAWEFSXSo8g03akwwUmE2p2tYv6jbOLWhV57iTM+M0U2PlpQJTII/Ww05JQ4CY3msuTbYowWTI0bevn+Kn7hy+BBS1ZU2elxlzs95bLnkzljTv3hT8nw8OxsNrH65TS7z3Y7acJijLz4dHmKmKFn8ntoB3jka0jwIqbdDPMcUAHa0kw5nFeOE6GNsKQYcWLgPXTZQ0yWSi/csJKwc5hKlrDUTRZEcgJiBNjKpQxw6bd9/ide7Km+ZNQEaCpIggUOx54MM1Dz4LEbGqVbMiSw01Os00WjUQMzFqz2axqVXXhoyopK5jVoQdCYOt5ziwdTP6RzglumlvI28k0bcbq25re++2yG4x8aKrBRayAUizEIWXLfqKLMNLoZG1RQK0KRmvNZZsACrxjPt3PLYEbC21g9KtktfO1Wgt1Punhqgqlnl5kpwCx7I/91MYrdHS4H4b8c/BoAyujPulzMi6fDk0upwky2k1W3mTySxlKDJEEqKy6NPfDC6J2/6RXDibJp/BB1oeVIBg48RKpkFCjY6mMUEJnzbEuZkG7npaEojzslE48KT1XKm3sIQcZ3OFjM4Mhi3Ceo9oQYrisRQurqVGaeZFZ42kNOrYF5Imv2pwrqsxkv6cuDLV++fx3zoPmFOX82UDkzWzakn1NwfJsFmFp4Tu4RlqWVVCB+MjtjlLJdnOa2U5kb0hYzEmS02mcv90VTS4X6uEn0V//MvQNOok2o3uBpWPRuVqJOg4lYjiLWjnk/H+NUKy97EwGRE/OIzIFrD1QC1VHK+ol5WaTgfLDpGzsjZePvuSbwjckq6aR5FOsAvjy5ryjQt+XaTZqoYRGmLbA38Vhp0k6KpHAjLvT2Q/R+1WfRezrSVJmbf+QvmjnuMQTb7DwILixWC7XYm+F40gBkLkDPxRP388pdftjHWbVQkmsHXs86FsNOvpzX/Y1JOKTRsDgsxBlII0n4aT5RjWHHTUiTrjAVz9j/LdOx/fU8/5ywKV8zTWlerccnjN6nKGkEVZH5tcgmpH3sq3KFwGxz0LWW9cQ3xDqm5qvplmxgJTDBHzY3Z2LanGlcI+wf05Py0DjI6uysyH1RWzqgMzviDu5H0hrj16LjIxxi91VQnJGVTu1D7e1n2d6NTyjXeQjq9kTEwexgZMDNPA4/32acNCI8tpAzWjqk5xa9CaPMZ+y3Ey9EkF5F8fgO1lz/0IIXNEY98KWIyWvYePrj26KXCPX+NLt2lHleTZBJWeEBz8C6TxK4dytCYmWzhTeeB8AXxUG67IoKAo8u8AALL8ELmlEgohhVAQuEGZILYN9K++v5SnChKIo786pCfP0eCPXXyrPKo7IlsWxiMW7YWhjkdOXEdu7QbdMcT8CLvDPh3hBn48U0xTOKLuT0joU2ALz1QMTpbIDnBlH/bWSACcHOLXmsER+W9Ns6RIFZtS0BxI5KHTCjas7e5dvhbCU27YTM0YStcb+tx37ZHgfPEUUCts+pavJqsIrF83WP8TKDYiwiPMO+RdUlrh2T1u2FlGiAF3M664A1LHmuwkW6akl5jbTH3Uk8Up6kVTG1UEG+YGUCLyloNNNqz1a0YJ8nn1iRRkd4TRyeOVRcjUxc9jZxVJKC53DS9MkOy2if7ZIy32/ZLn16H+rodI2o6jOZ3craGHug157ffFDrh5hUPWSfGQEx/+/DDwdFOdtA+LPPf4Uf7QGWPEdRfJP1ucqDWCeWrwu929ffR/8+ZqPCfd5IN+TokiKAeqt3M3QGZLrntwwGkmIijSL5PtrXC1df9ZDXvJ0jld1U/qauqxn8dog+4UMWu2hzRc5wovlhTDqp6gw9xHFwYfx05+VOsAdkKi1mZw8ODwXS5GB8cHRXFGYagH/b7yVHR739fnKXB3gTXikevYQNhbpAZgVDI56RwUvq2oDO/K4USF1Sz3j9AvXy8/HhhXqEo8hEEJ0/qaTb/xnVjKm2K5T8cI4YUE0E+1PZlydLGXOqLaqUf+vjphdQSgYLsj3bahBOM2rTsK1B+f89PPK0vwyWGSHN7bhqqL3qRk+jT1YSCRbKTxdTFB30rmHFRZk7V1+nYdHyLhgtRdiJVXPHxFfJ+XCvAUDbbKKloqNJy+kVlZwKOazKhNiYtxoIA7Sl4RyjuiaDy+CHaY2v1rzTGOkCGrBmTec9ZVj5NyeunTTz6YwWLCj8+gIgvyyXVSa5n4PVdMUn8Cx+xdXPWl9uhEyvh2YZYNLpb8YEcRJqaAn37vqNenvLHQcZA4mpJ0NSg7vD01ySiidHR4/j9btFIPlZPraKjns20A4qK4uev+Gs1nOqMcm8WYU5t39JqczzOlxB3Gl/D+XXV4bQzo7jEbT9xL2EkSZPO4gTLKqPo0+e2+GvU1QIhGSf4xQbtE5HBNTc2tFZ6SQ/ipsvmwAaJgbwj62T4YXoRJoah6+auf0xb67KF4WEIs9G+VZx8tN4tRZ/Gi9jQOpcELJtrHaKn+HOeHtJXniLGVz1qn1X4MQ1VYiv1lzvIrxArlZtPV2+SLMiAgIZc3YyVYS9FPtLd6+zgn/v7/Pch/LUzUqFRtj2iJPLSRCaZuOSfRaJtsbJglA8OXXLjL/jlkxmwWimKDBfxPmcgN0wpJbUF2XSUpq2p7lw6E02xurIcnpjIlr5XZCkB7EtxVQcncwZCc8i1aZJ4rOrNxktRKiKCErME93W9DzAgJTjUOXFhMVP5OinqlO3uD/czsm5H0p6u6tu9tKNeA8MuT8YX9EUhkHAm9In1ThpHCTdEmY8yLvxqjgIQN3mQSy6Vjec4lxnGvCz8fab5DG7uhXdcvbd0aOPZUWTWT5EYbDYKnvwE5/cpcTX98jU10kHcUzSDSuac8X37dO+8RloxxEO9s5rKZIDCMe21Ei2+n+8w+AxeHrIvgWYgnwv0imYMBrAepviFZCBf7T3YuMxKZzidqeY7yTh4XhI/y6M3IO/E6/yTwTZwBtxeJJEVfXDQ5G+OZ9eUROWrKQc1Zro5oAnW6LjUDkpu8lPnz9IP5HO59BcI38K84LRweTWuyGGThc3qqtrFYMbQWr9+8+uz909Bkudky3mL32wijTBWLpNJ73trG5mVWd8mRIAKCdThEIXc1o7q/QfIQLtZ22+/z2b4CTvo65seMTBLjcFDKTdyaTE8LWdTXPeAhrgByskduonooAR/KPK26m4ittiZE9cFGzeYDA9u5GHmKguGZb9dLi5yLcKIsJlfkgf9xv8BHd33+naPAAA=
  Broker1Group:
    Type: AWS::AutoScaling::AutoScalingGroup
    Properties:
      AutoScalingGroupName: arm64-broker-1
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
      Tags: [{Key: kafka-cluster, Value: arm64, PropagateAtLaunch: false}]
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
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': arm64, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': arm64, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - Effect: Allow
            Action: cloudformation:SignalResource
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:cloudformation:${AWS::Region}:${AWS::AccountId}:stack/${AWS::StackName}/*'}
          - Effect: Allow
            Action: ['autoscaling:CompleteLifecycleAction', 'autoscaling:RecordLifecycleActionHeartbeat']
            Resource:
              Fn::Sub: arn:${AWS::Partition}:autoscaling:${AWS::Region}:${AWS::AccountId}:autoScalingGroup:*:autoScalingGroupName/arm64-broker-1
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
    Value: ./output/arm64/cluster.sh connect
  VolumeIds:
    Description: Data volumes, in broker order
    Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}
  AutoScalingGroupNames:
    Description: Auto Scaling groups of the brokers
    Value: {Ref: Broker1Group}
  LaunchTemplateNames:
    Description: Launch templates of the brokers
    Value: arm64-broker-1
  ImageForArmId:
    Description: AMI of new instances
    Value: {'Fn::If': [HasImageForArmId, {Ref: ImageForArmId}, {Ref: ImageForArm}]}
