import Foundation
import TestSupport
import Testing

/// The CA rotation of `cluster.sh renew --authority`, without nodes.
struct RenewalTests {
  private func run(_ script: String) throws -> String {
    let commands = Scratch.checkout.appending(path: "Sources/Operate/Operations/OnNode/authority.sh").path
    let outcome = try Scratch().shell(
      """
      set -u; CLUSTER=test CLIENT_MECHANISM=SCRAM-SHA-512; . \(commands)
      key() { openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 2> /dev/null; }
      printf '%s\\n' '[req]' distinguished_name=req > settings; key > key
      { cat key; openssl req -x509 -new -key key -subj /CN=old -days 9 -config settings; } > 0
      \(script)
      """
    )
    return outcome.output
  }

  @Test func `rotation adds a new CA, makes it the signer, and removes the old one`() throws {
    let output = try run(
      """
      echo ZOOKEEPER_PASSWORD=kept >> 0
      for step in 1 2 3; do
        change_authority $step < $((step - 1)) > $step
        openssl x509 -noout -subject -nameopt RFC2253 -in $step; read_rotation_step < $step
        grep -c 'BEGIN CERT' $step; openssl pkey -in $step | cmp -s - key && echo 'by the old key'
        grep ZOO $step; sed -n 's/^PASSWORD_SECRET=//p' $step | base64 -d | cmp -s - key && echo 'passwords stay'
      done
      write_rotation_step '' < 3 | read_rotation_step
      """
    )
    #expect(
      output == """
        subject=CN=old
        1
        2
        by the old key
        ZOOKEEPER_PASSWORD=kept
        passwords stay
        subject=CN=test
        2
        2
        ZOOKEEPER_PASSWORD=kept
        passwords stay
        subject=CN=test
        3
        1
        ZOOKEEPER_PASSWORD=kept
        1 next

        """
    )
  }

  @Test func `the old CA's signature of the new one is kept through all steps`() throws {
    let output = try run(
      """
      for step in 1 2 3; do
        change_authority $step < $((step - 1)) > $step
        sed -n 's/^SIGNATURE=//p' $step | base64 -d > signature
        if [ $step = 1 ]; then select_pem c2 < 1; else select_pem c1 < $step; fi | tr -d '\\n' |
          openssl dgst -sha256 -verify <(openssl pkey -pubout -in key) -signature signature > /dev/null && echo valid
      done
      """
    )
    #expect(output == "valid\nvalid\nvalid\n")
  }

  @Test(arguments: ["sed -i /PRIVATE/,/PRIVATE/d 0", "sed -i /CERT/,/CERT/d 0", ": > 0"])
  func `a CA without a key or certificate is not changed`(change: String) throws {
    #expect(try run("\(change); change_authority 1 < 0 > /dev/null || echo refused") == "refused\n")
  }
}
