"""One EC2-like virtual machine: QEMU, its monitor (QMP) and its guest agent."""
import base64
import json
import random
import re
import socket
import subprocess
import threading
import time
import uuid

from . import network
from .places import guest, sh

# Debian's cloud image starts these by default, but they are unrelated to the user-data.
LEFT_OUT = "apparmor=0 " + " ".join("systemd.mask=" + unit for unit in (
    "apparmor.service", "apt-daily.timer", "apt-daily-upgrade.timer", "e2scrub_reap.service", "man-db.timer", "systemd-update-utmp.service"))
PORTS = ("data", "spare1", "spare2")
# Timeout in seconds for an operation that takes one second with KVM: long enough for emulation, but still catches hangs.
PATIENCE = 600


class Failed(Exception):
    """A machine did not do what a scenario expects."""


class Machine:
    """A machine in a slot (0, 1, 2) of the network, with the root disk of an image and the volumes attached to it."""

    def __init__(self, lab, slot, image, user_data, memory=3072, cpus=2, data_first=False, has_role=True):
        self.lab, self.slot, self.image, self.user_data = lab, slot, image, user_data
        self.memory, self.cpus, self.data_first, self.has_role = memory, cpus, data_first, has_role
        self.address, self.mac = network.address(slot), network.mac(slot)
        self.folder = lab.folder / f"machine-{slot}-{uuid.uuid4().hex[:6]}"
        self.folder.mkdir()
        self.volumes, self.boots, self.process = {}, 0, None
        self.one_at_a_time = threading.Lock()
        self.partition = json.loads((image / "image.json").read_text())["partition"]
        self.new_instance()

    def new_instance(self, instance_id=None):
        """Assigns a new root disk and instance id, like an Auto Scaling group replacing a failed instance."""
        self.instance_id = instance_id or "i-" + uuid.uuid4().hex[:17]
        self.root = self.folder / f"{self.instance_id}.qcow2"
        sh("qemu-img", "create", "-q", "-f", "qcow2", "-F", "qcow2", "-b", self.image / "disk.qcow2", self.root, "12G")

    # Lifecycle

    def power_on(self):
        self.lab.instances[self.address] = self
        self.lab.network.assign({machine.mac: machine.address for machine in self.lab.machines})
        self.boots += 1
        self.console_path = self.folder / f"console-{self.boots}.log"
        self.console_path.write_text("")
        self.started, self.steps = time.monotonic(), []
        self.process = subprocess.Popen(["nice", "-n", "5", "qemu-system-x86_64", *self.arguments()], stdin=subprocess.DEVNULL,
                                        stdout=open(self.folder / "qemu.log", "a"), stderr=subprocess.STDOUT)
        self.monitor = Channel(self.folder / "monitor", self.process)
        self.monitor.read()
        self.monitor.call("qmp_capabilities")
        self.agent = Channel(self.folder / "agent", self.process)
        threading.Thread(target=self.watch, args=(self.console_path, self.process), daemon=True).start()

    def kill(self):
        """Simulates a power failure."""
        if self.process and self.process.poll() is None:
            self.process.kill()
            self.process.wait()

    def shut_down(self):
        """Shuts down cleanly, like stopping an EC2 instance."""
        self.start_command("systemctl poweroff")
        try:
            self.process.wait(2 * PATIENCE)
        except subprocess.TimeoutExpired:
            self.kill()
            raise Failed("timed out waiting for the machine to power off") from None

    def reboot(self):
        """Reboots from inside the guest. QEMU exits and is restarted, so that each boot has its own console log."""
        self.start_command("systemctl reboot")
        try:
            self.process.wait(2 * PATIENCE)
        except subprocess.TimeoutExpired:
            self.kill()
            raise Failed("timed out waiting for the machine to reboot") from None
        self.power_on()

    def attach(self, volume, port="data"):
        """Attaches a volume, to the running machine or for its next start."""
        self.volumes[port] = volume
        if self.process and self.process.poll() is None:
            self.monitor.call("blockdev-add", driver="raw", **{"node-name": volume.serial, "cache": {"no-flush": True},
                                                               "file": {"driver": "file", "filename": str(volume.path)}})
            self.monitor.call("device_add", driver="nvme", id=volume.serial, bus=port, drive=volume.serial, serial=volume.serial)
            until = time.monotonic() + PATIENCE
            while volume.serial not in self.out("udevadm settle; lsblk -dno SERIAL"):
                if time.monotonic() > until:
                    raise Failed("the attached volume did not appear in the guest")
                time.sleep(1)

    def detach(self, port="data"):
        volume = self.volumes.pop(port)
        if self.process and self.process.poll() is None:
            self.monitor.call("device_del", id=volume.serial)
            self.monitor.wait_for("DEVICE_DELETED", PATIENCE)
            self.monitor.call("blockdev-del", **{"node-name": volume.serial})
        return volume

    # Inspection

    def run(self, command, timeout=PATIENCE):
        """Runs a shell command as root in the guest; returns its exit status and combined output."""
        until = time.monotonic() + timeout
        pid = self.start_command(command)
        while time.monotonic() < until:
            status = self.ask("guest-exec-status", pid=pid)
            if status["exited"]:
                said = base64.b64decode(status.get("out-data", "")) + base64.b64decode(status.get("err-data", ""))
                return status.get("exitcode", 255), said.decode(errors="replace")
            time.sleep(0.5)
        raise Failed(f"`{command[:80]}` did not finish within {timeout} s")

    def out(self, command, timeout=PATIENCE):
        """Returns the output of a shell command in the guest, without trailing newlines."""
        return self.run(command, timeout)[1].rstrip("\n")

    def start_command(self, command):
        return self.ask("guest-exec", path="/bin/bash", arg=["-c", command], **{
            "capture-output": True, "env": ["PATH=/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/root", "LANG=C.UTF-8"]})["pid"]

    def ask(self, command, timeout=PATIENCE, **arguments):
        with self.one_at_a_time:
            self.agent.synchronize(timeout)
            return self.agent.call(command, timeout, **arguments)

    def answers(self):
        """Whether the guest agent responds."""
        try:
            with self.one_at_a_time:
                self.agent.synchronize(5)
            return True
        except (Failed, OSError):
            return False

    def wait_for_agent(self, timeout=1800):
        until = time.monotonic() + timeout
        while not self.answers():
            self.alive()
            if time.monotonic() > until:
                raise Failed(f"the guest agent did not respond within {timeout} s")
            time.sleep(1)

    def wait_for_boot(self, timeout=4500):
        """Waits until cloud-init has finished and all steps have succeeded."""
        until = time.monotonic() + timeout
        self.wait_for_agent()
        while time.monotonic() < until:
            self.alive()
            if self.out("test -e /run/cloud-init/result.json && systemctl show -P SubState kafka-node-boot") == "exited":
                return
            time.sleep(5)
        raise Failed(f"the boot steps did not finish within {timeout} s: {self.console()[-600:]}")

    def wait_for_console(self, text, timeout=1800, since=0):
        """Waits until the current boot's console log matches the pattern `text`, skipping the first `since` characters."""
        until = time.monotonic() + timeout
        while time.monotonic() < until:
            self.alive()
            if re.search(text, self.console()[since:]):
                return
            time.sleep(0.1)
        raise Failed(f"the console did not show {text!r} within {timeout} s")

    def alive(self):
        if self.process.poll() is not None:
            # Under emulation, the kernel sometimes crashes while patching its own code, before user space starts. Boot again.
            if "Oops: int3" in self.console() and "systemd[1]" not in self.console():
                self.power_on()
                return
            raise Failed(f"QEMU exited: {(self.folder / 'qemu.log').read_text()[-500:]}{self.console()[-3000:]}")

    def console(self):
        return self.console_path.read_text(errors="replace")

    def watch(self, path, process):
        """Records when each kafka-node line appears on the console, and prints each new line so that a stalled run can be diagnosed."""
        seen = 0
        while process.poll() is None and path == self.console_path:
            lines = re.findall(r"kafka-node: .*", self.console())
            seen = min(seen, len(lines))
            for line in map(str.strip, lines[seen:]):
                if all(line != earlier for _, earlier in self.steps):
                    print(f"    {time.strftime('%H:%M:%S')} machine {self.slot}: {line}", flush=True)
                self.steps.append((time.monotonic() - self.started, line))
            seen = len(lines)
            time.sleep(0.3)

    def evidence(self, outcome):
        """Collects diagnostics. The status and the container logs are skipped after a pass, because they are slow under emulation."""
        if not self.process or self.process.poll() is not None or not self.answers():
            return "the machine is not responding\n"
        script = base64.b64encode((guest / "evidence.sh").read_bytes()).decode()
        return self.out(f"echo {script} | base64 -d | bash -s {outcome} 2>&1") + "\n"

    def arguments(self):
        """QEMU's command line. The DMI vendor is `Amazon EC2`, which is how cloud-init detects EC2."""
        identity = str(uuid.UUID(int=random.Random(self.instance_id).getrandbits(128)))
        identity = "ec2" + identity[3:]
        smbios = ["type=0,vendor=Amazon EC2,version=1.0", f"type=1,manufacturer=Amazon EC2,product=m5.large,serial={identity},uuid={identity}",
                  f"type=2,manufacturer=Amazon EC2,asset={self.instance_id}", "type=3,manufacturer=Amazon EC2,asset=Amazon EC2"]
        # no_timer_check: an emulated timer can tick too late for the kernel's check, which causes a panic.
        # norandmaps: with fixed addresses QEMU reuses the code that it has translated, and starts a program five times as fast.
        # oops=panic: a kernel that continues after an oops can hang, whereas a panic ends QEMU and the scenario at once.
        kernel = (f"root=PARTUUID={self.partition} rootwait ro console=tty0 console=ttyS0,115200 consoleblank=0 "
                  f"nvme_core.io_timeout=4294967295 mitigations=off tsc=reliable no_timer_check norandmaps oops=panic panic=10 {LEFT_OUT}")
        words = ["-nodefaults", "-no-user-config", "-display", "none", "-no-reboot", "-machine", "q35", "-m", str(self.memory), "-smp", str(self.cpus),
                 *accelerator(self.lab.kvm), "-kernel", self.image / "vmlinuz", "-append", kernel]
        for entry in smbios:
            words += ["-smbios", entry]
        words += ["-netdev", f"tap,id=net,ifname=tap{self.slot},script=no,downscript=no",
                  "-device", f"virtio-net-pci,netdev=net,mac={self.mac},romfile=", "-device", "virtio-rng-pci", "-device", "virtio-serial-pci",
                  "-chardev", f"socket,id=agent,path={self.folder}/agent,server=on,wait=off",
                  "-device", "virtserialport,chardev=agent,name=org.qemu.guest_agent.0",
                  "-qmp", f"unix:{self.folder}/monitor,server=on,wait=off",
                  "-chardev", f"file,id=console,path={self.console_path},append=on", "-device", "isa-serial,chardev=console"]
        # Set the order of the disks on the bus. As on EC2, device names are not guaranteed to follow that order.
        places = ["root", *PORTS] if not self.data_first else [*PORTS, "root"]
        for number, port in enumerate(places):
            words += ["-device", f"pcie-root-port,id={port},chassis={number + 1},slot={number + 1},addr={16 + number:x}"]
        words += ["-blockdev", json.dumps({"driver": "qcow2", "node-name": "root-disk", "discard": "unmap", "cache": {"no-flush": True},
                                           "file": {"driver": "file", "filename": str(self.root)}}),
                  "-device", f"nvme,bus=root,drive=root-disk,serial=vol01{self.instance_id[-15:]}"]
        for port, volume in self.volumes.items():
            words += ["-blockdev", json.dumps({"driver": "raw", "node-name": volume.serial, "cache": {"no-flush": True},
                                               "file": {"driver": "file", "filename": str(volume.path)}}),
                      "-device", f"nvme,id={volume.serial},bus={port},drive={volume.serial},serial={volume.serial}"]
        return [str(word) for word in words]


