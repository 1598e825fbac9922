"""Runs cluster.sh, answers its calls, injects a fault, and watches what each call changes."""
import collections
import contextlib
import dataclasses
import functools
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

import faults
import files
import inventory
from call import Call, Wording
from clock import Clock
from plans import plan_in, unnamed_changes
from world import CLUSTER, LOCAL_PROGRAMS, REMOTE_PROGRAMS, Answer, State, World

HERE = pathlib.Path(__file__).parent
# A run that makes more calls, or is silent for more seconds, counts as hung.
MOST_CALLS, MOST_SECONDS = 1500, 300
# The lengths in a request of relay.c, or the status and the lengths in a reply.
HEADER = struct.Struct("3I")
LOCK = f"/kafka-cloud-init/{CLUSTER}/lock"
# For the bash of an earlier release. Its loop that watches a deployment would make a random number of calls, so it ends at its first pause.
NO_PAUSES = {"BASH_FUNC_sleep%%": '() { [ "${FUNCNAME[1]-}" != watch_deployment ]; }'}


@dataclasses.dataclass(frozen=True)
class Position:
    """Everything that a run leaves to the next one."""
    state: State
    home: files.Files
    # The executable that has rendered the files, and its options.
    program: str
    options: tuple[str, ...] = ()
    lock: str | None = None
    # See clock.py.
    times_used: int = 0


@dataclasses.dataclass(frozen=True)
class Step:
    """A call of a run. Parallel calls arrive in any order, so `identity` is the call's text and how often that came before."""
    call: Call
    identity: tuple[str, int]
    state: State
    is_change: bool
    # The run as it would have ended if it had been killed during this call.
    killed: "Run | None" = None


@dataclasses.dataclass
class Run:
    start: Position
    end: Position
    # The volumes that hold the only copy of some records.
    data: frozenset[str]
    steps: list[Step] = dataclasses.field(default_factory=list)
    violations: list[str] = dataclasses.field(default_factory=list)
    log: bytes = b""
    status: int | None = None
    has_met_fault: bool = False


class Runner:
    def __init__(self, directory: pathlib.Path, world: World) -> None:
        self.world, self.log = world, directory / "log"
        self.listener = socket.socket(socket.AF_UNIX)
        self.listener.bind(f"{directory}/socket")
        self.listener.listen(256)
        compile = [shutil.which("cc") or "clang", "-O2", f'-DSOCKET="{directory}/socket"', f'-DBASH="{shutil.which("bash")}"', "-o",
                   directory / "relay", HERE / "relay.c"]
        # A static program starts in half the time, but not every machine has a static C library.
        if subprocess.run([*compile, "-static"], capture_output=True).returncode:
            subprocess.run(compile, check=True)
        for name, programs in ("remote", REMOTE_PROGRAMS), ("all", REMOTE_PROGRAMS + LOCAL_PROGRAMS):
            (directory / name).mkdir()
            for program in programs:
                (directory / name / program).hardlink_to(directory / "relay")
        common = world.environment | {"BASH_ENV": "", "TMPDIR": f"{world.home}/tmp", "TF_CLI_ARGS_apply": "-auto-approve -no-color"}
        self.environment = common | {"PATH": f"{directory}/all:{common['PATH']}"}
        self.script_environment = common | {"PATH": f"{directory}/remote:{common['PATH']}"} | NO_PAUSES

    def restore(self, position: Position) -> None:
        files.change(self.world.home, files.save(self.world.home), position.home)
        self.world.policy = position.home.get(f"output/{CLUSTER}/iam/operator.json", (0, b""))[1]

    def run(self, words: list[str], start: Position, data: frozenset[str] = frozenset(), schedule: dict[tuple[str, int], str] | None = None,
            saves_kills: bool = False) -> Run:
        """Runs a command, with the faults that `schedule` has for the identities of its steps. `saves_kills` fills in `Step.killed`."""
        self.restore(start)
        # A command may copy a snapshot's start time into a tag, where clock.py must not take it for the current time.
        time.sleep(max(0, int(self.world.last_snapshot) + 1 - time.time()))
        script = f"output/{CLUSTER}/cluster.sh"
        environment = self.script_environment if is_in_bash(words[0], start.home[script][1]) else self.environment
        run, clock = Run(start, start, data), Clock(start.times_used)
        # Not a new session: Linux gives each session its own share of the CPU, whatever its priority (sched(7), "The autogroup feature").
        with open(self.log, "wb") as log:
            process = subprocess.Popen([script, *words], cwd=self.world.home, env=environment | {"KAFKA_CLOUD_INIT": start.program},
                                       stdin=subprocess.DEVNULL, stdout=log, stderr=log, process_group=0)
        try:
            with open(os.pidfd_open(process.pid)) as exit:
                self.serve(run, exit.fileno(), clock, schedule or {}, saves_kills)
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
        status = process.wait()
        # Discard the calls of background jobs that were killed.
        while select.select([self.listener], [], [], 0)[0]:
            self.listener.accept()[0].close()
        return self.ended(run, status)

    def ended(self, run: Run, status: int) -> Run:
        """A copy of the run that ends now."""
        # Process IDs are soon reused here. This one is above Linux's limit, so the lock's owner never seems to be running.
        lock = run.end.lock and re.sub(r"process \d+", "process 4194305", run.end.lock)
        end = dataclasses.replace(run.end, home=files.save(self.world.home), lock=lock)
        return dataclasses.replace(run, end=end, steps=[*run.steps], violations=[*run.violations], log=self.log.read_bytes(), status=status)

    def serve(self, run: Run, exit: int, clock: Clock, schedule: dict[tuple[str, int], str], saves_kills: bool) -> None:
        """Answers calls until the descriptor `exit` is readable or the run has hung."""
        counts: collections.Counter[str] = collections.Counter()
        fault, descriptors = None, [exit, self.listener.fileno()]
        while exit not in (ready := select.select(descriptors, [], [], MOST_SECONDS)[0]):
            if not ready or len(run.steps) > MOST_CALLS:
                run.violations.append("does not finish")
                return
            with self.listener.accept()[0] as connection:
                if (call := receive(connection)) is None:
                    continue
                if call.words[0] in LOCAL_PROGRAMS:
                    answer = self.world.answer(call, run.end.state)
                    send(connection, answer.status, answer.output, answer.errors)
                    continue
                call = clock.in_call(call)
                text = identity_text(call.wording, run.start.state)
                identity = text, counts[text]
                counts[text] += 1
                fault = fault if fault == "expires" else schedule.get(identity)
                run.has_met_fault |= fault is not None
                before = run.end.state
                answer = self.answer(call, fault, run)
                run.violations += answer.denials.splitlines()
                if is_change := answer.state is not before:
                    run.violations += violations(run.start.state, before, answer.state, plan_in(self.log.read_text(errors="replace")), run.data)
                    run.end = dataclasses.replace(run.end, state=answer.state, times_used=clock.used)
                run.steps.append(Step(call, identity, before, is_change))
                # The operator still waits for the answer, so a kill would leave exactly this behind.
                if saves_kills:
                    killed = dataclasses.replace(self.ended(run, -signal.SIGKILL), has_met_fault=True)
                    run.steps[-1] = dataclasses.replace(run.steps[-1], killed=killed)
                send(connection, answer.status, clock.in_output(answer.output), answer.errors)

    def answer(self, call: Call, fault: str | None, run: Run) -> Answer:
        state = run.end.state
        if fault == "fails":
            return faults.failure(call, state)
        if fault == "expires" and call.words[0] != "ssh":
            return faults.expiry(call, state)
        if fault == "unlisted" and (answer := faults.unlisted(call, state, run.start.state, self.world)):
            return answer
        if LOCK in call.words:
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


