"""Runs the schedules of one scenario, and checks the invariants after each run."""
import dataclasses
import difflib
import functools
import json
from collections.abc import Iterator

import faults
import inventory
from plans import plan_in
from runner import Position, Run, Step
from scenarios import Cluster, Result, Scenario, SetupFailed, is_deleted
from world import CLUSTER, State

# How often the undisturbed command may run until all its answers come from memory.
MOST_REHEARSALS = 4


@dataclasses.dataclass
class Schedule:
    number: int
    step: Step
    fault: str


@dataclasses.dataclass
class Verdict:
    violations: list[str]
    runs: list[Run]


class Sweep:
    # Where an earlier release has left off.
    earlier: Position | None = None

    def __init__(self, cluster: Cluster, scenario: Scenario) -> None:
        self.cluster, self.scenario, self.runner = cluster, scenario, cluster.runner
        self.words = scenario.words(cluster) + ([] if scenario.refusal else ["--yes"])
        self.start = scenario.start(cluster)
        self.data = frozenset(() if scenario.discards_data else self.start.state.inventory["volume"])
        self.undisturbed = self.rehearse()
        self.expected = self.describe(self.undisturbed.end)
        self.verdicts: dict[str, Verdict] = {}

    def rehearse(self) -> Run:
        """The operator polls during a slow deployment, so only a run with remembered answers makes the calls that each schedule meets again."""
        for _ in range(MOST_REHEARSALS):
            performed = self.cluster.world.performed
            run = self.runner.run(self.words, self.start, self.data, saves_kills=True)
            if run.violations or self.cluster.world.performed == performed:
                break
        return run

    def describe(self, position: Position) -> list[str]:
        return describe(position.state, self.start.state)

    def schedules(self) -> Iterator[Schedule]:
        if self.cluster.form not in self.scenario.faulted_forms:
            return
        for number, step in enumerate(self.undisturbed.steps, 1):
            for fault in faults.FAULTS:
                if fault != "unlisted" or faults.unlisted(step.call, step.state, self.start.state, self.cluster.world):
                    yield Schedule(number, step, fault)

    def check_refusal(self, run: Run) -> Verdict:
        is_adopted = f"output/{CLUSTER}/launched-in" in run.end.home.keys() - self.start.home.keys()
        is_refused = run.status and not is_adopted and (run.has_met_fault or self.scenario.refusal in last_line(run))
        return Verdict(run.violations + self.changes(run) + ([] if is_refused else [f"was not refused: {last_line(run)}"]), [run])

    def check_undisturbed(self) -> Verdict:
        if self.scenario.refusal:
            return self.check_refusal(self.undisturbed)
        dry = self.runner.run([*self.words, "--dry-run"], self.start, self.data)
        violations = [f"the dry run: {text}" for text in dry.violations + self.changes(dry)]
        violations += [f"{name} exited with status {run.status}" for name, run in (("the dry run", dry), ("the command", self.undisturbed)) if run.status]
        later = self.continue_from(self.undisturbed.end)
        converges = self.words[0] == "roll" and not self.scenario.acts_again
        checks = [self.runner.run(["roll", "--check"], self.undisturbed.end, self.data)] if converges else []
        violations += [f"roll --check fails afterwards:\n{plan_in(run.log.decode()) or last_line(run)}" for run in checks if run.status]
        return Verdict(violations + self.judge(self.undisturbed) + later.violations, [dry, self.undisturbed, *checks, *later.runs])

    def check(self, schedule: Schedule) -> Verdict:
        step = schedule.step
        run = step.killed if schedule.fault == "killed" else self.runner.run(self.words, self.start, self.data, {step.identity: schedule.fault})
        if self.scenario.refusal:
            return self.check_refusal(run)
        violations = self.judge(run) + ([] if run.has_met_fault else ["the sweep could not reach this call again"])
        if run.status == 0 and not violations:
            violations += [f"exited with status 0, but {text}" for text in self.differences(run.end)]
        later = self.continue_from(run.end)
        return Verdict(violations + later.violations, [run, *later.runs])

    def judge(self, run: Run) -> list[str]:
        """The invariants of every run."""
        result = Result(self.cluster, self.start.state.inventory, run.end.state.inventory, run.end.home, self.earlier)
        broken = [text for promise in self.scenario.promises for text in promise(result)] if run.status == 0 else []
        return run.violations + [f"exited with status 0, but {text}" for text in broken]

    def continue_from(self, position: Position) -> Verdict:
        """Runs the command again, and once more after it has succeeded. Positions that differ only in random names share the verdict."""
        key = self.fingerprint(position)
        if key not in self.verdicts:
            is_finished = self.describe(position) == self.expected
            self.verdicts[key] = self.repeat(position) if is_finished else self.finish(position)
        return self.verdicts[key]

    def finish(self, position: Position) -> Verdict:
        run = self.runner.run(self.words, position, self.data)
        violations = self.judge(run) + ([f"exited with status {run.status}: {last_line(run)}"] if run.status else [])
        violations = violations or self.differences(run.end)
        if violations:
            return Verdict([f"the second run: {text}" for text in violations], [run])
        later = self.continue_from(run.end)
        return Verdict(later.violations, [run, *later.runs])

    def repeat(self, position: Position) -> Verdict:
        run = self.runner.run(self.words, position, self.data)
        violations = self.judge(run) + ([] if self.scenario.acts_again else self.changes(run))
        # A deleted cluster may be reported as not found.
        if run.status and not (is_deleted in self.scenario.promises and run.end.lock is None):
            violations.append(f"exited with status {run.status}: {last_line(run)}")
        return Verdict([f"repeating the finished command: {text}" for text in violations], [run])

    def differences(self, position: Position) -> list[str]:
        lines = difference(self.expected, self.describe(position))
        return [f"the result differs from an undisturbed one:{lines}"] if lines else []

    @staticmethod
    def changes(run: Run) -> list[str]:
        lines = difference(*(describe(one.state, run.start.state, with_history=True) for one in (run.start, run.end)))
        return [f"changed resources:{lines}"] if lines else []

    def fingerprint(self, position: Position) -> str:
        """What the next run can depend on. A lock that can be taken over is left out: the run is the same after its first calls."""
        facts = []
        for path, (_, content) in sorted(position.home.items()):
            if path.endswith(".tfstate") and content:
                resources = json.loads(content)["resources"]
                facts += [f"{one['type']}.{one['name']} {item.get('status')} {one['type'] == 'aws_ebs_volume' and item['attributes']['id']}"
                          for one in resources for item in one["instances"]]
            elif not path.startswith("tmp/") and "/terraform/" not in path and self.start.home.get(path, (0, None))[1] != content:
                facts.append(f"{path} {content.decode(errors='replace')}")
        is_stuck = position.lock and f"tmp/{position.lock.rpartition('/')[2]}" not in position.home
        resources = describe(position.state, self.start.state, with_history=True)
        return "\n".join([*resources, inventory.masked("\n".join(facts), self.start.state.inventory), "stuck" if is_stuck else ""])


