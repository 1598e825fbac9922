import Foundation
import TestSupport
import Testing

/// Which parameters `cluster.sh` passes to a stack that exists.
@Suite(.waiting) struct StackParameterTests {
  private static let path = "/aws/service/linux"

  /// Runs a function of parameters.sh with the stack's current parameters, in a VPC with three CIDR blocks.
  private func run(_ command: String, parameters: String) throws -> [String] {
    let outcome = try Scratch().shell(
      """
      set -euo pipefail
      VPC='' NAMES_VPC=''
      for part in stack-parameters vpc; do . \(Scratch.checkout.path)/Sources/Operate/Operations/Commands/*/$part.sh; done
      INSTANCES='' DATA_VOLUMES=''
      first() { sed -n 1p; }
      log_once() { echo "$*" >> said; }
      may_have_run() { [ "$INSTANCES$DATA_VOLUMES" ]; }
      history_has() { grep -qsxF "$1" launched-in; }
      remember() { echo "$1" >> launched-in; }
      STACK=kafka-a IMAGES='Image \(Self.path) address' state='UPDATE_COMPLETE \(parameters)'
      aws() { if [ "$1" = ssm ]; then echo ami-newest; else echo ami-current; fi; }
      vpc_cidr_blocks() { printf '10.%s.0.0/16\\n' 1 2 3; }
      \(command)
      """
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
    return outcome.output.split(separator: "\n").map(String.init)
  }

  @Test(arguments: ["Clients=10.1.0.0/16", "Clients=10.1.0.0/16 Clients2=10.3.0.0/16 Clients3=", "Clients=10.1.5.0/24"])
  func `an existing stack admits no further CIDR block`(current: String) throws {
    #expect(try run("choose_clients vpc-1", parameters: current) == [])
  }

  @Test func `vpc in the profile adds the VPC's blocks to the operator's own`() throws {
    #expect(
      try run("NAMES_VPC=yes choose_clients vpc-1", parameters: "Clients=10.9.0.0/24")
        == ["Clients2=10.1.0.0/16", "Clients3=10.2.0.0/16", "Clients4=10.3.0.0/16"]
    )
  }

  @Test func `a block that is not admitted is reported, with the key that admits it`() throws {
    let said = try run("choose_clients vpc-1; cat said", parameters: "Clients=10.1.0.0/16 Clients2=10.3.0.0/16")
    #expect(said.count == 1 && said[0].contains("10.2.0.0/16") && said[0].contains("network.clients"))
  }

  @Test func `a stack on kept volumes admits the blocks that the deleted stack did`() throws {
    let again = "DATA_VOLUMES=vol-1 choose_clients vpc-1"
    #expect(try run(again, parameters: "") == ["Clients=10.1.0.0/16"])
    #expect(
      try run("choose_clients vpc-1 > /dev/null; \(again)", parameters: "")
        == ["Clients=10.1.0.0/16", "Clients2=10.2.0.0/16", "Clients3=10.3.0.0/16"]
    )
  }

  @Test(arguments: [
    ("Image=\(path) ImageId=ami-pinned", "", nil),
    ("Image=\(path) ImageId=", "", "ami-current"),
    ("Image=\(path) ImageId=ami-pinned", "yes", "ami-newest"),
    ("Image=/aws/service/other ImageId=ami-pinned", "", "ami-newest"),
    ("Image=/company/golden ImageId=ami-pinned", "", nil),
  ])
  func `the AMI stays pinned until a new one or another operating system is requested`(
    current: String,
    newImage: String,
    image: String?
  ) throws {
    let expected = image.map { ["Image=\(Self.path)", "ImageId=\($0)"] } ?? []
    #expect(try run("new_image=\(newImage) choose_images", parameters: current) == expected)
  }
}
