import TestSupport
import Testing

@testable import BootstrapTests

/// The reserve, and what happens when the data volume grows, fills up or stalls.
@Suite(.waiting, .needsMachine)
struct FreeSpaceTests {
  private let machine: Machine
  /// Defines `delete FILE`, which frees the space at once: after `rm` alone, XFS does so in the background (xfs_inodegc_queue).
  private let delete = "delete() { truncate -cs 0 $1; rm -f $1; }"

  init() throws { machine = try Machine() }

  @Test func `a volume that has grown gets a larger file system, and a larger reserve`() throws {
    try machine.attach("mkfs.xfs -qKd size=500m -m uuid=$uuid $disk", mebibytes: 1024)
    let run = try machine.run(
      "kafka-node mount; kafka-node room > /dev/null; findmnt -bno SIZE /data; stat -c %s /data/reserve"
    )
    let numbers = run.output.split(whereSeparator: \.isWhitespace).compactMap { Int($0) }
    #expect(numbers.count == 2 && numbers[0] > 900_000_000 && numbers[1] > 45_000_000, "\(run.output)")
  }

  @Test func `another disk at the mount point gets no reserve file`() throws {
    try machine.attachDataVolume(mebibytes: 1024)
    let run = try machine.run(
      "kafka-node mount; echo VOLUME_UUID=other >> /etc/kafka-node/node.env; kafka-node room && ls /data && echo done"
    )
    #expect(run.output == "done\n", "\(run.output)")
  }

  @Test func `the reserve outlasts a full volume, and is recreated once there is free space`() throws {
    try machine.attachDataVolume(mebibytes: 1024)
    let run = try machine.run(
      """
      kafka-node mount; kafka-node room > /dev/null
      \(delete)
      look() { kafka-node room &> /dev/null; [ -e /data/reserve ] && echo kept || echo given; }
      dd if=/dev/zero of=/data/topic bs=1M 2> /dev/null; look; mv /brokers /away; look; delete /data/reserve; look
      mv /away /brokers; df --output=pcent /data | tail -n 1; look; delete /data/topic; look
      """
    )
    #expect(run.output == "kept\nkept\ngiven\n 95%\ngiven\nkept\n", "\(run.output)")
  }

  /// Runs a script in which `leave PERMILLE` fills the volume, and prints the calls to Docker that the guard then makes.
  private func fill(_ script: String) throws -> String {
    try machine.attachDataVolume(mebibytes: 1024)
    return try machine.run(
      """
      kafka-node mount; kafka-node directories; kafka-node room > /dev/null
      \(delete)
      leave() {
        delete /data/topic; fallocate -l $(($(stat -fc "%a*%S - %b*%S*$1/1000" /data))) /data/topic
        : > /calls; kafka-node room > /dev/null 2>> /log; echo $1: $(grep -E '^docker (kill|restart)' /calls)
      }
      \(script)
      """
    ).output
  }

