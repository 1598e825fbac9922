import Foundation
import TestSupport
import Testing

@testable import BootstrapTests

/// Which disk becomes the data volume, and which is never written to.
@Suite(.waiting, .needsMachine)
struct DiskTests {
  /// Runs the step `disk`, and expects it to stop with these words and without a write to the disk.
  private func expectRefusal(_ machine: Machine, _ words: String, of disk: Machine.Disk?) throws {
    let before = disk?.lastWrite
    let run = try machine.run("kafka-node disk")
    #expect(run.status == 1 && run.output.contains(words), "\(run.output)")
    #expect(disk?.lastWrite == before)
  }

  @Test("an unused disk with the data volume's device name is formatted", arguments: ["sdf", "/dev/sdf", "sdf  "])
  func blank(name: String) throws {
    let machine = try Machine()
    let other = try machine.attach(as: "sdg")
    let disk = try machine.attach(as: name)
    let before = other.lastWrite
    let run = try machine.run("kafka-node disk && kafka-node disk; blkid -po export \(disk.device); cat /calls")
    #expect(run.output.contains("LABEL=kafka-data\nUUID=\(machine.uuid)\n"), "\(run.output)")
    #expect(run.output.contains("udevadm trigger --settle"), "fstab's UUID is looked up by udev's link")
    #expect(other.lastWrite == before)
  }

  @Test("the broker's own volume is not changed, under any device name", arguments: ["sdf", "sdg"])
  func ours(name: String) throws {
    let machine = try Machine()
    let disk = try machine.attach(Machine.makeOurs, as: name)
    try machine.attach(as: "sdf")
    let before = disk.lastWrite
    #expect(try machine.run("kafka-node disk").status == 0)
    #expect(disk.lastWrite == before)
  }

  @Test(
    "an unused volume is formatted, whatever its unwritten blocks hold",
    arguments: [
      ("zeros", "blkdiscard -z $disk"),
      ("zeros and noise", "for mib in 0 3 64 319; do dd if=/dev/zero of=$disk bs=512K seek=$((2 * mib)) count=1; done"),
      ("noise like a JMicron RAID member", "printf JM | dd of=$disk bs=1 seek=\(size - 512)"),
      (
        "noise like an Atari partition table",
        #"printf '\0\1\2\3\1aB7\0\0\1\2\0\0\3\4' | dd of=$disk bs=1 seek=450; printf '\0\0\5\6\0\0\7\1' | dd of=$disk bs=1 seek=502"#
      ),
    ]
  )
  func unused(content: (name: String, make: String)) throws {
    let machine = try Machine()
    let disk = try machine.attach(content.make)
    let signatures = shell("wipefs -n \(disk.device)").output
    // Debian 12's libblkid takes two bytes for a JMicron signature, and Debian 13's does not.
    if !content.name.contains("JMicron") {
      #expect(signatures.isEmpty != content.name.contains("like"), "\(signatures)")
    }
    let run = try machine.run("kafka-node disk && kafka-node mount; findmnt -no UUID /data")
    #expect(run.output.hasSuffix("\n\(machine.uuid)\n"), "\(run.output)")
  }

  private static let size = 320 << 20

  /// Sets `sb_inprogress`, which mkfs.xfs clears last.
  ///
  /// It stays set in the backup superblocks. As after mkfs.xfs, the checksum is valid, which newer versions of blkid check.
  private static let markUnfinished = "xfs_db -x -c 'sb 0' -c 'write -d inprogress 1' $disk"

  /// A machine whose mkfs.xfs was interrupted just before it finished.
  private func interrupted() throws -> (Machine, Machine.Disk) {
    let machine = try Machine()
    let disk = try machine.attach()
    try machine.replace("mkfs.xfs", by: "PATH=${PATH#*:} mkfs.xfs \"$@\"; disk=${!#}; \(Self.markUnfinished); exit 1")
    #expect(try machine.run("kafka-node disk; status=$?; rm /commands/mkfs.xfs; exit $status").status == 1)
    return (machine, disk)
  }

  @Test func `an interrupted mkfs is repeated`() throws {
    let run = try interrupted().0.run("kafka-node disk && kafka-node mount")
    #expect(run.status == 0, "\(run.output)")
  }

  @Test(
    "an interrupted mkfs is not repeated on a volume with another serial, or none",
    arguments: ["vol2", "vol11", ""]
  )
  func otherSerial(serial: String) throws {
    let (machine, disk) = try interrupted()
    try machine.write("\(disk.device) \(serial)\n", to: "/disks")
    let before = disk.lastWrite
    let run = try machine.run("kafka-node disk; kafka-node mount")
    #expect(run.status != 0 && disk.lastWrite == before, "\(run.output)")
  }

