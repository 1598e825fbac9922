"""Data volumes, backed by files and attached as NVMe disks or loop devices, with the kinds of content that a node may find on them."""
import hashlib
import pathlib
import shutil
import tempfile

from . import storage
from .places import sh

SIZE = 1 << 30
PRECIOUS = "a file that must not be lost\n"


# The volume id prefix for each device name that the controller reports (see guest/nvme). EBS reports names with or without /dev/.
PREFIXES = {"sdf": "vol0f", "/dev/sdf": "vol0e", "/dev/sdg": "vol0d"}


class Volume:
    """An EBS volume."""
    count = 0

    def __init__(self, folder, name="sdf", id=None, source=None):
        """With a `source`, it starts as a snapshot of that volume."""
        Volume.count += 1
        prefix = PREFIXES[name]
        self.id, self.xen_name = id, "xvd" + name[-1]
        self.serial = id.replace("-", "") if id else f"{prefix}{Volume.count:0{20 - len(prefix)}x}"
        self.path = pathlib.Path(folder, self.serial)
        if source:
            storage.clone(source.path, self.path)
        else:
            self.path.touch()
            self.grow(SIZE)

    def grow(self, size):
        """Adds unwritten blocks, which on an encrypted volume read as pseudorandom bytes (EC2 user guide, "Data protection")."""
        # OpenSSL is several times as fast as Python's generator.
        key = hashlib.sha256(f"{self.serial} {size}".encode()).hexdigest()
        noise = f"head -c {size - self.path.stat().st_size} /dev/zero | openssl enc -aes-256-ctr -bufsize 65536 -K {key} -iv 0"
        sh("sh", "-c", f'{noise} >> "$0"', self.path)

    def fingerprint(self):
        """SHA-256 of every byte."""
        with open(self.path, "rb") as file:
            return hashlib.file_digest(file, "sha256").hexdigest()

    def signature(self):
        """The output of blkid for the volume, run on the host."""
        try:
            return sh("blkid", "-p", "-o", "export", self.path)
        except RuntimeError:
            return ""

    def __str__(self):
        return self.serial


def ext4(volume):
    """An unrelated ext4 file system."""
    with precious_files() as folder:
        sh("mke2fs", "-q", "-t", "ext4", "-E", "nodiscard", "-L", "precious", "-d", folder, volume.path)


def partition_table(volume):
    """A GPT partition table without any partition."""
    sh("sfdisk", "-q", volume.path, input="label: gpt\n")


def other_broker(volume):
    """The volume of another broker."""
    with precious_files() as folder:
        (folder / "meta.properties").write_text("version=0\nbroker.id=2\n")
        prototype = folder / "prototype"
        prototype.write_text(f"/\n0 0\nd--755 0 0\nkafka-data d--755 0 0\nmeta.properties ---644 0 0 {folder}/meta.properties\n$\n"
                             f"precious ---644 0 0 {folder}/precious\n$\n")
        sh("mkfs.xfs", "-qK", "-L", "kafka-data", "-m", f"uuid={cluster_uuid('dev', 2)}", "-p", prototype, volume.path)


def no_signature(volume):
    """Data without a known file system signature."""
    with open(volume.path, "r+b") as file:
        file.write(b"no signature, but data all the same\n" * 1000)


def cluster_uuid(*names):
    """The UUID by which a node recognizes its own volume, computed as described in docs/node.md."""
    digits = hashlib.sha256(f"{' '.join(map(str, names))}\n".encode()).hexdigest()
    return "-".join(digits[start:end] for start, end in ((0, 8), (8, 12), (12, 16), (16, 20), (20, 32)))


class precious_files:
    """A temporary directory with a file that must not be lost, used to populate a file system."""

    def __enter__(self):
        self.folder = pathlib.Path(tempfile.mkdtemp())
        (self.folder / "precious").write_text(PRECIOUS)
        return self.folder

    def __exit__(self, *_):
        shutil.rmtree(self.folder)


def zeros(volume):
    volume.path.write_bytes(b"")
    sh("truncate", "--size", SIZE, volume.path)
