import Foundation
import TestSupport
import Testing

@testable import BootstrapTests

/// How a node finds and removes users and ACLs that are not in the profile.
@Suite(.waiting, .needsMachine)
struct ACLTests {
  /// A node whose Kafka has users and ACLs of an earlier profile, listed as Kafka 2.3 to 4.3 do.
  private func node() throws -> SecuredNode {
    let node = try SecuredNode("{users: {shop: [{topic: orders}, {group: shop-, prefix: true}]}}")
    try node.machine.write(
      """
      Current ACLs for resource `ResourcePattern(resourceType=TOPIC, name=orders, patternType=LITERAL)`:\(" ")
       \t(principal=User:shop, host=*, operation=READ, permissionType=ALLOW)
      \t(principal=User:late, host=*, operation=DESCRIBE_CONFIGS, permissionType=ALLOW)\(" ")

      Current ACLs for resource `ResourcePattern(resourceType=TRANSACTIONAL_ID, name=t, patternType=PREFIXED)`:
      \t(principal=User:late, host=10.0.0.1, operation=WRITE, permissionType=DENY)

      Current ACLs for resource `ResourcePattern(resourceType=CLUSTER, name=kafka-cluster, patternType=LITERAL)`:
      \t(principal=User:CN=late, host=*, operation=ALL, permissionType=ALLOW)

      """,
      to: "/acls"
    )
    try node.machine.write(
      """
      SCRAM credential configs for user-principal 'shop' are SCRAM-SHA-512=iterations=4096
      SCRAM credential configs for user-principal 'late' are SCRAM-SHA-512=iterations=4096
      Quota configs for user-principal 'slow' are consumer_byte_rate=1000000.0

      """,
      to: "/known"
    )
    try node.machine.replace(
      "kafka-acls",
      by: """
        [ ! -e /no-kafka ] || exit 1
        [[ $* = *--list ]] && cat /acls || echo "${*:5}" >> /told
        # AclCommand trims the principal.
        if [ "$5" = --remove ]; then sed -i "/principal=${8% },/d" /acls; fi
        """
    )
    try node.machine.replace(
      "kafka-configs",
      by: """
        case "$*" in
          *--describe*) cat /known ;;
          *--delete-config*) echo "${*:5}" >> /told; sed -i "/'$9'/d" /known ;;
          *) echo "${*:5}" >> /told; cat >> /given ;;
        esac
        """
    )
    return node
  }

  @Test func `cluster.sh revokes what an earlier profile has granted, and keeps what was made by hand`() throws {
    let node = try node()
    let functions = try ["node-changes", "grants"].map {
      try String(contentsOfFile: "\(nodeFunctions)/\($0).sh", encoding: .utf8)
    }
    try node.machine.replace(
      "cluster",
      by: ". /etc/kafka-node/node.env; . /etc/kafka-node/support.sh\n\(functions.joined())\n\"$@\""
    )
    let run = try node.run(
      """
      for step in keys passwords new-users; do kafka-node $step &> /dev/null; done
      sed -i /shop/d /etc/kafka-node/acls; : > /told
      grants=$(cluster print_grants | grep -E 'shop|late')
      cluster revoke_grants "$grants" && cluster forget_grants "$grants"; cat /told; cluster print_grants | grep -c shop
      """
    )
    #expect(
      run.output == """
        --remove --force --allow-principal User:shop --operation Read --group shop- --resource-pattern-type prefixed
        --remove --force --allow-principal User:shop --operation Read --topic orders
        --remove --force --allow-principal User:shop --operation Write --topic orders
        --alter --entity-type users --entity-name shop --delete-config SCRAM-SHA-512
        0

        """
    )
  }

  @Test func `a new volume learns existing users and ACLs from Kafka, and those not in the profile can be removed`()
    throws
  {
    let run = try node().run(
      """
      kafka-node keys &> /dev/null; kafka-node passwords; kafka-node new-users > /log; grep -c 'no longer in the profile' /log
      grep -v User:CN=schema /told; : > /told; kafka-node users --remove > /log; echo status $?; cat /told
      """
    )
    #expect(
      run.output == """
        4
        --add --allow-principal User:shop --operation Read --operation Write --topic orders
        --add --allow-principal User:shop --operation Read --group shop- --resource-pattern-type prefixed
        status 0
        --remove --force --allow-principal User:CN=late --operation All --cluster
        --remove --force --allow-principal User:late --operation DescribeConfigs --topic orders
        --remove --force --deny-principal User:late --deny-host 10.0.0.1 --operation Write --transactional-id t --resource-pattern-type prefixed
        --alter --entity-type users --entity-name late --delete-config SCRAM-SHA-512

        """
    )
  }

  @Test func `a name with spaces stays one argument when its ACL is removed`() throws {
    let node = try node()
    try node.machine.replace("kafka-acls", by: #"[[ $* = *--list ]] && cat /acls || printf '%s\n' "$@" >> /words"#)
    let run = try node.run(
      """
      kafka-node keys &> /dev/null; kafka-node passwords; sed -i 's/name=t,/name=my a--b,/; s/CN=late/CN=Old App/' /acls
      kafka-node users --remove &> /dev/null; grep ' ' /words
      """
    )
    #expect(run.output == "User:CN=Old App\nmy a--b\n")
  }

  @Test func `a name that ends with a space is removed, or reported as left over`() throws {
    let run = try node().run(
      """
      kafka-node keys &> /dev/null; kafka-node passwords; sed -i "s/'late'/'late '/" /known; sed -i 's/CN=late/CN=late /' /acls
      kafka-node users --remove &> /log; echo status $?; sed -n 's/^no longer .*": //p' /log; grep -c late /known
      """
    )
    #expect(run.output == "status 1\n--allow-principal User:CN=late  --operation All --cluster\n0\n")
  }

  @Test func `a user who is removed and added again gets a new password`() throws {
    let run = try node().run(
      """
      echo 'user late' >> /etc/kafka-node/acls; kafka-node keys &> /dev/null; kafka-node passwords
      sed -n 's/^late //p' \(SecuredNode.passwords) > /before
      sed -i '/^user late/d' /etc/kafka-node/acls; kafka-node users --remove &> /dev/null
      echo 'user late' >> /etc/kafka-node/acls; rm \(SecuredNode.passwords); : > /given; kafka-node users &> /dev/null
      sed -n 's/^late //p' \(SecuredNode.passwords) > /after; grep -c -f /after /given; grep -c -f /before /given
      """
    )
    #expect(run.output == "1\n0\n")
  }

  @Test func `nothing is removed while Kafka does not respond`() throws {
    let run = try node().run(
      "kafka-node keys &> /dev/null; touch /no-kafka; kafka-node users --remove; echo status $?; ls /told"
    )
    #expect(
      run.output == """
        kafka-node: could not list Kafka's ACLs.
        status 1
        ls: cannot access '/told': No such file or directory

        """
    )
  }
}
