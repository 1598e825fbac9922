import Testing
import Verification

/// Differences between the profile's topics and the cluster's.
@Suite struct DeclaredTopicTests {
  private func cluster(partitions: Int, replicas: [Int] = [1, 2, 3]) throws -> RunningCluster {
    let topics = "topics: {a: {partitions: 2, config: {retention.ms: 1000, min.cleanable.dirty.ratio: 0.10}}}"
    var cluster = try RunningCluster(RunningCluster.three + topics)
    cluster.topics = [RunningCluster.topic("a", Array(repeating: (1, replicas, replicas), count: partitions))]
    cluster.topicSettings = ["retention.ms": "1000", "min.cleanable.dirty.ratio": "0.1"]
    return cluster
  }

  @Test func `a topic that matches the profile passes`() throws {
    #expect(try cluster(partitions: 2).checks().filter { $0.scope == "topic a" }.map(\.state) == [.passed, .passed])
  }

  @Test func `a missing topic fails`() throws {
    var cluster = try cluster(partitions: 2)
    cluster.topics = []
    #expect(cluster.failures() == ["partitions and replicas of topic a: missing"])
  }

  @Test func `other partitions, replicas and settings fail`() throws {
    var cluster = try cluster(partitions: 1, replicas: [1, 2])
    cluster.topicSettings["retention.ms"] = "5"
    #expect(
      cluster.failures() == [
        "partitions and replicas of topic a: 1 partition, 2 replicas", "settings of topic a: retention.ms=5",
      ]
    )
  }

  @Test func `too many partitions are fixed in the profile`() throws {
    let check = try cluster(partitions: 3).checks().first { $0.state == .failed }
    #expect(check?.help == "Kafka cannot remove partitions: set `partitions: 3` in the profile")
  }

  @Test func `a truncated response is rejected`() throws {
    let answer = try cluster(partitions: 2).config(of: "a")
    #expect(answer.indices.allSatisfy { TopicConfig(Array(answer[..<$0])) == nil })
  }
}
