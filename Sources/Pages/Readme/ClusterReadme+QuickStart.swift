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
      Terminate the instance, or delete its Auto Scaling group. **The data volume remains, and is billed until you delete it.** These \
      commands delete everything else that the commands above created, and list the data volumes:

          aws ec2 terminate-instances --instance-ids $INSTANCE > /dev/null
          aws ec2 wait instance-terminated --instance-ids $INSTANCE
          aws ec2 delete-launch-template --launch-template-name \(cluster.nodeGroups[0].name) > /dev/null
          aws ec2 delete-security-group --group-id $GROUP > /dev/null
          aws ec2 describe-volumes --filters \(recipe.filters) --query 'Volumes[].VolumeId' --output text
      """
    return """
      It needs no DNS record and no IAM role. **It has no second replica, no backup and no password: anyone who can reach its ports has full access.** \
      Its data volumes \(cluster.diskLimit).

      Follow each step in the EC2 console, or run its commands in one shell, in the directory that contains `\(recipe.directory)`. The \
      commands use the AWS CLI's region and your default VPC. For another VPC, first set `VPC` and `SUBNET` to their ids. Stop at the first error.

      \(PasteRecipe.text(of: [pasteStep(recipe, encodings), launchStep(recipe), connectStep(cluster)]))

      If you have no other machine in the VPC, open port 22, log in with a key pair or EC2 Instance Connect, and run \
      `sudo kafka-node tool kafka-console-producer --topic first`. In `/opt/kafka-node/\(cluster.checkout.directory)`, `sudo docker compose` \
      acts on the running containers. That directory is read-only: edit `/etc/kafka-node/docker-compose.yml`, and run `sudo kafka-node boot`.

      Before you render a change for a running broker, delete the line `draft: true` from the profile, so that `render` rejects changes that \
      would destroy it.

      ## In an Auto Scaling group

      Instead of launching an instance, create a group with a minimum, desired and maximum capacity of 1 from the template's latest version. \
      **A replacement starts empty, and has another address.** The old data volume remains; to reuse it, launch an instance without a data volume in its zone, and attach it. To keep the data and a host name, start from \
      `kafka-cloud-init init --asg`.

      ## If the broker doesn't start

      The instance's system log (Actions › Monitor and troubleshoot, or `aws ec2 get-console-output --latest --output text --instance-id $INSTANCE`) \
      shows the step that fails, which is retried every 30 seconds. Kafka is up once it shows `kafka-node: checkout`, even if that step \
      fails. If the volume has another device name, detach it and attach it as `\(cluster.data.device)`. On the instance, run \
      `sudo kafka-node status`.

      ## If the data volume is full

      \(fullVolume(of: cluster))

      \(diagram)

      \(details("HTTP APIs", examples(cluster)))

      \(details("Review the user-data", withPaths(review(of: cluster, encodings), in: recipe.directory)))

      \(details("Delete the cluster", removal))
      """
  }

  private static func pasteStep(_ recipe: PasteRecipe, _ encodings: [Encoding]) -> PasteRecipe.Step {
    let cluster = recipe.cluster
    let (launch, node) = (cluster.nodeGroups[0], cluster.nodes[0])
    return PasteRecipe.Step(
      title: "Paste",
      text:
        "Open Launch templates › Create launch template. As the AMI, choose \(image(of: cluster)), and as the instance type, "
        + "\(node.instanceType.value) or one with more memory. Open Advanced details › User data. \(userData(cluster, encodings)).",
      commands: [
        """
        export AWS_PAGER=
        aws ec2 create-launch-template --launch-template-name \(launch.name) --query LaunchTemplate.LaunchTemplateId \\
          \(recipe.tagOption(for: "launch-template")) \\
          --launch-template-data file://\(recipe.path("\(launch.directoryName)/launch-template.json"))
        """
      ]
    )
  }

  private static func launchStep(_ recipe: PasteRecipe) -> PasteRecipe.Step {
    let cluster = recipe.cluster
    let name = cluster.nodeGroups[0].name
    let rules = Ingress.all(of: cluster).map { rule in
      let ports = formattedList(rule.ports.map(String.init))
      return if case .range(let range) = rule.source { "\(ports) from \(range)" } else {
        "\(ports) from your VPC's CIDR block"
      }
    }
    let text = """
      Under Storage, set the root volume to \(cluster.rootVolume.size.value) GiB, and add a volume: \(describe(cluster.data.volume)), with \
      **device name** `\(cluster.data.device)` and **Delete on termination: No**. The node formats it only if it is unused. Under Network \
      settings, create a security group that allows TCP \(rules.joined(separator: "; ")). Create the template, and launch an instance from it \
      in a subnet with outbound access to \(outboundHosts(of: cluster)). With the AWS CLI, the template already has the volumes.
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
      title: "Add a volume, open the ports and launch",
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
