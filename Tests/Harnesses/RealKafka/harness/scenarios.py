"""Boot scenarios with one broker. Chained scenarios share their machine, which saves a boot."""
import time

from . import checks, container_images, internet, volume
from .checks import expect, expect_match
from .kafka import Client
from .lab import Lab
from .machine import PATIENCE, Machine
from .profile import replaced, settings
from .runner import Skipped, scenario


# The life cycle of a single broker

@scenario("dev", "the committed file formats a blank volume, and the broker starts and accepts records", samples=(4,))
def first_boot(lab):
    checks.need_client()
    # One CPU avoids a kernel crash that occurs under emulation when one CPU patches code that another CPU runs.
    machine = lab.machine(cpus=1)
    machine.attach(lab.volume())
    machine.power_on()
    machine.wait_for_boot()
    checks.is_up(lab, machine)
    machine.records = checks.write_records(lab, machine)
    checks.records_are_there(lab, machine, machine.records)
    # `verify` cannot query a secured cluster without client credentials.
    if not machine.node.settings:
        expect(checks.verify(lab, wait="10m"), [], "failed verify checks")
    return machine


@scenario("reboot", "with the mirror, registry and git server down, the broker starts again with its data intact", after="dev")
def reboot(lab, machine):
    before = checks.facts(machine)
    lab.internet.down = {internet.GIT, internet.SYSTEMS_MANAGER, *internet.REGISTRIES, *lab.mirrors}
    machine.reboot()
    machine.wait_for_boot()
    lab.internet.down = set()
    checks.is_up(lab, machine)
    expect(checks.facts(machine), before, "the volume's files after the reboot")
    expect_match(machine.out("journalctl -b -1 -u kafka-room"), r"kafka-node\[\d+\]: broker$", "the journal of the shutdown")
    checks.records_are_there(lab, machine, machine.records)
    return machine


@scenario("shutdown", "a shutdown during a step stops the broker cleanly, and the next boot completes the steps", after="reboot")
def shutdown(lab, machine):
    lab.internet.down, seen = {internet.GIT}, len(machine.console())
    machine.out("chattr -R -i /opt/kafka-node; rm -r /opt/kafka-node; systemctl restart kafka-node-boot")
    machine.wait_for_console("kafka-node: checkout", since=seen)
    stops = "docker logs broker 2>&1 | grep -c 'KafkaServer id=1. shut down completed'"
    before = int(machine.out(stops))
    machine.shut_down()
    lab.internet.down = set()
    machine.power_on()
    machine.wait_for_boot()
    expect(int(machine.out(stops)), before + 1, "clean shutdowns in the broker's log")
    checks.is_up(lab, machine)
    checks.records_are_there(lab, machine, machine.records)
    return machine


@scenario("missing-volume", "without its volume the node waits and writes no data to the root disk; it continues when the enlarged volume is attached",
          after="shutdown")
def missing_volume(lab, machine):
    machine.shut_down()
    data = machine.detach()
    machine.power_on()
    checks.waits(machine, "no volume is attached as /dev/sdf")
    expect(machine.out("ls -A /data; touch /data/written 2> /dev/null && echo written"), "", "the mount point on the root disk")
    data.grow(2 * volume.SIZE)
    machine.attach(data)
    machine.wait_for_boot()
    checks.is_up(lab, machine)
    machine.wait_until(lambda: int(machine.out("findmnt -nbro SIZE /data")) > 1.8 * volume.SIZE, "/data to fill the volume")
    checks.records_are_there(lab, machine, machine.records)
    return machine


# Wrong volumes and late attachments

@scenario("other-volume", "a blank volume with a different device name is left untouched, and the node reports what it is waiting for")
def other_volume(lab):
    machine, other = lab.machine(cpus=1), lab.volume(name="/dev/sdg")
    before = other.fingerprint()
    machine.attach(other, "spare1")
    machine.power_on()
    checks.waits(machine, "no volume is attached as /dev/sdf. Found: .*(sd|xvd)g")
    expect(other.fingerprint(), before, "the other volume's bytes")
    return machine


@scenario("foreign-volume", "volumes with ext4, a partition table, another broker's data or unknown data are rejected and left unchanged",
          after="other-volume")
