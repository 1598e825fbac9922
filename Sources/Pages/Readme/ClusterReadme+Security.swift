import Diagnostics
import Catalog
import Cluster
import Services
import Text

/// The sections on secured clusters.
extension ClusterReadme {
  /// The copy of SECURITY.md that the README links to.
  ///
  /// Its own links become text, because the manual is not beside it.
  package static var securityGuide: String {
    ManualFile.security.text.bytewise.replacing("](", with: " (the program's ").bytewise.replacing("[", with: "")
  }

  /// How to create the certificate authority (CA), if the user supplies it as a file.
  static func certificateAuthority(of cluster: Cluster) -> String {
    guard let file = cluster.security?.file else { return "" }
    // The CA file has four parts: the private key, the certificate, the secret for user passwords, and the ZooKeeper password.
    let ofZooKeeper = cluster.mode == .zookeeper ? "\n        echo ZOOKEEPER_PASSWORD=$(openssl rand -hex 16)" : ""
    return """
      A certificate authority (CA) signs each node's certificates. Create it once:

          { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 \\
              -subj '/CN=\(cluster.name)' -keyout /dev/stdout -config <(printf '%s\\n' '[req]' distinguished_name=req \\
                x509_extensions=ca '[ca]' basicConstraints=critical,CA:TRUE keyUsage=critical,keyCertSign,cRLSign)
              echo PASSWORD_SECRET=$(openssl rand -base64 24)\(ofZooKeeper)
          } | (umask 077; mkdir -p DIRECTORY/\(secrets); echo '*' > DIRECTORY/\(secrets)/.gitignore; cat > DIRECTORY/\(secrets)/authority.pem)

      Every instance needs this file as `\(file)`, readable only by root. Put it in the AMI, or copy it after the launch; \
      the node waits for it.


      """
  }

  /// Describes the CA that the nodes share, as the object of "creates".
  static func sharedCA(of cluster: Cluster) -> String {
    let key = cluster.caKeyAlias == nil ? "" : ", encrypted with a dedicated KMS key"
    return """
      the certificate authority (CA) that signs all nodes' certificates, in the Systems Manager parameter \
      `\(cluster.security?.parameter ?? "")`\(key). Anyone who can read that parameter can impersonate any user or node. That includes the \
      nodes, and every principal in your account that has both `ssm:GetParameter*` and `kms:Decrypt`.
      """
  }

  static func maintenance(_ security: Security, _ cluster: Cluster) -> String {
    let node = cluster.nodes.first(where: cluster.createsUsers) ?? cluster.nodes[0]
    return """
      To add a user or an ACL, add it to `security.users` in the profile, render, and run `./cluster.sh roll`. \
      \(security.mechanism == .plain ? "Brokers restart, because they read the passwords at startup" : "No broker restarts").

      \(removing(security, on: node))

      \(leakedCertificates(cluster))

      Each node renews its own certificates, which are valid for one year. To load them, **a node restarts Kafka automatically** about \
      eleven months after its last start\(isSingle(cluster) ? ", which is a short outage" : ", unless a partition is under-replicated"). \
      `./cluster.sh status` and `alarms` report a failed renewal. \
      \(cluster.hasUserCertificates ? "User certificates are valid for 90 days and are reissued monthly, so schedule `./cluster.sh connect USER`. That job runs commands as root on a node and could read the CA, so protect it like an administrator's login. " : "")\
      The CA is valid for ten years, and `status` warns during the final year. This command rotates it in three stages, and prints what clients \
      need after each\(security.mechanism == .scramSHA512 || security.mechanism == .plain ? ". The last one changes all Kafka users' passwords, so clients fail until they have the new ones" : ""):

          ./cluster.sh renew --authority

      **If a node is compromised, a rotation alone achieves nothing**, because the attacker can read the new CA too. First revoke the \
      node's sessions and replace the instances, as [SECURITY.md](SECURITY.md#if-a-node-is-compromised) describes.

      """
  }

  private static func leakedCertificates(_ cluster: Cluster) -> String {
    guard cluster.hasUserCertificates else { return "" }
    let hasRegistry: Bool = cluster.services.contains { $0.facts.service.certificatePort(in: cluster) != nil }
    return
      "The client settings hold the user's certificate and private key, which **stay valid for up to 90 days**, even if you change the "
      + "password or remove the user. To invalidate them earlier, rotate the CA."
      + (hasRegistry
        ? " Schema Registry has no ACLs: **every user's certificate can change and delete all schemas**." : "")
  }

  /// How to remove users and ACLs, and how to change a password.
  private static func removing(_ security: Security, on node: ClusterNode) -> String {
    let user = security.mechanism == .scramSHA512 ? security.users.first?.name : nil
    let password = user.map { user in
      """


      If a password has leaked, generate and save a new one. Clients need the new settings to reconnect. Clients that use the old one are disconnected \
      within an hour:

          ./cluster.sh shell \(node.id) sudo kafka-node users --password \(user)
          ./cluster.sh connect \(user)
      """
    }
    return """
      Users and ACLs that you remove from the profile stay active, because a client may still need them\
      \(security.mechanism == .plain ? " (except passwords, which brokers drop at their next restart)" : ""). \
      To delete them, and any that you created manually:

          ./cluster.sh shell \(node.id) sudo kafka-node users --remove\(password ?? "")
      """
  }

  /// The PKCS12 algorithms that every Java version can read.
  static let algorithms = "-keypbe PBE-SHA1-3DES -certpbe PBE-SHA1-3DES -macalg sha1"

  /// How a client connects to the HTTPS services with a user certificate.
  ///
  /// The property names are from `SchemaRegistryClientConfig` of github.com/confluentinc/schema-registry.
  static func byCertificate(of user: String, _ cluster: Cluster) -> String {
    cluster.services.compactMap { placed in
      let service = placed.facts.service
      guard let port = service.certificatePort(in: cluster), let path = service.statusPath else { return nil }
      return """

        \(service.title) accepts HTTPS requests with a user's certificate. In the directory that `connect` creates, run:

            curl --cacert ca.pem --cert \(user).pem https://\(cluster.nodes[placed.firstIndex].host):\(port)/\(path)

        Python, Go and JavaScript serializers use the same files. For Java serializers (release 5.4 or later), set \
        `schema.registry.ssl.truststore.location` to `ca.jks`. Set `schema.registry.ssl.keystore.location`, with its password and type \
        `PKCS12`, to the file that this command creates:

            openssl pkcs12 -export -in \(user).pem -out \(user).p12 \(algorithms)

        """
    }.joined()
  }

  static let olderClients =
    "Java clients older than Kafka 2.7 can't read the certificates in `client.properties`. Set `ssl.truststore.location` to `ca.jks`, with type `JKS`."
}
