"""Makes the times in a run's calls repeatable.

The operator reads the real clock, and tags volumes and snapshots with it. The account gets a fixed time in place of each, and the operator
reads its own time back. The fixed times are in the past, and increase from one command to the next, even within one real second.
"""
import re
import time

from call import TIME, Call

# A stage reuses the snapshots of an interrupted run only for a day.
ORIGIN = time.time() - 6 * 3_600


def text(seconds: float) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(seconds))


class Clock:
    def __init__(self, used: int) -> None:
        """`used` is the number of fixed times that earlier commands have stored."""
        self.used, self.started = used, text(time.time())
        self.fixed: dict[str, str] = {}

    def in_call(self, call: Call) -> Call:
        if not call.wording.has_time:
            return call
        return Call(call.directory, TIME.sub(self.fix, call.line), call.settings, call.input)

    def fix(self, found: re.Match[str]) -> str:
        if found[0] not in self.fixed and self.started <= found[0] <= text(time.time()):
            self.fixed[found[0]] = text(ORIGIN + 60 * self.used)
            self.used += 1
        return self.fixed.get(found[0], found[0])

    def in_output(self, output: bytes) -> bytes:
        for real, fixed in self.fixed.items():
            output = output.replace(fixed.encode(), real.encode())
        return output