  @Test func `Docker's check before its start never formats, and refuses two copies of the volume`() throws {
    let machine = try Machine()
    let unused = try machine.attach()
    let before = unused.lastWrite
    try machine.replace("pgrep", by: "exit 1")
    let check = "sed -n 's/^ExecStartPre=//p' /etc/systemd/system/docker.service.d/* | sh"
    #expect(try machine.run(check).status == 0, "Docker starts while its package is installed")
    #expect(unused.lastWrite == before)
    try machine.attach(Machine.makeOurs, as: "sdg")
    try machine.attach(Machine.makeOurs, as: "sdh")
    #expect(try machine.run(check).status == 1)
  }

  @Test func `a step that an operator runs waits for the boot's lock`() throws {
    let machine = try Machine()
    let disk = try machine.attach()
    let before = disk.lastWrite
    let run = try machine.run("mkdir /run/kafka-node; flock -o /run/kafka-node/disk.lock timeout 3 kafka-node disk")
    #expect(run.status == 124 && disk.lastWrite == before, "\(run.output)")
  }

  @Test func `with format never, only the format command formats, and only an unused volume`() throws {
    let profile = Machine.plain.replacing("owner: 12345", with: "format: never")
    let machine = try Machine(profile: profile)
    let disk = try machine.attach()
    try expectRefusal(
      machine,
      "is unused, but data.format is set to never. To format it, run: sudo kafka-node format",
      of: disk
    )
    let run = try machine.run("kafka-node format && kafka-node disk && kafka-node mount")
    #expect(run.status == 0, "\(run.output)")
    let other = try Machine(profile: profile)
    let used = try other.attach("mkswap $disk")
    let before = used.lastWrite
    #expect(try other.run("kafka-node format").status == 1 && used.lastWrite == before)
  }

