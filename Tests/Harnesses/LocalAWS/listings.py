"""Lets the resident AWS CLI repeat the output of a listing while its account is unchanged. cluster.sh lists the same resources many times.

The API appends a byte to the account's file in DIRECTORY after each request that may change something. A listing is repeated only if that file,
the arguments, the AWS variables and the caller's policies are as before, so the API would have given the same answer.
"""
import os
import re
import sys
import tempfile
from collections.abc import Callable
from typing import Any

SHARED_ACCOUNT = "123456789012"
# moto answers these from the account's state alone.
LISTINGS = re.compile(r"(ec2|autoscaling|kms) describe-|(ec2 get-ebs|iam get|kms list|route53 get|route53 list)-|sts get-caller-identity")
READS = re.compile(rb"(^Action=|&Action=|^\w+[.])(Describe|Get|List)")
MAX_OUTPUTS = 2_000


def note_request(directory: str, account: str, environ: dict[str, Any], body: bytes) -> None:
    """The API calls this once it has executed a request."""
    target = environ.get("HTTP_X_AMZ_TARGET", "")
    # Each command takes its lock in Parameter Store, which no listing shows.
    if environ["REQUEST_METHOD"] not in ("GET", "HEAD") and not target.startswith("AmazonSSM.") and not READS.search(target.encode() or body):
        with open(f"{directory}/{account}", "ab") as file:
            file.write(b".")


def version(path: str) -> tuple[int, int] | None:
    try:
        status = os.stat(path)
    except OSError:
        return None
    return status.st_size, status.st_mtime_ns


def identity(directory: str, arguments: list[str], environment: dict[str, str]) -> str | None:
    """All that the output of a call depends on, or None if it must not be repeated."""
    account = environment.get("AWS_ACCESS_KEY_ID", "").replace("testing", SHARED_ACCOUNT)
    if not LISTINGS.match(" ".join(arguments[:2])) or not re.fullmatch(r"\d{12}", account) or any("file://" in word for word in arguments):
        return None
    variables = {name: value for name, value in environment.items() if name.startswith("AWS_") and name != "AWS_CLI_HISTORY_FILE"}
    policies = environment.get("AWS_SESSION_TOKEN", "").split("|")[1:]
    return repr((arguments, sorted(variables.items()), [version(path) for path in (f"{directory}/{account}", *policies)]))


def repeating(directory: str, run: Callable[[list[str], dict[str, str]], int]) -> Callable[[list[str], dict[str, str]], int]:
    """Wraps a function that runs a call, prints to descriptor 1, and returns the exit status."""
    outputs: dict[str, bytes] = {}

    def run_or_repeat(arguments: list[str], environment: dict[str, str]) -> int:
        key = identity(directory, arguments, environment)
        if key is None:
            return run(arguments, environment)
        status, output = (0, outputs[key]) if key in outputs else captured(directory, lambda: run(arguments, environment))
        if len(outputs) >= MAX_OUTPUTS:
            outputs.clear()
        if status == 0:
            outputs[key] = output
        sys.stdout.buffer.write(output)
        sys.stdout.flush()
        return status

    return run_or_repeat


def captured(directory: str, run: Callable[[], int]) -> tuple[int, bytes]:
    with tempfile.TemporaryFile(dir=directory) as file:
        original = os.dup(1)
        os.dup2(file.fileno(), 1)
        try:
            status = run()
        finally:
            os.dup2(original, 1)
            os.close(original)
        file.seek(0)
        return status, file.read()
