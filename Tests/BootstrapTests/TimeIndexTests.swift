import TestSupport
import Testing

/// The repair of time indexes before Kafka starts, and the flush after it stops.
@Suite(.waiting, .needsMachine)
struct TimeIndexTests {
  /// Creates segments that are named after the end of their time index.
  ///
  /// An entry is a timestamp of 8 bytes and an offset of 4 (TimeIndex in Kafka).
  private static let segments = #"""
    kafka-node directories; touch /data/kafka-data/recovery-point-offset-checkpoint
    mkdir /data/kafka-data/orders-0; cd /data/kafka-data/orders-0
    good='\x00\x00\x01\xa2\x8b\x10\x20\x30\x00\x00\x00\x07'
    segment() { echo records > $1.log; echo offsets > $1.index; printf "$2" > $1.timeindex; }
    segment intact "$good$good"
    segment empty ''
    segment seconds '\x00\x00\x00\x00\x65\x53\xf1\x00\x00\x00\x00\x07'
    segment zero "$good"; truncate -s 24 zero.timeindex
    segment half "$good\x00\x00\x01\xa2"; truncate -s 24 half.timeindex
    segment untrimmed "$good"; truncate -s 10485756 untrimmed.timeindex
    indexed() { for log in *.log; do ls ${log%log}{index,timeindex} 2> /dev/null | wc -l | xargs echo ${log%.log}; done | xargs; }
    """#
  private static let repaired = "empty 2 half 0 intact 2 seconds 2 untrimmed 0 zero 0\n"

  /// Starts a process that has the directory as a broker's container does.
  private static let startBroker = """
    mkdir -p /var/lib/kafka/data; mkfifo /ready
    unshare -m --propagation unchanged sh -c 'mount --bind /data/kafka-data /var/lib/kafka/data; echo > /ready; exec tail -f /dev/null' &
    read -r < /ready
    """

  private func run(_ script: String, replacing commands: [String: String] = [:]) throws -> String {
    let machine = try Machine()
    try machine.attachDataVolume()
    for (name, text) in commands { try machine.replace(name, by: text) }
    return try machine.run("kafka-node mount > /dev/null\n\(Self.segments)\n\(script)").output
  }

  @Test(arguments: ["check_volume", "start"])
  func `the indexes of a segment that has lost its last timestamp are deleted, and nothing else`(command: String) throws
  {
    #expect(try run("kafka-node \(command) &> /dev/null; indexed") == Self.repaired)
  }

  @Test(arguments: ["check_volume", "start"]) func `the files of a running broker are not touched`(command: String)
    throws
  {
    let output = try run("\(Self.startBroker)\nkafka-node \(command) &> /dev/null; echo $?; ls | wc -l")
    #expect(output == "0\n18\n")
  }

  @Test func `a broker that starts during the scan keeps its files`() throws {
    let find = "{ \(Self.startBroker); } > /dev/null; exec /usr/bin/find \"$@\""
    #expect(try run("kafka-node check_volume &> /dev/null; ls | wc -l", replacing: ["find": find]) == "18\n")
  }

  @Test func `an interrupted repair is finished by the next`() throws {
    let rm = "[[ $* = *.timeindex* && ! -e /once ]] && { touch /once; exit 1; }; exec /bin/rm \"$@\""
    let script = "for _ in 1 2; do kafka-node check_volume &> /dev/null; echo $?; done; indexed"
    #expect(try run(script, replacing: ["rm": rm]) == "123\n0\n" + Self.repaired)
  }

  @Test func `Kafka does not start if an index can't be read`() throws {
    let output = try run("kafka-node start 2>&1 | tail -n 1; grep -c ' up ' /calls", replacing: ["od": "exit 1"])
    #expect(output.contains(/^kafka-node: could not read the time indexes in .data.kafka-data.*\n0\n$/), "\(output)")
  }

  @Test(arguments: [0, 1]) func `the volume is flushed after Kafka has stopped, even if that failed`(status: Int) throws
  {
    let output = try run(
      "kafka-node stop &> /dev/null; echo $?; tail -n 2 /calls",
      replacing: ["sync": "echo sync \"$@\" >> /calls", "docker": "echo docker ${@: -1} >> /calls; exit \(status)"]
    )
    #expect(output == "\(status)\ndocker stop\nsync -f /data\n")
  }
}
