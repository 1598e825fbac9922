"""Registers, selects and runs scenarios, and prints the table of results."""
import dataclasses
import os
import time
import traceback
from collections.abc import Callable

from .machine import Failed


class Skipped(Exception):
    """Raised, with the reason, when a scenario cannot run on this host."""


@dataclasses.dataclass
class Scenario:
    name: str
    summary: str
    function: Callable
    after: str | None
    samples: tuple[int, ...]
    image: str
    profile: str
    options: list[str]
    needs_kernel: bool


SCENARIOS = {}
EVERY_SAMPLE = (0, 1, 2, 3, 4)


def scenario(name, summary, after=None, samples=(), image="bookworm", profile="dev", options=(), needs_kernel=False):
    """Registers a function as a scenario. With `after`, it reuses that scenario's machines, which saves a boot.

    `options` are those of `render`; without any, the committed files are booted. With `needs_kernel`, it always runs in QEMU.
    With `samples`, it is one of the fast scenarios, and CI runs it if $SAMPLE leaves one of those remainders.
    """
    def register(function):
        start = SCENARIOS[after] if after else Scenario(name, summary, function, after, samples, image, profile, list(options), needs_kernel)
        SCENARIOS[name] = dataclasses.replace(start, name=name, summary=summary, function=function, after=after, samples=samples)
        return function
    return register


def chosen(words):
    """Returns the scenarios selected by `words` (names, `fast` or `all`) and those they depend on."""
    names, sample = set(), os.environ.get("SAMPLE")
    samples = {int(sample) % len(EVERY_SAMPLE)} if sample else set(EVERY_SAMPLE)
    for word in words or ["all"]:
        if word in ("all", "fast"):
            names |= {one.name for one in SCENARIOS.values() if samples.intersection(one.samples) or word == "all"}
        elif word in SCENARIOS:
            names.add(word)
        else:
            listing = "".join(f"\n  {one.name:28} {one.summary}" for one in SCENARIOS.values())
            raise SystemExit(f"Choose `fast`, `all` or some of these scenarios:{listing}")
    for one in reversed(SCENARIOS.values()):
        if one.name in names and one.after:
            names.add(one.after)
    return in_order([one for one in SCENARIOS.values() if one.name in names])


def in_order(scenarios, after=None):
    """Each scenario is followed by those that reuse its machines."""
    return [each for one in scenarios if one.after == after for each in (one, *in_order(scenarios, one.name))]


def print_list():
    """Prints each scenario, the one that starts its machines, and what they run in."""
    for first in (one for one in SCENARIOS.values() if not one.after):
        for one in (first, *in_order(SCENARIOS.values(), first.name)):
            print(one.name, first.name, "qemu" if one.needs_kernel else "container")


def run(lab, words, uses_qemu):
    """Runs scenarios; returns whether none failed."""
    rows, states, outcomes = [], {}, {}
    for one in chosen(words):
        if one.after is None:
            lab.clear()
        print(f"{time.strftime('%H:%M:%S')} {one.name}: {one.summary}", flush=True)
        started, lab.notes = time.monotonic(), []
        outcome, reason = attempt(lab, one, states, outcomes, uses_qemu)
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


def attempt(lab, one, states, outcomes, uses_qemu):
    """Runs one scenario; returns its outcome and the reason, if there is one."""
    if one.after and outcomes[one.after] != "passed":
        return "skipped", f"depends on {one.after} ({outcomes[one.after]})"
    try:
        if not one.after:
            lab.prepare(one, uses_qemu or one.needs_kernel)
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