def is_in_bash(command: str, script: bytes) -> bool:
    return f"\nrun_{command}()".encode() in script


@functools.lru_cache(maxsize=20_000)
def identity_text(wording: Wording, start: State) -> str:
    """Leaves out the numbers and a new CA's hash, which differ between two runs, and the IDs of new resources, which depend on the order of calls."""
    return inventory.masked(re.sub(r"(process |--command-id |kafka-node[.]call[.])\d+|_ca [0-9a-f]{64}", "", wording.text), start.inventory)


@functools.lru_cache(maxsize=20_000)
def violations(start: State, old: State, new: State, plan: str, data: frozenset[str]) -> list[str]:
    """The invariants of a call that has changed something."""
    before, after = old.inventory, new.inventory
    found = ["changed a resource of the neighboring cluster"] if before[inventory.NEIGHBOR] != after[inventory.NEIGHBOR] else []
    shown = set(re.findall(r"[\w/.-]*\w", plan))
    found += [f"{event}, which the plan did not show" for event, names in inventory.destructions(before, after) if shown.isdisjoint(names)]
    found += unnamed_changes(start.inventory, after, plan)
    return found + [f"deleted {volume} without a completed snapshot" for volume in inventory.lost_volumes(before, after, data)]


def receive(connection: socket.socket) -> Call | None:
    """Reads a request of relay.c. It is incomplete if the caller was killed."""
    request = connection.recv(1 << 16)
    if len(request) < HEADER.size:
        return None
    words, settings, input = HEADER.unpack_from(request)
    while len(request) < HEADER.size + words + settings + input:
        if not (more := connection.recv(1 << 16)):
            return None
        request += more
    end = HEADER.size + words
    directory, _, line = os.fsdecode(request[HEADER.size:end - 1]).partition("\0")
    return Call(directory, line, request[end:end + settings], request[end + settings:])


def send(connection: socket.socket, status: int, output: bytes, errors: bytes) -> None:
    with contextlib.suppress(ConnectionError):
        connection.sendall(HEADER.pack(status & 255, len(output), len(errors)) + output + errors)