class UpgradeSweep(Sweep):
    """The earlier release that the cluster has is killed at each change. `successor` then renders, and must finish the command."""

    def __init__(self, cluster: Cluster, scenario: Scenario, successor: Cluster) -> None:
        self.successor = successor
        super().__init__(cluster, scenario)

    def rehearse(self) -> Run:
        return self.runner.run(self.words, self.start, self.data, saves_kills=True)

    def check_undisturbed(self) -> Verdict:
        run = self.undisturbed
        return Verdict([f"the earlier release exited with status {run.status}: {last_line(run)}"] if run.status else [], [run])

    def schedules(self) -> Iterator[Schedule]:
        """A call also counts if the history or Terraform's state has changed since the one before, or if it is the last."""
        previous = self.fingerprint(self.start)
        for number, step in enumerate(self.undisturbed.steps, 1):
            current = self.fingerprint(step.killed.end)
            if step.is_change or current != previous or number == len(self.undisturbed.steps):
                yield Schedule(number, step, "killed")
            previous = current

    def check(self, schedule: Schedule) -> Verdict:
        """The two releases render different files, so only the promises count, not the result of an undisturbed run."""
        killed = schedule.step.killed
        self.earlier = killed.end
        try:
            position = self.successor.render(killed.end, *killed.end.options)
        except SetupFailed as error:
            return Verdict([str(error)], [killed])
        if stage_of(position) != stage_of(self.start):
            broken = self.judge(dataclasses.replace(killed, status=0, violations=[]))
            return Verdict([f"render has left the stage, although the earlier release {text}" for text in broken], [killed])
        run = self.runner.run(self.words, position, self.data)
        if violations := self.judge(run) + ([f"exited with status {run.status}: {last_line(run)}"] if run.status else []):
            return Verdict([f"the second run: {text}" for text in violations], [killed, run])
        # A further run could be the last step of the CA rotation, which removes the old CA.
        if "--authority" in self.words:
            return Verdict([], [killed, run])
        key = self.fingerprint(run.end)
        if key not in self.verdicts:
            self.verdicts[key] = self.repeat(run.end)
        return Verdict(self.verdicts[key].violations, [killed, run, *self.verdicts[key].runs])


def stage_of(position: Position) -> str | None:
    return (json.loads(position.home[f"output/{CLUSTER}/cluster.json"][1]).get("stage") or {}).get("name")


@functools.lru_cache(maxsize=2_000)
def describe(state: State, start: State, with_history: bool = False) -> list[str]:
    return inventory.describe(state.inventory, start.inventory, with_history)


def difference(expected: list[str], actual: list[str]) -> str:
    return "".join(f"\n{line}" for line in list(difflib.unified_diff(expected, actual, n=0, lineterm=""))[2:] if not line.startswith("@@"))


def last_line(run: Run) -> str:
    return run.log.decode(errors="replace").strip().rpartition("\n")[2]
