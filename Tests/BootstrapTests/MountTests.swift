import TestSupport
import Testing

/// How the data volume is mounted, now and at later boots.
@Suite(.waiting, .needsMachine)
struct MountTests {
  private let machine: Machine
  private let line: String

  init() throws {
    machine = try Machine()
    line = "UUID=\(machine.uuid) /data xfs defaults,noatime,nofail 0 2"
  }

  @Test func `the volume is mounted by UUID, and other fstab lines are kept`() throws {
    try machine.attachDataVolume()
    try machine.write("# mine\nUUID=a / ext4 defaults 0 1\n/dev/old\t/data ext4 defaults 0 2\n", to: "/etc/fstab")
    let run = try machine.run(
      "kafka-node mount && kafka-node mount; cat /etc/fstab; findmnt -no OPTIONS /data | grep -o noatime; cat /calls"
    )
    #expect(
      run.output == """
        # mine
        UUID=a / ext4 defaults 0 1
        \(line)
        noatime
        systemctl daemon-reload

        """
    )
  }

  @Test func `an edited line of the volume is replaced, and the other lines stay`() throws {
    try machine.attachDataVolume()
    try machine.write("LABEL=root / ext4 defaults 0 1\n", to: "/etc/fstab")
    let again = "sed -i s/noatime/ro/ /etc/fstab; kafka-node mount 2> /dev/null; cat /etc/fstab"
    let run = try machine.run("kafka-node mount; \(again)")
    #expect(run.output == "LABEL=root / ext4 defaults 0 1\n\(line)\n")
    #expect(try machine.run("cat /etc/fstab.orig").output == "LABEL=root / ext4 defaults 0 1\n")
  }

  @Test func `the bare mount point can't be written to, but the volume can`() throws {
    try machine.attachDataVolume()
    let run = try machine.run(
      "kafka-node mount && touch /data/file && umount /data && ! touch /data/file 2> /dev/null && ls -A /data"
    )
    #expect(run.status == 0 && run.output.isEmpty, "\(run.output)")
  }

  @Test func `files below the mount point stop the step, since containers could have written them`() throws {
    try machine.attachDataVolume()
    let run = try machine.run("mkdir /data; touch /data/file; kafka-node mount; findmnt /data")
    #expect(run.output == "kafka-node: /data contains files on the root disk. Move them elsewhere.\n")
  }

  @Test func `another disk at the mount point stays there and stops the step`() throws {
    try machine.attachDataVolume()
    let run = try machine.run("\(Machine.mount); kafka-node mount; findmnt -no FSTYPE /data")
    #expect(run.output == "kafka-node: another disk is mounted at /data. Unmount it.\ntmpfs\n")
  }

  @Test(
    "a failed mount prints the reason",
    arguments: ["dd if=/dev/zero of=$disk bs=1k seek=1 count=99 conv=notrunc"]
  )
  func damaged(damage: String) throws {
    try machine.attach("\(Machine.makeOurs); \(damage)", isEncrypted: false)
    let run = try machine.run("kafka-node mount")
    #expect(run.status != 0 && run.output.contains("mount: /data: "), "\(run.output)")
  }

  @Test(arguments: ["mount", "status"]) func `a failed file system is reported as such`(command: String) throws {
    try machine.attachDataVolume()
    // xfs_io needs the device mapper, which unpack-tools leaves out. So call XFS_IOC_GOINGDOWN with NOLOGFLUSH (xfs_fs.h).
    let shutDown = "import fcntl, os, struct; fcntl.ioctl(os.open('/data', 0), 0x8004587D, struct.pack('I', 2))"
    let run = try machine.run("kafka-node mount; python3 -c \"\(shutDown)\"; kafka-node \(command)")
    #expect(run.status == 1 && run.output.contains("the file system at /data has failed."), "\(run.output)")
    #expect(!run.output.contains("not mounted yet"))
  }

  @Test func `a power cut leaves the old fstab or the new one`() throws {
    try machine.attachDataVolume()
    try machine.write("UUID=a / ext4 defaults 0 1\n", to: "/etc/fstab")
    try machine.replace("mv", by: "kill -9 $PPID")
    let cut = try machine.run("kafka-node mount; cat /etc/fstab")
    #expect(cut.output.hasSuffix("UUID=a / ext4 defaults 0 1\n"))
    #expect(!cut.output.contains("/data"))
    let next = try machine.run("rm /commands/mv; kafka-node mount; cat /etc/fstab")
    #expect(next.output == "UUID=a / ext4 defaults 0 1\n\(line)\n")
  }
}
