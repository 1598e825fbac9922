import Foundation
import TestSupport
import Testing

@testable import BootstrapTests

/// The CA that signs the certificates of a secured cluster.
@Suite(.waiting, .needsMachine)
struct CATests {
  /// A node whose CA is in Parameter Store; `refusal` is an error that AWS returns instead.
  private func node(refusal: String = "") throws -> SecuredNode {
    let node = try SecuredNode("{authority_parameter: /kafka/test, users: {orders: []}}")
    try node.machine.connect()
    try node.machine.write("eu-west-1", to: "/metadata/placement/region")
    try node.machine.write(SecuredNode.ca, to: "/ec2/parameter")
    try node.machine.write(refusal, to: "/ec2/refusal")
    return node
  }

  @Test func `in its last year a node's own CA gets a new certificate and keeps its secrets`() throws {
    let run = try SecuredNode().run(
      """
      kafka-node keys 2> /dev/null; cd /data; secrets() { sed '/BEGIN CERT/,/END CERT/d' "$1"; }
      secrets .authority > /before; openssl x509 -in .certificates/ca.pem > /old.pem
      { cat /before; openssl req -x509 -new -days 300 -key /before -subj /CN=x; } > .authority
      kafka-node certificates 2> /dev/null; echo status $?
      secrets .authority | cmp - /before; openssl x509 -noout -checkend 300000000 -in .certificates/ca.pem > /dev/null && echo renewed
      stat -c %a .authority
      """
    )
    #expect(run.output == "status 0\nrenewed\n600\n")
  }

