import TestSupport
import Testing

/// Whom the security group admits to a port without a login.
extension ClusterScriptTests {
  /// `admitted PORT` prints the sources of a port, except the nodes.
  ///
  /// `app` is a service without a login.
  private static let admitted = """
    app='services.app={image: "nginx:1.27", ports: [{port: 8099, open_to: [clients]}]}'
    group() { tagged describe-security-groups --query 'SecurityGroups[].GroupId'; }
    admitted() {
      aws ec2 describe-security-groups --group-ids $(group) --output json | jq -r --argjson port $1 '.SecurityGroups[].IpPermissions[] |
        select(.FromPort <= $port and $port <= .ToPort) | .IpRanges[].CidrIp, .UserIdGroupPairs[].GroupId, .PrefixListIds[].PrefixListId' |
        { grep -vx $(group) || true; } | sed -E 's/^(sg|pl)-.*/\\1/' | sort -u | xargs
    }
    """

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a new cluster admits nobody until the profile names its clients, and a new port admits those in AWS`() throws {
    let outcome = try runLaunched(
      """
      \(Self.admitted)
      admitted 9092 | named 'at first'
      cluster launch --no-wait; grep -o 'To admit an application' lab/said | named advice
      list=$(aws ec2 create-managed-prefix-list --prefix-list-name apps --max-entries 1 --address-family IPv4 \
        --query PrefixList.PrefixListId --output text)
      draw --set "network.clients=[$GROUP, $list, vpc]"; cluster launch --no-wait
      admitted 9092 | named named
      aws ec2 authorize-security-group-ingress --group-id $(group) --protocol tcp --port 9092 --cidr 10.99.0.0/16 > /dev/null
      mv output/shop/launched-in .; rm -r output; draw --set "$app"; mv launched-in output/shop
      cluster launch --no-wait
      for port in 9092 8081 8099; do admitted $port | named $port; done
      """
    )
    let sources = "172.31.0.0/16 pl sg"
    outcome.expectResults([
      "at first": "", "advice": "To admit an application", "named": sources,
      "9092": "10.99.0.0/16 \(sources)", "8081": sources, "8099": "10.99.0.0/16 \(sources)",
    ])
  }

  // The local API cannot read back the hosted zone that a module would create.
  @Test(
    .enabled(if: hasAWS, missingAWS),
    arguments: ["[cloudformation]"] + (hasTerraform ? ["[terraform]\nroute53: {zone_id: Z0123456789}"] : [])
  )
  func `a port is closed to a client only after a yes, which --yes gives only if the profile names its clients`(
    delivery: String
  ) throws {
    let outcome = try run(
      """
      \(Self.admitted)
      draw --set "$app" --set 'network.clients=[10.98.0.0/16, 10.99.0.0/16]'; cluster launch --no-wait
      draw --set "$app" --set 'network.clients=[10.99.0.0/16]'
      failed cluster launch --no-wait | named unattended
      grep -o 'CLOSE port 8099 .*' lab/said | named plan
      cluster launch --no-wait --yes
      draw --set "$app"
      failed cluster launch --no-wait --yes | grep -o 'No option answers' | named unnamed
      """,
      "closing-\(delivery.dropFirst().prefix(4))",
      "delivery: \(delivery)\nsecurity: {}"
    )
    outcome.expectResults([
      "unattended": Self.cancelled(without: "--yes"), "plan": "CLOSE port 8099 to 10.98.0.0/16.",
      "unnamed": "No option answers",
    ])
  }

  @Test(.enabled(if: hasTerraform, missingTerraform), arguments: [false, true])
  func `a module keeps the clients that it was given once, which a plain apply needs unless they log in`(
    isSecured: Bool
  )
    throws
  {
    let outcome = try run(
      """
      \(Self.admitted)
      TF_VAR_clients=10.99.0.0/16,10.98.0.0/16 cluster launch --no-wait
      terraform -chdir=output/$CLUSTER/terraform plan -no-color 2>&1 | grep -o 'No value for required' | named plain || true
      draw --set broker.num.io.threads=9; cluster launch --no-wait
      admitted \(isSecured ? 9094 : 9092) | named admitted
      """,
      "admitting-\(isSecured)",
      "delivery: [terraform]\nroute53: {zone_id: Z0123456789}\n\(isSecured ? "security: {}" : "")"
    )
    outcome.expectResults(["plain": isSecured ? "" : "No value for required", "admitted": "10.98.0.0/16 10.99.0.0/16"])
  }
}
