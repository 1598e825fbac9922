import TestSupport

/// A node of a secured cluster, with its volume mounted and no keys yet.
struct SecuredNode {
  /// A CA as `cluster.sh` creates it, with the password that the first release gave its user `orders`.
  static let ca = """
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgUactzCAYMov6rLB4
    fzIceFwPw2rKLHGWEKC8iZ/W/JahRANCAARxBoOrWAQNqQ+olwSjHcaSwrMPBAzi
    M8Uxcb/ePTQlug1FNw2r8NhZkz9IsYIM1HOTk9fjz3k9gegR4uzgo5ps
    -----END PRIVATE KEY-----
    -----BEGIN CERTIFICATE-----
    MIIBZTCCAQqgAwIBAgIUIXJ26BSm7Cnwfrr6DrBtlkLUjAQwCgYIKoZIzj0EAwIw
    DzENMAsGA1UEAwwEdGVzdDAgFw0yNjEyMjIwMTE1MDRaGA8yMTI2MTEyODAxMTUw
    NFowDzENMAsGA1UEAwwEdGVzdDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABHEG
    g6tYBA2pD6iXBKMdxpLCsw8EDOIzxTFxv949NCW6DUU3Davw2FmTP0ixggzUc5OT
    1+PPeT2B6BHi7OCjmmyjQjBAMA8GA1UdEwEB/wQFMAMBAf8wDgYDVR0PAQH/BAQD
    AgEGMB0GA1UdDgQWBBTSGK3ceGRblQ2gXM0R8Vy4he1eHjAKBggqhkjOPQQDAgNJ
    ADBGAiEAvDjFqd3jC+alTku4wq0TIHQ7IB3xpQZbS056O3xrD60CIQD6LfuXZhve
    OYJkeWUUPTn3tlYgEfr0p9vaQ9LyM5od9w==
    -----END CERTIFICATE-----
    ZOOKEEPER_PASSWORD=0123456789abcdef

    """
  static let password = "660308423eb983d69335c55fb9edf44f"

  /// The file with the users' passwords.
  static let passwords = "/etc/kafka-node/keys/passwords"

  let machine: Machine

  /// Makes a node with these values of the profile's `security`.
  init(_ security: String = "{}", profile: String = Machine.secured) throws {
    machine = try Machine(profile: profile.replacing("{}", with: security))
  }

  /// Runs a script on the node, with the volume as the runs before left it.
  func run(_ script: String) throws -> Machine.Run {
    try machine.run(
      """
      mkdir -p /data /volume /etc/kafka; mount --bind /volume /data; ln -sfn /data/.certificates/broker /etc/kafka/secrets
      . /etc/kafka-node/node.env; mkdir -p "${COMPOSE_FILE%/*}"
      # Without the name that each step begins with.
      kafka-node() { command kafka-node "$@" | { grep -vx 'kafka-node: [a-z-]*' || :; }; return ${PIPESTATUS[0]}; }
      # What the step `bundle` does, for profiles that have one.
      if [ -e /bundle.sh ] && [ ! -e /etc/kafka-node/bundle.sh ]; then
        (. /bundle.sh; install_bundle); cp /bundle.sh /etc/kafka-node
      fi
      kafka-node directories; kafka-node secrets
      \(script)
      """
    )
  }
}
