"""Builds what the chosen scenarios need, then runs this program again in private namespaces.

The test network is invisible to the host, and every process that the scenarios start exits with them.
"""
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import urllib.request

from . import cgroups, container_images, lab, machine_image, outside, places, runner

NAMESPACES = ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]
# Names the run's directory, and tells the program that it is inside the namespaces.
FOLDER = "BOOT_TEST_FOLDER"


def launch(words):
    """Runs the scenarios that `words` select, and exits. With the word --qemu, all of them run in QEMU."""
    if words == ["--list"]:
        sys.exit(runner.print_list())
    uses_qemu, words = "--qemu" in words, [word for word in words if word != "--qemu"]
    chosen = runner.chosen(words)
    if FOLDER in os.environ:
        shutil.rmtree(places.report, ignore_errors=True)
        places.report.mkdir(parents=True)
        sys.exit(0 if runner.run(lab.Lab(os.environ[FOLDER], places.report), words, uses_qemu) else 1)
    if os.geteuid():
        os.execvp("sudo", ["sudo", "--preserve-env=XDG_CACHE_HOME,HOME,PROGRAM,FAULT_SEED,SAMPLE,KAFKA_RUNTIME_CACHE",
                           "env", f"PATH={os.environ['PATH']}", sys.executable, *sys.argv])
    images = sorted({one.image for one in chosen})
    if reason := lack(images):
        sys.exit(runner.skip(words, reason))
    # There is no direct internet access inside the namespaces.
    if uses_qemu or any(one.needs_kernel for one in chosen):
        subprocess.run([places.checkout / "Scripts/install-packages", "qemu"], check=True)
    for name in images:
        machine_image.image(name)
    if "bookworm-yum" in images:
        container_images.current_compose()
    sys.exit(run_inside())


def run_inside():
    folder = pathlib.Path(tempfile.mkdtemp(prefix="run-", dir=places.cache))
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    outside.serve(folder / "outside")
    child = subprocess.Popen([*NAMESPACES, sys.executable, *sys.argv], stdin=subprocess.DEVNULL, env=os.environ | {FOLDER: str(folder)})
    try:
        return child.wait()
    finally:
        child.kill()
        child.wait()
        cgroups.remove()
        shutil.rmtree(folder, ignore_errors=True)


def lack(images):
    """Returns the reason why no scenario can run on this host, or None if they can."""
    done = subprocess.run([*NAMESPACES, "ip", "tuntap", "add", "probe", "mode", "tap"], stdin=subprocess.DEVNULL, capture_output=True, text=True)
    if done.returncode:
        return f"cannot create namespaces or tap devices on this host: {done.stderr.strip()}"
    if not all(machine_image.folder(name).exists() for name in images):
        site = machine_image.mirrors()[0]
        try:
            urllib.request.urlopen(f"{site}/dists/stable/InRelease", timeout=120).close()
        except OSError as error:
            return f"cannot build the machine images, because {site} is unreachable: {error}"
    return None
