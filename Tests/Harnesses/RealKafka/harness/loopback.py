"""Runs Kafka's jars on the loopback interface of a private network namespace."""
import os
import sys

from . import jvm
from .places import runtime, sh

JVM: list[str] = [jvm.HEAP, *jvm.OPTIONS.split()]


def enter_namespace() -> None:
    """Restarts the script in new namespaces, whose processes all end with it."""
    if os.geteuid():
        os.execvp("sudo", ["sudo", sys.executable, *sys.argv])
    if sys.argv[1:2] != ["--inside"]:
        os.execvp("unshare", ["unshare", "--net", "--pid", "--fork", "--kill-child", "--mount-proc",
                              sys.executable, sys.argv[0], "--inside", *sys.argv[1:]])
    sh("ip", "link", "set", "lo", "up")


def java(release: str, component: str = "kafka") -> list[str]:
    return ["java", *JVM, "-cp", ":".join(map(str, runtime.class_path(runtime.kafka_version(release), component)))]
