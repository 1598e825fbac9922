package import Bootstrap
import Catalog
package import Cluster
package import Compose
package import Delivery
import Diagnostics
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
  ///   - policy: the operator's IAM policy.
  /// - Returns: the text.
  package static func text(
    of cluster: Cluster,
    in directory: String,
    encodings: [Encoding],
    otherPorts: [OtherPort],
    upstream: String?,
    policy: OperatorPolicy
  ) -> String {
    let recipe = PasteRecipe(cluster: cluster, directory: directory)
    let reference = [
      details("If a data volume is full", fullVolume(of: cluster)),
      details("If a data volume is lost", lostVolume(of: cluster)),
      details("Nodes", nodes(of: cluster, encodings)),
      details("Ports", ports(of: cluster, otherPorts)),
      details("Host names", names(of: cluster)),
      details("Users and certificates", cluster.security.map { secured($0, cluster) } ?? ""),
      details("HTTP APIs", cluster.isSecured ? "" : examples(cluster)),
      details("Data volumes", disks(of: cluster)),
      details(
        "Review the user-data",
        review(of: cluster, encodings) + (cluster.usesAWSCLI ? "" : "\n\n\(ownCodeAdvice)")
      ),
      details("IAM permissions", "\(permissions(cluster))\n\n\(exceptions(of: policy))"),
      details("Terraform", cluster.delivers(.terraform) ? terraform(cluster) : ""),
    ]
    let title = """
      # Cluster \(cluster.name)

      \(isSingle(cluster) ? "One broker" : "\(cluster.nodes.count) brokers") of Kafka \(cluster.release.kafkaVersion) (Confluent Platform \
      \(cluster.release.version))\(upstream.map { ", based on \($0.markdownCode)" } ?? "")\(regionAndCost(of: cluster)).
      """
    if cluster.isStandalone { return tidied("\(title)\n\n\(quickStart(recipe, encodings))") }
    let rest = """
      \(connect(cluster))
      ## 3. Check

          ./cluster.sh status

      If a broker is down or a disk is full, this prints the cause and what to do. The data volumes \(cluster.diskLimit).

      \(userInterface(of: cluster))
      \(operate(cluster, policy: policy))

      \(diagram)

      \(reference.joined(separator: "\n\n"))
      """
    return tidied("\(title)\n\n\(launch(recipe, encodings))\n\n\(withPaths(rest, in: directory))")
  }

  static let diagram = "![Diagram of the nodes, their services and their ports](topology.svg)"

  /// Removes the blank lines that empty sections leave.
  private static func tidied(_ text: String) -> String {
    let paragraphs: [String] = text.bytewise.split(separator: "\n\n").map { String($0.removingPrefix("\n") ?? $0) }
    let whole: String = paragraphs.filter { !$0.isEmpty }.joined(separator: "\n\n")
    return whole.bytewise.hasSuffix("\n") ? whole : "\(whole)\n"
  }

  /// Replaces `./cluster.sh` and `DIRECTORY` with paths in the output directory.
  static func withPaths(_ text: String, in directory: String) -> String {
    text.bytewise.replacing("./cluster.sh", with: "\(directory)/cluster.sh".asShellCommand).bytewise.replacing(
      "DIRECTORY",
      with: directory.shellQuotedIfNeeded
    )
  }

  /// A collapsed section; empty if it has no content.
  static func details(_ title: String, _ content: String) -> String {
    content.isEmpty ? "" : "<details><summary>\(title)</summary>\n\n\(content)\n\n</details>"
  }

  private static func regionAndCost(of cluster: Cluster) -> String {
    let disk = cluster.data.volume.size.value
    let backups = cluster.backupDays == nil ? "" : " and backups"
    let cost = cluster.monthlyCost.total.map {
      ". With \(disk) GiB of disk per broker\(backups), the cost is about \($0) USD a month\(cluster.priceCaveat)"
    }
    return (cluster.region.map { ", in \($0)" } ?? "") + (cost ?? "")
  }

  static let plugin =
    "https://docs.aws.amazon.com/systems-manager/latest/userguide/session-manager-working-with-install-plugin.html"

  static func userInterface(of cluster: Cluster) -> String {
    let services = cluster.services.map(\.facts.service).filter(\.isUserInterface)
    guard let first = services.first else { return "" }
    let others = services.dropFirst().map { "`./cluster.sh ui \($0.name)` for \($0.title)" }
    let setup: String = cluster.isStandalone ? "" : "install the AWS CLI's [Session Manager plugin](\(plugin)) and "
    return """
      To open \(first.title) in your browser, \(setup)run:

          ./cluster.sh ui

      This prints the address\(first.login == nil ? "" : " and the login"), and forwards it until you press Ctrl-C.\(others.isEmpty ? "" : " Use \(formattedList(others)).")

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

      To see what a node does at boot, read its `user-data.yaml` and `support.sh`. A failed step is retried; `./cluster.sh status` and the \
      EC2 system log show which one.
      """
  }

  /// How to check that the encoded part of the user-data is the readable file beside it.
  static func review(of cluster: Cluster, _ encodings: [Encoding]) -> String {
    let file = "DIRECTORY/\(cluster.nodeGroups[0].directoryName)/user-data"
    let ofGzip: String = """
      `user-data.yaml` is the text of the gzip file. This prints nothing if they match:

          \(encodings[0] == .gzip ? "gunzip < \(file).gz" : "base64 --decode < \(file).gz.base64 | gunzip") | diff - \(file).yaml
      """
    if cluster.packing.form != .text { return ofGzip }
    let broker: String = "broker-\(cluster.nodes[0].id)"
    let composeName: String = cluster.hasVolumeIdentity ? broker : "docker-compose"
    let compose: String =
      cluster.packing.shrunk < .composeFiles
      ? "" : "\n    decode /etc/kafka-node/\(composeName).yml | diff - DIRECTORY/\(broker)/docker-compose.yml"
    let settingsLine: String = "/stdin .etc.kafka-node.node.env/"
    let onlyCode: String = cluster.hasSettingsInSupport ? " | sed '\(settingsLine),$d'" : ""
    let source: String = cluster.hasSettingsInSupport ? "support.sh | sed -n '\(settingsLine),$p'" : "node.env"
    let settings: String =
      cluster.packing.shrunk < .otherFiles
      ? "" : "\n\nThis prints the node's settings:\n\n    decode /etc/kafka-node/\(source)"
    return (encodings[0].isCompressed ? "\(ofGzip)\n\n" : "") + """
      To fit EC2's limit, some files in the user-data are encoded. `decode` prints one, and `diff` prints nothing if it matches its readable \
      copy. [`support.sh`](support.sh) has the boot steps, their safety checks and the systemd units.

          decode() { sed -n "\\|^- path: $1\\$|,/^  content/s/^  content: //p" \(file).yaml | base64 --decode | gunzip; }
          decode /etc/kafka-node/support.sh\(onlyCode) | diff - <(sed -E 's/^ +//; /^(#|$)/d' DIRECTORY/support.sh)\(compose)\(settings)
      """
  }

  private static func ports(of cluster: Cluster, _ others: [OtherPort]) -> String {
    let rows =
      cluster.openPorts.map { "| \($0.port) | \($0.purpose) | \($0.audienceDescription) |" }
      + [cluster.tunnelListener].compactMap(\.self).map {
        "| \($0.port.value) | Kafka, listener \($0.name.value) | localhost only, for `cluster.sh tunnel` |"
      }
      + cluster.portsWithoutLogin.map { "| \($0.port) | \($0.what), without authentication | localhost only |" }
      + others.map { port in
        let number = port.port ?? "any, for container port \(port.target)"
        let who = port.isLocal ? "localhost only" : "anyone who can reach \(port.address), if you open the port"
        return "| \(number) | \(port.purpose) | \(who) |"
      }
    let allowed =
      cluster.network.clients.isEmpty ? "the nodes and clients in the VPC" : "the nodes and `network.clients`"
    let access =
      cluster.createsSecurityGroup
      ? "The cluster's security group allows \(allowed). To allow others, add their CIDR blocks under `network` in the profile"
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
      let first = placed.image.value.bytewise.split(separator: "/").first ?? ""
      let isHost =
        placed.image.value.bytewise.contains("/") && (first.bytewise.contains(".") || first.bytewise.contains(":"))
      return isHost ? String(first) : "Docker Hub"
    }
    let repository = (cluster.checkout.repository.removingPrefix("https://") ?? "").prefix(before: "/")
    let aws = cluster.needsPermissions || cluster.usesAWSCLI && !cluster.isStandalone ? ["the AWS APIs"] : []
    return formattedList(["package mirrors", String(repository)] + Set(registries).sorted() + aws)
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
    let formatting =
      switch cluster.data.format {
      case .ifUnused:
        "An unused volume is formatted as XFS. If samples of the disk show another file system or other recognizable data, the boot stops and the disk "
          + "is left untouched. Encrypted or compressed data without a header looks unused; `data: {format: never}` protects it."
      case .never:
        "A new volume is formatted only when you run `sudo kafka-node format` on its node; until then, the boot waits."
      }
    return """
      The broker's volume at `\(cluster.data.device)` is mounted at `\(cluster.data.mount.value)`. \(formatting)

      \(volumes)
      """
  }
}
