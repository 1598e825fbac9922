"""Saves and restores a directory tree."""
import os
import pathlib
import shutil
import stat
import time
from collections.abc import Collection

# The mode and the content of each relative path. A link's content is its target.
Files = dict[str, tuple[int, bytes]]

# A file's times advance only with the kernel's tick, so they can't show a second change within so many nanoseconds.
TICK = 20_000_000
contents: dict[str, tuple[tuple[int, int], bytes]] = {}


def save(root: pathlib.Path, skipped: Collection[str] = (), prefix: str = "") -> Files:
    """Leaves out what a running command deletes meanwhile."""
    files: Files = {}
    for entry in os.scandir(f"{root}/{prefix}"):
        if (path := prefix + entry.name) in skipped:
            continue
        try:
            status = entry.stat(follow_symlinks=False)
            if stat.S_ISDIR(status.st_mode):
                files |= {path: (status.st_mode, b"")} | save(root, skipped, f"{path}/")
            else:
                files[path] = status.st_mode, os.fsencode(os.readlink(entry)) if stat.S_ISLNK(status.st_mode) else read(entry.path, status)
        except FileNotFoundError:
            continue
    return files


def read(path: str, status: os.stat_result) -> bytes:
    version = status.st_ino, status.st_ctime_ns
    if (known := contents.get(path)) and known[0] == version:
        return known[1]
    is_settled = time.time_ns() - status.st_ctime_ns > TICK and "/tmp/kafka-cluster." not in path
    with open(path, "rb", buffering=0) as file:
        content = file.read()
    if is_settled:
        contents[path] = version, content
    return content


def change(root: pathlib.Path, before: Files, after: Files) -> None:
    """Applies the differences between two saved trees."""
    for name in sorted(before.keys() - after.keys(), reverse=True):
        if stat.S_ISDIR(before[name][0]):
            shutil.rmtree(root / name, ignore_errors=True)
        else:
            (root / name).unlink(missing_ok=True)
    for name in sorted(after):
        if before.get(name) == after[name]:
            continue
        path, (mode, content) = root / name, after[name]
        if stat.S_ISDIR(mode):
            path.mkdir(stat.S_IMODE(mode), exist_ok=True)
        elif stat.S_ISLNK(mode):
            path.unlink(missing_ok=True)
            path.symlink_to(os.fsdecode(content))
        else:
            path.write_bytes(content)
            path.chmod(stat.S_IMODE(mode))