def foreign_volume(lab, machine):
    for state in (volume.ext4, volume.partition_table, volume.other_broker, volume.no_signature):
        data = lab.volume(state)
        before, seen = data.fingerprint(), len(machine.console())
        machine.attach(data)
        checks.waits(machine, r"/dev/(nvme\dn1|xvdf) holds other data", seen)
        machine.out("sync")
        expect(data.fingerprint(), before, f"the bytes of {state.__name__}")
        lab.note(f"rejected: {state.__name__}")
        machine.detach()
    return machine


@scenario("late-volume", "a volume attached to a waiting node is used, and the broker starts even though the git server is down", after="foreign-volume")
def late_volume(lab, machine):
    checks.need_client()
    lab.internet.down = {internet.GIT}
    machine.attach(lab.volume(name="/dev/sdf"))
    machine.wait_for_console("kafka-node: checkout")
    machine.records = checks.write_records(lab, machine)
    steps = checks.status_when_up(machine)["steps"]
    expect([step for step, one in steps.items() if one["state"] != "done"], ["checkout"], "the unfinished steps")
    started = "docker inspect -f '{{.State.StartedAt}}' broker"
    before = machine.out(started)
    machine.out("systemctl restart kafka-node-boot")
    lab.internet.down = set()
    machine.wait_for_boot()
    expect(machine.out(started), before, "the broker's start time after a restart of the unit that retries steps")
    checks.is_up(lab, machine)
    return machine


@scenario("replaced-instance", "a new instance reuses the volume without formatting it, and keeps the broker id and records", after="late-volume")
def replaced_instance(lab, machine):
    before = checks.facts(machine)
    machine.kill()
    machine.new_instance()
    machine.data_first = True
    machine.power_on()
    machine.wait_for_boot()
    checks.is_up(lab, machine)
    expect(checks.facts(machine), before, "the volume's files after the replacement")
    checks.records_are_there(lab, machine, machine.records)
    return machine


@scenario("nvme", "the NVMe controller's device name selects the volume, and udev's link mounts it at the next boot", needs_kernel=True)
def nvme(lab):
    machine, other = lab.machine(cpus=1, data_first=True), lab.volume(name="/dev/sdg")
    before = other.fingerprint()
    machine.attach(other)
    machine.attach(data := lab.volume(name="/dev/sdf"), "spare1")
    # Kafka adds nothing here, and would take most of the time.
    lab.internet.down = set(internet.REGISTRIES)
    machine.power_on()
    machine.wait_for_console("kafka-node: start")
    machine.wait_for_shell()
    machine.out("systemctl disable kafka-node")
    machine.reboot()
    machine.wait_for_shell()
    machine.wait_until(lambda: machine.out("systemctl is-active data.mount") == "active", "the mount from fstab")
    expect(machine.out("lsblk -dno SERIAL $(findmnt -no SOURCE /data)"), data.serial, "the volume at /data")
    expect(other.fingerprint(), before, "the other volume's bytes")


scenario("kraft-dev", "KRaft: an unused volume is formatted, and the broker starts and accepts records", profile="kraft-dev")(first_boot)
scenario("kraft-reboot", "KRaft: a reboot without a network keeps volume and records", after="kraft-dev")(reboot)
scenario("kraft-replaced", "KRaft: a new instance on the old volume has the same records", after="kraft-reboot")(replaced_instance)


# Other operating systems, other user-data encodings, and nodes from earlier releases

@scenario("debian-13", "Debian 13 with its own Compose; KRaft", image="trixie", profile="kraft-dev")
def debian_13(lab):
    machine = lab.machine()
    machine.attach(lab.volume())
    machine.power_on()
    machine.wait_for_boot()
    checks.is_up(lab, machine)
    return machine


@scenario("bare-image", "a node boots without Docker, git or xfsprogs preinstalled, despite a one-minute mirror outage and CRLF user-data with an extra newline",
          image="bookworm-bare", options=settings("user_data_form=text", "services=[zookeeper, broker]"))
