import Catalog
import Services
import Testing

/// Checks of an image reference against a release and an architecture.
@Suite struct ImageTests {
  private func fit(_ image: String, of service: Service = .broker, in version: String = "7.3.3") throws
    -> ImageCompatibility
  {
    let release = try #require(Release.named(version))
    return release.compatibility(of: image, for: release.facts(of: service))
  }

  @Test(
    arguments: [
      ("confluentinc/cp-kafka:7.3.3", "confluentinc/cp-kafka", "7.3.3", nil),
      ("a.example:5000/b/cp-kafka", "a.example:5000/b/cp-kafka", nil, nil),
      ("a.example:5000/b/cp-kafka:1@sha256:01", "a.example:5000/b/cp-kafka", "1", "sha256:01"),
      ("b@sha256:01", "b", nil, "sha256:01"), ("b:", "b", "", nil), ("", "", nil, nil),
      // A combining character next to the colon must not hide the colon.
      ("cp-kafka\u{301}:7.3.3", "cp-kafka\u{301}", "7.3.3", nil), ("cp-kafka:\u{301}x", "cp-kafka", "\u{301}x", nil),
    ] as [(String, String, String?, String?)]
  )
  func `a reference is split into repository, tag and digest`(
    _ text: String,
    _ repository: String,
    _ tag: String?,
    _ digest: String?
  ) {
    let reference = ImageReference(text)
    #expect(reference.repository == repository && reference.tag == tag && reference.digest == digest)
  }

  @Test(arguments: [
    "confluentinc/cp-kafka:7.3.3", "mirror.example:5000/a/cp-kafka:7.3.3", "cp-kafka:7.3.3-1-ubi8.amd64",
    "cp-kafka:v7.3.3", "x/cp-kafka:prod-7.3.3", "x/our-kafka:7.3.3", "x/our-kafka:4.0.1-7.3.3",
    "cp-kafka:7.3.3@sha256:01", "cp-kafka:7.3.3-post", "cp-kafka:7.3.3_2",
  ])
  func `an image is compatible if its tag contains the release`(_ image: String) throws {
    #expect(try fit(image) == .compatible)
  }

  @Test(arguments: [
    ("cp-kafka:7.0.1", "7.0.1"), ("x/our-kafka:7.9.8", "7.9.8"), ("cp-kafka:8.4.0", "8.4.0"),
    ("cp-kafka:17.3.3", "17.3.3"), ("cp-kafka:prod-7.0.1", "7.0.1"),
    ("cp-kafka:8.3.0-ubi9@sha256:01", "8.3.0"), ("cp-kafka:7.9", "7.9"),
  ])
  func `an image from another release is incompatible, even if that release is unknown`(
    _ image: String,
    _ other: String
  ) throws {
    #expect(try fit(image) == .incompatible("is from release \(other), but the cluster uses 7.3.3"))
  }

  @Test(arguments: ["cp-kafka:7.3.30", "mirror.example/our-kafka:7.3.16"])
  func `an unknown later patch is recognised as part of the release line`(_ image: String) throws {
    let version = try #require(ImageReference(image).versions.first)
    #expect(try fit(image) == .laterPatch(version))
  }

  @Test(arguments: [
    "cp-kafka", "confluentinc/cp-kafka:latest", "cp-kafka:latest-ubi8", "cp-kafka:latest.arm64",
    "cp-kafka:7.3.x-latest", "cp-kafka:7.3", "cp-kafka:master", "a.example:5000/our-kafka", "our-kafka:stable",
  ])
  func `mutable tags are detected`(_ image: String) throws {
    #expect(try fit(image) == .floatingTag)
  }

  @Test(arguments: [
    "cp-kafka@sha256:01", "cp-kafka:latest@sha256:01", "our-kafka:prod", "our-kafka:2024.11.05", "our-kafka:1.4.0",
    "our-kafka:20241105", "cp-kafka:prod", "cp-kafka:build-1.2.3",
    "our-kafka:99999999999999999999.1.1",
  ])
  func `a digest, date or custom version gives an unknown release`(_ image: String) throws {
    #expect(try fit(image) == .unknownVersion)
  }

  @Test(arguments: [
    (Service.broker, "confluentinc/cp-zookeeper:7.3.3", "is not a `cp-kafka` image"),
    (.zookeeper, "mirror.example/cp-kafka:7.3.3", "is not a `cp-zookeeper` image"),
    (.broker, "confluentinc/confluent-local:7.3.3", "has built-in settings for running Kafka on a single machine"),
    (.broker, "confluentinc/confluent-local:latest", "has built-in settings for running Kafka on a single machine"),
    (.connect, "cnfldemos/kafka-connect-datagen:0.5.0-6.2.0", "is from release 6.2.0, but the cluster uses 7.3.3"),
  ])
  func `an image for another service or release is incompatible`(_ service: Service, _ image: String, _ reason: String)
    throws
  {
    #expect(try fit(image, of: service) == .incompatible(reason))
  }

