import Services
import Text

/// The ports that one source must reach on the nodes, and the AWS CLI commands that open them.
package struct Ingress: Sendable {
  package enum Source: Equatable, Sendable {
    /// The members of the security group.
    case nodes
    /// The VPC's CIDR blocks.
    case vpc
    /// The sources that already reach the first of the ports.
    case admitted
    /// A CIDR block, a security group or a prefix list.
    case named(String)
  }

  package let source: Source
  package var ports: [Int]

  package init(from source: Source, ports: [Int]) {
    self.source = source
    self.ports = ports
  }

  /// The cluster's rules, grouped by source.
  package static func all(of cluster: Cluster) -> [Ingress] {
    let kept: [Int] = cluster.portOfUnnamedClients.map { [$0] + cluster.clientPorts.map(\.port) } ?? []
    let rules: [(source: Source, port: Int)] =
      SecurityGroupRule.all(of: cluster).map { ($0.source.map(Source.named) ?? .nodes, $0.port) }
      + cluster.portsOpenToVPC.map { (.vpc, $0.port) } + kept.map { (.admitted, $0) }
    var all: [Ingress] = []
    for (source, port) in rules {
      guard let index = all.firstIndex(where: { $0.source == source }) else {
        all.append(Ingress(from: source, ports: [port]))
        continue
      }
      if !all[index].ports.contains(port) { all[index].ports.append(port) }
    }
    return all
  }

  /// The lines of a shell loop that adds or removes the rules.
  ///
  /// The loop reads the variable GROUP, for `.vpc` also VPC, and for `.admitted` CIDR_OF_YOUR_CLIENTS.
  /// - Parameters:
  ///   - verb: `authorize` or `revoke`.
  ///   - options: further options of the AWS CLI, each after a space.
  /// - Returns: the lines, indented by their depth.
  package func commands(_ verb: String = "authorize", options: String = "") -> [String] {
    func loop(_ source: String, port: String = "--protocol tcp --port $PORT ") -> [String] {
      [
        "for PORT in \(ports.map(String.init).joined(separator: " ")); do",
        "  aws ec2 \(verb)-security-group-ingress\(options) --group-id $GROUP \(port)\(source) > /dev/null",
        "done",
      ]
    }
    switch source {
    case .nodes: return loop("--source-group $GROUP")
    case .admitted: return loop("--cidr $CIDR_OF_YOUR_CLIENTS")
    case .named(let id) where ClientSource(id) == .securityGroup: return loop("--source-group \(id)")
    case .named(let id) where ClientSource(id) == .prefixList:
      return loop(
        "--ip-permissions \"IpProtocol=tcp,FromPort=$PORT,ToPort=$PORT,PrefixListIds=[{PrefixListId=\(id)}]\"",
        port: ""
      )
    case .named(let block): return loop("--cidr \(block)")
    case .vpc:
      let query = "Vpcs[].CidrBlockAssociationSet[?CidrBlockState.State=='associated'][].CidrBlock"
      return ["for CIDR in $(aws ec2 describe-vpcs\(options) --vpc-ids $VPC --output text --query \"\(query)\"); do"]
        + loop("--cidr $CIDR").map { "  \($0)" } + ["done"]
    }
  }
}
