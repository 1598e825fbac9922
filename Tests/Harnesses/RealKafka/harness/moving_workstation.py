"""A workstation for the procedures that move records: its shells keep their variables and functions."""
import contextlib
import json
import subprocess
from collections.abc import Iterator

from . import checks, manual, mirror_maker
from .connected import ConnectedWorkstation
from .machine import Machine
from .places import checkout, sh


class MovingWorkstation(ConnectedWorkstation):
    def launch(self) -> None:
        super().launch()
        # The user's own values for the manual's examples.
        self.values = {}

    def create_files(self) -> None:
        super().create_files()
        mirror_maker.publish(self.lab)

    def apply(self) -> None:
        """A second cluster's hosted zone comes and goes."""
        self.zone = ""
        try:
            super().apply()
        except RuntimeError as error:
            if "NoSuchHostedZone" not in str(error):
                raise

    def paste(self, page: str, *names: str, on: Machine | None = None, typed: str = "") -> str:
        """Runs the page's blocks in the open shell of the workstation, or of a machine."""
        printed = ""
        for name in names:
            commands = manual.block(f"docs/{page}.md", name)
            for example, value in self.values.items():
                commands = commands.replace(example, value)
            commands = f"touch variables; . ./variables; set -a; trap '{{ export -p | sed s/-x//; declare -f; }} >> variables' EXIT\n{commands}"
            printed += self.on_node(on, commands) if on else self.shell(commands, typed=typed)
        return printed

    def plug_copy(self) -> Machine:
        """Gives the volume that is attached as /dev/sdg to its machine. Amazon Linux links that name (EC2 user guide, "Amazon EBS and NVMe")."""
        (instance, volume, tags), = self.api.rows("ec2 describe-volumes --filters Name=attachment.device,Values=/dev/sdg",
                                                    "Volumes[].[Attachments[0].InstanceId, VolumeId, Tags[0].Key]")
        checks.expect(tags, "None", "the copy's tags")
        machine = self.machine(instance)
        machine.attach(self.new_volume(volume, "/dev/sdg"), "copy")
        self.on_node(machine, "ln -sf xvdg /dev/sdg")
        return machine

    @contextlib.contextmanager
    def active_group(self, server: str, topic: str, group: str) -> Iterator[None]:
        words = [checkout / ".build/python/bin/python", checkout / "Tests/Harnesses/RealKafka/records", json.dumps({"bootstrap.servers": server})]
        with subprocess.Popen([*words, "stay", topic, group]) as consumer:
            try:
                yield
            finally:
                consumer.kill()

    def kafka(self, server: str | dict[str, str] | None, *words: object) -> list[str]:
        """Runs ../records against a plaintext server, with the given settings, or else as the cluster's user `client`."""
        secrets = self.secrets("client")
        settings = {"bootstrap.servers": server} if isinstance(server, str) else server
        settings = settings or dict(line.split("=", 1) for line in (secrets / "kcat.conf").read_text().splitlines())
        return json.loads(sh(checkout / ".build/python/bin/python", checkout / "Tests/Harnesses/RealKafka/records", json.dumps(settings), *words,
                             cwd=None if server else secrets))
