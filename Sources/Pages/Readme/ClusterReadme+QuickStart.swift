import Bootstrap
import Catalog
import Cluster
import Diagnostics
import Services
import Text

/// The page of a single broker that needs no DNS record, no IAM role and no `cluster.sh`.
extension ClusterReadme {
  static func quickStart(_ recipe: PasteRecipe, _ encodings: [Encoding]) -> String {
    let cluster = recipe.cluster
    let removal = """
      If you created an Auto Scaling group, delete it first. **The data volume remains, and is billed until you delete it.** These \
      commands work in any shell. They delete everything else, and list the data volumes:

          INSTANCE=$(aws ec2 describe-instances --filters \(recipe.filters) --output text \\
            --query "Reservations[].Instances[?State.Name!='terminated'][].InstanceId")
          aws ec2 terminate-instances --instance-ids $INSTANCE > /dev/null
          aws ec2 wait instance-terminated --instance-ids $INSTANCE
          aws ec2 delete-launch-template --launch-template-name \(cluster.nodeGroups[0].name) > /dev/null
          GROUP=$(aws ec2 describe-security-groups --filters Name=group-name,Values=\(cluster.stackName) --query 'SecurityGroups[].GroupId' --output text)
          aws ec2 delete-security-group --group-id $GROUP > /dev/null
          aws ec2 describe-volumes --filters \(recipe.filters) --query 'Volumes[].VolumeId' --output text
      """
    return """
      It needs no DNS record and no IAM role. **It has no second replica, no backup and no password: anyone who can reach its ports has full access.** \
      Its data volumes \(cluster.diskLimit).

      Follow each step in the EC2 console, or run its commands in one shell, in the directory that contains `\(recipe.directory)`. The \
      commands use the AWS CLI's region and your default VPC. For another VPC, first set `VPC` and `SUBNET` to their ids. Stop at the first error.

      \(PasteRecipe.text(of: [pasteStep(recipe, encodings), launchStep(recipe), connectStep(cluster)]))

      \(login(cluster))

      \(withPaths(userInterface(of: cluster), in: recipe.directory))

      ## Change it

      Delete the line `draft: true` from the profile, so that `render` rejects changes that would destroy the broker. Then edit the profile, \
      and run these commands. `roll` finds the instance by its tags, and opens SSH to your address to reach it.

          kafka-cloud-init render \(cluster.name)
          \(withPaths("./cluster.sh", in: recipe.directory)) roll

      A setting under `broker` needs a restart. A new service, such as the web UI `kafka-ui`, or a new instance type may need a new instance, which keeps the data, but **the \
      bootstrap address changes**; `roll` prints the new one. For three brokers, see "From one broker to three" in docs/change.md.

      ## In an Auto Scaling group

      Instead of launching an instance, create a group with a minimum, desired and maximum capacity of 1 from the template's latest version. \
      **A replacement starts empty, and has another address.** The old data volume remains; to reuse it, launch an instance without a data volume in its zone, and attach it. To keep the data and a host name, start from \
      `kafka-cloud-init init --asg`.

      ## If the broker doesn't start

      The instance's system log (Actions › Monitor and troubleshoot, or `aws ec2 get-console-output --latest --output text --instance-id $INSTANCE`) \
      shows the step that fails, which is retried every 30 seconds. The last step, `checkout`, starts after Kafka is up, and Kafka \
      doesn't need it. If the volume has another device name, detach it and attach it as `\(cluster.data.device)`. On the instance, run \
      `sudo kafka-node status`.

      ## If the data volume is full

      \(fullVolume(of: cluster))

      \(diagram)

      \(details("HTTP APIs", examples(cluster)))

      \(details("Your own Terraform, CloudFormation or CDK", ownCodeAdvice))

      \(details("Review the user-data", withPaths(review(of: cluster, encodings), in: recipe.directory)))

      \(details("Delete the cluster", removal))
      """
  }

  private static func login(_ cluster: Cluster) -> String {
    let create: String =
      cluster.createsTopicsOnUse ? "" : "sudo kafka-node tool kafka-topics --create --topic first\n    "
    return """
      ## Try it from your laptop

      Open port 22 to your address, and log in with EC2 Instance Connect. This needs version 2 of the AWS CLI, and a public address:

          aws ec2 authorize-security-group-ingress --group-id $GROUP --protocol tcp --port 22 --cidr $(curl -s https://checkip.amazonaws.com)/32
          aws ec2-instance-connect ssh --instance-id $INSTANCE --os-user \(cluster.operatingSystem.user)

      On the instance, write a record and read it:

          \(create)echo hello | sudo kafka-node tool kafka-console-producer --topic first
          sudo kafka-node tool kafka-console-consumer --topic first --from-beginning --max-messages 1

      In `/opt/kafka-node/\(cluster.checkout.directory)`, `sudo docker compose` acts on the running containers. That directory is read-only: edit \
      `/etc/kafka-node/docker-compose.yml`, and run `sudo kafka-node boot`.
      """
  }