  @Test func `the broker stops before the voter, and both start again at a lower level`() throws {
    let output = try fill("leave 25; leave 15; leave 15; leave 5; leave 35; leave 45; leave 45; cut -d . -f 1 /log")
    #expect(
      output == """
        25:
        15: docker kill -s TERM broker
        15:
        5: docker kill -s KILL zookeeper
        35:
        45: docker restart zookeeper docker restart broker
        45:
        kafka-node: stopping broker: /data is full
        kafka-node: stopping zookeeper: /data is full
        kafka-node: starting zookeeper: /data works again
        kafka-node: starting broker: /data works again

        """
    )
  }

  @Test func `a broker that fails to start again does not get its voter restarted at each check`() throws {
    let failing = "sed -i '2i [ \"$*\" != \"restart broker\" ] || exit 1' /commands/docker"
    let output = try fill("leave 5 > /dev/null; \(failing); leave 45; leave 45")
    #expect(output == "45: docker restart zookeeper\n45:\n")
  }

  @Test(arguments: [
    "echo broker > /stopped; leave 15", "leave 15; kafka-node stop",
    // A check runs while the broker is still shutting down.
    "leave 15; rm /stopped; sed -i '2i case $* in *stop) kafka-node room 2> /log; esac' /commands/docker; kafka-node stop_containers",
  ])
  func `the guard does not start a broker that an operator has stopped`(stop: String) throws {
    #expect(try fill("{ \(stop); } > /dev/null; leave 100") == "100:\n")
  }

  @Test(arguments: ["start", "check_volume"])
  func `neither Kafka nor Docker starts on a full volume, until the reserve is deleted`(command: String) throws {
    let start = "kafka-node \(command) > /dev/null; echo $?"
    let output = try fill(
      "leave 25; \(start); { leave 15; leave 35; } > /dev/null; \(start); delete /data/reserve; \(start)"
    )
    #expect(
      output == """
        25:
        0
        kafka-node: /data is full. Enlarge the volume, or stop the producers and delete /data/reserve.
        1
        0

        """
    )
  }

  /// Runs the guard while the volume is frozen for `seconds`.
  ///
  /// Its minute lasts two seconds here.
  @Test(arguments: [
    (0.5, "during:\nafter:\n"),
    (4, "during: kill -s KILL broker kill -s KILL zookeeper stalled\nafter: restart broker restart zookeeper\n"),
  ])
  func `a stalled volume stops Kafka until it returns, and a short pause does not`(seconds: Double, calls: String)
    throws
  {
    try machine.attach(Machine.makeOurs, mebibytes: 1024)
    let run = try machine.run(
      """
      kafka-node mount; sed -i 's/read -rt 60/read -rt 2/' \(supportPath)
      report() { echo $1: $(sed -En 's/^docker (kill|restart)/\\1/p' /calls | sort) $(ls /run/kafka-node | grep stalled); : > /calls; }
      fsfreeze --freeze /data; kafka-node room &> /dev/null &
      /usr/bin/sleep \(seconds); report during; fsfreeze --unfreeze /data
      wait; kafka-node room &> /dev/null; report after
      """
    )
    #expect(run.output == calls)
  }

  @Test(arguments: [
    ("leave 30", "30: docker restart zookeeper docker restart broker\n"), ("leave 15; leave 30", "30:\n"),
  ])
  func `after a stall, Kafka starts on a volume at 97% unless it was full before`(before: String, calls: String) throws
  {
    let output = try fill(
      """
      { \(before); } > /dev/null; sed -i 's/read -rt 60/read -rt 2/' \(supportPath)
      fsfreeze --freeze /data; kafka-node room &> /dev/null &
      for _ in {1..300}; do [ -e /run/kafka-node/stalled ] || /usr/bin/sleep 0.1; done; fsfreeze --unfreeze /data; wait
      sed -i 's/read -rt 2/read -rt 60/' \(supportPath); leave 30
      """
    )
    #expect(output == calls)
  }

  @Test func `a file system that an IO error has shut down counts as neither full nor usable`() throws {
    let output = try fill(
      """
      leave 15; delete /data/topic; xfs_io -xc shutdown /data
      : > /calls; kafka-node room &> /dev/null; grep -cE '^docker (kill|restart)' /calls
      """
    )
    #expect(output == "15: docker kill -s TERM broker\n0\n")
  }

  @Test func `space that XFS has only preallocated does not stop Kafka`() throws {
    try machine.attachDataVolume(mebibytes: 1024)
    let run = try machine.run(
      """
      kafka-node mount; : > /calls
      python3 -c 'import os; segment = open("/data/segment", "wb", 0); [segment.write(bytes(1 << 20)) for _ in range(130)]; \
      os.system("fallocate -l $(($(stat -fc %a*%S /data) - 4000000)) /data/rest; df /data | grep -o 100%; kafka-node room > /dev/null")'
      cat /calls
      """
    )
    #expect(run.output == "100%\n")
  }

  @Test(arguments: [#"[ "$1" = -d ] || /usr/bin/sleep 8"#, "kill -KILL $PPID"])
  func `neither another file system's backlog nor a check that dies counts as a stall`(sync: String) throws {
    try machine.attach(Machine.makeOurs, mebibytes: 1024)
    try machine.replace("sync", by: "[ -e /checking ] || exit 0; \(sync)")
    let run = try machine.run(
      """
      kafka-node mount; sed -i 's/read -rt 60/read -rt 6/' \(supportPath); touch /checking; : > /calls
      kafka-node room &> /dev/null; grep -c '^docker kill' /calls
      """
    )
    #expect(run.output == "0\n")
  }
}