  @Test(
    "a CA that can't sign is rejected, and existing certificates are kept",
    arguments: [
      ("rm /authority.pem", "the CA file /authority.pem is missing. Copy it there, readable only by root."),
      ("sed -i /PRIVATE/,/PRIVATE/d /authority.pem", "the CA has no private key in PEM format."),
      ("sed -i /CERT/,/CERT/d /authority.pem", "the CA could not sign a certificate."),
      (
        """
        openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 > /other
        sed /PRIVATE/,/PRIVATE/d /authority.pem >> /other; mv /other /authority.pem
        """, "the CA could not sign a certificate."
      ),
      (
        """
        openssl req -x509 -new -key /authority.pem -subj /CN=x -addext basicConstraints=CA:FALSE \
          -config <(printf '[req]\\ndistinguished_name=req\\n') > /leaf
        sed -i /CERT/,/CERT/d /authority.pem; cat /leaf >> /authority.pem
        """, "the CA could not sign a certificate."
      ),
    ]
  )
  func useless(change: String, reason: String) throws {
    let node = try SecuredNode("{authority_file: /authority.pem}")
    try node.machine.write(SecuredNode.ca, to: "/authority.pem")
    let run = try node.run(
      """
      kafka-node keys &> /dev/null; cp -r /data/.certificates /before
      \(change)
      kafka-node certificates 2>&1 | grep '^kafka-node:'; diff -r /data/.certificates /before && ls /run
      """
    )
    #expect(run.output.hasPrefix("kafka-node: \(reason)"), "\(run.output)")
    #expect(
      run.output.hasSuffix("\nkafka-node\nmount\n") && run.output.split(separator: "\n").count == 3,
      "\(run.output)"
    )
  }

  @Test func `an unreadable CA parameter is reported with the AWS error`() throws {
    let run = try node(refusal: "AccessDeniedException").run("kafka-node keys; ls -A /data")
    let reason =
      /AccessDeniedException.*\nkafka-node: could not read the CA parameter \/kafka\/test\. .*\n\.kafka-node\nkafka-data\n$/
    #expect(run.output.contains(reason), "\(run.output)")
  }

  @Test func `a new CA is accepted only if the current one signed it, or on an operator's command`() throws {
    let node = try node()
    let change = "\(nodeFunctions)/authority.sh"
    try node.machine.write(String(contentsOfFile: change, encoding: .utf8), to: "/change.sh")
    let run = try node.run(
      """
      CLUSTER=test; . /change.sh; kafka-node keys &> /dev/null; cp /ec2/parameter /first
      try() { cp "$1" /ec2/parameter; kafka-node authority 2>&1 | grep -o 'new CA'; kafka-node keys &> /dev/null
        openssl x509 -noout -checkend 0 -in /data/.certificates/ca.pem > /dev/null; grep -c BEGIN /data/.certificates/ca.pem; }
      new_authority > /planted; try /planted
      sed 's/^/\\r/' /planted > /returns; try /returns
      { cat /first; sed -n '/BEGIN CERT/,/END CERT/p' /planted; echo SIGNATURE=$(base64 -w 0 /bin/true | head -c 96); } > /added; try /added
      for step in 1 2 3; do change_authority $step < /first > /next; try /next; mv /next /first; done
      cp /planted /ec2/parameter; kafka-node certificates 2>&1 | grep -cF "unsigned CA has $(openssl x509 -noout -fingerprint -sha256 -in /planted)"
      diff <(openssl x509 -in /planted) <(openssl x509 -in /data/.certificates/ca.pem)
      """
    )
    #expect(run.output == "new CA\n1\nnew CA\n1\nnew CA\n1\n2\n2\n1\n1\n")
  }

  /// A node that accepted any of these would derive the passwords of new users from a secret that the writer knows.
  @Test(
    "the parameter is rejected unless its writer has the pinned CA's private key",
    arguments: [
      "key; pinned", "key", "key; openssl req -x509 -new -key /key -subj /CN=test | openssl x509 -trustout; pinned",
      // The last 65 bytes of a P-256 key in DER are its public key.
      """
      key > /dev/null
      { openssl ec -in /key -outform DER | head -c -65; openssl ec -in /first -outform DER | tail -c 65; } | openssl pkey -inform DER
      pinned
      """,
    ]
  )
  func withoutKey(parameter: String) throws {
    let run = try node().run(
      """
      kafka-node keys &> /dev/null; cp /ec2/parameter /first
      key() { openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 | tee /key; }; pinned() { openssl x509 -in /first; }
      { \(parameter); echo PASSWORD_SECRET=AAAA; } > /ec2/parameter 2> /dev/null
      kafka-node passwords; cat \(SecuredNode.passwords)
      """
    )
    #expect(run.output.wholeMatch(of: /kafka-node: the CA could not sign a certificate.*\n/) != nil, "\(run.output)")
  }

  @Test func `a replacement node accepts only the pinned CA or its successor`() throws {
    let node = try node()
    let change = "\(nodeFunctions)/authority.sh"
    try node.machine.write(String(contentsOfFile: change, encoding: .utf8), to: "/change.sh")
    let run = try node.run(
      """
      CLUSTER=test; . /change.sh; kafka-node keys &> /dev/null; cp /ec2/parameter /first; new_authority > /other
      replace() { cp "$1" /ec2/parameter; rm -rf /etc/kafka-node/keys; kafka-node keys &> /log && echo boots || grep -o 'new CA' /log; }
      replace /first; replace /other
      change_authority 1 < /first | change_authority 2 | change_authority 3 > /rotated; replace /rotated; replace /first
      kafka-node certificates &> /dev/null; replace /first
      rm /data/.pinned-ca.pem; replace /other; replace /first
      """
    )
    #expect(run.output == "boots\nnew CA\nboots\nnew CA\nboots\nboots\nnew CA\n")
  }

  @Test func `a failed renewal is reported until a renewal succeeds`() throws {
    let node = try node()
    // Only a cluster with alarms has this file.
    try node.machine.write(
      String(contentsOfFile: "\(steps)/Monitoring/certificate-metric.sh", encoding: .utf8),
      to: "/metric.sh"
    )
    let run = try node.run(
      """
      kafka-node keys &> /dev/null
      report() { kafka-node renewal &> /dev/null; echo $?; (. /etc/kafka-node/node.env; . /etc/kafka-node/support.sh; . /metric.sh; certificate_metric) 2>&1 | grep -o RenewalFailed; }
      report; echo AccessDeniedException > /ec2/refusal; report
      (. /etc/kafka-node/node.env; . /etc/kafka-node/support.sh; mountpoint() { :; }; find_problems false 2>&1) | grep -o '^certificate renewal failed'
      : > /ec2/refusal; report
      """
    )
    #expect(run.output == "0\n1\nRenewalFailed\ncertificate renewal failed\n0\n")
  }

  @Test func `a shared CA key is never stored on disk, and a reboot does not need it`() throws {
    let node = try node()
    let first = try node.run(
      """
      for step in keys passwords user-certificates; do kafka-node $step &>> /log; done; key=$(sed -n 2p /ec2/parameter)
      grep -rlsFe "$key" /data /etc/kafka-node /opt /run /log; cat \(SecuredNode.passwords)
      """
    )
    #expect(first.output == "orders \(SecuredNode.password)\n")
    try node.machine.write("", to: "/ec2/parameter")
    #expect(try node.run("kafka-node keys; kafka-node passwords; kafka-node user-certificates").output.isEmpty)
  }

  @Test func `passwords from the first release stay valid, and the volume holds only those that can't be derived`()
    throws
  {
    let node = try node()
    let run = try node.run(
      """
      passwords() { kafka-node passwords; cat \(SecuredNode.passwords); echo; cat /data/.users; echo; rm \(SecuredNode.passwords); }
      echo 'orders \(SecuredNode.password)' > /data/.users; passwords
      echo 'orders another' > /data/.users; passwords
      # A new CA signs, and passwords are derived from the previous CA's secret.
      rm /data/.users; key=$(sed '/CERT/,$d' /ec2/parameter)
      openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=new -keyout - 2> /dev/null | cat > /ec2/parameter
      echo "PASSWORD_SECRET=$(base64 -w 0 <<< "$key")" >> /ec2/parameter
      passwords
      """
    )
    #expect(
      run.output == """
        orders \(SecuredNode.password)


        orders another

        orders another

        orders \(SecuredNode.password)



        """
    )
  }

  @Test(.enabled(if: LocalAWS.shared != nil, "the AWS CLI or moto is missing"))
  func `the CA parameter is read with a valid Systems Manager call`() throws {
    let scratch = try Scratch()
    try scratch.write(SecuredNode.ca, to: "authority.pem")
    let outcome = try LocalAWS.shared?.shell(
      """
      aws ssm put-parameter --type SecureString --name /kafka/test --value file://authority.pem > /dev/null
      use_aws() { :; }
      . \(steps)/Security/ca-parameter.sh
      AUTHORITY_PARAMETER=/kafka/test
      print_ca | diff -B authority.pem - && echo same
      """,
      in: scratch
    )
    #expect(outcome?.output == "same\n")
  }

  @Test(arguments: [
    ": > ca.pem; rm made-for", "touch /no-kafka; kafka-node renew &> /dev/null; echo AccessDenied > /ec2/refusal",
  ])
  func `a node boots after an interrupted or rejected renewal`(renewal: String) throws {
    let run = try node().run("kafka-node keys &> /dev/null; cd /etc/kafka-node/keys; \(renewal); kafka-node keys")
    #expect(run.status == 0, "\(run.output)")
  }
}
