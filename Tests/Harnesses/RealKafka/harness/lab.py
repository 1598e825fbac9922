"""The environment that scenarios run in: machines, their network, and a report directory."""
import functools
import pathlib
import shutil
import time

from . import authority, container_images, internet, machine_image, metadata, network, profile, storage, virtual_machine
from .container_machine import ContainerMachine
from .machine import Failed
from .places import has_kafka_runtime, sh
from .volume import Volume

kvm_works = functools.cache(virtual_machine.kvm_works)


class Lab:
    """Runs inside the test namespaces, so every process it starts exits with them."""

    def __init__(self, folder, report):
        self.folder, self.report = pathlib.Path(folder), report
        self.mirrors = [site.split("/")[2] for site in machine_image.mirrors()]
        self.instances, self.machines, self.notes = {}, [], []
        hosts = [internet.GIT, internet.SYSTEMS_MANAGER, *internet.AWS, *internet.REGISTRIES]
        self.network = network.Network(folder, hosts + self.mirrors if has_kafka_runtime else None)
        self.internet = internet.Internet(network.INTERNET, self.folder / "outside", authority.certificate(hosts, self.folder), self.folder / "repositories",
                                          report / "internet.log")
        metadata.serve(self.instances)
        self.store = storage.mount_store(self.folder / "ebs")
        # systemd-nspawn expects a temporary file system here, and would leave files on the host.
        sh("mount", "--mkdir", "-t", "tmpfs", "tmpfs", "/run/systemd/nspawn")

    def prepare(self, scenario, uses_qemu):
        """Provides the files, container images and repository for a scenario that starts with new machines."""
        self.image = machine_image.image(scenario.image)
        self.kind = virtual_machine.VirtualMachine if uses_qemu else ContainerMachine
        self.is_emulated = uses_qemu and not kvm_works(self.image)
        if self.is_emulated:
            self.note("KVM is not usable on this host, so QEMU emulates the machines, which is slow")
        self.profile = profile.Profile(scenario.profile, scenario.options, self.folder / "work/output", self.is_emulated)
        if has_kafka_runtime:
            self.internet.images = container_images.images_for([node.compose for node in self.profile.nodes], self.is_emulated)
            profile.publish_repository(self.profile.nodes[0], self.internet.repositories)

    def machine(self, node=None, slot=0, user_data=None, has_record=True, **options):
        """Creates a machine for a node, by default the first. With `has_record`, the node's host name resolves to it."""
        node = node or self.profile.nodes[0]
        machine = self.kind(self, slot, self.image, user_data or node.user_data, **options)
        machine.node = node
        self.machines.append(machine)
        if has_record:
            self.network.resolve({machine.node.host: machine.address for machine in self.machines if machine.node.host})
        return machine

    def volume(self, state=None, name="sdf", id=None):
        volume = Volume(self.store, name, id)
        if state:
            state(volume)
        return volume

    def copy(self, source: Volume, name: str = "sdf", id: str | None = None) -> Volume:
        """Takes a snapshot of a volume, or creates a volume from a snapshot."""
        return Volume(self.store, name, id, source)

    def note(self, text):
        """Adds an observation to the report."""
        self.notes.append(text)
        print(f"  {time.strftime('%H:%M:%S')} {text}", flush=True)

    def keep(self, name, outcome):
        """Saves each machine's diagnostics, console log and step timings in the scenario's report directory."""
        folder = self.report / name
        folder.mkdir(parents=True, exist_ok=True)
        (folder / "seen.txt").write_text("".join(note + "\n" for note in self.notes))
        for machine in (machine for machine in self.machines if machine.boots):
            try:
                evidence = machine.evidence(outcome)
            except (Failed, OSError) as error:
                evidence = f"{error}\n"
            (folder / f"broker-{machine.node.id}.txt").write_text(evidence)
            (folder / f"broker-{machine.node.id}-console.txt").write_text(machine.console())
            (folder / f"broker-{machine.node.id}-steps.txt").write_text(
                "".join(f"{seconds:7.1f} s  {line}\n" for seconds, line in machine.steps))

    def clear(self):
        """Kills all machines and deletes their disks."""
        for machine in self.machines:
            machine.kill()
            sh("rm", "-rf", "--one-file-system", machine.folder)
        for volume in self.store.iterdir():
            volume.unlink()
        shutil.rmtree(self.folder / "work", ignore_errors=True)
        self.machines, self.notes = [], []
        self.internet.down, self.internet.parameters, self.internet.needs_proxy = set(), {}, False
        self.internet.aws_callers, self.internet.instance_addresses, self.network.own_records = {}, {}, {}
