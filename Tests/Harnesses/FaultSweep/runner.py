"""Runs cluster.sh, answers its calls, injects a fault, and watches what each call changes."""
import collections
import contextlib
import copy
import dataclasses
import json
import os
import pathlib
import re
import select
import shutil
import signal
import socket
import struct
import subprocess
import time
from collections.abc import Hashable

import faults
import files
import inventory
import server
from plans import plan_in, unnamed_changes
from world import CLUSTER, SCRATCH, Answer, Call, State, World

HERE = pathlib.Path(__file__).parent
# A run that makes more calls, or is silent for more seconds, counts as hung.
MOST_CALLS, MOST_SECONDS = 1500, 300


@dataclasses.dataclass(frozen=True)
class Position:
    """Everything that a run leaves to the next one."""
    state: State
    home: files.Files
    lock: str | None = None


@dataclasses.dataclass(frozen=True)
class Step:
    """A call of a run. Parallel calls arrive in any order, so `identity` is the call's text and how often that came before."""
    call: Call
    identity: tuple[str, int]
    state: State
    is_change: bool


@dataclasses.dataclass
class Run:
    start: Position
    end: Position
    # The volumes that hold the only copy of some records.
    data: set[str]
    steps: list[Step] = dataclasses.field(default_factory=list)
    violations: list[str] = dataclasses.field(default_factory=list)
    log: bytes = b""
    status: int | None = None
    has_met_fault: bool = False
    # Each situation that the run has passed since its fault, with the number of violations until then.
    situations: dict[Hashable, int] = dataclasses.field(default_factory=dict)


@dataclasses.dataclass
class Checkpoint:
    shell: socket.socket
    run: Run


