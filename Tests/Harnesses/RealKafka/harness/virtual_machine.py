"""A test machine with its own kernel, like a Nitro instance: QEMU, its monitor (QMP) and its guest agent."""
import base64
import json
import random
import socket
import subprocess
import threading
import time

from . import machine_image
from .machine import ENVIRONMENT, MASKED, PATIENCE, Failed, Machine
from .places import sh

PORTS = ("data", "spare1", "spare2")


class VirtualMachine(Machine):
    boot_time = 4500

    def create_root(self):
        self.root = self.folder / f"{self.instance_id}.qcow2"
        sh("qemu-img", "create", "-q", "-f", "qcow2", "-F", "qcow2", "-b", machine_image.disk(self.image), self.root, "12G")

    def launch(self):
        self.one_at_a_time = threading.Lock()
        self.process = subprocess.Popen(["nice", "-n", "5", "qemu-system-x86_64", *self.arguments()], stdin=subprocess.DEVNULL,
                                        stdout=open(self.console_path, "a"), stderr=subprocess.STDOUT)
        self.monitor = Channel(self.folder / "monitor", self.process)
        self.monitor.read()
        self.monitor.call("qmp_capabilities")
        self.agent = Channel(self.folder / "agent", self.process)

    def kill(self):
        """Simulates a power failure."""
        if self.is_on:
            self.process.kill()
            self.process.wait()

    def plug(self, volume, port):
        self.monitor.call("blockdev-add", **block_device(volume))
        self.monitor.call("device_add", driver="nvme", id=volume.serial, bus=port, drive=volume.serial, serial=volume.serial)
        self.wait_until(lambda: volume.serial in self.out("udevadm settle; lsblk -dno SERIAL"), "the attached volume")

    def unplug(self, volume):
        self.monitor.call("device_del", id=volume.serial)
        self.monitor.wait_for("DEVICE_DELETED", PATIENCE)
        self.monitor.call("blockdev-del", **{"node-name": volume.serial})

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

    def start_command(self, command):
        return self.ask("guest-exec", path="/bin/bash", arg=["-c", command], env=ENVIRONMENT, **{"capture-output": True})["pid"]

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

    def check_alive(self):
        # Under emulation, the kernel sometimes crashes while patching its own code, before user space starts. Boot again.
        if not self.is_on and "Oops: int3" in self.console() and "systemd[1]" not in self.console():
            self.power_on()
        super().check_alive()

    def arguments(self):
        """QEMU's command line. The DMI vendor is `Amazon EC2`, which is how cloud-init detects EC2."""
        identity = self.system_uuid
        smbios = ["type=0,vendor=Amazon EC2,version=1.0", f"type=1,manufacturer=Amazon EC2,product=m5.large,serial={identity},uuid={identity}",
                  f"type=2,manufacturer=Amazon EC2,asset={self.instance_id}", "type=3,manufacturer=Amazon EC2,asset=Amazon EC2"]
        # no_timer_check: an emulated timer can tick too late for the kernel's check, which causes a panic.
        # norandmaps: with fixed addresses QEMU reuses the code that it has translated, and starts a program five times as fast.
        # oops=panic: a kernel that continues after an oops can hang, whereas a panic ends QEMU and the scenario at once.
        kernel = (f"root=PARTUUID={machine_image.PARTITION} rootwait ro console=tty0 console=ttyS0,115200 consoleblank=0 "
                  f"nvme_core.io_timeout=4294967295 mitigations=off tsc=reliable no_timer_check norandmaps oops=panic panic=10 apparmor=0 "
                  + " ".join(MASKED))
        words = ["-nodefaults", "-no-user-config", "-display", "none", "-no-reboot", "-machine", "q35", "-m", str(self.memory), "-smp", str(self.cpus),
                 *accelerator(not self.lab.is_emulated), "-kernel", machine_image.kernel(self.image), "-append", kernel]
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
            words += ["-blockdev", json.dumps(block_device(volume)),
                      "-device", f"nvme,id={volume.serial},bus={port},drive={volume.serial},serial={volume.serial}"]
        return [str(word) for word in words]


def block_device(volume):
    return {"driver": "raw", "node-name": volume.serial, "cache": {"no-flush": True}, "file": {"driver": "file", "filename": str(volume.path)}}


def accelerator(kvm):
    return ["-accel", "kvm", "-cpu", "host"] if kvm else ["-accel", "tcg,thread=multi,tb-size=512", "-cpu", "Nehalem"]


def kvm_works(image):
    """Whether KVM can run this kernel: booted without a root disk, it must get as far as failing to mount one."""
    command = ["timeout", "15", "qemu-system-x86_64", "-nodefaults", "-display", "none", "-no-reboot", "-m", "512", *accelerator(True),
               "-kernel", machine_image.kernel(image), "-append", "console=ttyS0 panic=-1", "-serial", "stdio"]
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
                    raise Failed("QEMU failed to start; see the console log") from None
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
