import TestSupport
import Testing

@testable import BootstrapTests

/// The users of a secured cluster, and what they may do.
@Suite(.waiting, .needsMachine)
struct UserTests {
  /// Prints the user or ACL that each tool call created.
  private static let tools =
    "grep ^kafka- /calls | grep -oE -e '--entity-name [^ ]+' -e '--allow-principal.*' | grep -v User:CN; : > /calls"

  @Test func `users are created before their ACLs, and no password appears on a command line`() throws {
    let run = try SecuredNode("{users: {orders: [{topic: '*'}], shop.app: [{group: 'a;$(id)'}]}}").run(
      """
      kafka-node keys &> /log; kafka-node users &>> /log; echo status $?
      cut -d ' ' -f 2 \(SecuredNode.passwords) | grep -F -f - /calls /log; \(Self.tools); cat /given \(SecuredNode.passwords)
      """
    )
    #expect(
      run.output.wholeMatch(
        of:
          #/
          status\ 0\n
          --entity-name\ orders\n--entity-name\ shop.app\n
          --allow-principal\ User:orders\ --operation\ Read\ --operation\ Write\ --topic\ \*\n
          --allow-principal\ User:shop.app\ --operation\ Read\ --group\ a;\$\(id\)\n
          SCRAM-SHA-512=password=(.{32})\nSCRAM-SHA-512=password=(.{32})\n
          orders\ \1\nshop.app\ \2\n
          /#
      ) != nil,
      "\(run.output)"
    )
  }

  @Test func `a boot adds new ACLs and lists stale ones, and the users command applies all`() throws {
    let run = try SecuredNode("{users: {shop: [{topic: orders}], late: []}}").run(
      """
      kafka-node keys &> /dev/null; kafka-node passwords; kafka-node new-users; : > /calls
      try() { sed -i "$1" /etc/kafka-node/acls; kafka-node new-users; \(Self.tools); echo; }
      try ''; try 's/--topic orders/& --topic returns/; /late/d'; try 's/--operation Write //'
      try 's/--operation Read --topic orders/--operation Write &/'; kafka-node users &> /dev/null; \(Self.tools)
      """
    )
    let left = #"no longer in the profile, but in effect until you run "sudo kafka-node users --remove": "#
    let user = "--allow-principal User:shop --operation"
    #expect(
      run.output == """

        \(left)user late
        \(user) Read --operation Write --topic orders --topic returns

        \(left)\(user) Write --topic orders
        \(left)\(user) Write --topic returns
        \(left)user late

        \(left)user late

        --entity-name shop
        \(user) Write --operation Read --topic orders --topic returns

        """
    )
  }

  @Test func `a node with a new volume changes no password, but users --password does`() throws {
    let node = try SecuredNode("{users: {shop: [], late: []}}")
    try node.machine.replace(
      "kafka-configs",
      by: """
        echo "$*" >> /asked; [[ $* != *--describe* ]] || exec cat /known
        cat > /given
        """
    )
    let run = try node.run(
      """
      echo "SCRAM credential configs for user-principal 'shop' are SCRAM-SHA-256=iterations=8192, SCRAM-SHA-512=iterations=4096" > /known
      kafka-node keys &> /dev/null; kafka-node passwords; kafka-node new-users; kafka-node users &> /log; grep -o 'name .*add' /asked
      kafka-node users --password shop; diff /data/.users <(sed 's/.*=/shop /' /given); grep -c . \(SecuredNode.passwords)
      kafka-node users --password nobody
      """
    )
    #expect(
      run.output == """
        name late --add
        name late --add
        2
        kafka-node: unknown user. Usage: sudo kafka-node users --password NAME

        """
    )
  }

  @Test func `status lists stale users and ACLs until users --remove deletes them`() throws {
    let node = try SecuredNode("{users: {shop: [{topic: orders}], late: []}}")
    let run = try node.run(
      """
      kafka-node keys &> /dev/null; kafka-node passwords; kafka-node new-users
      sed -i 's/--operation Write //; /late/d' /etc/kafka-node/acls; : > /calls
      status() { kafka-node status | grep -oe '--remove.*'; }
      status; kafka-node users --remove; grep -E '^kafka-.* --(remove|delete)' /calls | grep -oE -- '--(allow|entity-name).*'; status
      """
    )
    #expect(
      run.output == """
        --remove": --allow-principal User:shop --operation Write --topic orders
        --remove": user late
        removed: --allow-principal User:shop --operation Write --topic orders
        removed: user late
        --allow-principal User:shop --operation Write --topic orders

        """
    )
  }

  @Test func `a user that Kafka rejects does not block the others, and is retried`() throws {
    let node = try SecuredNode("{users: {shop: [], orders: [{topic: orders}]}}")
    try node.machine.replace("kafka-configs", by: "cat > /dev/null; [ ! -e /refused ] || [[ $* != *shop* ]]")
    let run = try node.run(
      """
      kafka-node keys &> /dev/null; kafka-node passwords; touch /refused
      kafka-node new-users; echo status $?; grep -v User:CN /data/.users-made
      rm /refused; kafka-node new-users; echo status $?; tail -n 1 /data/.users-made
      """
    )
    #expect(
      run.output == """
        kafka-node: could not create: user shop
        status 1
        user orders
        --allow-principal User:orders --operation Read --topic orders
        --allow-principal User:orders --operation Write --topic orders
        status 0
        user shop

        """
    )
  }

  @Test func `each user gets a client-only certificate, which is kept while it is valid`() throws {
    let node = try SecuredNode("{mechanism: certificates, users: {orders: [{group: o}], shop.app: []}}")
    let run = try node.run(
      """
      kafka-node keys &> /dev/null; kafka-node users &> /dev/null; \(Self.tools); cd /data/.user-certificates
      openssl x509 -noout -subject -nameopt RFC2253 -ext extendedKeyUsage -in orders.pem | xargs
      openssl verify -CAfile /data/.certificates/ca.pem * > /dev/null && echo signed *; openssl pkey -noout -in shop.app.pem
      sha256sum * > /before; kafka-node user-certificates; sha256sum -c --quiet /before && echo kept
      openssl req -new -subj /CN=orders -key orders.pem |
        openssl x509 -req -days 59 -CA /data/.authority -CAkey /data/.authority -set_serial 1 -out short 2> /dev/null
      { openssl pkey -in orders.pem; cat short; } > new; mv new orders.pem; kafka-node user-certificates 2> /dev/null
      rm /data/.authority; kafka-node certificates &> /dev/null; kafka-node user-certificates 2> /dev/null
      """
    )
    let new = "kafka-node: a new certificate for"
    #expect(
      run.output == """
        subject=CN=orders X509v3 Extended Key Usage: TLS Web Client Authentication
        signed orders.pem shop.app.pem
        kept
        \(new) orders is in /etc/kafka-node/keys/users/orders.pem
        \(new) orders is in /etc/kafka-node/keys/users/orders.pem
        \(new) shop.app is in /etc/kafka-node/keys/users/shop.app.pem

        """
    )
  }

  @Test func `old brokers get their users through ZooKeeper, where only Kafka may write`() throws {
    let node = try SecuredNode(
      "{users: {orders: []}}",
      profile: Machine.secured.replacing("8.3.0", with: "5.3.1").replacing("[broker", with: "[zookeeper, broker")
    )
    try node.machine.replace(
      "zookeeper-shell",
      by: """
        commands=$(cat); echo "$commands" >> /given; sed -n 's/^set [^ ]* //p' <<< "$commands"
        [[ $commands != get* ]] || echo "Node does not exist: /config/users/orders"
        grep -q '^setAcl / sasl:kafka:cdrwa,world:anyone:r$' /given && printf "'sasl,'kafka\\n: cdrwa\\n"
        """
    )
    let run = try node.run(
      """
      kafka-node keys &> /dev/null; kafka-node passwords; kafka-node zookeeper; kafka-node new-users; echo status $?
      cut -d ' ' -f 2 \(SecuredNode.passwords) | grep -F -f - /given
      sed -n 's/^create /create /p' /given | sed 's/salt.*4096/HASH/'
      """
    )
    #expect(
      run.output == #"""
        status 0
        create /kafka-manager {}
        create /config/users/orders {"version":1,"config":{"SCRAM-SHA-512":"HASH"}} sasl:kafka:cdrwa
        create -s /config/changes/config_change_ {"version":2,"entity_path":"users/orders"} sasl:kafka:cdrwa

        """#
    )
  }
}
