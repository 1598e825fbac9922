"""Control groups for container machines: each one's systemd needs its own, and it limits the machine's memory (cgroups(7))."""
import contextlib
import os
import pathlib
import time

ROOT = pathlib.Path("/sys/fs/cgroup")
# Both processes of a test run, outside and inside its namespaces, use this name.
RUN = os.environ.setdefault("BOOT_TEST_CGROUP", f"kafka-boot-test-{os.getpid()}")


def parents():
    """The run's group in version 2, and on a host in hybrid mode also its group of the memory controller, which is in version 1."""
    if (ROOT / "cgroup.controllers").exists():
        return [ROOT / RUN]
    own = next(line.split(":", 2)[2] for line in pathlib.Path("/proc/self/cgroup").read_text().splitlines() if ":memory:" in line)
    return [ROOT / "unified" / RUN, ROOT / f"memory{own}" / RUN]


def prefix(name, mebibytes):
    """Creates a machine's groups, and returns the start of a command line that runs its remainder in them."""
    groups = [parent / name for parent in parents()]
    for group in groups:
        group.mkdir(parents=True)
    if len(groups) == 1:
        controllers = (ROOT / RUN / "cgroup.controllers").read_text().split()
        (ROOT / RUN / "cgroup.subtree_control").write_text(" ".join(f"+{controller}" for controller in controllers))
    (groups[-1] / ("memory.max" if len(groups) == 1 else "memory.limit_in_bytes")).write_text(f"{mebibytes}M")
    return [word for group in groups for word in ("sh", "-ec", 'echo 0 > "$0/cgroup.procs"; exec "$@"', group)]


def remove():
    """Removes the run's groups. The kernel may still be killing their processes."""
    until = time.monotonic() + 30
    for parent in parents():
        while parent.exists() and time.monotonic() < until:
            for directory, _, _ in os.walk(parent, topdown=False):
                with contextlib.suppress(OSError):
                    os.rmdir(directory)
            time.sleep(0.1)
