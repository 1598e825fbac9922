AWSTemplateFormatVersion: '2010-09-09'
Description: Kafka cluster no-network, Confluent Platform 8.3.0
Metadata:
  cfn-lint:
    config:
      ignore_checks:
      - W3010
  Nodes:
    About: 'For reference only. The launch templates hold the user-data as gzip, because EC2 limits it to 16,384 bytes. The full text is in broker-1/user-data.yaml. To read the deployed copy: aws ec2 describe-launch-template-versions --region ap-northeast-2 --launch-template-name no-network-broker-1 --versions "\$Latest" --query "LaunchTemplateVersions[].LaunchTemplateData.UserData" --output text | base64 --decode | gunzip'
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
  HasClients2: {'Fn::Not': [{'Fn::Equals': [{Ref: Clients2}, '']}]}
  HasClients3: {'Fn::Not': [{'Fn::Equals': [{Ref: Clients3}, '']}]}
  HasClients4: {'Fn::Not': [{'Fn::Equals': [{Ref: Clients4}, '']}]}
  HasClients5: {'Fn::Not': [{'Fn::Equals': [{Ref: Clients5}, '']}]}
  HasImageId: {'Fn::Not': [{'Fn::Equals': [{Ref: ImageId}, '']}]}
Resources:
  Nodes:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Nodes of the Kafka cluster no-network
      VpcId: {Ref: Vpc}
      SecurityGroupIngress:
      - {IpProtocol: tcp, FromPort: 29092, ToPort: 29092, CidrIp: {Ref: Clients}, Description: 'Kafka, listener PLAINTEXT'}
      - {IpProtocol: tcp, FromPort: 8081, ToPort: 8081, CidrIp: {Ref: Clients}, Description: schema-registry}
      - {IpProtocol: tcp, FromPort: 8082, ToPort: 8082, CidrIp: {Ref: Clients}, Description: rest-proxy}
      SecurityGroupEgress: [{IpProtocol: '-1', CidrIp: 0.0.0.0/0, Description: 'Packages, images, git and other networks'}]
      Tags: [{Key: Name, Value: kafka-no-network}, {Key: kafka-cluster, Value: no-network}]
  MoreClients:
    Type: AWS::EC2::PrefixList
    Condition: HasClients2
    Properties:
      PrefixListName: kafka-no-network-clients
      AddressFamily: IPv4
      MaxEntries: 4
      Entries:
      - {Cidr: {Ref: Clients2}}
      - {'Fn::If': [HasClients3, {Cidr: {Ref: Clients3}}, {Ref: 'AWS::NoValue'}]}
      - {'Fn::If': [HasClients4, {Cidr: {Ref: Clients4}}, {Ref: 'AWS::NoValue'}]}
      - {'Fn::If': [HasClients5, {Cidr: {Ref: Clients5}}, {Ref: 'AWS::NoValue'}]}
  MoreClients29092:
    Type: AWS::EC2::SecurityGroupIngress
    Condition: HasClients2
    Properties:
      GroupId: {Ref: Nodes}
      IpProtocol: tcp
      FromPort: 29092
      ToPort: 29092
      SourcePrefixListId: {Ref: MoreClients}
  MoreClients8081:
    Type: AWS::EC2::SecurityGroupIngress
    Condition: HasClients2
    Properties:
      GroupId: {Ref: Nodes}
      IpProtocol: tcp
      FromPort: 8081
      ToPort: 8081
      SourcePrefixListId: {Ref: MoreClients}
  MoreClients8082:
    Type: AWS::EC2::SecurityGroupIngress
    Condition: HasClients2
    Properties:
      GroupId: {Ref: Nodes}
      IpProtocol: tcp
      FromPort: 8082
      ToPort: 8082
      SourcePrefixListId: {Ref: MoreClients}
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
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': no-network, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': no-network, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - Effect: Allow
            Action: cloudformation:SignalResource
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:cloudformation:${AWS::Region}:${AWS::AccountId}:stack/${AWS::StackName}/*'}
          - Effect: Allow
            Action: ['autoscaling:CompleteLifecycleAction', 'autoscaling:RecordLifecycleActionHeartbeat']
            Resource:
              Fn::Sub: arn:${AWS::Partition}:autoscaling:${AWS::Region}:${AWS::AccountId}:autoScalingGroup:*:autoScalingGroupName/no-network-broker-1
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
      - {Key: Name, Value: kafka.example.com}
      - {Key: kafka-cluster, Value: no-network}
      - {Key: kafka-broker-id, Value: '1'}
      - {Key: kafka-requires, Value: 'release:8.3/metadata:kraft-combined/security:off/quorum:1'}
  Broker1Template:
    Type: AWS::EC2::LaunchTemplate
    Properties:
      LaunchTemplateName: no-network-broker-1
      LaunchTemplateData:
        ImageId: {'Fn::If': [HasImageId, {Ref: ImageId}, {Ref: Image}]}
        InstanceType: m5.large
        IamInstanceProfile: {Arn: {'Fn::GetAtt': [Broker1Profile, Arn]}}
        MetadataOptions: {HttpEndpoint: enabled, HttpTokens: required, HttpPutResponseHopLimit: 1}
        BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeType: gp3, VolumeSize: 30, Encrypted: true, DeleteOnTermination: true}}]
        TagSpecifications:
        - ResourceType: instance
          Tags:
          - {Key: Name, Value: kafka.example.com}
          - {Key: kafka-cluster, Value: no-network}
          - {Key: kafka-broker-id, Value: '1'}
          - {Key: kafka-volumes, Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}}
          - {Key: kafka-stack, Value: {'Fn::Sub': '${AWS::StackName} Broker1Group'}}
        - {ResourceType: volume, Tags: [{Key: Name, Value: kafka.example.com root}, {Key: kafka-cluster, Value: no-network}]}
        UserData: H4sIAAAAAAACA6w7bXvauLLf+ytUl1NCN8aYNG+0dJcSp+WWQA6Q7vbk5rjGFsGNsVnLJKFp/vudkfwi2yRNn727z9NiaTQazfuM1Be2F6wc1Q78mXv57AW5smZXlioGXd+NWmQaBlc0JDoJZsQPVJ9GN0F4tS0g6/TWWiw9WreDxTbxrJVvz0lzxz6k050DQNfzSTSnxOg2CWzBAo9uk6XFIkpWjIaqY0VW/fJ7fWoxuvd6m8NefneXZBaEC9wwmruMzFyPEldgYtaCEscNqR0F4XqbWL5DGPXgkyhngJIgSjK3GLG8kFrOmkwp9YnYgFDfDhzqKHUgbUT/XgEeAPQJvXVZ5PqXYvV14K1glxs3mvM9I+uSpYxZAfFhO2NEPCG4pLpOW5dx4/Je54SEcHI8j+uzyPJtSpZhwI8lVmfoEkQ6kjgJg9XUo2weBEhdi7CVE6RLHOBGZEUr9uwmdCNqIj7WeqYCg6N5i2g0srUMVnMCGxGDoJYBo/X1wntGUCgR9UHKP+CDACfDa9dGLIT/J4hJvghxF9YlbeGqmbeCda5va/ZS5bu0Duo79UYKipgt16eh6YPIEjVKp+Pjsha5c+jMWnlAw53luSAnGDsvKdfF/X26lvrXbhj4CyQ8HSTkU+f4U8ccDI8Ms3fUInpp6nQ07BrjsTka9o1xQtE2Egri8STiCOn2z8YTY8QR/ef027ed/zQ63z8Yq+U8dD4MzhpX/y5h7w4HE8Dch1X/PhuOzk7Mz0NAARvpf5SO0zpsHO48hqLfg/0H8GPQOUFis6nSqvej4ScAHHW6n1rEWoK0Q1A7MDK1aUnAL0jXc4FlDE2PnPY7vcHE+GtSL+FLtoZdU6iWpjXq/P9WE0hvbqcz5sfhWJ7msxm1MLP5rJ2jz8Zo0hsbRw9tWGbaA1t7gW1584BFfPMHz2OOje7ZqDf5goowGXaHffOkcyrvmf4q7pFNSCdLB8tnO5sMze7I6EwMczI87XXHpjHovO8bLVKdWR6j1dKSI+O4c9afmCPjtN/rdia94cA87nQnw9EmTT7pDczeYPxl0E0WjDeBDY+Px8ZkLGh4IurJqDMYwyxCjSd4gv7wwz9ay4kdb1ww/tgZGaD2w9FRb9ABrPGyXyH4cRyPbP5hNDw7BTb2Jr1OHzZ73+l3Bl0DRNHvfDFPgKONsi7BeY7BN3w0UfSjz7AQzHPc+WBsFMBHo3NqDk8nMKn+tWB6o/l6gb9uk19/tX4zbt1o6A9X0XB2QhcQ1IwwDDJftARrRo9Y5covTKC6Tap6c59bnM6Vnv9RvUhXiRDGMveoEg1jWxwQ8GdLu7ZCzXOnYoxPp+AQuyIrBJ+88iGoMJVFwXJJnXQev83L0LKpuaShGzgtsrdIZ1eeu3CR6jufRzlgTQP/S1w4s+d0YakhvYSwG65/Gl+K8I9HmgJ0CufQJfUdZgY+sFM4/4ufxZRx96Nx0gHl+ABOZPSFewPukh/epryI68IYNNMw3w+HExgDrRiD9pRcXhxvmwU/VqIip1a3u3rzF3XpoHGgt/APSWUeFznOqpC03K6flg2ouOAngspw/iMZCVMbGeOJLJ5S9Ni8YoNAHhCCtKgoj7NRv0XmUbQEEZZ0FbhcxCJozQuxubv360JsIvrmk4UoJLNySyK8nNth3Q3QE0ytSEvhrvX67iMCTOD+H8QXJ1xjsxHLL0uJH4NNxfc06UkrhQwTET5VfBDZP5qTL6dAIIQCiC3Hw9GJbKmno97gQ5ZpnI3jFA4yM2fh+j8DPe2Mx39CJGuRyp0g+ayXDt5Lq/+n87nzT7WngadrPEF7Hiop8I86iLVcSMSMblczMYqcJ05We0ftqh6PJCJsV7NEToQ5Pg94Tsft6tKyr0BXGbE9y11ACciuyCJY+VFaDbowyagdUkhx+TnINYSm2Zow99K3vLS4IZ47o/ba9qgKhdUVAYnbV8EqEtsBTyHfgLge7xsvzgMdGZ97XaNd1Rx6rTFnJkY/D/tnJ4Z5doanmzam+i61dtX9fXtX3T1oNNWDBtVV3W427MPd5tSxG2LZyfBsMEFcEIDFyDFkMO9NQQmQEBdIbNsPrMhdUPh7ZrleTO+fA+QzBtgW/hET2JlATtkbGZg19QxAkgX+mK0GJKgTmCipmZjvDk9Oh2PDPO718aA/LSbzq3onkBIB5RxMi8HUqeu3rpv11436zh9sboHStujOoWMdNBt7tv36wN6jTfvw0KY7+/rhzi6ls0Nnn85m+850r9GwDg93Zs7O7r5DD6b7u3tNnSacj7UKnQDIBQ4lvICYhDRyOO4BH760q2jlDMz8Emr71RTDglYMX5bnqa6vBj5Nj3TSA/ns6Xajub9Lp68bujMDUVrUcqZA52tdn06br6e6dbDbmMUUJbyHPXM4kWWLle9GawGHviEWjhysxCTPUGUbSrsD1bxNsjWL6MKJ/5YEVY+Vvmyh52dAhDD9zgxbGkJW0gJC/rSgXGxn2NRpEEQ5iPOx+BCIRuA6XZ+jQzfUXlPGx41bao/Bl7RVbcVCjYEeaLkuBiSTaWwRSyag52BuuGpM7bbeSJzneQ9bKJ53kVJInffr9gIMxFWxqVQH07+k0RMZVDzSz7i0kbWEnIK7Gc4ems1zSXADFrQ3c0Na+BBDR8JRtwNfRU+wCgU4YPUdK3TA+y9XUftbsArBd/0Wd97E5lkQPobMHCSC7JFC86N8y+tI3ZE1De3oUQYmTbET9NrsOAjbWc3xAIdOQ7qZSdwdm6LKyVMcuxzHguDn17+xwC8Tdad47jXlKWoQUqVFonBFt4niBZeqE8JUCGMKj0YKDE/dJX7rhwd1/QBLLq25h+OxX1YtxwkxXC6DwGMAeX6nYL8xv6Z5oDV3cRVzv+NUc//+4v4JShoGweKfWfEvad+NFdnzhLFPtV0rMtl8FTnBjf+48SZ6a3k31po9RWdTBm3YHNZD8blwGXMBukWqjf3d3WqZSS+ea7gQZDIX32S08kVvlgd50dkWqQyxIsJdQtwPjYhKVwFZukuKlsZH648lQpum2WqJeVcd9o8JmGArO6JLRr5iJvN1m3zlyQz+kPKZr7y//TVJPr6ScMXb4AwsAOIITDJiodxx0A2FWTBB+8K6Ej1hU+jTVo3cxZne4mrG6rczRtQZUfskSw2IuiCrleu0lYqUzChEqegKX3svDgAab0aBOQNpTiW83GIgvfJpW+FZkIyFVHiiQ3DfSi7DIQ3SVGIUlyFdEvXv22PYExEpgpl8J/LjB6SoSw+7DmIghpFJA5GZoIc0lOiy5zBC1BHA83SpfCDhT4DFJvLVjaTFkVBmsrsgkDWQGZAzBwqJqkK1E82JDsiyFANRi4xBIS9f8hWJ9HDRsTHpfsTS70je/QUBb7iwIqGT8h2EOyOAwWWQkUNsc2KtBMUxUW1KrMfBeAB/titbM9d3zOnaRKnW4ilAek7U70ApAink4g3um9Umghk4x0y8Q7GmcfDYgBcLwRoKBq2DKH6QUg6aGUUW4HKIBRIXKXMdTrryHShvtiB1BqfEETDyg9xC1GY1JatMmSnOnJKZbsK/yTzwQPsDoFxc+tRJh+8n7oziBJAl5EgkZHvMONf5SZNd4jkKNQL4QmaiqZguuJMwXC2jjJoCyx7GNEuq43CB5qZUTj4dj02oPCFhTWDY2rfz+tDxY4kT4/0YqxrwB5ylnke+0zBg2wQGQnAAwQLlSX07XCN9QkNS5pU0xEYvk5gF/gZZooxNxnNPxi0DxOFB+WsiBlNsjiK6sYnqScKu6EIzEx2pg39fWuCGgDSHclm4Ucruc1jAd1RIGyz+In/gwCHL0MXbCYrr4hOD1CBn5h4FnfSBOl1HEKOC0GGwmTh9Qt/cuqbgxvksAsdsQgcKowdiFU50xt1eD+8TLRIGN4JhpeOWGAecNznKdvW/56Rx8apS5VuYiLddJY07fe++ChTbrpuMbZ031P2Leu3u4D7p+MM5VRCuek3U6PaAqDe7ehNYi5JWDZ8oWiXdSHPeEK2S7vFjq5IhR5TaMufCJBWUiOfxlmtx5vN4BBTMQ35CSW35cEoohT33CkxFFMwRZJXJ5dANhj8IF5aMpBhg5LkVWLflLCCxci8vwUBVFfxy5FH4gQavLjDNaBe98AsicsOiG5TcHo+SOdeOvkqiIiEO4ZYBaBS6XUXEHu5DQJxXAo3J5+MFckj7KQ7ReEhGnqUeS5ArsINEU0ux/NhPoX8Am0kAINkQOOrkzBdIU4tJeZIPef3ewGglY4JTkOqEa5Q//xJoBNmg5Gg/IUWmC1u4oph1ICBkGJcu9jaQe4LFua0kLkO4oFIgruNScoHns5dygC6AJKy9uUKF54S1UzZWK03yvC1GqzKSdzIan94kLhmiuPBO7x6ASN0oiO66ACJ9ptCoLnYEUZPXClAOeIHl5HnfBd8WUUkhpeQsF4zT0ZLjQNY/S6ME/0S5VIotmjfECdJ4srgClERdJjqmVXBdFrnQmW7h7T9RbfKvVetflwXIGnrZNN3hokozo81IHdCU/OF5mSDOHt+Vx41BGIKdwZl7DhySoYLZ3CdnHOF+R+LFHGLpLKRgpUtQMCmGHJ/10zs0Jee0RCmT3j9gZDExGYNw7NDbuBLGKMabS+ZqSSqFPlBBljw5JpiJ5Voy3Cxc0VXA6TBBKRkGP1OSyJVEDMQFbS1YRvniJM21nqP5VBCqlGthVhDOxKSkyoRnjvgAB11PedZ2skFkJr11o0L+liWzCDC1cGg2yzifJbP4DZmDYJBwDatoinka4ZmPD1WQZYO3YVLuJBkbN7eMHP6rmP3YmDnhhFZJW2NKgXLxjMVdLFYRphOk3GQkb5/2rCUWeCxGZDg+eii4PXDIMBcE29lLH/66aBkG3/A9EarFtRW6SAur5+XJk/y0P6qAfGebyC1Ku3hCXnHWydu3b4mSa7jm0eeZGSs0doaAjj+UB9vzUtlZrol5CRo/Z6pyq4DyO3tZxZ9QZa+vOIdccAaoUfiIJDGLJLuQbCIOgowC67zYYxfyXhQ89lzK+S9viGeQ7eKZRJaDr6E46KYUvWSegpJkL/4BWW+ZzJooMCHx8fPVKLuFeQGoFE8CRR53xjyJntNbcWC9uUd07oMbeprqCj8mwCQik5QwutWJ+g3WN0GfBvD3jpJk4xHEAodUSVXCJFd2GwtBJlWCDA489a5cB+MFv7XwV1BKqBHhdbpSuZMqdeC0T++BiICIIo0z5pxUfofzNEUwkcwWTGJrq7KF1cGNUGVeADHg5ztgQq1YKnHvw+g1DRNCRe6er9uQkDo5onFJhw2P5ZrbZEixQYMlpMfgTMAZyO+xj74Nfr/X6ROxfammTH1RnEkIIjdwFKPiY6U1HBjFCFXJFTp2YJ6oLDXmaLfXzn2xOMypVEoFJgMiH/RjiVwv6Ctfz+UB3N0ouWI5qS/jCB/v/YKjuC8X87njKtJwjiqJrjQPSEDidy2CRxIhEouQdOI6qh2FoFTTVG1R1KBw+NoFPufANPzcaWYq/b8NUGtII7E94hANS+Sdzduxx0TyJGZuYGL5zJACcAQgyN8FIaT5LjOZZyUPJ5OV6WOsijEjhB8JSBVWQk14aKmzi1eyMW9quWw2anFMNPqCeaebL4U1ELVHmruH281Gs7aBS0L9i8r2XLT/cu5MdF9AaPpe7AiUCkLF+ic5Dk1TN6ug3Lf5hZbBJq2U3Gjcstjg70VHYIqlXvxX6v35FPeGMApShYr0kkbs+wMRQOAA+K0EqwasqCUcdSBFmvE6lkxZW9/7FDdVsKoXj3Pb6ExLaMvr2JW7xG1iolWy97pWexQHSpNDozhfNw73yIF+2AS3yOjfpEEyXBoBcgCZjB38ci1vHJspUip8iRKfS3/8VHkhlQpiuQW9ubZOoim64gXOgSnx5nECUStrXRKuLkr2tLn7DWqeoE/3lSwcaXiObmDT5MZYhtGJZ0lxHySt6nkSlWTXIx62eChLXoHXS5ldrMS5BkWucZ8vC7PeGm/ngg+AVELm1YVUaQmS4ntWkddhe41TFCJpaJ51chLwWAznoB6jN5glp3TaUPeB4/7NzXVD0kxO0D86G7S1cOUXiyH+LHPcrsC8xu8++CgyxYSzup6J6lN2etSz1u2dRrnGzwp4FR/QC1MQDz+yq7Mk5N9Smxy+I3xzoA2q4LrkFlAl+HLVJ4cPVGiC/LQ/zLKWuFh6WAzwUWgtSRUTJaJXycRIHwrx0+JVjsnZkDND2I3TiPWaivWaHHyQ2QV+ABs8CsGlwselUIdQYPD8B5RNrw8a5HcxTF5BEtcSvzNHljddLpUAVFRuJab8xks/UrhDfxqj86ySMWZi4/eKm7FvlEXKSDk+JGPl4ACjiRNrFM0qjxgdLAfHcMlvCnOi+sk1YKxX4ATxTRz+4xKoIQCbIhxMQmEyWoqZMY3y6zPAFSwjN/B5wSKQYW0P0fDqKYlcJf73IjkXHVNX6NXwLroiTh2XIZzsO1yCmGORwWAygEBvYrwp9oJNZwVVFWeqfAtkuZa1ggsn3UzYXf6dlnqfu9OTVWCDBlgRbQu3TCi+juO+sJ1RUurdKBWEKGc2PLVGLUfxvkvAio4A8PQGJhgEvtRa8zuWRszT5ruXOibDNNkDjOVS2bRLzK/iJg9VF/xc4ABECu7zW8oUf3zhUGXafzPtbRFNq0pXhHll04tECS4mEA+UWBwIKjVOjVIiHmiBShCNoKLHcTIFfrgE4Xc1Dxv304xX3IFSSf+EOT1YPuF0q7L1trii9vNkld5iG4Z8HJ4YEBgx0h4Z73udgXk8Gg4mxuAIsynewLDsyIXo2++anX6/3Y3TAdk2BTWy1CqvgLEvm3IdC5zMseZS9IkSD40BSQJPrEru90MShjLBZAvQV5pEeUUuLgqL4icI8l35ekn5XuRlsWZK8vYoXG+I8byaphiwxkZ3ODgak99g/zQ6iYgJVv9Hq4nltSTIbMXbFE+tnMcncXLngXgXt0flswQrqEZywfhhnYSsyof6QFrOid0Bt5S8H9B38V8hzrEAVniU3Hkb8yiyl1rlTtdamnaPDhUbQM3N/MOmX+5epmJgdswvVLNUT7wSgUKLt+3wHw2mGVzc54Y6cUH2Gw1+viS5sxglQId6T6SHyhh9a1k+QN68yTgq3hXVijlcDgZShZp4JcTjem4KgxFMzoMbU3wg15royyWwKAi8Gvfm+CtVAhkk6df/yL0LQy+Xf1mYjEjvlfBaW3ryVBPaK+F+VQPGeF4Sq+VJyiy5bZmC5WuN57KtCHdnci5vdPPKivEX+VIqhNz9gXT/iJl0rqr4ru3iR3zuH5wxvOav/19rV9bdtnWt3/0rjhE6IGSBEBWPqpnUje0br6SOl4c2vaKsBZGQzJqTCdKyQrG//e7pHJyJknqTPEQ0cOZhj9/e6HQuW2sid0WhistNQxvM3X9wL8KgbjfMNWXOruHSaYz60wF+hPQc70erSzJe4knEj+JcwSFexmMsC9NNzA5bS2tvkbW65x9J6+KL7VAF4rAo/ytPfLaszh4JKOtPx2x9rB0qAEtrIEB7brRvOR/lX6A8ws9ACcGNqlHqz3HtqoVqGWz7tvtMvCzslcniaKhNuPALaKNwIjg7rbY12myTWAiCtMi/V8/fvPn1DeIH6qKz02+PgK0iFuHxEZzmzk7R7xZztLrVyJbyqbGUuswbOk0cfgAPDEdYGyD/AevfAYcggwFQhWG1OEa/8mhQuiYAcgu/SPtLbdfG/wpE0o5QqAB5xBSl4uPx3buO/ZLarGFANfxatlv3d3GhdlWym2S21AxyIGiNply9OoFdarce7KoH2ZYqp6rduqdu/0cVvwBPqRYHipavyBSwAWQxzlBQG6Q6uqsnZnSZGpdnZyAeWhWaOA7g/c4csQ3pIGM8jO4PFn52Cv9D2p2ouV6kBvYypnEmXmPSuW5M/rm1sXJRKdqxvNmxpsmNbbEEejQaXH9TuNg1l8NIJ7rp2Ti4DMvlRS9NDQcmKLHrImaRbkmskOxI8LsbCHTYTr70KVNrDRI6xvY+fQlCes7tMpXLR6oFlcQzsVHMwlN6h+47eP/66bufekkL/yQcmUOyXtIyvxOaY4qVvcmSjoS9HbPwF1W4889QLhfp0Jq0Fqrs1bC5j9d2IyE84wmCiDAFcVQ0GATnMYZkUK7qahefHyhB5NIwVtJ5EpjaPq9mi9Xk2uMwqZYl4ihyLn/NuRhW9WAxOkHUkD6PcEw9kwjRkYaAtF69UL2eSvjeJqCwTmfncPdbbXiBdk/r+umyL2bj8ewcS8O5weK5Vfx7kNz2QFJayx1KmoQBWkiWZSRIGU8sgcsinlaWlJDzF1bNlqGfqrAcX6pAmm2Xa7ebknc5jhbEW65jlSvQEuCJEriTss7D0ZB3uqrnM/Lr097Y+2iDLqIgFjUfr4B61Awcp+cUPqyDfMajXEo055cP77n6MulMyq/HkxLFMTIk7917dP/hg8ARrE98NSUHOVr2zpV/zW/LEyP4CRP2rnpj1nHHpWg6qBw30F7dIOF9LPc+BTIlCllcZuMoGkubVEThkKIiPURCEvYuVRYTqRK1Akt1ayeiRE+P829Pf37eo9wC/toQ6NRFK3gkqEHQRGDP3fsTlqZ0e6s5euryfI63j8D3wFByuNCjaskPSUr214q7wvfHFHRqsw4LwkOmXBZA6eeiMlvy1/C0kqnAakimDos9RwQHTD1drztv0QrRoTjIzSbVhheHhpBdquOSZaGKV9FT7a6Qfuc1AcNhwemAfWh1W2SEt9r1bKp8uyblAqpbBqgOFgvQ2mtjRcojXjZHbBYEszFfcQ/bK+FMWOE1ZWOH0sOvODhM8gxgQMHIHADrZgPpJvNPN+ZK+GvMjWB0xpuYoG9ZaQm8SDJNDd9yMKvYEkqBERCO2k+rgy8SfyiW0ugqeIzFMyMDRs3/yOUAkcuKQmnxpvg7wJY251gFJig5XjRnFGr29zS7cBfZEmi2rYWznV4R+/aj7+J0vKq11qWe//bynYNkJ83vFK+PeHTsSPOY5EG98biP54sZ4sm2CSKJSxio6k07t6bmdhZcu7nxoaOxEP5FtsL2nIjBv8svZeabDFFHpnNyTGDQpMCmixZUDe33YtyUbZewdEvhpYD8EZFLrG89NaQX9pntt/mcYnKwHM7e1SSvMj3aW+ie2rgD1jfyojLDUQu2u9FlVJbJJQBmU7C2POF1NcdtmNcfRxMSSS0kk2N/dr3H3tj+K0TpVQBSZzaRYhF8wRlh4Dw3wdDgapuAKvHAjuxjA+1iqMGNQEK6K8R3oKlgWCLvxCgFfm5FYzAcl4W8csiJy0aENaZZ0Nn2h9eYBQ2T0S3/0ZGz1ZlQYWNBhZmmM3dkFQukErBRIxfCcJ21Ln/nTivtT9OdTQerUa1OovoNE3tWjStK38bOdW6VsscR8ZBmdtFeBG3/jPNR53j1gAesRrBqp4vZhP3gAmTW60J2EQYqTVNWAECmuFN3qJf+XupPTdtSVL7HpOq6hsyUbtyYZTnyj0NwVMnJb7YGfkvoVvSoUmiGSneaMaUqx3BVdbfbHYQ29UNx5+izInbxveiU0QcFWlT+WnUfCFX7PAASJ3OWdjxrndOd297WJi7dGJt7Kj+nEBtOO5irJ9qOxuUzT00jG1pdfFD98/WjjdrD/9HP/rLd2cn6zeK02I7mCo3BZQm5DnMjm/MIM0TsGjEUNtVdx3xaUi9kPf8/aJ/bvuNlALmNHFeRlFGMfY5SPntlBPFyrA0AVvOfV9XiwrwQyNylha0xSRNNGbFNW2ot+7e7HVtscxsONmK1GPck60v3wePO/v17HflbjDHoYwkS8SezrvQbbs9ghRDH+nSi7pOGQvmL4NLACf9NvX7/TuU/qfS3vDyv82qw3xg8qH6+XI7zGmjMdFgfqAdw41vQXFHORwW9t+6YySZ2RYc/qWRbTyBp0F9U9rALfEv74jna4YQeQwvW4pAxq6in5bzApkGtL2AICyAvGEV9QFauA35/YvxEcjy1l6OcLxFVF+HYpsR5jXOVgnCRL4xrCl5BpyQxQif2YxwMrAEIFaB1DmJQnEgXF6vJsW6DLBcYCw7vAucEe2mns2Na4Z53JnZba/0qb61f/YpJBH/7V27SUj7951srid//vPz1FRyW4Ngriq9CWl1giqHZNHN7D1uhR69BlHnTi92nZXnmmNSBmw72jeEsp9SleS7o/mX1dUmqOtwLlb6Dd4dHnX+U41WVWuw0z4EyLtFdlrxCNXZR1bPVYlDlo+EuFa6jM9NPoBhoPFz1U3VhqnRdjaqaH+uUPq5gev05Gs4/ocWBc9auFhXGJfqKkNeQaJuiSPGfIcXYmFh4wjCz3ZiwdNJLuRpCKUmrMJplMYjANnrrBI83R/2zWs1hyZrBWrfg1Jx3uvfV/mkNZw42EceKQ6Q78FU/hWlHphnMK3o/9CpsuYZmyldUvrouDtW2RtyOjXUwmW/fD2+l7as8HJ2erkCTr/VQrlmqmLBvtWedwQu0S8NkKGZ1Nl/21rKLve7eLghcv8+m49F09bWDANnj0enxagq64miMFpHe3sYsQmCxwhAy1IdCR59mcL9TOBrUlfyNCj3UouqLHk6BpLWNfYcDC9Lyj788ffn358+O//YvEdyvuqAgZ1kVbpgxwKQLYCTYCLdyfnEjZUC4jI1BgIFcS0akPK7KNcRUNmA0Hi0vciyv68Jiat1J1jRzwpSQlkFxzGIp5gKYJ1Qy7kDYASgiIaxm5ElL/8RA1vvoRTCbuCbp/i/kbN9omV56S+Ir6i0ivoF+LfjuccmrbadHkAOhG0lQNiGbpxaIsYks2dKE2AeJ1nFf3iCcidMWJC38gxP+DidMhxXhKvfIiWLuQHKzFYhOEwErGLho5sY98pZYjTSkUzge55rIpR7m5iABMZGkDyCl5vb5t/cvl1r8PL6IQTIHCmVZeHfz2KrjXqrzcrQ8BllfZ4jgCok9jjA7h3H8hJtzAjLkpGpOLP9oVigYMJONZkO5Qq+pCc+4aq8ZXdrq4tZKL4RMwpBtmS3vMjwzW0yb5IEJ5KBz/0I8gtweUVi9dNNqEoqcjMvpJw5jlzHJ8OGa1zNC20tHjn1AqeTdjLJeU/wnReJzo+TiRAz8BYb9UkLyZcngg04hwZGd+qMktt8WSNYcpZCsbiQdon4YBDQSR6iG+cmFViHxkrqx9z55xyW8krzriKPPX76+ON0yJstAZ/Vm6HqUbDT4Qv3YqqoVtlHd0EJMWcKRezMYR/uJPZZsV8GmYVApjX9SYq5+dOxgWNA7TOw0RcePlRDBdO6SidDqQbHLTsZ5eiTHP331ojm8KlFtfY3Im7uLf7/jv20m7ckrokI/IKk7AEqn89osZ1j2fqaAQphLsB9cAblrPjHt0qX7VIGEAa1outOVZr5rmlH2YfaI720yRbSxFRywOKSTzEyw65HhfUNohMpoAmDhB73LhfdKx2sKAW7y+NDCYnTLROJG8HMJ/kcRGgPb+WI2PcOkFI2NzWQOchIfwcHRDIVMl92myzX1Kbgj1xL4zxKj2gXFMBsPm5MIe7XUZ8p8qUI+KsF9pjWtKnmEBrMFBkK7b1GZ6iSxAKc/I+TY2M0OrWBjinXal7A6BxBn8ZMwV81yWU3mSz9AUj+GWa+7nc69+xs3AoxZlR9HqKNqL3UeD5kOAtF4YJjJA46kTMscvE2aBakJuI81/jnI3SxSQaQL6nPZxg+FtWTQmAzUTf5o/KsENOvFuoPAXZjdXhDIrAi2j9n6ipNVXcwHI9Dpa8ylgzetewXy0PXTEXxxPzTRNcq8K9q4csy+L8B0CfLprbzLUbvGcFbO51W5IJwwnIrHe0qMUx31conB9dJ5NWSuS0ZzINJNZq+zcjR17oQtaocgrvKsl5Dd4Yefq4uezkpr6ER6dHm4JyaJRKHPKywsbNkvvc0CojUp1wiy3doBQzxwOjIGDMlpnAQFzfBNURsdubNJnO7Y+pL8g8d1eNQ5bEFTu/zvl8Pdp5Yq879Ijwi+sMvJzcjKj5N+KYcAKrSgY+/tM5J+jxLLtq01GPQjrq3Pm+SvOHoybT0gLWYoIj3IeclQ/CoED2g9JDxk++uXYXlZD8vuD1mrsFCkDsjBVqgixJF5iU4XqfSTXsAFKXp6NR19Rrt/TLIUnxVV3xKfk9g+17h+yrqObVQTDqZ1Ru86GUrIwwauq+dEPB2bE9UmFQYt710eTWo6voWiuyCLZKmZtm84kMTWcWAWhy+xBb4TgCJWkxJ0jr2HD53ABi9Wyc5MJKmhHeYg8qRKPhBkqddJTFAULg2vs4ZVUWh/jslayJ2BFPITppEZF5yxriDbAiVycodhUT9yPbtvw7g0I/zCGBibgojMNA0gK/A4JEZICHjp1jY+6k6xsymsMD4shyezNPHC9iLT3TDnLLNBavIU6+MxRktXXus5eSfV3yTl1tYLhQl2EjvtjvU4Hn5mnSFOh+4gyjBxGFB94KSClVjNbd9Lg0vcAiDsoODKioT260uNzBOUTPvXIdoklAYFH4MEvXNHIRlFFqpsbG6jmdpA+uDuUAr3WBzg4JNMCHRDAWEFSXSo8i03akwwUmE2pxtYv6jbOLWhV57iTM+M0U2PlpQJzIU/Ww05JQ4CY3msuTbYowWTI0bevv8Rv3zl8CGkqitt9LjOnJ/z2HLJnbGmf/Gm5Pl4djYaWP1ym1zmmx214TBHX3w6PMRMUbL4PbUDvHM0pHkQUm+HeI4pAOxoJx3OKsYJ0ffaUgw4sHAfumygpkskF+9ZSFg5zCVKWWsmiiI5ADEDbWRShzh02r7/Eq93Xd4yawI0FCRBAodizwcZqHnwWYyMU62YE1loqNdpotGogZiLV3s0jUuvvDRkRCVzG7Ug6EwcbjnFg6mf0znALdNLeRd5J4243VpzW998s0Nwj40VWSm0kAtEmIUsuG7VUWYbXAyNqikUoEnNeK2zYAFWjWfaueWxI2BtrR+UbJe+capAb6fcPTVAVbPKzZXgFjyQ/7uZxG6PlgLx345/DABldGfcD2hE0uHJpdXhJltIq9vMn0hiKUGTIZQUl0df+mB0T970i+DE2TT/CDrQ8qQCBh8jVDILFGx0MIsJTLjcEuZkG7npaEojzslE48LT1XKm3sIQcZ3OFjM4Mhi3Ceo9oQYrisRQurqVGaeZFZ42kNOrYF5Imv2pwrqsxkv6nODLV++fx3zoPmFOX82UDkzWzamn1NwfJsFmFp4Tu4RlqWVVCB+MjtjlLJdnOa2U5kb0mYzEmS02mcv90VTS4X6uEn0d//MvQNOok2o3uBpWPRuVqJOg4lYjiLWjnk/H+NUKy97EwGRE/OIzIFrD1QC1VHK+ol5WaTgfLDpGzsjZePvuabwjckq6aR5FOsDvki5ryjQt+XaTZqoYRGmLbA38Vhp0k6KpHAjLgz2Q/Z+0WfRezrSVJmbf+QvmjvsBg2z2HwUWFisE2+1M8L1oADMWIGfiifr55S+/bGOs26hINIOvZ50LYadfT2v+x6ScUmjYHBZiDKQQpP00nijHsOKmpUjWGQvm7H+i6dj/IJ9+zlkUrpmnta5W45LHb1KVNYIqyPza5BJS3/dUuEPhNjjoW8p64xriHVJzXfWrNjESmGCOmhuzsW1PNa4Q9g/oyflpHWR0dldkPqisnFEZnPFH9yPpDXHr0XGRjzF6q6lOSMqmdqH297Ls70anlGu8hXR6I2Ng9jAyYGaeBh7vs08bEB5bSBmsHVNzil+F0OYz9luIl6NJLiL5/AZqL3/sQQqbIx75UsRktOw9fnTj0UuFB/4aXblLPa4mySSs8IDm4F0lid04lKExM9nCm84D4Qviodx2TQQBR5d5AQSW4YXMKZFQDCuAhMINyASxb6R99e2VOFGURBz51SE/f44Ee+rkWeVR2RPZtjAYt2wtDHM6cuI6dmk36I4n4EXeGfDvCDPw45timMQXc3tGQpsAX3mgYnS2QHKCKf+2s0AE4OYWvdYIjsp7bZwjQazaloDiRiQPmVC0Z29z7fC3Epp2w2Zowla43tbjvm2PAueJo4BaZ9W1eDVZRWL5usf4tUCxFxEeYd4j65LWDsnqd8vKNEAKuJ11wRuWPNZgI900Jb3G2mLupZ4oTlMrmNqoIN4wM4AWlbUaaLRnq1sxTpLPrUmiIr0njk4cqy5Gpi56GjmrSEBzuWl6ZYZktU/2yRhvt+2XPr0O9XU7RtR0GM3v5GwNPdBrzm8vFTrh5hUPWSfGQEx/+/DDwdFOdtA+LPPf4Uf7QGU/IKi/SPrd5ECtE8pXhd/t6u+j/58zUeE/7yUb8nVIEEE9VLuZuwMyXXLbhwNIMRFHkXybbGuFq6/7yWreT5DK76p+UldVjf86RB9woYpdtTmi5zhRfLGmHFT1Bh/iOLgw/jpy8qdYA7IVFrMyh4cHg+lyMT44OiqKMwxBP+z3k6Oi3/+2OEuDvQmuFY9ewwbC3CAzAqGQz0nhpPRtQWd+VwolLqhmvX+Aevl4+fHCvEJR5CMITp7U02z+rZvGVNoUy384RgwpJoJ8rO3LkqWNudQX1Uo/9PHTC6klAgXZH+20CScYtWnZV6D8/p6feFpfhisMkeb23DZUX/QiJ9GnqwkFi2Qni6mLD/pWMOOizJyqr9Ox6fgWDRei7ESquObjK+T9uFGAoWy2UVLRUKXl9IvKzgQc12RCbUxajAUB2lPwjlDcE0Hl8Xu0x9bqX2uMdYAMWTMm856zrHyaktdPm3j0xwoWFX58ABFflkuqk9zMwOu7YpL4Fz5i6+asL7dDJ1bCsw2xaHS34gM5iDQ1Bfr2bUe9POWPg4yBxNWSoKlB3eHpr0lEE6Ojx/H73aKRfKyeWkVHPZtpBxQVxc9f8ddqONUZ5d4swpzavqXV5nicLyHuNL6B8+u6w2lnRnGJ237iXsJIkiadxQmWVUbRp89t8ZepqwVCMk7wiw3aJyKDa25saK30kh7ETZfNgQ0SA3lH1snww/QiTAxD181d/5i21mULw+MQZqN9qzj5aL07ij6NF7Ghda4IWDbXOkRP8ec8PaSvPEWMr3rSPqvwYxqqxFbqL/eQXyFWKjdfsN4kWZABAQ25uhkrw16KfKS719nBPw/3+e9j+GtnpEKjbHtESeSliUwycck/i0TbYmXBKB8cuuTGX/DLJzNgtVIUGS7ifc5AbphSSmoLsukoTVtT3bl0JppidWU5PDGRLX2vyFIC2Jfiqg5O5gyE5pBr0yTxWNWbjZeiVEQEJWYJ7utmH2BASnCoc+LCYqbydVLUKdvd7x5mZN2OpD1d1Xd7aUe9BoZdnowv6ItCIOFM6HPrnTSOEm6IMh9lXPjVHAUgbvIgl1wqG89xLjOMeVn4+0zzGdzcC++4em/p0Mazo8isf0RisNkoePITnN8fiavpl6+pkQ7inqIZVDLnjO/bp3vnNdKKIR7qndVUJgMUjmmvlWjx/XyHwWfw8pB9CTQD+VygVzRjMID1MMUvJAP5au/BxmVWOsPpTDXfScbB85L4WR69AXknXuefDLaBM+D2Ioms6IODJn9zPLumJCpfTTmoMdPNAU2wRseldlByk586f5Z+IJ/Lpb9A+BbmBaeFy6txRQ6bLGxWV9UuBjOG1vr1m1+fvf8RJHlOtpy3+M0m0ghj5TKZ9L63tpFZmfVtQgSokEAdDlHIbe2o3n+ADLSbtb38fTbDT9hBX5d6xMAsNQYPpdzIpcXwtJxNcd0DGuIGKCd36CaigxL8oci7qruJ2GJnTlwXbNxgMjy4lYeZqywYlv12ubjItQgjwmZ+RR70W/8HggN1t6CPAAA=
        SecurityGroupIds: [{'Fn::GetAtt': [Nodes, GroupId]}]
  Broker1Group:
    Type: AWS::AutoScaling::AutoScalingGroup
    Properties:
      AutoScalingGroupName: no-network-broker-1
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
      Tags: [{Key: kafka-cluster, Value: no-network, PropagateAtLaunch: false}]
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
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': no-network, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': no-network, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - Effect: Allow
            Action: cloudformation:SignalResource
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:cloudformation:${AWS::Region}:${AWS::AccountId}:stack/${AWS::StackName}/*'}
          - Effect: Allow
            Action: ['autoscaling:CompleteLifecycleAction', 'autoscaling:RecordLifecycleActionHeartbeat']
            Resource:
              Fn::Sub: arn:${AWS::Partition}:autoscaling:${AWS::Region}:${AWS::AccountId}:autoScalingGroup:*:autoScalingGroupName/no-network-broker-1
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
    Value: kafka.example.com:29092
  UiUrl:
    Description: URL of the web UI, for administrators only; open it with cluster.sh ui
    Value: http://kafka.example.com:8080
  NextCommand:
    Description: Next command to run, in the directory where you ran render
    Value: ./output/no-network/cluster.sh connect
  VolumeIds:
    Description: Data volumes, in broker order
    Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}
  AutoScalingGroupNames:
    Description: Auto Scaling groups of the brokers
    Value: {Ref: Broker1Group}
  LaunchTemplateNames:
    Description: Launch templates of the brokers
    Value: no-network-broker-1
  ImageId:
    Description: AMI of new instances
    Value: {'Fn::If': [HasImageId, {Ref: ImageId}, {Ref: Image}]}
  SecurityGroupId:
    Description: Security group of the nodes
    Value: {'Fn::GetAtt': [Nodes, GroupId]}
