"""The environment that scenarios run in: virtual machines, their network, and a report directory."""
import pathlib
import time

from . import container_images, internet, metadata, network
from .machine import Failed, Machine
from .volume import Volume


class Lab:
    """Runs inside the test namespaces, so every process it starts exits with them."""

    def __init__(self, folder, report, profiles, images, kvm, repositories, certificate, mirrors):
        self.folder, self.report, self.profiles, self.images, self.kvm = pathlib.Path(folder), report, profiles, images, kvm
        self.mirrors = mirrors
        self.instances, self.machines, self.notes = {}, [], []
        composes = [node.compose for profile in profiles.values() for node in profile.nodes]
        content = container_images.images_for(composes, not kvm)
        hosts = [*internet.REGISTRIES, internet.SYSTEMS_MANAGER, *internet.AWS, internet.GIT, *mirrors] if content else None
        self.network = network.Network(folder, hosts)
        self.internet = internet.Internet(network.INTERNET, self.folder / "outside", certificate, repositories, content, report / "internet.log")
        metadata.serve(self.instances)

    def machine(self, node, slot=0, user_data=None, **options):
        """Creates a machine from the scenario's image and points the node's host name at it."""
        machine = Machine(self, slot, self.image, user_data or node.user_data, **options)
        machine.node = node
        self.machines.append(machine)
        self.network.resolve({machine.node.host: machine.address for machine in self.machines if machine.node.host})
        return machine

    def volume(self, state=None, name="sdf", id=None):
        volume = Volume(self.folder, name, id)
        if state:
            state(volume)
        return volume

    def note(self, text):
        """Adds an observation to the report."""
        self.notes.append(text)
        print(f"  {time.strftime('%H:%M:%S')} {text}", flush=True)

    def keep(self, name, outcome):
        """Saves each machine's diagnostics, console log and step timings in the scenario's report directory."""
        folder = self.report / name
        folder.mkdir(parents=True, exist_ok=True)
        (folder / "seen.txt").write_text("".join(note + "\n" for note in self.notes))
        for machine in self.machines:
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
            for disk in [machine.root, *machine.folder.glob("*.qcow2")]:
                disk.unlink(missing_ok=True)
        for volume in self.folder.glob("vol*"):
            volume.unlink()
        self.machines, self.notes = [], []
        self.internet.down, self.internet.parameters = set(), {}
