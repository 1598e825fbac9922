"""Keeps Terraform's AWS provider running: provider.py EXECUTABLE

Prints the value of TF_REATTACH_PROVIDERS, and serves until standard input closes.

Each command of Terraform asks for the schemas of all 2,000 types of resources, which takes far longer than its work. So a proxy answers
that call with only the types that the generator's source names, and forwards all others (docs/plugin-protocol/tfplugin5.proto in
github.com/hashicorp/terraform).
"""
import concurrent.futures
import functools
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any

import grpc

SERVICE = "/tfplugin5.Provider/"
SOURCES = pathlib.Path(__file__).resolve().parents[3] / "Sources/Launch"


def length_delimited(message: bytes) -> Iterator[tuple[bytes, bytes]]:
    """Each field whole, and its value (protobuf.dev, "Encoding"). All must be length-delimited, and have numbers below 16."""
    start = 0
    while start < len(message):
        position = start + 1
        while message[position] & 0x80:
            position += 1
        end = position + 1 + sum((byte & 0x7F) << 7 * index for index, byte in enumerate(message[start + 1 : position + 1]))
        yield message[start:end], message[position + 1 : end]
        start = end


def without_unused_types(schema: bytes) -> bytes:
    """The schemas are in maps, whose entries begin with the type's name."""
    used = {name for path in SOURCES.rglob("*.swift") for name in re.findall(rb"aws_\w+", path.read_bytes())}

    def is_used(value: bytes) -> bool:
        return not value.startswith(b"aws_", 2) or next(length_delimited(value))[1] in used

    return b"".join(field for field, value in length_delimited(schema) if is_used(value))


class Proxy(grpc.GenericRpcHandler):
    def __init__(self, socket: str) -> None:
        self.provider = grpc.insecure_channel(f"unix:{socket}", [("grpc.max_receive_message_length", -1)])
        self.schema = without_unused_types(self.provider.unary_unary(f"{SERVICE}GetSchema")(b""))

    def service(self, call: Any) -> Any:
        # The other services only carry the provider's log.
        return grpc.unary_unary_rpc_method_handler(functools.partial(self.answer, call.method)) if call.method.startswith(SERVICE) else None

    def answer(self, method: str, request: bytes, context: Any) -> bytes:
        if method == f"{SERVICE}GetSchema":
            return self.schema
        reply = self.provider.unary_unary(method).future(request)
        context.add_callback(reply.cancel)
        return reply.result()


def main(executable: str, directory: str) -> None:
    provider = subprocess.Popen([executable, "-debug"], env=os.environ | {"TMPDIR": directory}, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                stderr=subprocess.DEVNULL, text=True)
    try:
        attachment = json.loads(next(line for line in provider.stdout if "TF_REATTACH_PROVIDERS='" in line).split("'")[1])
        address = next(iter(attachment.values()))["Addr"]
        # Terraform makes up to ten calls at a time, and one more to stop them.
        server = grpc.server(concurrent.futures.ThreadPoolExecutor(11), [Proxy(address["String"])])
        address["String"] = f"{directory}/proxy"
        server.add_insecure_port(f"unix:{address['String']}")
        server.start()
        print(json.dumps(attachment), flush=True)
        sys.stdin.read()
    finally:
        provider.kill()


# A socket's path must be short.
with tempfile.TemporaryDirectory(dir="/tmp") as name:
    main(sys.argv[1], name)
