"""What a volume holds when its instance loses power, or when EBS takes a snapshot: only what Linux has written to it."""
import errno
import fcntl
import os
import pathlib
import struct

from .places import sh, tools

# Linux writes a change once it is 30 seconds old (dirty_expire_centisecs in its Documentation/admin-guide/sysctl/vm.rst). The host may be
# set to wait longer.
WRITEBACK_SECONDS = 30
# From xfs_fs.h; see ioctl_xfs_goingdown(2).
XFS_IOC_GOINGDOWN = 0x8004587D
XFS_FSOP_GOING_FLAGS_NOLOGFLUSH = 2


def create_xfs(image: pathlib.Path, size: str, *options: str) -> None:
    sh("truncate", "--size", size, image)
    sh(tools / "mkfs.xfs", "-q", "-m", "reflink=1", *options, image)


def mount_store(directory: pathlib.Path) -> pathlib.Path:
    """Creates a directory for the files of volumes, in which `clone` works."""
    create_xfs(directory.with_suffix(".img"), "100G")
    sh("mount", "--mkdir", "-o", "loop,discard", directory.with_suffix(".img"), directory)
    return directory


def mount(image: pathlib.Path, mount_point: pathlib.Path) -> None:
    """Uses a new loop device, because another mount namespace may still have the file system of an earlier one."""
    device = sh("losetup", "--find", "--show", image).strip()
    sh("mount", "--mkdir", "-o", "nouuid", device, mount_point)
    sh("losetup", "--detach", device)


def loop_device_at(mount_point: pathlib.Path) -> int:
    """Fails if nothing is mounted there."""
    return os.stat(sh("findmnt", "--noheadings", "--output", "SOURCE", "--mountpoint", mount_point).strip()).st_rdev


def clone(source: pathlib.Path, target: pathlib.Path) -> None:
    """Copies a volume's file as it is at one instant, without what is still in the page cache of its file system."""
    sh("cp", "--reflink=always", source, target)


def write_back(mount_point: pathlib.Path) -> None:
    sh("sync", "--file-system", mount_point)


def drop_unwritten(mount_point: pathlib.Path, device: int) -> None:
    """Shuts XFS down without writing its log or any file. It must be on the `device`, so that the host's own is never affected."""
    try:
        directory = os.open(mount_point, os.O_RDONLY)
    except OSError as error:
        if error.errno == errno.EIO:  # It is already shut down.
            return
        raise
    try:
        if os.fstat(directory).st_dev != device:
            raise RuntimeError(f"{mount_point} is not on the expected device")
        fcntl.ioctl(directory, XFS_IOC_GOINGDOWN, struct.pack("I", XFS_FSOP_GOING_FLAGS_NOLOGFLUSH))
    finally:
        os.close(directory)
