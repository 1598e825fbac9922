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
from typing import Any

import files
import inventory
import server
from account import Account

CLUSTER, REGION = "sweep", "ap-northeast-2"
# The files in which the stand-in keeps logs and the output of commands, not state.
NOT_STATE = {"all", "calls", "changed", "commands", "error", "lock"}
SCRATCH = re.compile(r"kafka-cluster\.\w{6}")


@dataclasses.dataclass(frozen=True)
class Call:
    words: tuple[str, ...]
    directory: str = dataclasses.field(compare=False)
    environment: dict[str, str] = dataclasses.field(compare=False)
    input: bytes = b""

    @property
    def wants_json(self) -> bool:
        """kafka-cloud-init asks for whole replies, and cluster.sh for the text of a query."""
        return self.words[-2:] == ("--output", "json")

    def __str__(self) -> str:
        return " ".join(" ".join(self.repeatable_words).split())

    @property
    def repeatable_words(self) -> list[str]:
        """Without a new hosted zone's reference, which has the time."""
        return [word for before, word in zip(("", *self.words), self.words, strict=False) if before != "--caller-reference"]


@dataclasses.dataclass(eq=False)
class State:
    api: bytes
    lab: files.Files
    inventory: inventory.Inventory
    answers: dict[Any, "Answer"] = dataclasses.field(default_factory=dict)


@dataclasses.dataclass
class Answer:
    state: State
    status: int = 0
    output: bytes = b""
    errors: bytes = b""
    denials: str = ""
    # The operator's files before and after a run of Terraform.
    written: tuple[files.Files, files.Files] | None = None


class World:
    def __init__(self, directory: pathlib.Path, program: str, cleanup: contextlib.ExitStack) -> None:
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
            "PATIENCE": "0", "CALM": "0", "RENDERED_FILES": f"{self.home}/output/{CLUSTER}", "KAFKA_CLOUD_INIT": program,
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
        self.blank = self.current = self.save()

    def save(self) -> State:
        """The state that the stand-in is in."""
        lab = files.save(self.lab, NOT_STATE)
        if not self.backends.is_changed and lab == self.current.lab:
            return self.current
        resources = inventory.take(self.account, lab)
        self.current = State(self.backends.save() if self.backends.is_changed else self.current.api, lab, resources)
        return self.current

    def enter(self, state: State) -> None:
        if state.api is not self.current.api:
            self.backends.restore(state.api)
        files.change(self.lab, self.current.lab, state.lab)
        self.current = state

    def shell(self, script: str, state: State) -> tuple[str, State]:
        """Prepares a scenario, with all permissions."""
        self.enter(state)
        output = subprocess.run(["bash", "-euc", script], cwd=self.home, env=self.environment, stdout=subprocess.PIPE, text=True, check=True).stdout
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
            if not (self.lab / instance.id).exists():
                run([server.parts / "nodes/sudo", "true"], env=self.environment | {"INSTANCE": instance.id})

    def answer(self, call: Call, state: State) -> Answer:
        key = self.key(call)
        if key not in state.answers:
            state.answers[key] = self.perform(call, state)
        elif written := state.answers[key].written:
            files.change(self.home, *written)
        return state.answers[key]

    def key(self, call: Call) -> Any:
        """Everything but the state that the answer depends on."""
        paths = [word.removeprefix("file://") for word in call.words if word.startswith(("file://", "/")) or word.endswith(".yaml")]
        settings = sorted((name, value) for name, value in call.environment.items() if name.startswith(("TF_CLI_ARGS", "AWS_DEFAULT_OUTPUT")))
        if call.words[0] == "terraform":
            paths += map(str, pathlib.Path(call.directory, "terraform").rglob("*.tf*"))
        contents = [inventory.digest(path.read_bytes()) for path in map(pathlib.Path(call.directory).joinpath, sorted(paths)) if path.is_file()]
        # Terraform writes to the temporary directory, whose name differs between runs.
        return repr((call.words if call.words[0] == "terraform" else [SCRATCH.sub("", word) for word in call.repeatable_words], contents, settings, call.input))

    def perform(self, call: Call, state: State) -> Answer:
        self.enter(state)
        # The gate stores backup policies without calling moto.
        self.backends.is_changed |= call.words[1] == "dlm" and not call.words[2].startswith("get-")
        environment = call.environment | {name: self.environment[name] for name in ("BASH_ENV", "PATH")} | {"AWS_SESSION_TOKEN": self.operator}
        before = None
        if call.words[0] == "terraform":
            environment, before = environment | self.terraform_environment, files.save(self.home)
        # The sweep repeats reads after their run, which has deleted its copy of the output directory.
        directory = call.directory if os.path.isdir(call.directory) else self.home
        done = subprocess.run(call.words, cwd=directory, env=environment, input=call.input, capture_output=True)
        self.boot_nodes()
        denials = self.denials.read_text() if self.denials.exists() else ""
        self.denials.unlink(missing_ok=True)
        return Answer(self.save(), done.returncode, done.stdout, done.stderr, denials, before and (before, files.save(self.home)))

    @functools.cached_property
    def terraform_environment(self) -> dict[str, str]:
        """Starts a resident AWS provider, as LocalAWS.swift does."""
        mirror, provider = find_provider()
        settings = {"AWS_SESSION_TOKEN": self.operator, "GOGC": "off", "GOMEMLIMIT": "1500MiB", "GOMAXPROCS": "1"}
        process = subprocess.Popen([provider, "-debug"], env=self.environment | settings, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                  stderr=subprocess.DEVNULL, text=True)
        self.cleanup.callback(process.kill)
        attachment = next(line for line in process.stdout if "TF_REATTACH_PROVIDERS='" in line).split("'")[1]
        (self.tools / "terraformrc").write_text(f'provider_installation {{\n  filesystem_mirror {{ path = "{mirror}" }}\n}}\n')
        return settings | {"TF_REATTACH_PROVIDERS": attachment, "TF_CLI_CONFIG_FILE": f"{self.tools}/terraformrc", "CHECKPOINT_DISABLE": "1",
                           "TF_IN_AUTOMATION": "1"}


def find_provider() -> tuple[pathlib.Path, pathlib.Path] | None:
    """An offline mirror of Terraform's AWS provider, and the provider's executable."""
    for mirror in map(pathlib.Path, [os.environ.get("TF_PLUGIN_MIRROR") or "/usr/local/share/terraform/plugins", *pathlib.Path("/opt").glob("*")]):
        if providers := sorted(mirror.glob("registry.terraform.io/hashicorp/aws/5.*/*/terraform-provider-aws*")):
            return mirror, providers[-1]
    return None
