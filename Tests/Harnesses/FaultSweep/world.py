"""The local API and the stand-ins for nodes, as a graph of states that can be entered in any order.

A call goes to the stand-in (../LocalAWS/bin/aws) only the first time that it is made in a state.
"""
import contextlib
import dataclasses
import functools
import os
import pathlib
import re
import subprocess
import time
from typing import Any

import files
import inventory
import server
from account import Account
from call import Call, Wording, read

CLUSTER, REGION = "sweep", "ap-northeast-2"
# The files in which the stand-in keeps logs and the output of commands, not state.
NOT_STATE = {"all", "calls", "changed", "commands", "error", "lock"}
CA = f"/kafka-cloud-init/{CLUSTER}"
# The programs that reach AWS or a node, and those whose answers don't depend on the account.
REMOTE_PROGRAMS, LOCAL_PROGRAMS = ("aws", "ssh", "terraform"), ("bash", "curl", "gzip", "openssl", "session-manager-plugin", "ssh-keygen")
LOCAL_TERRAFORM_COMMANDS = ("init", "show", "state", "untaint")
# The reads that depend on only one part of the account. A change elsewhere keeps their answers.
PARTS = {
    "compute": re.compile(r"aws (ec2 describe-(instances|launch-|security-|snapshots|subnets|volume)|autoscaling describe-)"),
    "iam": re.compile(r"aws iam (get|list)-"),
    "dns": re.compile(r"aws route53 (get|list)-"),
    "backups": re.compile(r"aws dlm get-"),
    "secrets": re.compile(r"aws (ssm (describe|get)-parameter|kms (describe|get|list)-)"),
    "fixed": re.compile(r"aws (sts|freetier|service-quotas|ssm (describe-instance-|get-command-)"
                        r"|ec2 (describe-(availability-zones|images|instance-type|route-tables|vpc-attribute|vpcs)|get-ebs-))"),
}
# The parts that a call can change. Any other call, such as a deployment, may change all of them.
EFFECTS = {
    re.compile(r"ssh |aws ssm send-command"): (),
    re.compile(r"aws (autoscaling |ec2 [a-z-]*(instances|launch-template|security-group|snapshot|tags|volume))"): ("compute",),
    re.compile(r"aws iam "): ("iam",),
    re.compile(r"aws route53 "): ("dns",),
    re.compile(r"aws dlm "): ("backups", "iam"),
    re.compile(r"aws (ssm|kms) "): ("secrets",),
}


@dataclasses.dataclass(eq=False)
class State:
    api: bytes
    lab: files.Files
    inventory: inventory.Inventory
    answers: dict[Any, "Answer"] = dataclasses.field(default_factory=dict)
    # The answers for each of PARTS, which states share while that part is unchanged.
    shared: dict[str, dict[Any, "Answer"]] = dataclasses.field(default_factory=lambda: {part: {} for part in PARTS})


@dataclasses.dataclass
class Answer:
    state: State
    status: int = 0
    output: bytes = b""
    errors: bytes = b""
    denials: str = ""
    # The files that the call has written, by the position of the word that names them, and a suffix.
    written: dict[tuple[int, str], bytes] = dataclasses.field(default_factory=dict)
    # Terraform's directory afterwards.
    module: files.Files | None = None