def bare_image(lab):
    expect(lab.profile.nodes[0].pasted[:13], b"#cloud-config", "the start of the user-data")
    pasted = lab.profile.nodes[0].user_data.replace(b"\n", b"\r\n") + b"\r\n"
    machine = lab.machine(user_data=pasted)
    machine.attach(lab.volume())
    lab.internet.down = set(lab.mirrors)
    machine.power_on()
    machine.wait_for_console("kafka-node: packages")
    time.sleep(60)
    lab.internet.down = set()
    machine.wait_for_boot()
    checks.is_up(lab, machine)
    return machine


@scenario("yum", "without apt, yum installs Docker at the second attempt; Docker first starts after the mount, with a current Compose; "
          "the retry loop survives being killed", image="bookworm-yum")
def yum(lab: Lab) -> Machine:
    checks.need_client()
    compose = container_images.current_compose()
    if not compose or not lab.internet.images:
        raise Skipped("needs micromamba, which installs Compose, and Kafka's jars: make kafka-runtime")
    images = [container_images.compose_image(), container_images.compose_image(compose)]
    lab.internet.images |= images[1]
    usual, current = (image[container_images.COMPOSE].digest.encode() for image in images)
    machine = lab.machine(user_data=replaced(lab.profile.nodes[0].user_data, usual, current), cpus=1)
    machine.attach(lab.volume())
    machine.power_on()
    machine.wait_for_console("step packages failed: Error: Could not run transaction")
    machine.wait_for_shell()
    machine.out("systemctl kill --kill-whom=main -s KILL kafka-node-boot")
    checks.wait_until(lambda: machine.out("systemctl show -P NRestarts kafka-node-boot") == "1", PATIENCE, "a restart of the retry loop")
    machine.wait_for_boot()
    checks.is_up(lab, machine)
    expect(machine.out("docker compose version --short"), container_images.CURRENT_COMPOSE, "Compose's version")
    expect_match(machine.out("ps -ww -o args= -C dockerd"), "--default-ulimit", "Docker's arguments")
    mounted, started = (int(machine.out(f"systemctl show -P InactiveExitTimestampMonotonic {unit}")) for unit in ("data.mount", "containerd"))
    expect(0 < mounted < started, True, "whether the mount preceded Docker's start")
    expect(machine.out("systemctl is-enabled docker"), "enabled", "docker.service, which must start at the next boot")
    checks.records_are_there(lab, machine, checks.write_records(lab, machine))
    return machine


@scenario("upgraded", "replacing a node from an earlier release keeps its file system, meta.properties, passwords and records", image="trixie")
def upgraded(lab):
    checks.need_client()
    machine = lab.machine(user_data=lab.profile.released_user_data(lab.folder / "released"))
    # That release formats only a volume that reads as zeros.
    machine.attach(lab.volume(volume.zeros))
    machine.power_on()
    machine.wait_for_console("kafka-node: verify: done")
    machine.wait_for_shell()
    machine.records = checks.write_records(lab, machine)
    # That release flushes no record.
    machine.write_back()
    machine.user_data = machine.node.user_data
    return replaced_instance(lab, machine)


# Power failures

@scenario("power-cut", "the node recovers with its records after power failures during the first boot and during writes", needs_kernel=True)
def power_cut(lab):
    checks.need_client()
    machine = lab.machine()
    machine.attach(lab.volume())
    for step in ("packages", "mount", "secrets", "services"):
        machine.power_on()
        machine.wait_for_console(f"kafka-node: {step}")
        if step == "services":
            # The first image pull takes a few seconds to reach the disk; docs/troubleshooting.md describes this limitation.
            machine.wait_for_shell()
            machine.out("sync")
        machine.kill()
        lab.note(f"power cut during step {step}, {time.monotonic() - machine.started:.0f} s after power-on")
    machine.power_on()
    machine.wait_for_boot()
    checks.is_up(lab, machine)
    records = checks.write_records(lab, machine)
    machine.out("sync")
    client = Client(lab.profile.release, machine.node.bootstrap)
    producer = client.produce("orders", 100000, rate=50, prefix=9)
    time.sleep(30)
    machine.kill()
    producer.kill()
    producer.wait()
    machine.power_on()
    machine.wait_for_boot()
    checks.is_up(lab, machine)
    checks.records_are_there(lab, machine, records)
    return machine
