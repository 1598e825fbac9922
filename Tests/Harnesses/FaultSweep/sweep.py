"""Runs the schedules of one scenario, and checks the invariants after each run."""
import dataclasses
import difflib
import json
from collections.abc import Iterator

import faults
import inventory
from runner import Checkpoint, Position, Run, Step
from scenarios import Cluster, Result, Scenario, is_deleted
from world import CLUSTER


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
    def __init__(self, cluster: Cluster, scenario: Scenario) -> None:
        self.cluster, self.scenario, self.runner = cluster, scenario, cluster.runner
        self.words = [*scenario.command.format(brokers=",".join(cluster.brokers)).split(), *([] if scenario.refusal else ["--yes"])]
        self.start = scenario.start(cluster)
        self.data = set() if scenario.discards_data else set(self.start.state.inventory["volume"])
        self.checkpoints: list[Checkpoint] = []
        self.undisturbed = self.runner.run(self.words, self.start, self.data, 1, self.checkpoints)
        self.expected = self.describe(self.undisturbed.end)
        self.verdicts: dict[str, Verdict] = {}

    def close(self) -> None:
        for checkpoint in self.checkpoints:
            checkpoint.shell.close()

    def describe(self, position: Position) -> list[str]:
        return inventory.describe(position.state.inventory, self.start.state.inventory)

    def schedules(self) -> Iterator[Schedule]:
        if self.cluster.form not in self.scenario.faulted_forms:
            return
        self.runner.restore(self.undisturbed.end)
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
        dry = self.runner.run([*self.words, "--dry-run"], self.start, self.data, 1)
        violations = [f"the dry run: {text}" for text in dry.violations + self.changes(dry)]
        violations += [f"{name} exited with status {run.status}" for name, run in (("the dry run", dry), ("the command", self.undisturbed)) if run.status]
        later = self.continue_from(self.undisturbed.end, 2)
        return Verdict(violations + self.judge(self.undisturbed) + later.violations, [dry, self.undisturbed, *later.runs])

    def check(self, schedule: Schedule) -> Verdict:
        checkpoint = [one for one in self.checkpoints if len(one.run.steps) < schedule.number][-1]
        run = self.runner.resume(checkpoint, schedule.step, schedule.fault)
        if self.scenario.refusal:
            return self.check_refusal(run)
        violations = self.judge(run) + ([] if run.has_met_fault else ["the sweep could not reach this call again"])
        if run.status == 0 and not violations:
            violations += [f"exited with status 0, but {text}" for text in self.differences(run.end)]
        later = self.continue_from(run.end, 2)
        return Verdict(violations + later.violations, [run, *later.runs])

    def judge(self, run: Run) -> list[str]:
        """The invariants of every run."""
        result = Result(self.cluster, self.start.state.inventory, run.end.state.inventory, run.end.home)
        broken = [text for promise in self.scenario.promises for text in promise(result)] if run.status == 0 else []
        return run.violations + [f"exited with status 0, but {text}" for text in broken]

    def continue_from(self, position: Position, minute: int) -> Verdict:
        """Runs the command again, and once more after it has succeeded. Positions that differ only in random names share the verdict."""
        key = self.fingerprint(position)
        if key not in self.verdicts:
            is_finished = self.describe(position) == self.expected
            self.verdicts[key] = self.repeat(position, minute) if is_finished else self.finish(position, minute)
        return self.verdicts[key]

    def finish(self, position: Position, minute: int) -> Verdict:
        run = self.runner.run(self.words, position, self.data, minute)
        violations = self.judge(run) + ([f"exited with status {run.status}: {last_line(run)}"] if run.status else [])
        violations = violations or self.differences(run.end)
        if violations:
            return Verdict([f"the second run: {text}" for text in violations], [run])
        later = self.continue_from(run.end, minute + 1)
        return Verdict(later.violations, [run, *later.runs])

    def repeat(self, position: Position, minute: int) -> Verdict:
        run = self.runner.run(self.words, position, self.data, minute)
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
        before, after = run.start.state.inventory, run.end.state.inventory
        lines = difference(*(inventory.describe(one, before, with_history=True) for one in (before, after)))
        return [f"changed resources:{lines}"] if lines else []

    def fingerprint(self, position: Position) -> str:
        """What the next run can depend on. A lock that can be taken over is left out: the run is the same after its first calls."""
        facts = inventory.describe(position.state.inventory, self.start.state.inventory, with_history=True)
        for path, (_, content) in sorted(position.home.items()):
            if path.endswith(".tfstate") and content:
                resources = json.loads(content)["resources"]
                facts += [f"{one['type']}.{one['name']} {item.get('status')} {one['type'] == 'aws_ebs_volume' and item['attributes']['id']}"
                          for one in resources for item in one["instances"]]
            elif not path.startswith("tmp/") and "/terraform/" not in path and self.start.home.get(path, (0, None))[1] != content:
                facts.append(f"{path} {content.decode(errors='replace')}")
        is_stuck = position.lock and f"tmp/{position.lock.rpartition('/')[2]}" not in position.home
        return inventory.masked("\n".join(facts), self.start.state.inventory) + ("stuck" if is_stuck else "")


def difference(expected: list[str], actual: list[str]) -> str:
    return "".join(f"\n{line}" for line in list(difflib.unified_diff(expected, actual, n=0, lineterm=""))[2:] if not line.startswith("@@"))


def last_line(run: Run) -> str:
    return run.log.decode(errors="replace").strip().rpartition("\n")[2]