  @Test(arguments: [false, true])
  func `a file system that was restored from a backup superblock is not formatted`(
    _ wasMounted: Bool
  ) throws {
    let machine = try Machine()
    let disk = try machine.attach(Machine.makeOurs, as: "sdf")
    if wasMounted { #expect(try machine.run("kafka-node disk && kafka-node mount && umount /data").status == 0) }
    #expect(try machine.run("disk=\(disk.device); \(Self.markUnfinished)").status == 0)
    let before = disk.lastWrite
    let run = try machine.run("kafka-node disk; kafka-node mount")
    #expect(run.status != 0 && disk.lastWrite == before, "\(run.output)")
  }

  @Test(
    "a disk that holds data is rejected and not changed",
    arguments: [
      ("another broker's volume", "mkfs.xfs -qKL kafka-data -m uuid=11111111-2222-3333-4444-555555555555 $disk"),
      ("ext4", "mkfs.ext4 -qE nodiscard $disk"),
      ("swap", "mkswap $disk"),
      ("GPT with a partition", "echo 'start=2048, size=9999' | sfdisk -X gpt $disk"),
      ("empty GPT", "echo label: gpt | sfdisk $disk"),
      ("empty MBR", "echo label: dos | sfdisk $disk"),
      ("GPT without its first copy", "echo label: gpt | sfdisk $disk; dd if=/dev/zero of=$disk bs=1M count=1"),
      ("a byte at the end of the first MiB", "echo -n x | dd of=$disk conv=sync seek=2047"),
      ("bytes at the end, as of software RAID", "echo md | dd of=$disk conv=sync seek=\(size / 512 - 16)"),
      ("only a backup superblock of Btrfs", "echo _BHRfS_M | dd of=$disk conv=sync seek=\(64 << 11)"),
      ("ext4 with a zeroed start", "mkfs.ext4 -qE nodiscard -b 4096 $disk; dd if=/dev/zero of=$disk bs=1M count=100"),
      ("xfs with a zeroed start", "mkfs.xfs -qK $disk; dd if=/dev/zero of=$disk bs=1M count=200"),
      ("xfs with a shredded start", "mkfs.xfs -qK $disk; dd if=/dev/urandom of=$disk bs=1M count=9"),
      ("text far from the start", "seq 999999 | dd of=$disk bs=1M seek=201"),
      ("the start of another xfs", "printf XFSB | dd of=$disk conv=sync"),
    ]
  )
  func refuses(content: (name: String, make: String)) throws {
    let machine = try Machine()
    let disk = try machine.attach(content.make)
    try expectRefusal(
      machine,
      "holds other data. Attach this broker's volume as /dev/sdf.",
      of: disk
    )
  }

  @Test func `a missing volume is reported, and a disk with another device name is not used`() throws {
    let machine = try Machine()
    let other = try machine.attach(as: "sdg")
    try expectRefusal(
      machine,
      "kafka-node: no volume is attached as /dev/sdf. Found: sdg",
      of: other
    )
  }

  @Test func `the boot stops if a restored snapshot is attached beside the volume`() throws {
    let machine = try Machine()
    let disks = try [machine.attach(Machine.makeOurs), machine.attach(Machine.makeOurs, as: "sdg")]
    let run = try machine.run("kafka-node disk")
    #expect(run.status == 1)
    #expect(
      run.output.hasPrefix("kafka-node: several disks have this broker's UUID. Detach the copy and reboot: /dev/loop")
    )
    for disk in disks { #expect(run.output.contains(disk.device)) }
  }

  @Test(
    "nothing is formatted while a disk that may be the data volume is unreadable",
    arguments: ["0", "160M"]
  )
  func unreadable(from place: String) throws {
    let machine = try Machine()
    let broken = try machine.attach(Machine.makeOurs, as: "sdg")
    let blank = try machine.attach()
    machine.breakDisk(broken, from: place)
    try expectRefusal(
      machine,
      "\(broken.device) is unreadable. Repair or detach it.",
      of: blank
    )
  }

  @Test func `if the disks can't be listed, none is formatted`() throws {
    let machine = try Machine()
    let blank = try machine.attach()
    try machine.replace("lsblk", by: "exit 1")
    let before = blank.lastWrite
    #expect(try machine.run("kafka-node disk").status == 1)
    #expect(blank.lastWrite == before)
  }

  @Test("a disk whose samples can't be read or examined is not formatted", arguments: ["dd", "sed", "blockdev"])
  func unreadable(command: String) throws {
    let machine = try Machine()
    let disk = try machine.attach()
    try machine.replace(command, by: "[[ $0 = *sed && $1 != -En ]] && exec /usr/bin/sed \"$@\"; exit 1")
    try expectRefusal(machine, "/mapping/nvme0n1 is unreadable.", of: disk)
  }

  @Test func `on Xen instances the volume is found as xvdf`() throws {
    let machine = try Machine(
      ["DEVICE": "/mapping/sdf"],
      profile: Machine.plain.replacing("m5.large", with: "m4.large, memory: 8g")
    )
    let disk = try machine.attach()
    let run = try machine.run(
      "ln -s \(disk.device) /mapping/xvdf; kafka-node disk > /dev/null; blkid -po value -s UUID \(disk.device)"
    )
    #expect(run.output == "\(machine.uuid)\n")
  }

  /// Attaches a data volume from before the profile had a cluster id, on which Kafka wrote this one.
  @discardableResult
  private func attachEarlier(to machine: Machine, of id: String) throws -> Machine.Disk {
    let uuid = "11111111-2222-3333-4444-\(UUID().uuidString.suffix(12).lowercased())"
    try machine.set(["EARLIER_UUID": uuid])
    return try machine.attach(
      """
      mkfs.xfs -qKm uuid=\(uuid) $disk; m=$(mktemp -d); mount $disk $m; mkdir $m/kafka-data
      echo cluster.id=\(id) > $m/kafka-data/meta.properties; umount $m; rmdir $m
      """
    )
  }

  @Test func `a volume from before the profile had a cluster id is adopted if meta.properties matches`() throws {
    let id = "4L6g3nShT-eMCtK--X86sw"
    for (written, isTaken) in [(id, true), ("another", false), ("of-zookeeper$'\\n'version=0", true)] {
      let machine = try Machine(profile: Machine.plain + "\ncluster_id: \(id)\n")
      let disk = try attachEarlier(to: machine, of: written)
      let before = disk.lastWrite
      let run = try machine.run("kafka-node earlier-volume; kafka-node earlier-volume; kafka-node disk; echo status $?")
      #expect(run.output.hasSuffix("status \(isTaken ? 0 : 1)\n"), "\(run.output)")
      #expect(disk.lastWrite == before)
    }
  }

  @Test func `a killed earlier-volume step leaves nothing mounted`() throws {
    let id = "4L6g3nShT-eMCtK--X86sw"
    let machine = try Machine(profile: Machine.plain + "\ncluster_id: \(id)\n")
    let disk = try attachEarlier(to: machine, of: id)
    try machine.replace("mount", by: "/usr/bin/mount \"$@\" && touch /mounted && kill -9 0")
    let run = try machine.run(
      "setsid -w kafka-node earlier-volume; ls /mounted; findmnt \(disk.device); echo status $?"
    )
    #expect(run.output.hasSuffix("/mounted\nstatus 1\n") && !run.output.contains("ls:"), "\(run.output)")
  }

  @Test func `an older volume is not adopted if the current one is attached`() throws {
    let id = "4L6g3nShT-eMCtK--X86sw"
    let machine = try Machine(profile: Machine.plain + "\ncluster_id: \(id)\n")
    try attachEarlier(to: machine, of: id)
    try machine.attach(Machine.makeOurs, as: "sdg")
    let run = try machine.run("kafka-node earlier-volume > /dev/null; . /etc/kafka-node/node.env; echo $VOLUME_UUID")
    #expect(run.output == "\(machine.uuid)\n")
  }
}
