import Diagnostics
import Rendering
import TestSupport
import Testing

/// The output of `plan` for a cluster that has not been launched.
struct PlanTests {
  private func plan(
    _ more: String = "",
    count: Int = 3,
    zones: String = "us-east-1a, us-east-1b, us-east-1c",
    rate: Int? = nil
  ) throws -> String {
    let text = """
      cluster: shop
      release: 8.3.0
      nodes: {count: \(count), host: 'kafka-{id}.shop.test', zones: [\(zones)]}
      \(more)

      """
    let (rendering, diagnostics) = render(Source(name: "p.yaml", text: text))
    return ClusterSummary(of: try #require(rendering, "\(diagnostics.all.map(\.message))"), rate: rate).text
  }

  @Test func `the clients line shows the client listener`() throws {
    let text = try plan()
    #expect(
      text.contains(
        "  clients    kafka-1.shop.test:9092,kafka-2.shop.test:9092,kafka-3.shop.test:9092 (PLAINTEXT_HOST)\n  ports      29092 for clients, nodes: "
      )
    )
  }

  @Test(arguments: [
    // 100 GiB, less 8% and then 20%, is 73.6 GiB. Open segments take 1 GiB for each of at least 100 partitions, or at most the records
    // of their age, which is a week by default.
    ("", "37 GiB of records, kept for 7 days: enough for 5.6 GB a day, or an average of 65 kB/s, across the cluster"),
    ("broker: {log.roll.hours: 24}", "64 GiB of records, kept for 7 days: enough for 9.8 GB a day"),
    (
      "broker: {log.retention.hours: 12, log.roll.hours: 4}",
      "55 GiB of records, kept for 12 hours: enough for 118 GB a day"
    ),
    (
      "broker: {log.retention.ms: 60000, log.retention.hours: 12, log.roll.ms: 60000}",
      "37 GiB of records, kept for 1 minute: enough for 7020 GB a day, or an average of 81250 kB/s"
    ),
    ("broker: {log.segment.bytes: 107374182}", "64 GiB of records"),
    ("broker: {log.segment.bytes: 107374182}\ntopics: {a: {partitions: 200}}", "54 GiB of records"),
    ("topics: {a: {partitions: 100, config: {segment.bytes: 107374182}}}", "64 GiB of records"),
    ("broker: {log.roll.hours: 24}\ntopics: {a: {config: {segment.ms: 604800000}}}", "37 GiB of records"),
    ("broker: {log.retention.minutes: -1}", "74 GiB of records, with no time-based retention"),
    (
      "broker: {default.replication.factor: 2}",
      "55 GiB of records, kept for 7 days: enough for 8.4 GB a day, or an average of 98 kB/s"
    ),
  ])
  func `capacity is calculated from the retention period`(_ more: String, _ capacity: String) throws {
    #expect(try plan(more).contains("  capacity   \(capacity)"))
  }

  @Test(arguments: [
    (100_000, "broker: {log.roll.hours: 24}", "at 100 kB/s: at most 70% full"),
    (130_000, "broker: {log.roll.hours: 24}", "at 130 kB/s: at most 91% full; volumes of 114 GiB would leave 20% free"),
    (2_000_000, "", "at 2000 kB/s: full after 13 hours; volumes of 1667 GiB would leave 20% free"),
    (
      2_000_000, "broker: {log.retention.ms: -1}", "at 2000 kB/s: full after 13 hours; there is no time-based retention"
    ),
  ])
  func `a write rate shows how full the volumes get, and when`(_ rate: Int, _ more: String, _ expected: String) throws {
    #expect(try plan(more, rate: rate).contains("             \(expected)\n"))
  }

  @Test(arguments: [
    ("", 3, "81250 kB/s across the cluster, limited by the EBS bandwidth of m5.large (81 MB/s per broker)"),
    ("", 6, "162500 kB/s"), ("", 1, "81250 kB/s"), ("broker: {default.replication.factor: 2}", 3, "121875 kB/s"),
    ("data: {volume: {throughput: 500}}", 3, "81250 kB/s"),
    (
      "instance: {type: t4g.medium}", 3,
      "32000 kB/s across the cluster, limited by the network bandwidth of t4g.medium (32 MB/s per broker)"
    ),
    (
      "instance: {type: m5.4xlarge}", 3,
      "131072 kB/s across the cluster, limited by the gp3 data volume (125 MiB/s per broker)"
    ),
  ])
  func `the lowest limit decides the throughput`(_ more: String, _ count: Int, _ expected: String) throws {
    let zones = count == 1 ? "us-east-1a" : "us-east-1a, us-east-1b, us-east-1c"
    #expect(try plan(more, count: count, zones: zones).contains("  throughput at most \(expected)"))
  }

