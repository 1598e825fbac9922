"""Saves and restores a directory tree."""
import os
import pathlib
import shutil
import stat
from collections.abc import Collection

# The mode and the content of each relative path. A link's content is its target.
Files = dict[str, tuple[int, bytes]]


def save(root: pathlib.Path, skipped: Collection[str] = (), prefix: str = "") -> Files:
    files: Files = {}
    for entry in os.scandir(f"{root}/{prefix}"):
        path, mode = prefix + entry.name, entry.stat(follow_symlinks=False).st_mode
        if path in skipped:
            continue
        if stat.S_ISDIR(mode):
            files |= {path: (mode, b"")} | save(root, skipped, f"{path}/")
        elif stat.S_ISLNK(mode):
            files[path] = mode, os.fsencode(os.readlink(entry))
        else:
            with open(entry, "rb", buffering=0) as file:
                files[path] = mode, file.read()
    return files


def change(root: pathlib.Path, before: Files, after: Files) -> None:
    """Applies the differences between two saved trees. A file that both have keeps its inode, because a frozen shell may have it open."""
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
