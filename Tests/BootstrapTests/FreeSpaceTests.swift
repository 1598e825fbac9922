import TestSupport
import Testing

/// The reserve, and what happens when the data volume grows or fills up.
@Suite(.waiting, .needsMachine)
struct FreeSpaceTests {
  private let machine: Machine

  init() throws { machine = try Machine() }

  @Test func `a volume that has grown gets a larger file system, and a larger reserve`() throws {
    try machine.attach("mkfs.xfs -qKd size=500m -m uuid=$uuid $disk", mebibytes: 1024)
    let run = try machine.run("kafka-node mount; kafka-node room; findmnt -bno SIZE /data; stat -c %s /data/reserve")
    let numbers = run.output.split(whereSeparator: \.isWhitespace).compactMap { Int($0) }
    #expect(numbers.count == 2 && numbers[0] > 900_000_000 && numbers[1] > 45_000_000, "\(run.output)")
  }

  @Test func `another disk at the mount point gets no reserve file`() throws {
    try machine.attach(Machine.makeOurs, mebibytes: 1024)
    let run = try machine.run(
      "kafka-node mount; echo VOLUME_UUID=other >> /etc/kafka-node/node.env; kafka-node room && ls /data && echo done"
    )
    #expect(run.output == "done\n", "\(run.output)")
  }

  @Test func `the reserve outlasts a full volume, and is recreated once there is free space`() throws {
    try machine.attach(Machine.makeOurs, mebibytes: 1024)
    let run = try machine.run(
      """
      kafka-node mount; kafka-node room
      look() { kafka-node room &> /dev/null; [ -e /data/reserve ] && echo kept || echo given; }
      dd if=/dev/zero of=/data/topic bs=1M 2> /dev/null; look; mv /brokers /away; look; rm /data/reserve; look
      mv /away /brokers; df --output=pcent /data | tail -n 1; look; rm /data/topic; look
      """
    )
    #expect(run.output == "kept\nkept\ngiven\n 95%\ngiven\nkept\n", "\(run.output)")
  }

  @Test func `a full volume stops Kafka, which starts again only with free space`() throws {
    try machine.attach(Machine.makeOurs, mebibytes: 1024)
    let run = try machine.run(
      """
      kafka-node mount; kafka-node room; dd if=/dev/zero of=/data/topic bs=1M 2> /dev/null; : > /calls
      kafka-node room; kafka-node start 2>&1; cat /calls
      rm /data/reserve; kafka-node start; grep -c ' up ' /calls
      """
    )
    #expect(
      run.output == """
        kafka-node: /data is full. Enlarge the volume.
        docker kill zookeeper broker
        systemctl restart kafka-node-boot
        1

        """
    )
  }

  @Test func `space that XFS has only preallocated does not stop Kafka`() throws {
    try machine.attach(Machine.makeOurs, mebibytes: 1024)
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
}
