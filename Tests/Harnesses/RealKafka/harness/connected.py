"""A workstation whose cluster.sh runs under the operator's policy, and reaches the lab's machines as through Systems Manager."""
import pathlib
import shutil
import socketserver
import subprocess
import threading

from . import container_images, local_api, manual
from .machine import Failed, Machine
from .network import REGION, address
from .places import guest, has_kafka_runtime, program
from .profile import Node
from .workstation import Workstation


class Agent(socketserver.StreamRequestHandler):
    """Runs a command as root and without HOME, as the document AWS-RunShellScript does."""

    def handle(self) -> None:
        instance, path = self.rfile.readline().decode().split()
        machine = self.server.workstation.machine(instance)
        if machine and machine.is_on and machine.answers():
            self.wfile.write(machine.out(f"exec 2> /dev/null; unset HOME\n{pathlib.Path(path).read_text()}", 3600).encode())


class ConnectedWorkstation(Workstation):
    def launch(self) -> None:
        """Leaves the account and the directory empty."""
        shutil.rmtree(self.lab.profile.folder)
        (self.api.lab / "latest").write_text(f"{local_api.IMAGE}\n")
        agent = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Agent)
        agent.workstation, agent.daemon_threads = self, True
        threading.Thread(target=agent.serve_forever, daemon=True).start()
        self.environment = self.api.operator_environment | {
            "SSM_AGENT": str(guest / "ssm-agent"), "SSM_AGENT_PORT": str(agent.server_address[1]), "CALM": "0", "PATIENCE": "900"}

    def shell(self, commands: str, status: int = 0, typed: str = "") -> str:
        """Returns all that the commands printed."""
        done = subprocess.run(["bash", "-ec", f"kafka-cloud-init() {{ '{program}' \"$@\"; }}\n{commands.replace('us-east-1', REGION)}"], input=typed,
                              cwd=self.directory, env=self.environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.record(commands, done.stdout)
        if done.returncode != status:
            raise Failed(f"`{commands.strip()}` exited with status {done.returncode}: {done.stdout[-1500:]}")
        return done.stdout

    def create_files(self) -> None:
        """Follows the tutorial up to the launch."""
        self.shell(manual.block("docs/tutorial.md", "init") + manual.block("docs/tutorial.md", "render"))
        self.read_files()

    def read_files(self) -> None:
        self.lab.profile.nodes = self.lab.profile.read_nodes()
        if has_kafka_runtime:
            self.lab.internet.images |= container_images.images_for([node.compose for node in self.lab.profile.nodes], self.lab.is_emulated)

    def apply(self) -> None:
        self.zone = self.zone or self.api.aws("route53 list-hosted-zones", "HostedZones[].Id")
        super().apply()

    def start(self, node: Node, slot: int, instance: str) -> Machine:
        """cluster.sh knows its DNS records by the instances' addresses."""
        private = self.api.aws(f"ec2 describe-instances --instance-ids {instance}", "Reservations[].Instances[].PrivateIpAddress")
        self.addresses[private], self.lab.internet.instance_addresses[address(slot)] = address(slot), private
        return super().start(node, slot, instance)