class World:
    def __init__(self, directory: pathlib.Path, cleanup: contextlib.ExitStack) -> None:
        self.cleanup, self.tools, self.lab = cleanup, directory / "api", directory / "lab"
        self.home, self.denials = directory / "home", directory / "denied-calls"
        for path in self.tools, self.lab / "node", self.home / "tmp":
            path.mkdir(parents=True)
        (self.lab / "node/node.env").write_text("MOUNT=$LAB/node BOOTSTRAP=localhost:29092 BROKER_ID=1\n")
        for name in "behind", "down":
            (self.lab / name).touch()
        self.environment = {
            "AWS_ACCESS_KEY_ID": "testing", "AWS_SECRET_ACCESS_KEY": "testing", "AWS_REGION": REGION, "AWS_DEFAULT_REGION": REGION,
            "AWS_EC2_METADATA_DISABLED": "true", "AWS_MAX_ATTEMPTS": "1", "NO_PROXY": "127.0.0.1", "HOME": str(self.home), "LC_ALL": "C",
            "BASH_ENV": f"{server.parts}/callers.sh", "CLUSTER": CLUSTER, "DENIED_CALLS": str(self.denials), "LAB": str(self.lab),
            "LOCAL_AWS": str(self.tools), "PATH": f"{server.parts}/nodes:{server.parts}/bin:{self.tools}:{os.environ['PATH']}",
            "PATIENCE": "0", "CALM": "0", "RENDERED_FILES": f"{self.home}/output/{CLUSTER}",
        }
        # The resident CLI must not find the user's credentials or endpoint.
        for name in [name for name in os.environ if name.startswith("AWS_")]:
            del os.environ[name]
        os.environ.update({name: value for name, value in self.environment.items() if name.startswith("AWS_")})
        cleanup.callback(server.start_cli(str(self.tools)).kill)
        self.environment["AWS_ENDPOINT_URL"] = f"http://127.0.0.1:{server.start_api(str(self.tools))}"
        self.operator = f"operator|{self.denials}|{self.home}/output/{CLUSTER}/iam/operator.json"
        # moto reads its settings when it is imported, so this must follow start_api.
        from backends import Backends

        self.account, self.backends = Account("123456789012", REGION), Backends()
        # Concurrent calls to nodes reach the same state in any order.
        self.states: dict[Any, State] = {}
        self.local_answers: dict[Any, Answer] = {}
        # The number of calls that were not answered from memory, and the time by which all snapshots had started.
        self.performed, self.last_snapshot = 0, 0.0
        # The operator's IAM policy, which decides on each answer too.
        self.policy = b""
        self.blank = self.current = self.save()

    def save(self) -> State:
        """The state that the stand-in is in."""
        lab = files.save(self.lab, NOT_STATE)
        if not self.backends.is_changed and lab == self.current.lab:
            return self.current
        if self.backends.is_changed or (id(self.current.api), frozenset(lab.items())) not in self.states:
            # This comes first, because it creates the backends that moto has not used yet.
            resources = inventory.take(self.account, lab)
            api = self.backends.save() if self.backends.is_changed else self.current.api
            if self.states and resources["snapshot"].keys() - self.current.inventory["snapshot"].keys():
                self.last_snapshot = time.time()
            self.current = self.states[id(api), frozenset(lab.items())] = State(api, lab, resources)
        else:
            self.current = self.states[id(self.current.api), frozenset(lab.items())]
        return self.current

    def enter(self, state: State) -> None:
        if state.api is not self.current.api:
            self.backends.restore(state.api)
        files.change(self.lab, self.current.lab, state.lab)
        self.current = state

    def shell(self, script: str, state: State, program: str) -> tuple[str, State]:
        """Prepares a scenario, with all permissions."""
        self.enter(state)
        environment = self.environment | {"KAFKA_CLOUD_INIT": program}
        output = subprocess.run(["bash", "-euc", script], cwd=self.home, env=environment, stdout=subprocess.PIPE, text=True, check=True).stdout
        self.boot_nodes()
        return output, self.save()

    def boot_nodes(self) -> None:
        """Does at once what the stand-in would do at the next listing or node command, so that reading never changes the state."""
        if not self.backends.is_changed:
            return
        instances = [instance for instance in self.account.backend("ec2").all_instances() if instance.state == "running"]
        run = functools.partial(subprocess.run, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, check=True)
        if any("/dev/sdf" not in instance.block_device_mapping for instance in instances):
            (self.lab / "changed").touch()
            run([server.parts / "bin/aws", "ec2", "describe-volumes", "--query", "None"], env=self.environment)
        (self.lab / "changed").unlink(missing_ok=True)
        for instance in instances:
            # With `identity: volume`, a node has its compose file only once it has claimed a volume.
            if not (self.lab / instance.id / ("docker-compose.yml" if "/dev/sdf" in instance.block_device_mapping else "")).exists():
                run([server.parts / "nodes/sudo", "true"], env=self.environment | {"INSTANCE": instance.id})

    def answer(self, call: Call, state: State) -> Answer:
        key, answers, module = (call.key, self.policy), state.answers, None
        if call.words[0] == "terraform":
            module = files.save(module_of(call))
            key += (frozenset(module.items()),)
            if next(word for word in call.words[1:] if not word.startswith("-")) in LOCAL_TERRAFORM_COMMANDS:
                answers = self.local_answers
        elif call.words[0] in LOCAL_PROGRAMS:
            # Keys, secrets and ciphertexts repeat, so that the calls which carry them do too. A CA must differ from the stored one, though.
            key += (call.words[0] == "bash" and str(state.inventory["parameter"].get(CA)),)
            answers = self.local_answers
        elif part := part_of(call.wording):
            answers = state.shared[part]
        if not (answer := answers.get(key)):
            answer = answers[key] = self.perform(call, state)
        else:
            for (position, suffix), content in answer.written.items():
                pathlib.Path(call.path(position) + suffix).write_bytes(content)
            if module is not None:
                files.change(module_of(call), module, answer.module)
        return answer if answers is state.answers else Answer(state, answer.status, answer.output, answer.errors, answer.denials)

    def perform(self, call: Call, state: State) -> Answer:
        self.performed += 1
        # A retry would only add its pause: the local API gives the same answer again.
        environment = call.environment | {name: self.environment[name] for name in ("AWS_MAX_ATTEMPTS", "BASH_ENV", "PATH")}
        environment |= {"AWS_SESSION_TOKEN": self.operator}
        if is_remote := call.words[0] in REMOTE_PROGRAMS:
            self.enter(state)
            # The gate stores backup policies without calling moto.
            self.backends.is_changed |= call.words[1] == "dlm" and not call.words[2].startswith("get-")
        if is_terraform := call.words[0] == "terraform":
            environment |= self.terraform_environment
        # ssh-keygen adds a suffix to the name of the public key.
        outputs = [(position, suffix) for position in call.wording.paths for suffix in ("", ".pub") if call.words[0] != "aws"]
        before = [read(call.path(position) + suffix) for position, suffix in outputs]
        # The sweep repeats reads after their run, and a script has deleted its working directory by then.
        directory = call.directory if os.path.isdir(call.directory) else self.home
        done = subprocess.run(call.words, cwd=directory, env=environment, input=call.input, capture_output=True)
        after = [read(call.path(position) + suffix) for position, suffix in outputs]
        written = {output: new for output, old, new in zip(outputs, before, after, strict=True) if new not in (None, old)}
        if is_remote:
            self.boot_nodes()
            old, state = state, self.save()
            changed = next((parts for pattern, parts in EFFECTS.items() if pattern.match(str(call))), PARTS)
            state.shared |= {part: answers for part, answers in old.shared.items() if part not in changed}
        denials = self.denials.read_text() if self.denials.exists() else ""
        self.denials.unlink(missing_ok=True)
        return Answer(state, done.returncode, done.stdout, done.stderr, denials, written, files.save(module_of(call)) if is_terraform else None)

    @functools.cached_property
    def terraform_environment(self) -> dict[str, str]:
        """Starts a resident AWS provider, as LocalAWS.swift does."""
        mirror, provider = find_provider()
        settings = {"AWS_SESSION_TOKEN": self.operator, "GOMAXPROCS": "1"}
        process = self.cleanup.enter_context(subprocess.Popen([server.checkout / ".build/python/bin/python", server.parts / "provider.py", provider],
                                                              env=self.environment | settings, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        attachment = process.stdout.readline().strip()
        (self.tools / "terraformrc").write_text(f'provider_installation {{\n  filesystem_mirror {{ path = "{mirror}" }}\n}}\n')
        return settings | {"TF_REATTACH_PROVIDERS": attachment, "TF_CLI_CONFIG_FILE": f"{self.tools}/terraformrc", "CHECKPOINT_DISABLE": "1",
                           "TF_IN_AUTOMATION": "1", "GOGC": "off"}


@functools.cache
def part_of(wording: Wording) -> str | None:
    return next((part for part, pattern in PARTS.items() if pattern.match(wording.text)), None)


def module_of(call: Call) -> pathlib.Path:
    """The directory in which Terraform works."""
    return pathlib.Path(call.directory, call.words[1].removeprefix("-chdir=") if call.words[1].startswith("-chdir=") else "")


def find_provider() -> tuple[pathlib.Path, pathlib.Path] | None:
    """An offline mirror of Terraform's AWS provider, and the provider's executable."""
    for mirror in map(pathlib.Path, [os.environ.get("TF_PLUGIN_MIRROR") or "/usr/local/share/terraform/plugins", *pathlib.Path("/opt").glob("*")]):
        if providers := sorted(mirror.glob("registry.terraform.io/hashicorp/aws/5.*/*/terraform-provider-aws*")):
            return mirror, providers[-1]
    return None
