"""A test machine under systemd-nspawn, which boots at native speed on the host's kernel.

It looks like a Xen instance, whose volumes are /dev/xvdf and so on: those need neither NVMe nor udev. guest/container-init sets it up.
"""
import contextlib
import os
import pathlib
import signal
import subprocess
import threading
import time

from . import cgroups, storage
from .machine import ENVIRONMENT, MASKED, PATIENCE, Failed, Machine
from .places import guest, sh


class ContainerMachine(Machine):
    boot_time = 600

    def create_root(self):
        self.root = self.folder / self.instance_id
        for name in ("upper", "work", "merged", "docker", "volumes"):
            (self.root / name).mkdir(parents=True)
        # cloud-init recognizes a Xen instance by /sys/hypervisor/uuid (_collect_platform_data in its DataSourceEc2.py).
        (self.root / "uuid").write_text(f"{self.system_uuid}\n")
        # Open loop devices by volume. The kernel frees one when it is closed here and no longer mounted.
        self.devices = {}

    def launch(self):
        root = self.root / "merged"
        sh("mount", "-t", "overlay", "-o", f"lowerdir={self.image},upperdir={self.root}/upper,workdir={self.root}/work", "root", root)
        for volume in self.volumes.values():
            self.open_device(volume)
        # Docker's overlays can't have their upper directories on another overlay.
        mounts = [f"--bind={self.root}/docker:/var/lib/docker", f"--bind-ro={guest}:/run/lab/guest", f"--bind-ro={self.root}/volumes:/run/lab/volumes",
                  f"--bind-ro={self.root}/uuid:/sys/hypervisor/uuid"]
        command = ["systemd-nspawn", "--register=no", "--keep-unit", f"--directory={root}", f"--machine={self.instance_id}", "--console=read-only",
                   "--capability=all", "--system-call-filter=add_key keyctl bpf", "--network-bridge=bridge", f"--setenv=MAC={self.mac}", "--resolv-conf=off",
                   "--timezone=off", "--link-journal=no", *mounts, "/run/lab/guest/container-init", *MASKED, "systemd.mask=console-getty.service"]
        self.process = subprocess.Popen([*cgroups.prefix(f"{self.instance_id}-{self.boots}", self.memory), *command], stdin=subprocess.DEVNULL,
                                        stdout=open(self.console_path, "a"), stderr=subprocess.STDOUT,
                                        env=os.environ | {"SYSTEMD_NSPAWN_UNIFIED_HIERARCHY": "1"})
        self.wait_for_shell()
        self.written = time.monotonic()
        threading.Thread(target=self.keep_writing_back, args=(self.process,), daemon=True).start()

    def mounted_volumes(self) -> dict[int, pathlib.Path]:
        """The mount point of each volume that has an XFS file system mounted, by its device number."""
        leader, devices = self.leader(), {os.fstat(device.fileno()).st_rdev for device in self.devices.values()}
        mounts = [line.split() for line in pathlib.Path(f"/proc/{leader}/mountinfo").read_text().splitlines() if " - xfs " in line] if leader else []
        return {device: pathlib.Path(f"/proc/{leader}/root{words[4]}") for words in mounts
                if (device := os.makedev(*map(int, words[2].split(":")))) in devices}

    def write_back(self) -> None:
        self.written = time.monotonic()
        for mount_point in self.mounted_volumes().values():
            storage.write_back(mount_point)

    def keep_writing_back(self, process: subprocess.Popen) -> None:
        while process.poll() is None:
            if time.monotonic() > self.written + storage.WRITEBACK_SECONDS:
                # The machine may be losing power or a volume.
                with contextlib.suppress(OSError, RuntimeError, ValueError):
                    self.write_back()
            time.sleep(1)

    def kill(self):
        """Simulates a power failure, in which the volumes lose what Linux has not written. The root disk, a directory of the host, keeps it."""
        if self.is_on:
            if leader := self.leader():
                # Kafka must not notice the failed volume, and tell the others.
                self.out("pkill -STOP java")
                for device, mount_point in self.mounted_volumes().items():
                    storage.drop_unwritten(mount_point, device)
                os.kill(leader, signal.SIGKILL)
            else:
                self.process.kill()
            self.process.wait()
        if os.path.ismount(self.root / "merged"):
            sh("umount", "--lazy", self.root / "merged")
        for volume in list(self.devices):
            self.close_device(volume)

    def plug(self, volume, port):
        self.open_device(volume)
        self.out("udevadm trigger")

    def unplug(self, volume):
        (self.root / "volumes" / volume.xen_name).unlink()
        self.out("udevadm trigger")
        self.close_device(volume)

    def open_device(self, volume):
        device = sh("losetup", "--find", "--show", volume.path).strip()
        self.devices[volume] = open(device, "rb")
        sh("losetup", "--detach", device)
        (self.root / "volumes" / f".{volume.xen_name}").write_text(f"{volume.serial}\n")
        (self.root / "volumes" / volume.xen_name).write_text(os.path.basename(device))

    def close_device(self, volume):
        """Returns when the volume's file system is unmounted, because XFS would not mount it a second time."""
        (self.root / "volumes" / volume.xen_name).unlink(missing_ok=True)
        self.devices.pop(volume).close()
        until = time.monotonic() + 60
        while sh("losetup", "--associated", volume.path):
            if time.monotonic() > until:
                raise Failed(f"volume {volume} is still in use")
            time.sleep(0.1)

    def leader(self):
        """The process id of the machine's systemd, once it runs."""
        children = subprocess.run(["pgrep", "--parent", str(self.process.pid), "--exact", "systemd"], capture_output=True, text=True).stdout
        return int(children) if children else None

    def answers(self):
        leader = self.leader()
        return bool(leader) and pathlib.Path(f"/proc/{leader}/root/run/systemd/private").exists()

    def start_command(self, command):
        self.check_alive()
        return subprocess.Popen(["nsenter", f"--target={self.leader()}", "--all", "/usr/bin/env", "-i", *ENVIRONMENT, "bash", "-c", command],
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")

    def run(self, command, timeout=PATIENCE):
        """Runs a shell command as root on the machine; returns its exit status and combined output."""
        process = self.start_command(command)
        try:
            output = process.communicate(timeout=timeout)[0]
        except subprocess.TimeoutExpired:
            process.kill()
            raise Failed(f"`{command[:80]}` did not finish within {timeout} s") from None
        return process.returncode, output
