"""Registers, selects and runs scenarios, and prints the table of results."""
import time
import traceback
from collections.abc import Callable
from dataclasses import dataclass

from .machine import Failed


class Skipped(Exception):
    """Raised, with the reason, when a scenario cannot run on this host."""


@dataclass
class Scenario:
    name: str
    summary: str
    function: Callable
    after: str | None
    fast: bool
    image: str
    profile: str


SCENARIOS = {}


def scenario(name, summary, after=None, fast=False, image="bookworm", profile="dev"):
    """Registers a function as a scenario. With `after`, it reuses that scenario's machines, which saves a boot."""
    def register(function):
        same = SCENARIOS[after] if after else None
        SCENARIOS[name] = Scenario(name, summary, function, after, fast, same.image if same else image, same.profile if same else profile)
        return function
    return register


def chosen(words):
    """Returns the scenarios selected by `words` (names, `fast` or `all`) and those they depend on."""
    names = set()
    for word in words or ["all"]:
        if word in ("all", "fast"):
            names |= {one.name for one in SCENARIOS.values() if one.fast or word == "all"}
        elif word in SCENARIOS:
            names.add(word)
        else:
            raise SystemExit(f"unknown scenario {word}; choose from: fast, all, {', '.join(SCENARIOS)}")
    for one in reversed(SCENARIOS.values()):
        if one.name in names and one.after:
            names.add(one.after)
    return [one for one in SCENARIOS.values() if one.name in names]


def run(lab, words):
    """Runs scenarios; returns whether none failed."""
    rows, states, outcomes = [], {}, {}
    for one in chosen(words):
        if one.after is None:
            lab.clear()
        print(f"{time.strftime('%H:%M:%S')} {one.name}: {one.summary}", flush=True)
        started, lab.notes = time.monotonic(), []
        outcome, reason = attempt(lab, one, states, outcomes)
        outcomes[one.name] = outcome
        if outcome != "skipped":
            lab.keep(one.name, outcome)
        row = f"{outcome:8} {one.name:22} {time.monotonic() - started:6.0f} s  {reason or one.summary}"
        rows.append(row)
        print(row, flush=True)
        (lab.report / "table.txt").write_text("".join(line + "\n" for line in rows))
    lab.clear()
    counts = [sum(value == kind for value in outcomes.values()) for kind in ("passed", "failed", "skipped")]
    closing = "{} passed, {} failed, {} skipped".format(*counts)
    print("\n" + "\n".join(rows) + f"\nevidence: {lab.report}\n{closing}", flush=True)
    (lab.report / "table.txt").write_text("\n".join([*rows, closing]) + "\n")
    return not counts[1]


def skip(words, reason):
    """Reports every selected scenario as skipped."""
    for one in chosen(words):
        print(f"{'skipped':8} {one.name:22} {reason}")
    print(f"0 passed, 0 failed, {len(chosen(words))} skipped")


def attempt(lab, one, states, outcomes):
    """Runs one scenario; returns its outcome and the reason, if there is one."""
    if one.after and outcomes[one.after] != "passed":
        return "skipped", f"depends on {one.after} ({outcomes[one.after]})"
    try:
        lab.profile, lab.image = lab.profiles[one.profile], lab.images[one.image]
        states[one.name] = one.function(lab, *([states[one.after]] if one.after else []))
        return "passed", None
    except Skipped as reason:
        return "skipped", str(reason)
    except Failed as reason:
        lab.note(f"failed: {reason}")
        return "failed", str(reason).replace("\n", " ")[:300]
    except Exception as error:  # a harness bug fails this scenario, but the others still run
        lab.note(traceback.format_exc())
        return "failed", f"{type(error).__name__}: {error}"[:300]
