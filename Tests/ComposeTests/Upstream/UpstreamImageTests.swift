import TestSupport
import Testing

/// Each upstream image must have a known version that is compatible with the release.
@Suite struct UpstreamImageTests {
  private func upstream(_ broker: String = "image: 'confluentinc/cp-kafka:7.3.3'", _ services: String = "") -> String {
    "services:\n  zookeeper: {image: 'confluentinc/cp-zookeeper:7.3.3'}\n  broker: {\(broker)}\n\(services)"
  }

  private func small(_ more: String = "", services: String = "") -> String {
    profile(nodes: 1, release: "7.3.3", "services: {zookeeper: , broker: , \(services)}\n\(more)")
  }

  @Test(arguments: ["confluentinc/cp-kafka:7.0.16", "mirror.example/kafka:7.0.16", "${A:-cp-kafka}:7.0.16"])
  func `an image from another release is rejected`(_ image: String) throws {
    try expect(upstream("image: «'\(image)'»"), for: small(), gives: .error("other-release"))
  }

  @Test func `a Confluent image without ZooKeeper mode is rejected`() throws {
    try expect(upstream("image: «'confluentinc/confluent-local:latest'»"), for: small(), gives: .error("other-release"))
  }

  @Test(arguments: [
    "confluentinc/cp-kafka:latest", "confluentinc/cp-kafka", "cp-kafka:7.3.x-latest", "cp-kafka:${T:-latest}",
  ])
  func `an image with a moving tag or no tag is rejected`(_ image: String) throws {
    try expect(upstream("image: «'\(image)'»"), for: small(), gives: .error("moving-image"))
  }

  @Test(arguments: ["confluentinc/cp-kafka:prod", "our/kafka:prod"])
  func `an image whose tag shows no version is rejected`(_ image: String) throws {
    try expect(upstream("image: «'\(image)'»"), for: small(), gives: .error("unknown-version"))
  }

  @Test(
    arguments: ["broker", "web"],
    [
      (
        "CONFLUENTINC/x:7.3.3",
        "write the name in lowercase; only the registry and the tag can contain uppercase letters"
      ),
      ("nginx@sha256:12", "use exactly 64 hexadecimal digits for a sha256 digest; this digest has 2 characters"),
      ("ngi nx:1", "use only ASCII characters, with no spaces"),
    ]
  )
  func `an invalid image reference is rejected`(_ service: String, _ image: (String, String)) throws {
    let marked = "«'\(image.0)'»"
    try expect(
      service == "broker" ? upstream("image: \(marked)") : upstream() + "  web: {image: \(marked)}\n",
      for: small(),
      gives: .error("bad-image")
    )
  }

  @Test func `the profile's image overrides any image or build in the file`() throws {
    let profile = profile(nodes: 1, release: "7.3.3", "services: {zookeeper: , broker: {image: 'our/k:7.3.3'}}")
    for broker in ["image: 'x:latest'", "build: .", "image: 'cp-kafka:1.1.1'"] {
      let file = try composed(profile, upstream: upstream(broker))
      #expect(file.text("broker", "image") == "our/k:7.3.3" && file["broker", "build"] == nil)
    }
  }

  @Test func `variable defaults in an image name are expanded, so that they can't be overridden`() throws {
    let file = try composed(small(), upstream: upstream("image: '${R:-confluentinc}/cp-kafka:${T-7.3.3}'"))
    #expect(file.text("broker", "image") == "confluentinc/cp-kafka:7.3.3")
  }

  @Test func `a service that is built on the node needs a versioned image name`() throws {
    try expect(upstream("build: «.»"), for: small(), gives: .error("unknown-version"))
    #expect(
      try composed(small(), upstream: upstream("build: /broker, image: 'broker:7.3.3'"))["broker", "build"] != nil
    )
  }

  @Test func `a Confluent image needs a fixed tag even in a third-party service`() throws {
    try expect(
      (upstream() + "  more: {image: «'confluentinc/cp-kcat:latest'»}\n  web: {image: nginx}\n"),
      for: small(),
      gives: .error("moving-image")
    )
  }

  @Test func `a Kafka Manager version that is incompatible with this ZooKeeper is rejected`() throws {
    try expect(
      upstream("image: 'cp-kafka:5.3.1'", "  kafka-manager: {image: «'hlebalbau/kafka-manager:3.0.0.5'»}\n")
        .replacing("zookeeper:7.3.3", with: "zookeeper:5.3.1"),
      gives: .error("other-release")
    )
  }

  // MARK: Architectures

  private static let graviton = "instance: {type: m6g.large}"

  @Test func `the demo Connect image is rejected on Graviton`() throws {
    try expect(
      "services:\n  broker: {image: 'confluentinc/cp-kafka:7.4.15'}\n"
        + "  connect: {image: «'cnfldemos/kafka-connect-datagen:0.5.3-7.1.0'»}\n",
      for: profile(nodes: 1, release: "7.4.15", "services: [broker, connect]\n\(Self.graviton)"),
      gives: .error("no-image-for-architecture")
    )
  }

  @Test(arguments: ["linux/amd64", "${P:-linux/x86_64}"])
  func `a platform other than the node's is rejected`(_ platform: String) throws {
    try expect(
      upstream("image: 'confluentinc/cp-kafka:7.3.3', platform: «'\(platform)'»"),
      for: small(Self.graviton),
      gives: .error("no-image-for-architecture")
    )
  }

  @Test(arguments: ["linux/arm64/v8", "linux/arm64", "other"])
  func `the node's platform and unknown platforms are accepted`(_ platform: String) throws {
    try expect(upstream("image: 'confluentinc/cp-kafka:7.3.3', platform: '\(platform)'"), for: small(Self.graviton))
  }
}
