"""A local AWS API (moto) and a resident AWS CLI that calls it: server.py DIRECTORY

Prints the API's port and serves until standard input closes. gate.py evaluates each call against its caller's IAM policy.
DIRECTORY holds these commands:

    aws                 passes its call to the newest installed CLI, which is resident (aws.c)
    front/aws           passes a call to that command or to bin/aws (front.c)
    aws-alone           starts that CLI, which then reads the user's configuration
    serve-cli-VERSION   makes another installed CLI resident, on the socket that is its argument

An AWS_ACCESS_KEY_ID of twelve digits selects the account with that number, which starts empty but for its default VPC.
Any other key selects account 123456789012. A request for /copy-account/SOURCE/TARGET fills an empty account with a copy of another.
"""
import gc
import gzip
import importlib.util
import json
import os
import pathlib
import shutil
import subprocess
import sys
import threading
import time

parts = pathlib.Path(__file__).resolve().parent
checkout = parts.parents[2]
sys.dont_write_bytecode = True
# Most objects are service models that live until exit; a full collection would scan them all.
gc.set_threshold(50_000, 1_000, 1_000)


def start_api(directory: str, changes: str | None = None) -> int:
    """Serves the API in a thread, and returns its port. `changes` is the directory of listings.py."""
    # moto would otherwise load thousands of images and list them all for each query.
    os.environ["MOTO_AMIS_PATH"] = f"{directory}/images.json"
    os.environ["MOTO_DISABLE_GLOBAL_CORS"] = "true"
    with open(os.environ["MOTO_AMIS_PATH"], "w") as images:
        json.dump([{"ami_id": "ami-0123456789abcdef0", "architecture": "x86_64", "root_device_type": "ebs"}], images)
    import additions
    import change_sets
    import corrections
    import shortcuts
    from gate import guarded
    from moto.moto_server import werkzeug_app
    from moto.server import DomainDispatcherApplication, create_backend_app
    from werkzeug.serving import WSGIRequestHandler, make_server

    class Handler(WSGIRequestHandler):
        # Send the headers and the body together. On a busy machine, Terraform's AWS provider can close the connection between them
        # (aws-sdk-go-v2 issue 2737). It then retries a call that succeeded, and fails because the resource exists.
        wbufsize = -1

        def handle_expect_100(self) -> bool:
            # An upload to S3 waits for this interim response.
            super().handle_expect_100()
            self.wfile.flush()
            return True

        def log_request(self, *_: object) -> None:
            pass

    # moto prints a line for each call to a service that it lacks, and nothing reads standard output after the port.
    werkzeug_app.print = lambda *_: None
    shortcuts.install()
    change_sets.install()
    corrections.install()
    additions.install()
    server = make_server("127.0.0.1", 0, guarded(DomainDispatcherApplication(create_backend_app), changes), threaded=True, request_handler=Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.port


def installed_clis() -> dict[tuple[int, ...], str]:
    """The Python of each AWS CLI, by the CLI's version."""
    pythons = [f"{checkout}/.build/aws-cli/bin/python", "/usr/bin/python3", f"{checkout}/.build/python/bin/python", sys.executable]
    question = "import awscli; print(awscli.__version__)"
    answers = {python: subprocess.run([python, "-c", question], capture_output=True, text=True).stdout for python in pythons if os.path.exists(python)}
    return {tuple(map(int, answer.split("."))): python for python, answer in answers.items() if answer}


def write_command(directory: str, name: str, line: str) -> None:
    path = pathlib.Path(directory, name)
    path.write_text(f"#!/bin/sh\n{line}\n")
    path.chmod(0o755)


def compile_command(source: str, path: str, **strings: str) -> None:
    os.makedirs(os.path.dirname(path), exist_ok=True)
    definitions = [f"-D{name}={json.dumps(value)}" for name, value in strings.items()]
    subprocess.run([shutil.which("cc") or "clang", *definitions, "-o", path, parts / source], check=True)


def newer_models(directory: str) -> str:
    """A directory with the Auto Scaling model of moto's botocore: Debian 12's CLI predates AvailabilityZoneDistribution."""
    package = pathlib.Path(importlib.util.find_spec("botocore").origin).parent
    model = next(package.glob("data/autoscaling/*/service-2.json*"))
    copy = pathlib.Path(directory, "models/autoscaling", model.parent.name, "service-2.json")
    copy.parent.mkdir(parents=True)
    copy.write_bytes(gzip.decompress(model.read_bytes()) if model.suffix == ".gz" else model.read_bytes())
    return f"{directory}/models"


def start_cli(directory: str, changes: str | None = None) -> subprocess.Popen[bytes]:
    """Writes the commands of the directory, and starts the newest CLI."""
    clis, path = installed_clis(), f"{directory}/aws.socket"
    for version, python in clis.items():
        models = f"AWS_DATA_PATH={newer_models(directory)} " if (2,) < version < (2, 22) else ""
        write_command(directory, f"serve-cli-{'.'.join(map(str, version))}", f'{models}exec "{python}" "{parts}/cli.py" "$@"')
    write_command(directory, "aws-alone", f'exec "{clis[max(clis)]}" -m awscli --endpoint-url "$AWS_ENDPOINT_URL" "$@"')
    # A pyenv shim takes ten times as long to start as the Python behind it.
    write_command(directory, "python3", f'exec "{sys.executable}" "$@"')
    newest = f"{directory}/serve-cli-{'.'.join(map(str, max(clis)))}"
    cli = subprocess.Popen([newest, path, *filter(None, [changes])], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
    compile_command("aws.c", f"{directory}/aws", SOCKET=path)
    while not os.path.exists(path) and cli.poll() is None:
        time.sleep(0.05)
    return cli


def main(directory: str) -> None:
    changes = f"{directory}/changes"
    os.makedirs(changes)
    cli = start_cli(directory, changes)
    try:
        compile_command("front.c", f"{directory}/front/aws", STAND_IN=f"{parts}/bin/aws", CLI=f"{directory}/aws")
        print(start_api(directory, changes), flush=True)
        sys.stdin.read()
    finally:
        cli.kill()
        shutil.rmtree(directory)


if __name__ == "__main__":
    main(sys.argv[1])