  private static func consoleSettings(_ cluster: Cluster, _ encodings: [Encoding]) -> String {
    let rules: [String] = Ingress.all(of: cluster).map { rule in
      let ports: String = formattedList(rule.ports.map(String.init))
      return if case .range(let range) = rule.source { "\(ports) from \(range)" } else {
        "\(ports) from your VPC's CIDR block"
      }
    }
    let clusterTag: String = "`\(Tag.clusterKey)` = `\(cluster.name)`"
    let tags: [String] =
      Tag.identity(of: cluster).map { "`\($0.key)` = `\($0.value)`" } + [
        "`\(Tag.brokerKey)` = `\(cluster.nodes[0].id)`"
      ]
    return table(
      "Setting",
      [
        ("Name, and Template tags", "`\(cluster.nodeGroups[0].name)`, with \(clusterTag)"), ("AMI", image(of: cluster)),
        ("Instance type", "\(cluster.nodes[0].instanceType.value), or one with more memory"),
        (
          "Network settings",
          "a new security group `\(cluster.stackName)` with the tag \(clusterTag), which allows TCP \(rules.joined(separator: "; "))"
        ),
        ("Storage, root volume", "\(cluster.rootVolume.size.value) GiB"),
        (
          "Storage, new volume",
          "\(describe(cluster.data.volume)), with **device name** `\(cluster.data.device)` and **Delete on termination: No**"
        ),
        ("Resource tags, for instances and volumes", formattedList(tags)),
        ("Advanced details › User data", userData(cluster, encodings)),
      ]
    )
  }

  private static func pasteStep(_ recipe: PasteRecipe, _ encodings: [Encoding]) -> PasteRecipe.Step {
    let nodeGroup: NodeGroup = recipe.cluster.nodeGroups[0]
    return PasteRecipe.Step(
      title: "Paste",
      text:
        "Open Launch templates › Create launch template, and enter these settings. The node formats the new volume only if it is unused.\n\n"
        + consoleSettings(recipe.cluster, encodings) + "\n\nOr with the AWS CLI:",
      commands: [
        """
        export AWS_PAGER=
        aws ec2 create-launch-template --launch-template-name \(nodeGroup.name) --query LaunchTemplate.LaunchTemplateId \\
          \(recipe.tagOption(for: "launch-template")) \\
          --launch-template-data file://\(recipe.path("\(nodeGroup.directoryName)/launch-template.json"))
        """
      ]
    )
  }

  private static func launchStep(_ recipe: PasteRecipe) -> PasteRecipe.Step {
    let cluster = recipe.cluster
    let name = cluster.nodeGroups[0].name
    let text = """
      Launch an instance from the template, in a subnet with outbound access to \(outboundHosts(of: cluster)). These commands first create \
      the security group.
      """
    // Without a subnet, EC2 chooses a zone that offers the instance type.
    let launch = #"""
      aws ec2 create-launch-template-version --launch-template-name \#(name) --source-version 1 \
        --launch-template-data "{\"SecurityGroupIds\": [\"$GROUP\"]}" > /dev/null
      aws ec2 modify-launch-template --launch-template-name \#(name) --default-version 2 > /dev/null
      INSTANCE=$(aws ec2 run-instances --launch-template LaunchTemplateName=\#(name) ${SUBNET:+--subnet-id=$SUBNET} \
        --query 'Instances[0].InstanceId' --output text)
      """#
    return PasteRecipe.Step(
      title: "Launch",
      text: text,
      commands: ["VPC=${VPC:-\(recipe.vpc.id)}"] + recipe.securityGroup.commands + [launch]
    )
  }

  private static func connectStep(_ cluster: Cluster) -> PasteRecipe.Step {
    let port = cluster.externalClientListener.port.value
    let test =
      cluster.createsTopicsOnUse
      ? "write a record with `echo hello | kcat -P -b ADDRESS:\(port) -t first`, and read it with `kcat -C -e -b ADDRESS:\(port) -t first`"
      : "list the topics with `kcat -L -b ADDRESS:\(port)`"
    let retention =
      if case .seconds(let seconds) = cluster.retention {
        " Records are deleted after \(duration(seconds: seconds))."
      } else { "" }
    return PasteRecipe.Step(
      title: "Connect",
      text:
        "The first boot takes up to ten minutes. The bootstrap server is the instance's private IPv4 address with port \(port), which "
        + "these commands print. From a machine in the VPC, \(test).\(retention)",
      commands: [
        """
        aws ec2 wait instance-running --instance-ids $INSTANCE
        ADDRESS=$(aws ec2 describe-instances --instance-ids $INSTANCE --query 'Reservations[0].Instances[0].PrivateIpAddress' --output text)
        echo "${ADDRESS}:\(port)"
        """
      ]
    )
  }
}