  @Test(arguments: [
    (Service.broker, "apache/kafka:3.9.0"), (.broker, "docker.io/bitnami/kafka"), (.controller, "apache/kafka:7.3.3"),
    (.broker, "mirror.example/hub/wurstmeister/kafka:1"), (.zookeeper, "zookeeper:3.8"),
    (.zookeeper, "docker.io/library/zookeeper:3.8"),
  ])
  func `third-party Kafka and ZooKeeper images are incompatible`(_ service: Service, _ image: String) throws {
    #expect(
      try fit(image, of: service, in: service == .controller ? "7.9.0" : "7.3.3")
        == .incompatible("is not a Confluent image, and uses different variables and directories")
    )
  }

  @Test(arguments: [
    "confluentinc/cp-kafka-connect:7.3.3", "confluentinc/cp-kafka-connect-base:7.3.3",
    "cnfldemos/kafka-connect-datagen:0.6.0-7.3.0", "mirror.example/kafka-connect-datagen:0.6.0-7.3.0",
    "our/connect:3-7.3.3",
  ])
  func `Connect accepts the base, datagen and custom images`(_ image: String) throws {
    #expect(try fit(image, of: .connect) == .compatible)
  }

  @Test(arguments: [
    ("5.3.1", "hlebalbau/kafka-manager:2.0.0.2", ImageCompatibility.compatible),
    ("5.3.1", "hlebalbau/kafka-manager:3.0.0.5", .incompatible("requires a ZooKeeper version later than 3.4.14")),
    ("5.3.1", "hlebalbau/kafka-manager:stable", .floatingTag), ("5.3.1", "hlebalbau/kafka-manager", .floatingTag),
    ("5.3.1", "our/cmak@sha256:01", .unknownVersion), ("5.4.0", "hlebalbau/kafka-manager:3.0.0.5", .compatible),
    ("5.4.0", "our/cmak@sha256:01", .compatible), ("5.4.0", "hlebalbau/kafka-manager:latest", .floatingTag),
  ])
  func `the Kafka Manager version is checked against the ZooKeeper version`(
    _ version: String,
    _ image: String,
    _ expected: ImageCompatibility
  ) throws {
    #expect(try fit(image, of: .kafkaManager, in: version) == expected)
  }

  @Test(arguments: [
    ("ghcr.io/kafbat/kafka-ui:v1.5.0", ImageCompatibility.compatible), ("provectuslabs/kafka-ui:v0.7.2", .compatible),
    ("ghcr.io/kafbat/kafka-ui:main", .floatingTag), ("provectuslabs/kafka-ui:latest", .floatingTag),
    ("kafka-ui", .floatingTag),
  ])
  func `Kafka UI works with any release but needs a fixed tag`(_ image: String, _ expected: ImageCompatibility) throws {
    #expect(try fit(image, of: .kafkaUI) == expected)
  }

  @Test(arguments: [
    ("confluentinc/ksqldb-server:0.29.0", ImageCompatibility.compatible),
    ("confluentinc/ksqldb-server:latest", .floatingTag),
    ("confluentinc/cp-ksqldb-server:7.0.0", .incompatible("is from release 7.0.0, but the cluster uses 7.3.3")),
  ])
  func `standalone ksqlDB images work with any release`(_ image: String, _ expected: ImageCompatibility) throws {
    #expect(try fit(image, of: .ksqldbServer) == expected)
  }

  @Test(arguments: [
    ("nginx", ImageCompatibility.compatible), ("a/b:latest", .compatible), ("confluentinc/cp-kcat:7.3.3", .compatible),
    ("confluentinc/cp-kcat:latest", .floatingTag),
    (
      "confluentinc/confluent-local:7.3.3", .incompatible("has built-in settings for running Kafka on a single machine")
    ),
  ])
  func `an unknown service's image is checked only if it is a Confluent image`(
    _ image: String,
    _ expected: ImageCompatibility
  ) throws {
    let release = try #require(Release.named("7.3.3"))
    #expect(release.compatibility(of: image, for: nil) == expected)
  }

  @Test(arguments: Release.all.map(\.version)) func `every default image is compatible with its release`(
    _ version: String
  ) throws {
    let release = try #require(Release.named(version))
    for facts in release.services {
      #expect(release.compatibility(of: facts.image, for: facts) == .compatible)
      #expect(Release.architectures(ofImage: facts.image) == facts.architectures)
    }
    let connect = try #require(release.facts(of: .connect))
    #expect(release.compatibility(of: release.sampleConnect, for: connect) == .compatible)
  }

  @Test(
    arguments: [
      ("confluentinc/cp-kafka:7.1.0", [Architecture.x86_64]), ("confluentinc/cp-kafka:7.2.0", [.x86_64, .aarch64]),
      ("docker.io/confluentinc/cp-kafka:7.1.0", [.x86_64]), ("docker.io/hlebalbau/kafka-manager:stable", [.x86_64]),
      ("confluentinc/cp-kafka:7.9.0.amd64", [.x86_64]), ("our/kafka:7.9.0-arm64", [.aarch64]),
      ("cnfldemos/kafka-connect-datagen:0.5.3-7.1.0", [.x86_64]),
      ("cnfldemos/kafka-connect-datagen:0.6.0-7.2.1", [.x86_64, .aarch64]), ("our/cp-kafka:7.1.0", nil),
      ("our/kafka-manager:3.0.0.5", nil), ("confluentinc/cp-kafka", nil), ("provectuslabs/kafka-ui:v0.7.2", nil),
    ] as [(String, [Architecture]?)]
  )
  func `an image's architectures are reported if known`(_ image: String, _ expected: [Architecture]?) {
    #expect(Release.architectures(ofImage: image) == expected)
  }

  @Test(arguments: [
    ("7.3.15", Architecture.x86_64, Service.kafkaManager), ("7.3.15", .aarch64, .kafkaUI),
    ("7.9.8", .aarch64, .kafkaUI), ("8.3.0", .x86_64, .kafkaUI),
  ])
  func `the default web UI supports the first node's architecture`(
    _ version: String,
    _ architecture: Architecture,
    _ expected: Service
  ) throws {
    let services = try #require(Release.named(version)).defaultServices(nodes: 3, architecture: architecture)
    #expect(services.filter(\.isUserInterface) == [expected])
  }
}
