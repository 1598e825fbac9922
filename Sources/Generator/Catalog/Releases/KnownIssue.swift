/// A known bug in some patch releases, with its workaround.
package struct KnownIssue: Sendable {
  package let description: String
  /// The program's workaround for the bug, or advice for the user.
  package let workaround: String
  /// The service that the bug prevents from starting, if any.
  package let affectedService: String?
  /// Whether the bug crashes containers only on some hosts.
  ///
  /// Users get a warning about such a bug before they launch the cluster.
  package let dependsOnMachine: Bool
  private let patches: [ClosedRange<Version>]

  private init(
    _ patches: ClosedRange<Version>...,
    description: String,
    remedy: String,
    stops: String? = nil,
    dependsOnMachine: Bool = false
  ) {
    self.affectedService = stops
    self.dependsOnMachine = dependsOnMachine
    self.patches = patches
    self.description = description
    self.workaround = remedy
  }

  /// The known bugs in a release.
  package static func of(_ version: Version) -> [KnownIssue] {
    all.filter { $0.affects(version) }
  }

  private func affects(_ version: Version) -> Bool { patches.contains { $0.contains(version) } }

  private static let all = [
    // See `listeners` in cub.py (github.com/confluentinc/confluent-docker-utils) and in cmd/ub/ub.go (cp-docker-utils).
    KnownIssue(
      Version(8, 1, 0)...Version(8, 3, 0),
      description: "the image generates KAFKA_LISTENERS without listener names, which Kafka can't parse",
      remedy: "kafka-cloud-init always sets KAFKA_LISTENERS"
    ),
    // Source: issue 448 in github.com/confluentinc/kafka-images.
    KnownIssue(
      Version(8, 1, 0)...Version(8, 1, 0),
      description: "Connect's startup check uses the wrong class path",
      remedy: "use 8.1.1 or later for Connect",
      stops: "connect"
    ),
    // The JVM in these images crashes if /proc/cgroups has no `memory` entry. Kernels without cgroup v1 lack that
    // entry. Source for the Java version: the Dockerfiles in github.com/confluentinc/common-docker.
    KnownIssue(
      Version(6, 0, 10)...Version(6, 0, 10),
      Version(6, 1, 8)...Version(6, 1, 8),
      Version(6, 2, 7)...Version(6, 2, 7),
      Version(7, 0, 6)...Version(7, 0, 6),
      Version(7, 1, 4)...Version(7, 1, 4),
      Version(7, 2, 2)...Version(7, 2, 2),
      Version(7, 3, 0)...Version(7, 3, 0),
      description: "the images' Java version, 11.0.16.1, crashes at startup on recent kernels",
      remedy: "use a later patch release",
      dependsOnMachine: true
    ),
    // See KafkaConfig.scala in github.com/confluentinc/kafka at v7.9.0, and KAFKA-18281.
    KnownIssue(
      Version(7, 9, 0)...Version(7, 9, 0),
      description: "Kafka rejects a controller listener on 0.0.0.0",
      remedy: "kafka-cloud-init leaves the listener's host empty"
    ),
    // See the tags from v7.9.0 onward in github.com/confluentinc/kafka, and KAFKA-20380.
    KnownIssue(
      Version(7, 9, 0)...Version(7, 9, 6),
      Version(8, 0, 0)...Version(8, 0, 4),
      Version(8, 1, 0)...Version(8, 1, 2),
      Version(8, 2, 0)...Version(8, 2, 0),
      description: "a controller advertises its container's host name instead of its address in the voter list",
      remedy: "kafka-cloud-init gives the controller's container the node's host name"
    ),
    // See docker-compose.yml on branches 5.5.2-post to 5.5.9-post.
    KnownIssue(
      Version(5, 5, 2)...Version(5, 5, 9),
      description: "the upstream compose file uses the 5.5.10 images",
      remedy: "kafka-cloud-init substitutes the images of the selected release"
    ),
    // See docker-compose.yml and .env on branches 5.4.1-post to 5.4.11-post.
    KnownIssue(
      Version(5, 4, 1)...Version(5, 4, 11),
      description: "the upstream compose file reads ${REPOSITORY} and ${TAG} from a file outside its directory",
      remedy: "kafka-cloud-init writes the full image names"
    ),
    // See bash-config and the run scripts in cp-docker-images v5.3.1 and common-docker v5.4.0.
    KnownIssue(
      Version(5, 3, 1)...Version(5, 3, 3),
      Version(5, 4, 0)...Version(5, 4, 2),
      Version(5, 5, 0)...Version(5, 5, 0),
      description:
        "the images log their environment variables at startup, except those containing PASSWORD or JAAS_CONFIG",
      remedy: "don't put any other secrets in `environment`"
    ),
    // Compare `configure` in debian/kafka-connect-base between cp-docker-images v5.3.1 and v5.3.2.
    KnownIssue(
      Version(5, 3, 1)...Version(5, 3, 1),
      description: "the Connect image exits unless both internal converters are set",
      remedy: "kafka-cloud-init sets them"
    ),
  ]
}
