"""Starts the local AWS API of ../../LocalAWS, and runs commands against it."""
import os
import pathlib
import shlex
import shutil
import subprocess

from .places import checkout, program, sh

HARNESS = checkout / "Tests/Harnesses/LocalAWS"
IMAGE = "ami-0123456789abcdef0"
MOTO = shutil.which("moto_server", path=f"{os.environ['PATH']}:{checkout}/.build/python/bin")
MISSING = "needs the AWS CLI and moto: Scripts/install-python-tools aws"


class LocalAPI:
    """An empty account. The stand-in for the AWS CLI keeps its files in `lab`, which is created."""

    def __init__(self, lab: pathlib.Path, region: str, cluster: str) -> None:
        self.lab = lab
        lab.mkdir()
        account = {"AWS_ACCESS_KEY_ID": "testing", "AWS_SECRET_ACCESS_KEY": "testing", "AWS_REGION": region, "AWS_DEFAULT_REGION": region,
                   "AWS_EC2_METADATA_DISABLED": "true"}
        self.server = subprocess.Popen([MOTO.replace("moto_server", "python3"), HARNESS / "server.py", lab / "api"], env=os.environ | account,
                                       stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        self.port = int(self.server.stdout.readline())
        # For the test's own calls, which may do anything.
        self.environment = os.environ | account | {"AWS_ENDPOINT_URL": f"http://127.0.0.1:{self.port}", "PATH": f"{lab}/api:{os.environ['PATH']}"}
        # For cluster.sh, whose calls are evaluated against the operator's policy.
        self.operator_environment = self.environment | {
            "KAFKA_CLOUD_INIT": str(program), "LAB": str(lab), "CLUSTER": cluster, "LOCAL_AWS": f"{lab}/api", "DENIED_CALLS": f"{lab}/denied-calls",
            "BASH_ENV": f"{HARNESS}/callers.sh", "PATH": f"{HARNESS}/bin:{self.environment['PATH']}"}

    def close(self) -> None:
        self.server.communicate()

    def aws(self, command: str, query: str | None = None) -> str:
        return sh(self.lab / "api/aws", *shlex.split(command), "--output", "text", *(["--query", query] if query else []), env=self.environment).strip()

    def rows(self, command: str, query: str) -> list[list[str]]:
        return [line.split("\t") for line in self.aws(command, query).splitlines()]

    @property
    def denials(self) -> str:
        """The calls that IAM would have denied."""
        log = self.lab / "denied-calls"
        return log.read_text() if log.exists() else ""
