import AWS
import Foundation
import Operations
import Platform
import Synchronization
import TestSupport
import Testing

@testable import Operator

/// Which parameters a stack gets, in a VPC with three CIDR blocks.
@Suite(.waiting) struct StackParameterTests {
  private static let path = "/aws/service/linux"

  private static func account(hasRun: Bool = true) throws -> FakeAccount {
    try hasRun ? FakeAccount(.running) : FakeAccount(history: nil)
  }

  /// `current` has the stack's parameters as `NAME=VALUE`, and is nil without a stack.
  private func choose(
    _ values: [String: Any],
    current: String?,
    in account: FakeAccount,
    options: Set<OperatorCommand.Option> = []
  ) throws -> (parameters: [String], errors: String) {
    account.state.withLock {
      $0.replies = { request in
        let parameters = (current ?? "").split(separator: " ").map { $0.split(separator: "=") }.map {
          ["ParameterKey": String($0[0]), "ParameterValue": $0.dropFirst().joined(), "ResolvedValue": "ami-current"]
        }
        let blocks = (1...3).map {
          ["CidrBlock": "10.\($0).0.0/16", "CidrBlockState": ["State": "associated"]] as [String: Any]
        }
        return switch request.operation {
        case "describe-stacks": try .json(["Stacks": [["StackStatus": "UPDATE_COMPLETE", "Parameters": parameters]]])
        case "describe-vpcs":
          try .json(["Vpcs": [["VpcId": "vpc-1", "CidrBlock": "10.1.0.0/16", "CidrBlockAssociationSet": blocks]]])
        case "get-parameters": try .json(["Parameters": [["Name": Self.path, "Value": "ami-newest"]]])
        default: nil
        }
      }
    }
    let (draft, machine) = try account.draft(of: FakeCluster.description(with: values), options: options)
    let chosen = try StackParameters(
      draft: draft,
      stack: current == nil ? nil : draft.aws.stack(named: "kafka-shop"),
      resources: [],
      template: StackTemplate("Parameters: {Clients: {}}"),
      retainedKey: nil
    ).choose()
    let errors = machine.errors
    _ = try draft.approve()
    return (chosen.map { "\($0.name)=\($0.value)" }, errors)
  }

  private func clients(current: String?, namesVPC: Bool = false, in account: FakeAccount? = nil) throws -> (
    parameters: [String], errors: String
  ) {
    try choose(
      [
        "deployment.stackParameters": [["name": "Clients", "kind": "clients"]], "deployment.images": [String](),
        "deployment.awaitsClients": false, "resources.admitsWholeVPC": namesVPC,
      ],
      current: current,
      in: account ?? Self.account()
    )
  }

  @Test(arguments: ["Clients=10.1.0.0/16", "Clients=10.1.0.0/16 Clients2=10.3.0.0/16 Clients3=", "Clients=10.1.5.0/24"])
  func `an existing stack admits no further CIDR block`(current: String) throws {
    #expect(try clients(current: current).parameters == [])
  }

  @Test func `vpc in the profile adds the VPC's blocks to the operator's own`() throws {
    #expect(
      try clients(current: "Clients=10.9.0.0/24", namesVPC: true).parameters
        == ["Clients2=10.1.0.0/16", "Clients3=10.2.0.0/16", "Clients4=10.3.0.0/16"]
    )
  }

  @Test func `a block that is not admitted is reported, with the key that admits it`() throws {
    let lines = try clients(current: "Clients=10.1.0.0/16 Clients2=10.3.0.0/16").errors.split(separator: "\n")
    #expect(lines.map { $0.contains("10.2.0.0/16") && $0.contains("network.clients") } == [true], "\(lines)")
  }

  @Test func `a stack on kept volumes admits the blocks that the deleted stack did`() throws {
    #expect(try clients(current: nil).parameters == ["Clients=10.1.0.0/16"])
    let (account, all) = (
      try Self.account(hasRun: false), ["Clients=10.1.0.0/16", "Clients2=10.2.0.0/16", "Clients3=10.3.0.0/16"]
    )
    #expect(try clients(current: nil, in: account).parameters == all)
    _ = try account.scratch.shell("echo up 1 2 3 >> output/shop/launched-in")
    account.state.withLock {
      $0.volumes = (1...3).map { (id: Int) in .init(id: "vol-\(id)", broker: id, state: "available") }
    }
    #expect(try clients(current: nil, in: account).parameters == all)
  }

  @Test(arguments: [
    ("Image=\(path) ImageId=ami-pinned", false, nil),
    ("Image=\(path) ImageId=", false, "ami-current"),
    ("Image=\(path) ImageId=ami-pinned", true, "ami-newest"),
    ("Image=/aws/service/other ImageId=ami-pinned", false, "ami-newest"),
    ("Image=/company/golden ImageId=ami-pinned", false, nil),
  ])
  func `the AMI stays pinned until a new one or another operating system is requested`(
    current: String,
    wantsNewImage: Bool,
    image: String?
  ) throws {
    let chosen = try choose(
      [
        "deployment.stackParameters": [String](),
        "deployment.images": [["path": Self.path, "stackParameter": "Image", "terraformAddress": ""]],
      ],
      current: current,
      in: Self.account(),
      options: wantsNewImage ? [.newImage] : []
    )
    #expect(chosen.parameters == image.map { ["Image=\(Self.path)", "ImageId=\($0)"] } ?? [])
  }
}