class Runner:
    def __init__(self, directory: pathlib.Path, world: World) -> None:
        self.world, self.directory, self.log, self.wanted = world, directory, directory / "log", directory / "checkpoint-wanted"
        self.started = int(time.time())
        # The finished run that passed each situation. Most faults leave no trace after a few calls, and the rest of the run is then known.
        self.passed: dict[Hashable, Run] = {}
        self.listeners: dict[socket.socket, str] = {}
        compiler = shutil.which("cc") or "clang"
        (directory / "bin").mkdir()
        for name in "aws", "ssh", "terraform", "checkpoint":
            listener = socket.socket(socket.AF_UNIX)
            listener.bind(f"{directory}/{name}.socket")
            listener.listen(64)
            self.listeners[listener] = name
            if name != "checkpoint":
                subprocess.run([compiler, f'-DSOCKET="{directory}/{name}.socket"', "-o", directory / "bin" / name, server.parts / "aws.c"], check=True)
        subprocess.run([compiler, "-shared", "-fPIC", "-o", directory / "checkpoint.so", HERE / "checkpoint.c"], check=True)
        self.environment = world.environment | {
            "PATH": f"{directory}/bin:{world.environment['PATH']}", "BASH_ENV": f"{HERE}/hooks.sh", "TMPDIR": f"{world.home}/tmp",
            "TF_CLI_ARGS_apply": "-auto-approve -no-color", "CHECKPOINT_SOCKET": f"{directory}/checkpoint.socket",
            "CHECKPOINT_WANTED": str(self.wanted), "CHECKPOINT_LOG": str(self.log), "CHECKPOINT_SHELL": f"{directory}/shell",
        }

    def restore(self, position: Position) -> None:
        files.change(self.world.home, files.save(self.world.home), position.home)

    def run(self, words: list[str], start: Position, data: set[str], minute: int, checkpoints: list[Checkpoint] | None = None) -> Run:
        """Runs a command without a fault, with its clock at `minute`. Fills `checkpoints`, if given."""
        self.restore(start)
        self.log.write_bytes(b"")
        environment = self.environment | {"NOW": str(self.started + 60 * minute)}
        if checkpoints is not None:
            environment["CHECKPOINT_BUILTIN"] = f"{self.directory}/checkpoint.so"
            self.wanted.touch()
            self.passed = {}
        # Not a new session: Linux gives each session its own share of the CPU, whatever its priority (sched(7), "The autogroup feature").
        with open(self.log, "ab") as log:
            shell = subprocess.Popen([f"output/{CLUSTER}/cluster.sh", *words], cwd=self.world.home, env=environment, stdin=subprocess.DEVNULL,
                                     stdout=log, stderr=log, process_group=0)
        run = Run(start, start, data)
        with open(os.pidfd_open(shell.pid)) as exit:
            self.serve(run, shell.pid, exit.fileno(), checkpoints=checkpoints)
        return self.finish(run, shell.wait())

    def resume(self, checkpoint: Checkpoint, step: Step, fault: str) -> Run:
        """Continues a run from the checkpoint, with the fault at that step."""
        run = self.copied(checkpoint.run)
        self.restore(run.end)
        self.log.write_bytes(run.log)
        checkpoint.shell.sendall(b"r")
        (process,) = struct.unpack("i", checkpoint.shell.recv(4, socket.MSG_WAITALL))
        self.serve(run, process, checkpoint.shell.fileno(), {step.identity: fault})
        return self.finish(run, os.waitstatus_to_exitcode(*struct.unpack("i", checkpoint.shell.recv(4, socket.MSG_WAITALL))))

    def finish(self, run: Run, status: int) -> Run:
        """Completes a run that has ended, or that has reached a situation of an earlier run."""
        run.status, last = status, next(reversed(run.situations), None)
        if earlier := self.passed.get(last):
            run.violations += earlier.violations[earlier.situations[last]:]
            run.status, run.end, run.log = earlier.status, earlier.end, run.log + b"(continues like an earlier run)\n"
        self.passed |= dict.fromkeys(run.situations, run)
        return run

    def situation(self, run: Run) -> Hashable:
        """The state of AWS, of the shell and of its files. Saved messages and temporary SSH keys don't matter."""
        shell = re.sub(rb"(?m)^declare -\S+ (_|BASH\w+|PIPESTATUS|RANDOM|ca_job)=.*", b"", (self.directory / "shell").read_bytes())
        home = frozenset(item for item in files.save(self.world.home).items() if not re.search(r"/(error\.\w+|logged|i-\w+\.(denied|ssh|ssh\.pub))$", item[0]))
        return run.end.state, run.end.lock, inventory.digest(shell), hash(home)

    @staticmethod
    def copied(run: Run) -> Run:
        return dataclasses.replace(run, steps=copy.copy(run.steps), violations=copy.copy(run.violations), situations={})

    def save(self, run: Run) -> None:
        run.end, run.log = dataclasses.replace(run.end, home=files.save(self.world.home)), self.log.read_bytes()

    def serve(self, run: Run, process: int, exit: int, schedule: dict[tuple[str, int], str] | None = None,
              checkpoints: list[Checkpoint] | None = None) -> None:
        """Answers calls until the descriptor `exit` is readable or the run has to be killed."""
        counts = collections.Counter(step.identity[0] for step in run.steps)
        fault = None
        try:
            while fault != "killed":
                ready, _, _ = select.select([exit, *self.listeners], [], [], MOST_SECONDS)
                if not ready or len(run.steps) > MOST_CALLS:
                    run.violations.append("does not finish")
                    break
                if exit in ready:
                    break
                connection, _ = ready[0].accept()
                if self.listeners[ready[0]] == "checkpoint":
                    self.wanted.unlink()
                    situation = self.situation(run)
                    # A loop can return to a situation, so move it to the end.
                    run.situations[situation] = run.situations.pop(situation, len(run.violations))
                    if situation in self.passed:
                        break
                    if checkpoints is None:
                        connection.close()
                    else:
                        self.save(run)
                        checkpoints.append(Checkpoint(connection, self.copied(run)))
                        connection.sendall(b"s")
                    continue
                with contextlib.ExitStack() as cleanup:
                    call, streams = receive(cleanup.enter_context(connection), self.listeners[ready[0]], cleanup)
                    if call is None:
                        continue
                    # These numbers and a new CA's hash differ between two runs. So do the IDs of new resources, if parallel calls came in another order.
                    text = inventory.masked(SCRATCH.sub("", re.sub(r"(process|--command-id) \d+|_ca [0-9a-f]{64}", "", str(call))), run.start.state.inventory)
                    identity = text, counts[text]
                    counts[text] += 1
                    fault = fault if fault == "expires" else (schedule or {}).get(identity)
                    run.has_met_fault |= fault is not None
                    before = run.end
                    answer = self.answer(call, fault, run)
                    run.steps.append(Step(call, identity, before.state, answer.state is not before.state))
                    self.watch(run, answer)
                    if checkpoints is not None or run.has_met_fault and fault != "expires":
                        self.wanted.touch()
                    if fault == "killed":
                        os.killpg(process, signal.SIGKILL)
                    else:
                        send(connection, streams, answer)
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process, signal.SIGKILL)
        select.select([exit], [], [])
        # Discard the calls of background jobs that were killed.
        while ready := select.select(list(self.listeners), [], [], 0)[0]:
            ready[0].accept()[0].close()
        self.wanted.unlink(missing_ok=True)
        # Process IDs are soon reused here. This one is above Linux's limit, so the lock's owner never seems to be running.
        run.end = dataclasses.replace(run.end, lock=run.end.lock and re.sub(r"process \d+", "process 4194305", run.end.lock))
        self.save(run)

    def answer(self, call: Call, fault: str | None, run: Run) -> Answer:
        state = run.end.state
        if fault == "fails":
            return faults.failure(call, state)
        if fault == "expires" and call.words[0] != "ssh":
            return faults.expiry(call, state)
        if fault == "unlisted" and (answer := faults.unlisted(call, state, run.start.state, self.world)):
            return answer
        if f"/kafka-cloud-init/{CLUSTER}/lock" in call.words:
            return self.answer_for_lock(call, run)
        return self.world.answer(call, state)

    @staticmethod
    def answer_for_lock(call: Call, run: Run) -> Answer:
        """The lock names its process. In the API's state, it would keep two runs from sharing any answer."""
        state, lock, operation = run.end.state, run.end.lock, call.words[2]
        if operation == "put-parameter":
            if lock and "--overwrite" not in call.words:
                return faults.error(call, state, "ParameterAlreadyExists", "The parameter already exists.")
            run.end = dataclasses.replace(run.end, lock=call.words[call.words.index("--value") + 1])
            return Answer(state, output=b"Standard\t1\n")
        if not lock:
            return faults.error(call, state, "ParameterNotFound", "")
        if operation == "delete-parameter":
            run.end = dataclasses.replace(run.end, lock=None)
            return Answer(state)
        return Answer(state, output=(json.dumps({"Parameter": {"Value": lock}}) if call.wants_json else f"{lock}\n").encode())

    def watch(self, run: Run, answer: Answer) -> None:
        run.violations += answer.denials.splitlines()
        if answer.state is run.end.state:
            return
        before, after = run.end.state.inventory, answer.state.inventory
        if before[inventory.NEIGHBOR] != after[inventory.NEIGHBOR]:
            run.violations.append("changed a resource of the neighboring cluster")
        plan = plan_in(self.log.read_text(errors="replace"))
        shown = set(re.findall(r"[\w/.-]*\w", plan))
        for event, names in inventory.destructions(before, after):
            if shown.isdisjoint(names):
                run.violations.append(f"{event}, which the plan did not show")
        run.violations += unnamed_changes(run.start.state.inventory, after, plan)
        run.violations += [f"deleted {volume} without a completed snapshot" for volume in inventory.lost_volumes(before, after, run.data)]
        run.end = dataclasses.replace(run.end, state=answer.state)


def receive(connection: socket.socket, program: str, cleanup: contextlib.ExitStack) -> tuple[Call | None, list[int]]:
    """Reads a request of LocalAWS/aws.c. It is incomplete if the caller was killed."""
    _, streams, _, _ = socket.recv_fds(connection, 1, 3)
    for stream in streams:
        cleanup.callback(os.close, stream)
    with connection.makefile("rb") as request:
        texts = os.fsdecode(request.read()).split("\0")[:-1]
    if len(texts) < 2 or len(texts) <= 2 + int(texts[1]):
        return None, streams
    end = 2 + int(texts[1])
    with open(streams[0], "rb", closefd=False) as stream:
        content = stream.read() if "file:///dev/stdin" in texts else b""
    return Call((program, *texts[2:end]), texts[0], dict(text.split("=", 1) for text in texts[end:]), content), streams


def send(connection: socket.socket, streams: list[int], answer: Answer) -> None:
    for stream, content in (streams[1], answer.output), (streams[2], answer.errors):
        with contextlib.suppress(BrokenPipeError):
            while content:
                content = content[os.write(stream, content):]
    with contextlib.suppress(BrokenPipeError):
        connection.sendall(bytes([answer.status & 255]))
