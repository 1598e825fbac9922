AWSTemplateFormatVersion: '2010-09-09'
Description: Kafka cluster plain, Confluent Platform 8.3.0
Metadata:
  cfn-lint:
    config:
      ignore_checks:
      - W3010
  Nodes:
    About: 'For reference only. The launch templates hold the user-data as gzip, because EC2 limits it to 16,384 bytes. The full text is in broker-1/user-data.yaml. To read the deployed copy: aws ec2 describe-launch-template-versions --region ap-northeast-2 --launch-template-name plain-broker-1 --versions "\$Latest" --query "LaunchTemplateVersions[].LaunchTemplateData.UserData" --output text | base64 --decode | gunzip'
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
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': plain, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': plain, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - Effect: Allow
            Action: cloudformation:SignalResource
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:cloudformation:${AWS::Region}:${AWS::AccountId}:stack/${AWS::StackName}/*'}
          - Effect: Allow
            Action: ['autoscaling:CompleteLifecycleAction', 'autoscaling:RecordLifecycleActionHeartbeat']
            Resource:
              Fn::Sub: arn:${AWS::Partition}:autoscaling:${AWS::Region}:${AWS::AccountId}:autoScalingGroup:*:autoScalingGroupName/plain-broker-1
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
      - {Key: kafka-cluster, Value: plain}
      - {Key: kafka-broker-id, Value: '1'}
      - {Key: kafka-requires, Value: 'release:8.3/metadata:kraft-combined/security:off/quorum:1'}
  Broker1Template:
    Type: AWS::EC2::LaunchTemplate
    Properties:
      LaunchTemplateName: plain-broker-1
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
          - {Key: Name, Value: kafka.example.com}
          - {Key: kafka-cluster, Value: plain}
          - {Key: kafka-broker-id, Value: '1'}
          - {Key: kafka-volumes, Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}}
          - {Key: kafka-stack, Value: {'Fn::Sub': '${AWS::StackName} Broker1Group'}}
        - {ResourceType: volume, Tags: [{Key: Name, Value: kafka.example.com root}, {Key: kafka-cluster, Value: plain}]}
        UserData: H4sIAAAAAAACA6Rba3faSNL+nl9RUdjBJBZC+E5CZoiNJ5xg8At4dudkvIqQGqOxkBi18CW2//tb1a1LC2FP5qxzTiz1pbq6ui5PVctvHD9cuboTBjPv6tUbuLZn17YuG73Ai1swjcJrFoEJ4QyWvu0F23JQnd3Zi6XP6k642AbfXgXOHKb20aHjHjGk1AsgnjPoHjcBqfPQZ9uwtHnMYMVZpLt2bNevvtenNmf7u9ti7NV3bwmzMFrQWvHc4zDzfAaepMTtBQPXi5gTh9H9NtiBC5z5+AraBZIEIglzm4PtR8x272HKWAByAWCBE7rM1erI2oj9tUI6ODAAdufx2Auu5Oyb0F/hKrdePBdrxvYVz2SyQuajtpBB0iZlo3tu21TJ0sxe5wwi3DRtxQt4bAcOg2UUih3J2YJSSsMkxiZRuJr6jM/DkHhqAV+5YTI6QPYB6cQr/uo28mJmESneeqWjWON5CwwWO0Y+1nBDhwjj8SxDzur3C/8V0FHELMBjfcQXQPlFN55DVED8SGbSNwBvYV+xFs2a+Suc5wWO4Sx1sUrrsL5Tb2RDiTLuh0VWgAeV6k3WHbD4NoyueQseXDazVz7y8GD7Hp4Otn0tqdTl01M2lwU3XhQGC2I8awT40jn90rEGw5Ou1TtpgVnqOh8Nj7vjsTUa9rvjlKNtYhRPxleYAzjuX4wn3ZEgNPxzGv5+dnAz878M+t1f+cV+02/elqgfDwcTpNzHWf93MRxdnFm/DZEELmT+UtpO66hxtPMSiX4P1x/gw6BzRszmXaVZn0bDLzhw1Dn+0gJ7iacdocahaelNWxn8Bo59D0XGyeDgvN/pDSbd/0zqJXrp0rhqNqplGI26+NdqIuvN7azH+jwcq92iN+cWezbvtXPyW3c06Y27J88tWBbaM0v7oWP785DHYvFn92ONu8cXo97kd1KEyfB42LfOOufqmtnT+hp5h7KzrLG8t4vJ0DoedTuTrjUZnveOx1Z30PnU77agOrN9zqqlKSfd085Ff2KNuuf93nFn0hsOrNPO8WQ42qTJZ72B1RuMfx8cpxPGm4YNT0/H3clY8vCDpCejzmCMvTRqPKEd9Ie//k9zBbPjjRPGnzujLqr9cHTSG3SQajLtnzD8Mo0XFv91NLw4RzH2Jr1OHxf71Ol3BsddPIp+53frDCXaKOsS7ucUfcNni45+9BtORPMcd37tbjyAz93OuTU8n2Cn/p8FNxvN3QU93aVP/2m969558TAYruLh7IwtMJR1oyjMfdESrZk8YlUovzSB6jZUzeaBsDhTKL34r3qZzZKBi+fuUQeDIloSEOixZdzYkeF7U9kmurPhGLZiO0KfvAowqHCdx+Fyydysn96tq8h2mLVkkRe6LdhfZL0r31t4xPVDIAIciqZBP0/PBif6r45+vRySEk/crorwKA0n8Xi9k3bVTFqGw8kY1e+8Xc29gZSV6EcS52OkYTvXGME4OEhsgeiBX8MiXAVxBiQ87BRbhxvc1+weuHcV2D743ow5947PdAzG1+DMmXMdrmJJHU8YdRR1IVkmmVMcdNL9rXfcbVcNl90Y3J3J1t+G/YuzrnVxQZs5ss3p4Z7D9D3Xnuk75v5M353uHekYIO3pnjl1p01XTjsbXgwmRAsPTbacotZ/siQnyEISVPl2ENqxt2D4e2Z7fsLvvwckUTqUFv2XMNiZoB/qjbpkab0uEsmVRY44Hp6dD8dd67TXp438LcAozuqdoZkgZ2KYkQzTp17QumnWdxv1nV/43G7u7bfYzpFrHzYb+46ze+jss6ZzdOSwnQPzaGePsdmRe8BmswN3ut9o2EdHOzN3Z+/AZYfTg739pslSySZKMkYrRbnjbmS8l53oWobjHu7z93Z1HsdLjmHkClHeakqBxlgHOLbvI/zVw4BlWzrrofz3TafRPNhj092G6c4azLQRaE6Rz13TnE6bu1PTPtxrzBKOUtnimgWaJLLFCtH1vRxHIT8Rvhr+ZKfwWok1ZGCxWjQsfo/QdOEmv5UzqicAr2xmXy9wfek/OjPCtfKYlAkA/7YRPbRzavoUcWlhxNexfJGERmyBTApy5OTa94yL9u4dc8boQNq6seKRwVEFjAKoRd+SwUc5ZYIqjJZEs8bMaZuNhRfIFXsEpn3/MuOQuZ/u2wvUfU+nzKKOxnzF4h8U0PqW/k5KG0ULcI4OZDh7rrcoJSkNnNDeLA1l4nMCHUlv3Q4DnYx8FcnhSDVw7cjF2LJcxe0/w1WEbuldkn7JxXMofYqOGk+ExKMA7BflVtSRuqtqGpnQiwJM06Mz8r/8NIzaeQh6RkLnEdssJOFpLRn0ihwn3sa1MbQG9T95GJSZetB874bpFPPCiGktiKMVZqeaH17pboRdEbZpIq5o2Dz1lvRuHh3WzUOKwEZzn9oTl6vbrhtRzFyGoc9x5NcHjZLO4pzmodHco1nc+05dzYOny6cfUNIoDBf/mxX/I+27tWNnngr2R23Xji0+X8VueBu8bLyp3tr+rX3Pf0RnMwFtWBznIxZZeJx7OBqhduNgb69aFtKb1wZNxDOZy3cYrQKZpYv4TSl6ikfAjkG4hCQ9jkFnqxCW3pKRpYnW+ktoZlM3Xy0J1dVx/YSBCdUzYrbk8I0wybdt+CZgCT0oyOSbKHJ8S3HFN4hWohaC+RyFEOzkYNO5U6MXSbPgkveFfS1LBJbUp60aPCSAbXE94/W7GQd9Bnof8qgP+gJWK89taxUFp2igVUxNzH2SG0CNt+LQmuFpThW6wmIQOQWsrQmAo1KBisAwQOtWCuAFGtDUEhJXEVuC/tfdKa5JhDQpTLESPD4iTsVAiCBUNiRjVNbwyCzUQxYpfDlzbAF9hOMFEipvSPoTFLFFcvViZXIslRn2FoCAAWbIzhw5BF132TKeg4nEcnRBpCVY0OCnn8SM9PRo0ml3cvyZsoQTdfU3gN5wYcdSJ9VClDcDpOBhCh9gbHMTrUTFsUhtSqKnxqSBHtuVrZkXuNb03qJTrSVdSPQr6N+RUxqkweV7WjfIKzlCGNTHLSqk2dMkeGygS7WeGh0MWQdoQZhxjpoZxzbScsHGE5douI47XQWYPFS2EBWjUxIEODzCHUZtXtPyyhO35J4zNrNFxDvMQx+1P0TOZeWvDh2xniwcJtiPp+woLORrzITUxU7TVZI+hvAffSG3yFQsD91JFK2Wcc7NmsiepzTzkodoQeamVc6+nI6ts84IsWo6ht8HTlEfOkFy4tD9NEadJn8gROr78J1FId8GbIjQAYQLOk8WONE98Sc1JBNeSUMc8jKpWdAzniWdscUF7OTCMvA4fI/HFlGw5OJ0RLcO6L5y2BVTamaqI3X070sb3RCy5jJxFl6cifsrThAratBGi78sbjh0YRl5VKxiNC/ZMZ4awmXhUchJH+rT+xhjVBi5HBeTu0/5m9s3DN246KXBiZjIgWLroZxFHZ3xca9HRWUbovBWCqy03ZLgUPKWINmu/vcrNC7fVqpiCYvotqvQeDD3n6rIseN5advW14Z+cFmvPRw+pQUg3KeOh6vfgB7fHYJ+u2c2UbR00no3AM2oZAsZ7nswKtkaj1uVnDiRNJYFF6aooMK8iLdCi3OfJyKgFB7JE5NjO8BdYpbre9doKjIFjhFVprXCWwp/GC5slch6gFH7VmjdtrtAYOVdXaGB6jr65dhn+EAGry8IZrTXvfAbkNhw3Q0qbk9EyYJrJ1+lcJEyR+OWIWoUuV1Nxh7hQ/A4ryUZS/QnE9SQ9rc0ZAkhbXmVeSzJrqSOJ5pZih0kfor8A9pMOgDBhqRRh4tAEs0sJpNJMeT1e4NuK22TkkKoE93T+Ys3SUayjUpO9hMxErq0hWtGqIMGIsK48qhsQdKTIi4spUgZwwVTAnGdpsIl7c9ZqgF6bUgq2ttrUnjBWDsTY7XShNdt2VpViXxUyQQsLbwzjOLSO318ZkTmRvHobtaGKK/ZaFIXJ8aoKXIFTAf80HaLsj9G3xYzRSEVcFYIxllryXGQ6F9lUUK80rlU1qsv78ENs3iyuEaSoC9THTMqNC+PXORMt+gyCHQH/rVq/etqbWSNvGwGd8RRZchoM1EXNaW4eZEmyL0nVydJdRCbcGV05r6Lm+SkYI7wyblEhN9RZDHHWDqLGFrpEhVMiSGnF/2spKoVnJZMZdLoKSKLRWAMw7HL7pJMmKKYqCtZqyVU1kpAa2cpwDEQEitUY4RZeLKqQN1RSlIxDLGnFMiVjhiZC9tGuIyLyUmGtV6T+VRoVAlrESqIZrJTUWUQyJEuYMn1lHsdN28kYbI7L17DbzmYpQFTm5pms1zyOZild0QOUkDSNaziKeE0EMgnwCzIdtDbcAU7KcYmzC1nRzytox+HkBN1GJWsKqatcS5vNb3FYhUTnIByfRE+/NgtZ3LgyTGSwOkObM3toUPGvjDczq97xRXzMgr/pEtlUosbO/KIF14vnqcA+VlpVMPznW1id/2013coMs46fPjwAbRCrbVIvijMRKGpMoR8/KI9W2NX0s5yTixS0OROuyqsAtPv/Hpd3KPnV/BCQh46A9IoulNMzSJFF4pNJEGQMxSdn3jsNdxLB081lzL+FbXufGR7fU8S5dDluBi6CaKXzFNykq4lXhD1ltmsyQQTgU9QzEb5HfbLgdr6TjDJE85YgOg5u5MbNpv7YAof3DAzqCv9mBymMJlCwvjOBP1PnN9EfRrg7x0tReMxxgIXqlBVKKmZ3cZEkCuZIMcNT/1rz6V4IS4kghWmEnoMIk/XKg9Kpo6SDtgTMhGCTNKEYL5C5WfcT1MGE8Vs0SS2tipblB3cSlUWCRBHeX5EIdTWUyXhfTi7YVHKqMTuxbyNGKnDCUtSOip4LO+FTUaMCjSUQvoc94SSQXxPJfRt9Pu9Th/k8qWcMvNFCZKQTG6QKEXFl1Jr3DAdI2Yl1+TYUXgyszS4a9zduE/ryWFBpTIuCAxIPBgkJ3KzYG8Ds4ADhLvRCslyml8mET5Z+40g8VRO5gvb1ZTmAlcKXxkOSIck15xSRgojioiIdfBc3YkjVKppprZ01KhwdPmJr3MUGr3uNHOV/qOBao0wksojLhiUIu9sXo6/dCQ/JMwNQizvGSGAIIAH+bNkBJofc5N5VfJwKlu5PiaqmAhC+pEQqjgTc8IjW59dvlWNeVPJZbNRy22S0a+Zd7b4UloD6D1o7h1tNxvN2gYpSfVfV7bXsvxXcGey+oKHZu4njkCr0KhE/xTHYRj6ZhVU6zb/oGSwSSsVN5qULDb4e1kRmFKql/zKvL/oEt4QW/FUMSO9YjH//kwEkDRw/FZK1UBR1FKJugiRZiKPhSlvm/tfkqIKZfXyW602OdMS2fI8fu0taZmEaR32d2u1F2nQaYrRdJy7jaN9ODSPmugWOfsLGpDTMgDZQWIqdfTLtaJxbOZIq4gpWrIv8+VdFQ+plBCrJejNuXUaTckVL6gPTUkUj9MRtbLWpeHqsmRPm6vfqOYp+WxdxcKJh9fkBjZ1boxlFJ0ESkrqIFlWL0BUiq5HImyJUJZ+D1gvIbtEiQsFikLhvpgW5rU1Uc5FH4BQQpXVpZJpSZaSe1aJ66i8JjiKiDUyzzqchSIW4z6Yz9ktoeSMTwfzPnTc77xCNSRDcpL/0cWgbUSrYD0ZEl/pjNsV7DfE3YdoJaFYuFfPt0h9yk6P+fZ9e6dRzvHzBF7HRXRpCvJTjvzqLA35d8yBo48gFkfeMAuuK26BVEJM1wM4eiZDk+xn9WGel8Tl1KP1AB9H9hKqBJTArMKkOzpLi2O0W7rKsYQYCmaIqwkeKV/TKV9Tgw8Je00eKAafYXCpiHYl1NEoNHjxgGnT7mEDfpbN8BZBXEs+546saLriVEJUUbWUmMmbLv1g7Q79xwRdFJVKMT82ca+4mfrGs8gEqcaHtK0cHLA1dWKNdbMqEiYHK4ZTuBQ3hYWj+ptrwESv0AkuWeDSF8aYQyA1TTqYlMO0tRQzEx7Vb8yQVriMvTAQCYskRrk9RsPrHwFyleTz4YKLTrhbq9WIKromd52kIYLtB5pClJMjw8a0gQa9T+hm1NdsOk+oqtRTFUuQyI28FLy2082MPRQ/wdKfCnd6qgps0AA7Zm3ploHRt3fCF7ZzTkq1G61CI8rIRkBr0nI63o/psHVHgHR6AwsNgj7Cuhd3LI1Eps2PP5kEhlm6BhrLlbZplURe64s8l12IfaEDkBA8ELeUGf3kwqHKjf/m2tsCw6gqV4RFZTPXmZJSTEc8k2KJQZipCW60EvPIC2aCZAQVM4mT2eDnUxBxV/O8cf+Y8co7UKbonzSnZ9Mn6m5Vtj6sz6j9PVhld1SGgc/Dsy4GRoq0J91Pvc7AOh0NB5Pu4ITQlChg2E7sYfTtH1udfr99nMAB1TYlN+qpVd6iYH9qqnksSrIgmitZJ0o9NAUkZXhqVWq9H0EYnQmBLSRfaYL2Fi4v1yYlnyCod+X3SybWgp/Wc6YUt8fR/YYYL7JpRgFr3D0eDk7G8A7Xz6KTjJho9b+0mpReKweZz/iQ0amVcXwaJ3eeiXdJeVTdS7jCbKQQjJ/XSURVAeYHynTB7A66pfT7AXOP/hRlTgmwJqLkzodERrGzNCoPptEyjCdyqFQAam6WHxX9CvcylS6hY3GhmkM9+ZUIJlqibEd/Q5IhuKTOjXniAg4aDbG/FNzZnAHyoT+Bl4uNom8txwPw/n0uUfldUW0dwxXGIFSoya+ERFwvdFEwws55eGvJF5Jak3y5MiwOQ78mvDk9ZUqgDknr9Y+F78LIyxW/LExblO+V6Fpb+eSpJrVXof22hoLx/TRWq52M22rZMhtWzDVeq7Yi3Z0lpLzRzWsrLv7iRoFCJN1H4vsxEdJXXafv2i4fk30/CsGInL9erz9WHoS7MwwwHp9y35DZ/v7uhgD1Og+uVRnZ0z8Nqm7y/kKBD8mfk31UTIHxtDVEfLg5KhScV3ZjnAjG1LITVkSrHpEi3du5yLqkYRe8goiwhP9hDT4rVec1F2Dza0tWH3nBC6Bos0+AGsW/+7KXnn6D4+nzM0xC6KA4oX6dZMciqGRfqT9nzyKWlVeVbtFz0xIuPqFvTCIR6k5lS+G29qQpXxBUDf0jdEej4Yi+H+BG/e0fWx6GVfoW4egStbn+1vjDNJZUdeMUlvQgq5QWgzcuqhXiATZkEeEh+yS/JfPvUoQQBQP0Ci6LLLpX9hy7WAIQ18Kn1T/itK5NPwZ9SesRqEA8kg0Vw33/3btC/VLQ5MgQx6d4q7K3TYLaBm1bq6moGXEgZo3ZOL6a4iltVfa3Yb/2zJQZbFV24fX/t3at7U0cWfo7v6LSKyLJcastBQho0DAeIBtvMoRnIJnMWkZPW2obLZJaqCWMIzS/fc+tqusm27sZPmC7u+6XU6fOec/b/1LZT3CmFKu+ouHL2gqOATxinKbgbZDy6Kqemta11Sy/vAT10MpQB7bB2e/0EcuQCtqMh9H1wcCXF/Afyu5ELfUg1bCXGbUz8QqTynVh8ufewvJVoWjG0nrG6iJ3tsUS5NF0fPtO4WS3bA6jneiiy1mwGdbr60GzaU5gghK7LmJW6dZ0FJIdCX7vBgodlpOufcnU2IKGjqFexyegpKdcLku5dKoakEk8EzvFR3iT3qH7Dt6/Pn77wyBp4I9E/dfxr8cj0vWShvk9oT42MbPXWbojYW0jVv6iF+70I6RLRTu0Oq2VKns07NPHK7vWEF5wB0FFWIA6KjcYBOcxhmScb6riEJ/3lSByqRkbqTwJTG0fN+VqM791OcyLdY44ipTT37IuJkU1Xk3PETWk1yMsU88kQnKkFiCNV9+rwUAlvG8TuLAuyivY+40WvEC7p7X9dNrvy9msvMLUsG4weWol/zNobkegKW1lDyV1/KhWkmUYCVLGHUtgs4inlTUlPPkzK2fDyE+VWY4vlaHMttO1WnXKbzisCtRbzmOly9AS4KkSOJMyzpPphGe6qJYl+fVpbux5tEEXURCLWs42ID0qBo7Tc4om0/E9s2kqKer1y4v3Sn2ad+b559E8R3WMDMlHDx4//O5R4AjWK75YkIMcLXtXyt/mX8kTo/jJIext9dqs47ZLUXfwclxDe3WBhPex3PsUw5QoPOLaNo6itrRJRlQOKfDZQyQkYe2SZTWXLFErsGS3ZiIq9HQ7/3r848sBhZr6Y0OgUxet4ImgGkETgT13H85Zm9LlbZboqUvTJe4+At/DgZLChp4Wa35IWrI/VlwVvh9RULl9dFgQHjLlsgJKv64KMyV/CVcrmQqsgqTrMNhLRHBA15vbbecNWiE6FGW52zW14cWRIWSX6rhiWaTiTfJUuyuk3mVFwHAYcFpg7xrdBhnhrXI9myrvrnm+guyWAaqDyQK09tZYkdKIl81RmwXBbMxXXMP+TNgTvvCatLFF6eFXHBwmeQYwoGBqFoC1s0F0k/mnG3Ml/CXmRjB3xruYoO9ZUapeJJmWhm84olVsCbnACAhH7bMs4IvEb4p1aXQveIzFMy2Dg5r/SGUBkcuK4mlxp/gzwJY2Z1kFJihZXtRnVGp6R/q4cAfZUmj2jYUznV4Se/ej7+Jitqn0rUu9/O3krYNkp5vfBW4f8ejYAcMxzYNq43aPlqsS8WT7FJHEFQyU9a6VW11zKwu23dL40NFYCH+RrbC1JGHwP/mnvO2bDPGOTOtkRGDQJMOiswZkDe33YtyUaRdiDevCi/8+TElcYn7rqRG9MM9sv02XFJOD6bD37k3yJtOjPYXuqo07YH0jL15mOGrBdje6B5VlcgmA2RR2LU94XM1ym6TV++mcVFILyeTYn13vsde2/xOi9CYAqdObSLIIvuCSMHCem2BicLV1QJV4YKf2soFyMdTgTiAhXRXiO9BUMMnx7MQoBX5uRWMwHJeVvHzC7DVTwhpTL2ht+82rzYLmkNEl/9GWs9WZUGEzQYWZottuywpWSCVgo8JTCMN1tjr9/fuN5nDRPNh1MBvl6iRqWB9iL4pZQRw+7FznUolCiISHFHOI9iIo+0fsj7rCrQdnwGYKo3axKufsBxcgsx4XsoswUGnR5AsA6BT3qw7VMjxq+l3TthSVHrGouq0g06U7F2ZZjvzlECxVcvKbqYHfJXQrulQpNEM1D+o2NVWK4arqm253HNrUT8Wdo9eK2MWPol1GHxTcotLXqvtIpNrHMYg46bOU41nrnOrc8vYW8cWNsXmg0isKsWHuqVQ91XY0Tt/2rmlkQ6uyd2p4tX28U0f4H/06XLc6B+1hPTgNtqO5SmOwWcJTh08j++SRwxCxa3SgsKnutsOnIfnCo+f/B+1zy3e8DKC3keMqwiDC2Oeo5LNHRhAvI20AsIr/uClW1+aFQOa+WNgaQ59l0oht2rrWsn+727HVNrfgYCI2q9kAqSD6WdZ99KTTe/igIz+zGQZ9rEEj/mDGlX6H3TPeIMSxupirh3RDgUn4fA2bBlb4b+r1L29V+oNq/pbmV1VajHu1wYPyp+v1LK1AxiwmVV89gh3fgOKyfDnN6L21xwy5zA0V/qCSfTWBpkE/8bKHVeBbmhfP0Q4rdAQlWINDxqysWuTLDIuGa30GTViBeMEo6j5Zufr8/tz4iWR5ai9Hvlwjqi5yYpsUVxX2VRLCRr42ril4BZWSxgiV2I+xMTAGoFTArXMcg+JEqrjezEe6DLJcYCw4vAucE+ylXZQjGuGBtyYOG1v9Km1sX/2MnFK//TM1LGXH/3hjcTr958nPr2CxBMteUXwVyupsVVxOy0XbrT0shR69BlXm74PYflrnl45JHU7Tcc8YzlLir0tTQfevi89ruqrDvlDNt/Du9Kzzaz7bFE3rOE1TkIxrdJclr/AauyqqcrMaF+l0ckiJq2jP9BNIBjcezvqhuDZZuu6NqliONDmPq5jevo4myw9ocWDOws2qwLhE/yLkFSS3TblI8Y8JxdiYWHjCMLPdmLB0Uku+mUAqoVWYlu0YRGCfvHWCx+ul/lFtljBkdWOtXXBh1jvt+6J3UcGag0nEtmITaQ981k+h25FuBv2K7g89Cnu2oenyDZlvzotNta0RX8XaOp4v98+HN9L2Vp5MLy42cJOvdFNuGaqYsm+VZ63Ba7RLQ2coZrVcrgdbmcVB9+gQFK7fy8Vsuth87iBAdjS9GG0WcFecztAiMjjamUEILFYYQob3odDRpw+43ykcDfIKnZdCD7Vc9eUeToGklY19hwUL2vLzn45P/vbyxeiv/xTF/aYNCnqWleGOjAGGLoCRYFOcyuX1nS4DcsrYGARoyK1iRNLjqNwiTGUCprPp+jrF9DovDKa+O8mYtp0wJZRlkBxJzcRcAP2ETMYdCDMASSSE1bQ8aehfMZD1IXoRzCRuSbv/Eznbd1qnl9qS+Ih6g4hvoF4LvjvKebRtegRZELqQBHUTsnlqhRiLaCd7ihD7IMk6rstrhNNxmoKkgT+ww99ih2mxIlzlATlRzB5I7jYC0W4iYAUDF03fuEaeEquQWnTKicdcE6nkQ24OUhATIX0ALTW11789f6nk4ufxQQzIHCiUZeXtzZGVx91UV/l0PQJdXzNEcIbEbkfIzmEcP+HknIMOOS/qFcu/1CMUNJjFRj2hnGFQ54RnnHVQt67Z6OLUSi2ETMKQbektzzI8M1NMk+SBCWShc/0iPAJujyisXqpp1IQi57N88YHD2KVN0nzY5lVJaHupyLEPKJW8LYkEleI/KRKfCyUXJ2LgrzHsl/hp1zmDDzqZBEd2qvfCbrwvkKxeSqFY3QmnoX4YBDTSiVBM0vNrfYXETerG3vviHYfwRvGuI44+fvr8/cWeNlkGOqs2I9ejYqPGF+rHVlZ9YZtWtSxEyhKO3CuhHa2ndlvahwomDYNKqf3zHAmb0bGDYUFvkdhpgY4fixDBVO6KidDqQbHLDgExPZLl33z1fb14VaJaehuRN/cQf37LP1ss2pNXJIWeoajrg6TTvDbrEtM+bCuQEGYT9IItIHvNF6Zd2nQfCtAwoBQtd7pSzLd1McpezJ7w/YpMES0sBRssDumkbTrY9cRwzwgakTJaAFj4QW9z4b7S8ZoigGseHxpYjG6ZS9wIcmb79Ni1ge1qVS4ukZSitrEZ5iCH+AgWjj5QyHTZravcUp2CO3Itgf/IMapdUAzlbFKvRJirtV5Thq5cmMW5zmZFo0oeoXG5wkBo9y1epjpJLMDp3xFybOxmp1awMcU69SSszgHEWedJyFWzXhfz5doPkNSPodfbbqfz4OHOjQDjo8qPI9RRtV80j4d0B4Fo3DBk8oAlKd0yC2/XbAfUBFzHFn/0U5dFKoh0wftce+eHwlo6aEwH6iZ/NP5VApr1YN1H4C707igIZFYE20e2vux8U2XL8RTu9BVy6eBO696APHT9dARf7IUmuvoy76o2rh7T8xWYLkE+vZF3T9SuMZzly2WRrwgnDKviyZES41RHnawxuF4qLyZ86pLRHIR0zex1mU8Xzp6wVe0QxJVfDhKyOzz7sbgeaMJZIyeaZ19Oj8QkkSj0eYWJ5Vj2U++zgOiblGsE2W/tgCb2nYqMAUOIiZMgoWm+SWqjIw92iVMdW1+SX7ldp2ed0wYUdch/n0wOj62rzH+jPCL4wiGTm5GVHzt9IosAMjSgYu/tC9J+zxLLtq1vMOhH3Fps9+krjp5sNh7RLWYiKj3oeclE/CoED2h8R3jI1udPk/xLNcm7z9qNzEKROiAH+0IVEY58lmi6SKWfDIJTkKKnN4vpR7T7xzRL8VlR9j3xOYntc43fT/muYxvV5ATTd0ZvOxlJyM2GU1f3ic50LE6uNk05oOW9e0bTNR3fQtJD0EXaTdNt33DA5NQOGghJn2DHghQUP/dmadvNa0zZHvBXB5UOVgK1T1ZytL1DzpR/GxpJwiDw0DIovvv3FW4BFH/KxlXWtwobBO33m5m1YzFc4w/SIdDrBUATEKBQ5ntuxI/gW0ImnjtYLqja+EqhV96lh54Zg4luLSmCyEhebiZMZ4KgRm5rqo2taH1itP+bX57jRywcGYI7YqMvrLeZYlNuWyq8B1v6iyclTWfl5XRs1ctlcpr/OFA7DlHzj77TU2T5kcEfqAOQe9MJ9YNQVgckL0wCECUHzUlZMMaDPrjSRLC45bPXaYMrlkTh8Jz5i8PlaI/QMkkDNOx5zzJxi/k3LhciCjGTTvEhRCbPXua0rhdBMuUifQ9n8fq8yNfRQZdeIG5Rg6oNQPbLHri9bWwhUSmFOOo+KrnHG1CQ30ATcZwuVyXIEowfAjWT0CsFIYKVzm4xNNS9QrAOnBdF0C9cZn5XYVw2szV95eTk1S8vY74cf5E1X5VKB8jp4tQxFfeHl5PphedMyWFYKhkVwqmhQ2BdpvIspZHSO4uY2hOnt1hkKpRvqfZa2jvZVeZu28v+BqgLdSgfg61h5bPRMZqMD6cawVQd9XIxQ/Z0697DADlEnuGz5aqcbMaoLZETAPWDQsNKYNARwS1r483b43hFZBx36cZE0uGXktYVMZ4K72NSdxWDeezjp4aBSYEuOY9KQSl5dKSeqqctRi2uS31biN0z/oQcRs8Q7N17HGj6ViigW5ngzPAiZm4iTscT9ePJTz/Fien2S5Eok6R3SwzhT58vKv5jDlcQDFFYwkDMQBSqlIK4IoQNxk9WlxRhP7Dgdv73Qkb+d0L0c47mvaWf1rhahQuf1LzIK3TukRmg5rRQfx6ocIbCaXBQYMS+4BqEHFFzW/abJjECkDVLzcUO75tTjW+B+QN5cnVRBcyi7ogsx4XFXdKGNf74YYRmC6ceDWjpDKMI6uyE6KlzZ6oHd9u/GQiHbOM9otNrGQMEJ5EG8+FpYJr+8WkDE2MDKY21sd0XyE6ur3FsPxNrWx3kLrxSY3WUPvGgLfUSjzCWz6frwZPHd269ZHjkj9GNszTgbBLUbMFU64V3E3nonSG19XXH5hvV8cg+qqgGuutohFuQrBzl4AFZ5aJF+ZGfNQIJtoDMBHtNK54+nevrG/FKqIk4ME1H/NyZdNXbwv5g2Hx/3Cq7I/sGBuPnrIHhk46cCY59xA3+4A54ESAGhDZFJmh8k02S+GDuZ8ayBfCNCyomZzMUJ0g9tf8IRCBYaslr7UksvNfGSBfETOwJbKtV8vAQitbsTa4dhpFD0S58mzpshY3sXe775igw4jlmPGutuhj7Oro9xhs7w+9Pyd2X/GLLAd2UYTefz4p5Reaqe1bEK3ms7ehfr1nyWDu9ddFEvoq5xexANVG8kEZnS4UaAWAa0KC0VgF8OfGqxWZCVrL91sH8UnvCYEUqL55dLsxdtHhzdHsgc7loemWaZJWPDUhiZ7uIJvu9mTa5FNVts23sdYVRnhFnauiBHnN++0WhMXhZcJN1gDZiS1un7/pnB+1+6zRPf4dfWn3Vfobg0iwZdpO+2ibEm4Lfjxn20A/FjCj454NkRzY3AbNWE3XYdmdAukvuo7ABTQwIz5Kvk32lcPbtMNkshwlK+UM1TKqiqPCvU/RFZCo7VLszeo4dxRdb4kKpdvgQ28GJ8bczJ47fapB9YTEjc3raHy/Wq1n/7CzLLjEU8nQ4TM6y4fDr7LIZzE2wrbj12n0VxqiX5Awl26fCTundgk6lriRKXOfuttfHe/ls/f7avEJV5D0oTp7WU0/+vbvG9tgSy384QywTEpI90bYyYQviU+qTajTfDZECvGmpQAELmR2+e47RQ1acE6TvHfkEqHozRI+Oyj5ANLG1dS9yCOfcm1AwSDZpQZW907uCDy5iiFNDTQukcdbabU0sGSq75SMAhDm7U6CLTLa5pKKhSuvp14XNSBm/yYS3MSkxFoxid8FbQnGrKqXHLxyOrNGn6UCzksRIMRySUGtM3OE41Np1m8x7jvb/sCDrszbxaNLsVYEk2Ig8sEJHOzHNkk5Hl8XONysncab52Lg548vl0IqVMEEjLOq7W/aOjN1amoJ8+7qjTi6YpH4GIq4SopAa/YGrvyIVTT6x7J34w25Waz5WTY2so16U2phOSfEzLPzVBKbcIQ64LOR2pU6EgYN04nHcbtx5cQdD/m2L047Qd4VbL3E3YYQsRLOJwLBKK4b02ReEL6N7DF2D58gcru270rh6x4bWSi/4Nm66rBdsQFDhLVmHaYLlRUhQQNvNHf/Yba3LFoYnobtX+5Kw89F89xV9oiliQ+vcEDhntnXoxefPynmIM3mKWDP1tHVZIKm7yrGU6tMDPK/QZ5+ab6LuknYQiYuGXF2MxfTUxHOke9Q5wB/f9fjnE/hpM6OgUbY1JTJjKaItjDDyZ5ZoW6wMGPESoXth9gkZ+Es4aiUpHrjod74EvWFB1KgWdMi5NO2lXHLlTJTqb2M5b5BQkb6bYV0CONrEvTo4EdzoIiY3jQkm31S7nUeVJyqCErME13U3InCUBKeamxEGsylfycM7Zav77Xdtsm5H6Pc21TeDZke9hgM7P59d05ctQMOZ00eFO804Wq0WyryUceA3S1SAuMh+KjH9O88JKD2MeVn4OyHLEnbutbdcvbe0aONR+tLr5ygMdjsFT36A9fucTjX98jUV0kH/ezSSv+2s8Z69ug9eo6yY4KI+2CykMyDhWPZahF+/LA8YBAEvT9mXQD2Qz1Z5Sdvs2LQeNvFLnSC+WkcwcW2LVmtRqvp7ndh4HhKfbcxrkLfiNQ9aMA3MxDiIEKrQh68Mj2ic5U0IczcLDq5p6+JAJlit41QHqLnJr5rHRT+QzzbSTxB8K/OC6YnSYlaQw6YdFquzaheDaUNj+/rvP7/45Tlo8kz6mTb4zS5SCGM22tLpnje2kV6Z8a2hqpRI3LanqOQ2DtTgXyAGWvXYfvm9LPFTSlDXF91iOCw1FgS13MimxTCJlE1x3T41cQeSkyt0CZEgBX+w7BvV3UVssaUTXwATN55P+vfSkEHF4kiw365X16lWYUTZTG/g4733v9T6zVYohAAA
  Broker1Group:
    Type: AWS::AutoScaling::AutoScalingGroup
    Properties:
      AutoScalingGroupName: plain-broker-1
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
      Tags: [{Key: kafka-cluster, Value: plain, PropagateAtLaunch: false}]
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
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': plain, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': plain, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - Effect: Allow
            Action: cloudformation:SignalResource
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:cloudformation:${AWS::Region}:${AWS::AccountId}:stack/${AWS::StackName}/*'}
          - Effect: Allow
            Action: ['autoscaling:CompleteLifecycleAction', 'autoscaling:RecordLifecycleActionHeartbeat']
            Resource:
              Fn::Sub: arn:${AWS::Partition}:autoscaling:${AWS::Region}:${AWS::AccountId}:autoScalingGroup:*:autoScalingGroupName/plain-broker-1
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
  NextCommand:
    Description: Next command to run, in the directory where you ran render
    Value: ./output/plain/cluster.sh connect
  VolumeIds:
    Description: Data volumes, in broker order
    Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}
  AutoScalingGroupNames:
    Description: Auto Scaling groups of the brokers
    Value: {Ref: Broker1Group}
  LaunchTemplateNames:
    Description: Launch templates of the brokers
    Value: plain-broker-1
  ImageId:
    Description: AMI of new instances
    Value: {'Fn::If': [HasImageId, {Ref: ImageId}, {Ref: Image}]}