  /// The values follow the Amazon EBS user guide.
  @Test(arguments: [
    ("throughput: 500", 500), ("type: gp2, size: 20", 25), ("type: gp2, size: 100", 75), ("type: gp2, size: 334", 250),
    ("type: io1, iops: 1000", 250), ("type: io1, iops: 4000", 500), ("type: io1, size: 1000, iops: 48000", 750),
    ("type: io2, iops: 4000", 1000), ("type: st1, size: 1024", 40), ("type: st1, size: 16384", 500),
  ])
  func `a volume's throughput depends on its type`(_ volume: String, _ mebibytes: Int) throws {
    let text = try plan("instance: {type: m5.24xlarge}\ndata: {volume: {\(volume)}}")
    #expect(text.contains("data volume (\(mebibytes) MiB/s per broker)"))
  }

  @Test func `each limit that a rate exceeds is listed with its key`() throws {
    let text = try plan(rate: 150_000_000)
    #expect(
      text.contains("too fast for the EBS bandwidth of m5.large (81 MB/s per broker). Choose a larger `instance.type`")
    )
    #expect(text.contains("too fast for the network bandwidth of m5.large (93 MB/s per broker)"))
    #expect(text.contains("too fast for the gp3 data volume (125 MiB/s per broker). Increase `data.volume.throughput`"))
    #expect(!(try plan(rate: 81_250_000).contains("too fast")))
  }

  @Test func `an unknown bandwidth is reported as unknown`() throws {
    let text = try plan("instance: {type: m99.large, memory: 8g}")
    #expect(text.contains("limited by the gp3 data volume") && text.contains("the bandwidth of m99.large is unknown"))
  }

  @Test func `a volume size that EBS does not offer is not recommended`() throws {
    #expect(
      try plan(rate: 200_000_000).contains("needs 153197 GiB, but the largest gp3 volume has 65536 GiB. Add brokers")
    )
  }

  @Test func `the cost estimate is compared with Amazon MSK and lists what it excludes`() throws {
    // 3 × (0.096 × 730 + 130 × 0.08 + 0.005 × 730) and 3 × (0.21 × 730 + 100 × 0.10).
    let text = try plan()
    #expect(text.contains("  cost       about 252 USD a month (list prices in N. Virginia, July 2026)\n"))
    #expect(text.contains("  7.20  3 × root volume (30 GiB, gp3)\n"))
    // A stopped instance keeps its data volume and its root volume.
    #expect(text.contains("while stopped: about 31 USD a month\n"))
    #expect(
      text.contains(
        "Amazon MSK: about 490 USD for kafka.m5.large brokers and the same storage, against 252 USD, both without backups\n"
      )
    )
    #expect(text.contains("not included: internet traffic, cross-zone traffic (see --rate)\n"))
  }

  @Test func `a rate adds the traffic between zones, which can make Amazon MSK cheaper`() throws {
    // 5 MB/s for 730 hours at 0.02 USD per GiB is 244.75 USD for each replica in another zone.
    let text = try plan(rate: 5_000_000)
    #expect(text.contains("replication 490, producers 163, one consumer group 163"))
    #expect(
      text.contains(
        "Amazon MSK is cheaper: about 816 USD at this rate, with no charge for replication, against 1068 USD"
      )
    )
    #expect(!(try plan(rate: 1_000_000).contains("cheaper")))
    #expect(try plan(zones: "us-east-1a", rate: 5_000_000).contains("about 0 USD a month between zones"))
  }

  @Test func `a burstable type has a price and a remark about CPU credits`() throws {
    let text = try plan("instance: {type: t4g.medium}")
    #expect(text.contains("73.58  3 × t4g.medium\n") && text.contains("CPU credits"))
    #expect(!(try plan().contains("CPU credits")))
  }

  @Test(arguments: ["instance: {type: i4i.large}", "data: {volume: {type: io2, iops: 40000}}"])
  func `an unknown price is reported as unknown`(_ more: String) throws {
    let text = try plan(more)
    #expect(text.contains("  cost       unknown, because") && text.contains(" unknown  3 × "))
  }

  @Test func `a region without known prices uses those of us-east-1, with a note`() throws {
    let text = try plan(zones: "eu-south-2a")
    #expect(
      text.contains(
        "252 USD a month (list prices in N. Virginia, July 2026; no prices are known for eu-south-2)\n"
      )
    )
  }

  @Test func `identical nodes are described only once`() throws {
    let text = try plan(count: 100)
    // There are three kinds of node: the first runs the web UI, and the first five form the quorum.
    #expect(text.split(separator: "\n").count { $0.hasPrefix("  heaps") } == 3)
    #expect(text.contains("\nbroker 1  kafka-1.shop.test  us-east-1a  m5.large\n"))
    #expect(text.contains("\nand 86 more, up to broker 100\n"))
    #expect(text.utf8.count < 4_000)
  }
}
