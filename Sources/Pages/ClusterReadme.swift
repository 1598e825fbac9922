package import Bootstrap
import Catalog
package import Cluster
package import Compose
import Findings
import Services
import Text

/// The README of a cluster's output directory.
///
/// The README has four steps (launch, connect, check and operate), followed by collapsed reference sections.
package enum ClusterReadme {
  /// The README in Markdown.
  /// - Parameters:
  ///   - cluster: the cluster.
  ///   - directory: its output directory, relative to where `render` ran.
  ///   - encodings: the encoding of each node's user-data, in the order of the nodes.
  ///   - otherPorts: ports that the nodes publish in addition to the cluster's own.
  ///   - upstream: the name of the upstream compose file, if any.
  /// - Returns: the text.
  package static func text(
    of cluster: Cluster,
    in directory: String,
    encodings: [Encoding],
    otherPorts: [OtherPort],
    upstream: String?
  ) -> String {
    let reference = [
      details("Nodes", nodes(of: cluster, encodings)),
      details("Ports", ports(of: cluster, otherPorts)),
      details("Host names", names(of: cluster)),
      details("Users and certificates", cluster.security.map { secured($0, cluster) } ?? ""),
      details("HTTP APIs", cluster.isSecured ? "" : examples(cluster)),
      details("Data volumes", disks(of: cluster)),
      details("IAM permissions", permissions(cluster)),
      details("Terraform", cluster.delivers(.terraform) ? terraform(cluster) : ""),
    ]
    let text = """
      # Cluster \(cluster.name)

      \(isSingle(cluster) ? "One broker" : "\(cluster.nodes.count) brokers") of Kafka \(cluster.release.kafkaVersion) (Confluent Platform \
      \(cluster.release.version))\(upstream.map { ", based on \($0.markdownCode)" } ?? "")\(regionAndCost(of: cluster)).

      \(launch(cluster, encodings))
      \(connect(cluster))
      ## 3. Check

          ./cluster.sh status

      If a broker is down or a disk is full, this prints the cause and what to do.

      \(userInterface(of: cluster))
      ## 4. Operate

      | Task | How |
      | --- | --- |
      | Change a setting | Edit the profile, run `kafka-cloud-init render` again, and follow the steps that it prints |
      | Replace the instance of broker \(cluster.nodes[0].id) | `./cluster.sh replace \(cluster.nodes[0].id)` keeps its data |
      \(cluster.backupDays == nil ? "" : "| Restore a backup | `./cluster.sh restore` lists the backups |\n")\
      | Delete the cluster | `./cluster.sh delete --and-data` deletes everything, including all records. Without `--and-data` the data volumes \
      remain and are billed, and the next `launch` reuses them |

      `./cluster.sh --help` lists all commands.

      ![Diagram of the nodes, their services and their ports](topology.svg)

      \(reference.joined(separator: "\n\n"))
      """
    var whole = text + "\n\n"
    while whole.includes("\n\n\n") { whole = whole.putting("\n\n", for: "\n\n\n") }
    return String(Substring(whole.utf8.dropLast())).putting("\(directory)/cluster.sh".command, for: "./cluster.sh")
      .putting(directory.shellWordIfNeeded, for: "DIRECTORY")
  }

  /// A collapsed section; empty if it has no content.
  private static func details(_ title: String, _ content: String) -> String {
    content.isEmpty ? "" : "<details><summary>\(title)</summary>\n\n\(content)\n\n</details>"
  }

  private static func regionAndCost(of cluster: Cluster) -> String {
    let disk = cluster.data.volume.size.value
    return [
      cluster.region.map { ", in \($0)" },
      cluster.monthlyCost.total.map { ", for about \($0) USD a month with \(disk) GiB of disk per broker" },
    ].compactMap(\.self).joined()
  }

  private static func launch(_ cluster: Cluster, _ encodings: [Encoding]) -> String {
    let effect =
      switch cluster.launchForm {
      case .cloudformation: "`launch` creates the whole cluster as one CloudFormation stack"
      case .terraform: "`launch` shows the plan of the Terraform module, applies it"
      case .autoscaling: "`launch` creates the Auto Scaling groups and the resources that they need"
      case .launchTemplate:
        "`launch` creates no Auto Scaling group, only launch templates, instances and their resources"
      }
    let isInDefaultVPC = cluster.network.vpc == nil && cluster.network.subnets.isEmpty
    let pasting = """
      Paste \(filesToPaste(cluster, encodings)) into a launch template of your own:

      \(details(pasteTitle, pasteSteps(cluster, encodings)))

      Or launch with one command:
      """
    let notForPasting = """
      This cluster's user-data depends on the resources created with it. For user-data to paste into your own launch template, \
      use `delivery: [launch-template]`.
      """
    return """
      ## 1. Launch

      \(authority(of: cluster))
      \(cluster.isMadeByHand ? pasting : "")

          ./cluster.sh launch

      Run all commands in the directory where you ran `render`, with the AWS CLI signed in.

      \(effect)\(isInDefaultVPC ? " in your default VPC" : ""), and waits until every broker is up, which takes about ten minutes. To \
      follow the progress, run `./cluster.sh status` in a second terminal. If the launch fails, fix the error shown and run it again.
      \(sharedAuthority(of: cluster))

      \(cluster.isMadeByHand ? "" : notForPasting)

      \(details("Create the stack in the AWS console instead", cluster.delivers(.cloudformation) ? stackSteps(cluster) : ""))

      """
  }

  private static let plugin =
    "https://docs.aws.amazon.com/systems-manager/latest/userguide/session-manager-working-with-install-plugin.html"

  private static func userInterface(of cluster: Cluster) -> String {
    let services = cluster.services.map(\.facts.service).filter(\.isUserInterface)
    guard let first = services.first else { return "" }
    let others = services.dropFirst().map { "`./cluster.sh ui \($0.name)` for \($0.title)" }
    return """
      To open \(first.title) in your browser, install the AWS CLI's [Session Manager plugin](\(plugin)) and run:

          ./cluster.sh ui

      This prints the address, user name and password.\(others.isEmpty ? "" : " Use \(listed(others)).")

      """
  }

  private static func secured(_ security: Security, _ cluster: Cluster) -> String {
    maintenance(security, cluster) + "\n\(olderClients)\n"
      + (security.users.first.map { byCertificate(of: $0.name, cluster) } ?? "")
  }

  static func isSingle(_ cluster: Cluster) -> Bool { cluster.nodes.count == 1 }

  // MARK: Reference sections

  private static func nodes(of cluster: Cluster, _ encodings: [Encoding]) -> String {
    let rows = zip(cluster.nodes, userDataPaths(cluster, encodings)).map { node, file in
      "| \(node.id) | `\(node.host)` | \(node.address ?? "assigned by EC2") | \(node.zone?.value ?? "any") "
        + "| \(node.instanceType.value) | [`\(file)`](\(file)) |"
    }
    return """
      | Broker | Host name | Address | Zone | Instance type | User-data |
      | --- | --- | --- | --- | --- | --- |
      \(rows.joined(separator: "\n"))

      To see what a node does at boot, read its `user-data.yaml`. A failed step is retried every 30 seconds; `./cluster.sh status` and the \
      EC2 system log show which one.
      """
  }

  private static func ports(of cluster: Cluster, _ others: [OtherPort]) -> String {
    let rows =
      cluster.openings.map { opening in
        "| \(opening.port) | \(opening.what) | \(cluster.isOfBrokers(opening) ? "nodes (optional for clients)" : opening.who) |"
      }
      + cluster.portsWithoutLogin.map { "| \($0.port) | \($0.what), without authentication | localhost only |" }
      + others.map { port in
        let number = port.port ?? "any, for container port \(port.target)"
        let who = port.isLocal ? "localhost only" : "anyone who can reach \(port.address), if you open the port"
        return "| \(number) | \(port.what) | \(who) |"
      }
    let allowed =
      cluster.network.clients.isEmpty ? "the nodes and clients in the VPC" : "the nodes and `network.clients`"
    let access =
      cluster.makesSecurityGroup
      ? "The security group that `./cluster.sh launch` creates allows \(allowed). To allow others, add their CIDR blocks under `network` in the profile"
      : "Your security groups must allow these connections"
    return """
      | Port | Service | Used by |
      | --- | --- | --- |
      \(rows.joined(separator: "\n"))

      \(access). The nodes need outbound access to \(outboundHosts(of: cluster)).
      """
  }

  /// The hosts that a node connects to for packages, the git checkout, container images and AWS APIs.
  ///
  /// The registry of an image is the text before the first slash, if that text contains a dot or a port. Otherwise the
  /// registry is Docker Hub.
  static func outboundHosts(of cluster: Cluster) -> String {
    let registries = cluster.services.map { placed in
      let first = placed.image.value.split(at: "/").first ?? ""
      let isHost = placed.image.value.includes("/") && (first.includes(".") || first.includes(":"))
      return isHost ? String(first) : "Docker Hub"
    }
    let repository = (cluster.checkout.repository.rest(after: "https://") ?? "").before("/")
    let aws = cluster.callsAWS ? ["the AWS APIs"] : []
    return listed(["package mirrors", String(repository)] + Set(registries).sorted() + aws)
  }

  private static func disks(of cluster: Cluster) -> String {
    let volumes =
      cluster.claimsVolumes
      ? "Each data volume has the tags `\(Tag.clusterKey)` and `\(Tag.brokerKey)`. At boot, an instance attaches "
        + "\(cluster.hasVolumeIdentity ? "a free volume in its zone and takes that volume's broker id" : "its broker's volume"). Never remove "
        + "these tags from a volume in use, or copy them to a second volume."
      : cluster.hasGroups
        ? "The data volume is created with the instance. A replacement starts with an empty volume and replicates from the other brokers; "
          + "topics with one replica lose their data. The old volume remains and is billed."
        : "The data volume is created with the first instance, and `./cluster.sh replace` moves it to the new instance."
    return """
      An unused volume at `\(cluster.data.device)` is formatted as XFS and mounted at `\(cluster.data.mount.value)`. This broker's existing volume \
      is mounted without formatting. If the disk contains anything else, the boot stops and the disk is left untouched.

      \(volumes)
      """
  }
}
