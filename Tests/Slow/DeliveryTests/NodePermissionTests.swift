import Foundation
import TestSupport
import Testing

/// Runs every AWS call of the boot steps against the local API, under the role that the deployment gave the instance.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct NodePermissionTests {
  @Test(arguments: ["fixed", "volume"])
  func `a node's role allows each call of its boot steps, and attaches no other volume`(identity: String) throws {
    let scratch = try Scratch()
    let name = "role-\(identity)"
    try scratch.write(
      """
      cluster: \(name)
      cluster_id: \(identity.prefix(5))gHGGG2lmAZFYR_8Ww
      release: 8.3.0
      nodes: {count: 3, host: 'kafka-{id}.\(name).internal', zones: [ap-northeast-2a]}
      delivery: [cloudformation]
      identity: \(identity)
      lifecycle_hook: true
      security: {}
      metrics: {}
      alarms: {email: ops@example.com}
      instance: {image: ami-0123456789abcdef0}
      """,
      to: "cluster.yaml"
    )
    let outcome = try #require(LocalAWS.shared).shell(
      """
      CHECKOUT=\(Scratch.checkout.path) CLUSTER=\(name)
      . "$CHECKOUT/Tests/Slow/DeliveryTests/node-calls.sh"
      """,
      in: scratch
    )
    #expect(outcome.output == "not called:\nanother volume: UnauthorizedOperation\n", "\(outcome.errors)")
  }
}
