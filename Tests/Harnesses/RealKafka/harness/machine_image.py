"""Builds the Debian images that the machines boot, and keeps them in the cache.

An image is a directory tree with what a node gets from its AMI: cloud-init, systemd, the AWS CLI. Containers boot the tree, and QEMU boots
a disk that is made from it. `bare` images lack what kafka-node installs. Docker has Compose on Debian 13 alone.
The `yum` image differs from Debian in some of the ways that Amazon Linux 2023 does; see `replace_apt_with_yum`.
"""
import hashlib
import os
import pathlib
import shutil
import sys

from .authority import authority
from .places import cache, guest, sh

ROOT_SIZE = 3 << 30
PARTITION = "6b6b6b6b-0000-4000-8000-000000000001"
PACKAGES = """apparmor ca-certificates cloud-guest-utils cloud-init curl dbus e2fsprogs fdisk iproute2 kmod
    libnss-resolve linux-image-cloud-amd64 netbase netplan.io openssh-server procps python3 qemu-guest-agent sudo
    systemd systemd-resolved systemd-sysv tzdata udev""".split()
NODE_PACKAGES = "docker.io git iptables nvme-cli xfsprogs".split()
KINDS = {"": [*NODE_PACKAGES, "awscli"], "bare": [], "yum": [*NODE_PACKAGES, "gawk"]}
# The files that the `yum` image lacks until guest/yum installs them, by RPM package name.
WITHHELD = {
    "diffutils": ["usr/bin/cmp"],
    "docker": ["usr/bin/docker", "usr/sbin/dockerd", "usr/lib/systemd/system/docker.service", "usr/lib/systemd/system/docker.socket"],
    "e2fsprogs": ["usr/bin/chattr"],
    "git": ["usr/bin/git"],
    "nvme-cli": ["usr/sbin/nvme", "usr/local/sbin/nvme"],
    "xfsprogs": ["usr/sbin/mkfs.xfs"],
}
SUITES = {"bookworm": ["isc-dhcp-client"], "trixie": []}

# As Debian's cloud images have it; the mirror is the one that this machine uses.
CLOUD_CONFIG = """\
system_info:
  default_user: {name: admin, sudo: ["ALL=(ALL) NOPASSWD:ALL"], shell: /bin/bash, lock_passwd: true}
manage_etc_hosts: true
locale: C.UTF-8
ssh_genkeytypes: [ed25519]
apt: {preserve_sources_list: true}
"""


def image(name):
    """Returns the tree of an image, such as `bookworm` or `bookworm-bare`, built unless the cache has it."""
    place = folder(name)
    if not place.exists():
        print(f"building the image {name}, which takes a few minutes", file=sys.stderr, flush=True)
        for old in (cache / "images").glob(f"{name}-*"):
            if len(old.name) == len(place.name):
                shutil.rmtree(old)
        part = place.with_suffix(".part")
        shutil.rmtree(part, ignore_errors=True)
        part.mkdir(parents=True)
        build(name, part / "tree")
        part.rename(place)
    return place / "tree"


def folder(name):
    """Where the cache has an image of this recipe, or would have it."""
    recipe = pathlib.Path(__file__).read_bytes() + authority().read_bytes() + (guest / "nvme").read_bytes() + (guest / "yum").read_bytes()
    return cache / "images" / f"{name}-{hashlib.sha256(recipe).hexdigest()[:12]}"


def mirrors():
    """The Debian mirrors that this machine's own apt uses: of the archive, and of the security updates."""
    sites = sh("apt-get", "indextargets", "--format", "$(SITE)", "Created-By: Packages").split()
    main = next((site.rstrip("/") for site in sites if site.rstrip("/").endswith("/debian")), "http://deb.debian.org/debian")
    return main, main.removesuffix("/debian") + "/debian-security"


def build(name, tree):
    suite, _, kind = name.partition("-")
    packages = PACKAGES + SUITES[suite] + KINDS[kind]
    if suite == "trixie" and kind != "bare":
        packages = packages + ["docker-cli", "docker-compose"]
    main, security = mirrors()
    sh("mmdebstrap", "--mode=root", "--variant=minbase", "--include=" + ",".join(packages), "--aptopt=Acquire::Languages \"none\"", "--aptopt=Acquire::Retries \"5\"",
       "--dpkgopt=force-unsafe-io", "--dpkgopt=path-exclude=/usr/share/man/*", "--dpkgopt=path-exclude=/usr/share/locale/*",
       "--dpkgopt=path-exclude=/usr/share/doc/*", suite, tree, f"deb {main} {suite} main", f"deb {main} {suite}-updates main",
       f"deb {security} {suite}-security main", env=os.environ | {"INITRD": "No"})
    furnish(tree)
    if kind == "yum":
        replace_apt_with_yum(tree)