def accelerator(kvm):
    return ["-accel", "kvm", "-cpu", "host"] if kvm else ["-accel", "tcg,thread=multi,tb-size=512", "-cpu", "Nehalem"]


def kvm_works(image):
    """Whether KVM can run this kernel: booted without a root disk, it must get as far as failing to mount one."""
    command = ["timeout", "15", "qemu-system-x86_64", "-nodefaults", "-display", "none", "-no-reboot", "-m", "512", *accelerator(True),
               "-kernel", str(image / "vmlinuz"), "-append", "console=ttyS0 panic=-1", "-serial", "stdio"]
    said = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True).stdout
    return b"Unable to mount root fs" in said


class Channel:
    """A QEMU socket that carries commands and responses as JSON lines. Events are saved for `wait_for`."""

    def __init__(self, path, process):
        until = time.monotonic() + 30
        self.socket, self.rest, self.events = socket.socket(socket.AF_UNIX), b"", []
        while True:
            try:
                self.socket.connect(str(path))
                return
            except OSError:
                if time.monotonic() > until or process.poll() is not None:
                    raise Failed("QEMU failed to start; see qemu.log") from None
                time.sleep(0.2)

    def read(self, timeout=PATIENCE):
        """Reads and parses the next JSON line."""
        until = time.monotonic() + timeout
        while b"\n" not in self.rest:
            self.socket.settimeout(max(0.1, until - time.monotonic()))
            try:
                data = self.socket.recv(1 << 20)
            except TimeoutError:
                data = None
            except OSError:
                data = b""
            if data == b"" or time.monotonic() > until:
                raise Failed("no response from the machine")
            self.rest += data or b""
        line, self.rest = self.rest.split(b"\n", 1)
        try:
            return json.loads(line.replace(b"\xff", b""))
        except ValueError:
            return {}

    def call(self, command, timeout=PATIENCE, **arguments):
        self.socket.sendall(json.dumps({"execute": command, "arguments": arguments}).encode() + b"\n")
        while True:
            answer = self.read(timeout)
            if "event" in answer:
                self.events.append(answer["event"])
            elif "return" in answer:
                return answer["return"]
            elif "error" in answer:
                raise Failed(f"{command}: {answer['error'].get('desc')}")

    def wait_for(self, event, timeout):
        until = time.monotonic() + timeout
        while event not in self.events:
            if time.monotonic() > until:
                raise Failed(f"timed out waiting for the QEMU event {event}")
            answer = self.read(timeout)
            if "event" in answer:
                self.events.append(answer["event"])
        self.events.remove(event)

    def synchronize(self, timeout):
        """Discards late responses to earlier commands that timed out."""
        number = random.getrandbits(40)
        self.socket.sendall(json.dumps({"execute": "guest-sync", "arguments": {"id": number}}).encode() + b"\n")
        until = time.monotonic() + timeout
        while self.read(max(0.1, until - time.monotonic())).get("return") != number:
            pass
