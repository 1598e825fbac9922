"""What both kinds of test machine have in common: a container (`container_machine`) and QEMU (`virtual_machine`)."""
import base64
import re
import threading
import time
import uuid

from . import network
from .places import guest

# Debian's cloud image starts these by default, but they are unrelated to the user-data.
MASKED = [f"systemd.mask={unit}" for unit in (
    "apparmor.service", "apt-daily.timer", "apt-daily-upgrade.timer", "e2scrub_reap.service", "man-db.timer", "systemd-update-utmp.service")]
ENVIRONMENT = ["PATH=/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/root", "LANG=C.UTF-8"]
# Timeout in seconds for an operation that takes a few seconds natively: long enough for emulation, but still catches hangs.
PATIENCE = 600


class Failed(Exception):
    """A machine did not do what a scenario expects."""


class Machine:
    """An EC2-like instance in a slot of the network, with the root disk of an image and the volumes attached to it.

    A subclass starts the `process` that ends with the machine, and implements `create_root`, `launch`, `kill`, `plug`, `unplug`, `run`,
    `start_command` and `answers`. Its `boot_time` is the limit for a whole boot, in seconds.
    """

    def __init__(self, lab, slot, image, user_data, memory=8192, cpus=2, data_first=False, has_role=True):
        """`memory` is in MiB. `cpus` and `data_first`, the order of the disks, only matter to QEMU."""
        self.lab, self.slot, self.image, self.user_data = lab, slot, image, user_data
        self.memory, self.cpus, self.data_first, self.has_role = memory, cpus, data_first, has_role
        self.address, self.mac = network.address(slot), network.mac(slot)
        self.folder = lab.folder / f"machine-{slot}-{uuid.uuid4().hex[:6]}"
        self.folder.mkdir()
        self.volumes, self.boots, self.process = {}, 0, None
        # The target state in an Auto Scaling group, such as InService, if the instance metadata has one.
        self.lifecycle_state: str | None = None
        self.new_instance()

    def new_instance(self, instance_id=None):
        """Assigns a new root disk and instance id, like an Auto Scaling group replacing a failed instance."""
        self.instance_id = instance_id or "i-" + uuid.uuid4().hex[:17]
        # cloud-init recognizes EC2 by this prefix (EC2 user guide, "Detect whether a host is an EC2 instance").
        self.system_uuid = "ec2" + str(uuid.uuid5(uuid.NAMESPACE_OID, self.instance_id))[3:]
        self.create_root()

    # Lifecycle

    @property
    def is_on(self):
        return bool(self.process) and self.process.poll() is None

    def power_on(self):
        self.lab.instances[self.address] = self
        self.lab.network.assign({machine.mac: machine.address for machine in self.lab.machines})
        self.boots += 1
        self.console_path = self.folder / f"console-{self.boots}.log"
        self.console_path.write_text("")
        self.started, self.steps = time.monotonic(), []
        self.launch()
        threading.Thread(target=self.watch, args=(self.console_path, self.process), daemon=True).start()

    def shut_down(self, command="poweroff"):
        """Shuts down cleanly, like stopping an EC2 instance."""
        self.start_command(f"systemctl {command}")
        until = time.monotonic() + self.boot_time
        while self.is_on and time.monotonic() < until:
            time.sleep(0.2)
        has_hung = self.is_on
        self.kill()
        if has_hung:
            raise Failed(f"timed out waiting for `systemctl {command}`")

    def reboot(self):
        """Reboots from inside. The machine's process exits and is started again, so that each boot has its own console log."""
        self.shut_down("reboot")
        self.power_on()

    def write_back(self) -> None:
        """Writes the page cache to the volumes, as Linux would within 35 seconds."""
        self.out("sync")

    def attach(self, volume, port="data"):
        """Attaches a volume, to the running machine or for its next start."""
        self.volumes[port] = volume
        if self.is_on:
            self.plug(volume, port)

    def detach(self, port="data"):
        volume = self.volumes.pop(port)
        if self.is_on:
            self.unplug(volume)
        return volume

    # Inspection

    def out(self, command, timeout=PATIENCE):
        """Returns the output of a shell command on the machine, without trailing newlines."""
        return self.run(command, timeout)[1].rstrip("\n")

    def wait_until(self, holds, what, pause=1):
        """Polls `holds` for as long as a boot may take, unless the machine goes down."""
        until = time.monotonic() + self.boot_time
        while not holds():
            self.check_alive()
            if time.monotonic() > until:
                raise Failed(f"timed out after {self.boot_time} s waiting for {what}: {self.console()[-600:]}")
            time.sleep(pause)

    def wait_for_shell(self):
        self.wait_until(self.answers, "the machine to accept commands")

    def wait_for_boot(self):
        """Waits until cloud-init has finished and all steps have succeeded."""
        self.wait_for_shell()
        state = "test -e /run/cloud-init/result.json && systemctl show -P SubState kafka-node-boot"
        self.wait_until(lambda: self.out(state) == "exited", "the boot steps", pause=self.boot_time / 600)

    def wait_for_console(self, text, since=0):
        """Waits until the current boot's console log matches the pattern `text`, skipping the first `since` characters."""
        self.wait_until(lambda: re.search(text, self.console()[since:]), f"{text!r} on the console", pause=0.1)

    def check_alive(self):
        if not self.is_on:
            raise Failed(f"the machine is down: {self.console()[-3000:]}")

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
        if not self.is_on or not self.answers():
            return "the machine is not responding\n"
        script = base64.b64encode((guest / "evidence.sh").read_bytes()).decode()
        return self.out(f"echo {script} | base64 -d | bash -s {outcome} 2>&1") + "\n"