def furnish(tree):
    """What an EC2 image has and a fresh tree lacks, and the CA of the stand-ins' certificate."""
    def chroot(*command):
        sh("chroot", tree, "/usr/bin/env", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", *command)
    shutil.copy(authority(), tree / "usr/local/share/ca-certificates/boot-test.crt")
    chroot("update-ca-certificates")
    shutil.copy(guest / "nvme", tree / "usr/local/sbin")
    (tree / "etc/cloud/cloud.cfg.d/01_boot_test.cfg").write_text(CLOUD_CONFIG)
    chroot("systemctl", "enable", "systemd-networkd", "systemd-networkd-wait-online", "systemd-resolved")
    resolver = tree / "etc/resolv.conf"
    resolver.unlink(missing_ok=True)
    resolver.symlink_to("../run/systemd/resolve/stub-resolv.conf")
    (tree / "etc/hostname").write_text("localhost\n")
    (tree / "etc/hosts").write_text("127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n")
    (tree / "etc/machine-id").write_text("")
    for leftover in [*tree.glob("etc/ssh/ssh_host_*"), *tree.glob("etc/apt/apt.conf.d/99mmdebstrap"), *tree.glob("var/lib/dbus/machine-id")]:
        leftover.unlink()
    shutil.rmtree(tree / "var/lib/cloud", ignore_errors=True)
    (tree / "etc/fstab").write_text(f"PARTUUID={PARTITION} / ext4 rw,discard,errors=remount-ro,x-systemd.growfs 0 1\n")
    # The AWS CLI uses its own CA bundle unless it is configured to use the system's.
    (tree / "root/.aws").mkdir()
    (tree / "root/.aws/config").write_text("[default]\nca_bundle = /etc/ssl/certs/ca-certificates.crt\n")
    (tree / "var/log/journal").mkdir(exist_ok=True)


def replace_apt_with_yum(tree: pathlib.Path) -> None:
    """Removes apt, and makes Docker a package that `yum` installs without enabling or starting it.

    As on Amazon Linux, Docker also gets `--default-ulimit`, resolv.conf lists the DNS server instead of systemd's stub resolver, and
    `runcmd` does not wait for multi-user.target.
    """
    sh("systemctl", f"--root={tree}", "disable", "docker.service", "docker.socket", "containerd.service")
    for path in ("usr/bin/apt", "usr/bin/apt-get", "etc/init.d/docker", "etc/resolv.conf"):
        (tree / path).unlink()
    shutil.copy(guest / "yum", tree / "usr/bin")
    for package, paths in WITHHELD.items():
        for path in paths:
            target = tree / "srv/packages" / package / path
            target.parent.mkdir(parents=True, exist_ok=True)
            (tree / path).rename(target)
    (tree / "etc/default/docker").write_text('DOCKER_OPTS="--default-ulimit nofile=32768:65536"\n')
    (tree / "etc/resolv.conf").symlink_to("../run/systemd/resolve/resolv.conf")
    unit = tree / "usr/lib/systemd/system/cloud-final.service"
    unit.write_text(unit.read_text().replace("After=multi-user.target\n", ""))


def kernel(tree):
    """QEMU loads the kernel itself, so an image needs neither a boot loader nor an initramfs."""
    return max(tree.glob("boot/vmlinuz-*"))


def disk(tree):
    """Returns a GPT disk with the tree as ext4 in its one partition, built unless the cache has it."""
    path = tree.with_name("disk.qcow2")
    if not path.exists():
        raw, part = path.with_suffix(".raw"), path.with_suffix(".part")
        with open(raw, "wb") as file:
            file.truncate(ROOT_SIZE)
        sh("sfdisk", "--quiet", raw, input=f"label: gpt\nstart=1MiB, type=linux, uuid={PARTITION}, name=root\n")
        sh("mke2fs", "-q", "-t", "ext4", "-b", "4096", "-d", tree, "-E", f"offset={1 << 20}", raw, (ROOT_SIZE - (3 << 20)) // 4096)
        sh("qemu-img", "convert", "-O", "qcow2", raw, part)
        raw.unlink()
        part.rename(path)
    return path
