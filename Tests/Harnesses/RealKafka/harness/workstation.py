"""A user's workstation with a shipped profile, and an AWS account whose instances the lab's machines follow without a scenario's help."""
import re
import shlex

from . import checks, local_api, manual
from .asg import Account
from .lab import Lab
from .machine import Failed, Machine
from .network import SLOTS
from .places import checkout, program, sh
from .volume import SIZE

# The local API changes state at once, and its waiters don't sleep. So wait for two rounds of `apply`, and for up to ten minutes.
WAITERS = """
aws() {
  [ "$2" = wait ] || { command aws "$@"; return; }
  for _ in 1 2; do rm -f followed; timeout 600 sh -c 'until [ -e followed ]; do /bin/sleep 1; done'; done
  for _ in {1..60}; do command aws "$@" && return; /bin/sleep 10; done
  return 1
}
"""


class Workstation(Account):
    def __init__(self, lab: Lab) -> None:
        self.profile = lab.profile.folder.parent / f"profiles/{lab.profile.name}.yaml"
        self.slots, self.tasks, self.sizes = {}, set(), {}
        super().__init__(lab)

    def launch(self) -> None:
        self.profile.parent.mkdir()
        self.profile.write_text((checkout / "profiles" / self.profile.name).read_text())
        (self.directory / "variables").touch()
        self.edit(r"^(?:instance:\n|(?=data:))", f"instance:\n  image: {local_api.IMAGE}\n")
        self.render()
        super().launch()

    def edit(self, pattern: str, text: str) -> None:
        self.profile.write_text(re.sub(pattern, text, self.profile.read_text(), count=1, flags=re.M))

    def render(self) -> str:
        return self.record("render", sh(program, "render", self.lab.profile.name, cwd=self.directory))

    def record(self, commands: str, output: str) -> str:
        """Keeps a transcript, from which the manual takes its output."""
        with open(self.lab.report / f"{self.lab.profile.name}-transcript.txt", "a") as file:
            file.write(f"$ {commands.strip()}\n{output}\n\n")
        return output

    def shell(self, commands: str) -> str:
        """Runs commands after variables.sh, and keeps the variables that they set."""
        environment = {name: value for name, value in self.api.operator_environment.items() if name != "BASH_ENV"}
        script = f"{WAITERS if self.slots else ''}. output/{self.lab.profile.name}/variables.sh\n. ./variables\nset -a\n{commands}\nexport -p > variables"
        return self.record(commands, sh("bash", "-eo", "pipefail", "-c", script, cwd=self.directory, env=environment).strip())

    def run(self, page: str, *names: str) -> str:
        return self.shell("".join(manual.block(f"docs/{page}.md", name) for name in names))

    def log_in(self, broker: int) -> Machine:
        """The machine of the instance that `select_broker` finds."""
        def selected() -> list[Machine]:
            found = self.shell(f"select_broker {broker}")
            return [machine for machine in self.lab.machines if machine.instance_id in found and machine.is_on and machine.answers()]
        self.shell("aws ec2 wait vpc-available")
        checks.wait_until(selected, 600, f"an instance of broker {broker}", pause=10)
        return selected()[0]

    def on_node(self, machine: Machine, commands: str, status: int = 0) -> str:
        actual, output = machine.run(f"bash -ec {shlex.quote(commands)}", 1200)
        self.record(commands, output)
        if actual != status:
            raise Failed(f"`{commands}` exited with status {actual}: {output[-1000:]}")
        return output

    def apply(self) -> None:
        rows = self.api.rows("ec2 describe-instances", "Reservations[].Instances[].[InstanceId, State.Name, Placement.AvailabilityZone, PrivateIpAddress]")
        for instance, state, zone, address in rows:
            self.follow_instance(instance, state, zone, address)
        for task, instance in self.api.rows("ec2 describe-replace-root-volume-tasks", "ReplaceRootVolumeTasks[].[ReplaceRootVolumeTaskId, InstanceId]"):
            if task not in self.tasks:
                self.tasks.add(task)
                self.replace_root(self.machine(instance))
        super().apply()
        for volume, size in self.api.rows("ec2 describe-volumes", "Volumes[].[VolumeId, Size]"):
            if volume in self.volumes and self.sizes.setdefault(volume, size) != size:
                self.sizes[volume] = size
                self.volumes[volume].grow(2 * SIZE)
                sh("losetup", "--set-capacity", sh("losetup", "--associated", self.volumes[volume].path).partition(":")[0])
        (self.directory / "followed").touch()

    def machine(self, instance: str) -> Machine | None:
        return next((machine for machine in self.lab.machines if machine.instance_id == instance), None)

    def follow_instance(self, instance: str, state: str, zone: str, address: str) -> None:
        machine, nodes = self.machine(instance), self.lab.profile.nodes
        if state == "running" and not machine:
            # An instance has its predecessor's address in the lab only if it has that in the API.
            free = set(range(SLOTS)) - {one.slot for one in self.lab.machines}
            slot = self.slots.setdefault(address, min(free, key=list(self.slots.values()).count))
            self.start(next((node for node in nodes if node.zone == zone), nodes[0]), slot, instance)
        elif state == "running" and not machine.is_on:
            machine.user_data = self.user_data(machine.node, instance)
            machine.power_on()
        elif state != "running" and machine:
            if machine.is_on:
                machine.shut_down()
            if state == "terminated":
                self.lab.machines.remove(machine)

    def replace_root(self, machine: Machine) -> None:
        """The instance keeps its id, its address and its other volumes. AWS doesn't say that its reboot is graceful."""
        machine.kill()
        sh("rm", "-rf", "--one-file-system", machine.root)
        machine.new_instance(machine.instance_id)
        machine.power_on()
