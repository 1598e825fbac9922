"""A simulated internet: every external host name resolves to one address, where this server listens.

The target host is read from the TLS server name or the HTTP Host header. The connection is then handled by a fake server or
forwarded to the real host. A host that a scenario marks as down does not respond.
"""
import http.client
import json
import os
import re
import socket
import ssl
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler
from urllib.parse import unquote, urlsplit

from . import outside
from .network import REGION
from .places import has_kafka_runtime

GIT = "github.com"
REGISTRIES = ("registry-1.docker.io", "auth.docker.io", "index.docker.io", "ghcr.io")
# The Parameter Store endpoint for the region that the metadata service reports.
SYSTEMS_MANAGER = f"ssm.{REGION}.amazonaws.com"
# The endpoints that a node calls to claim a volume and to write its DNS record.
AWS = (f"ec2.{REGION}.amazonaws.com", f"monitoring.{REGION}.amazonaws.com", "route53.amazonaws.com")
PROXY_PORT = 3128
MEDIA_TYPE = "application/vnd.docker."


class Internet:
    """Scenarios may modify `down` (the hosts that do not respond), `parameters` (Parameter Store), `images` (the registry), and
    `needs_proxy`, which closes every connection that does not use the HTTP proxy."""

    def __init__(self, address, gateway, certificate, repositories, log):
        self.gateway, self.repositories, self.images = gateway, repositories, {}
        self.down, self.parameters, self.needs_proxy = set(), {}, False
        self.log_file, self.lock = open(log, "a", buffering=1), threading.Lock()
        # Without locally built images, use the real registries and git repositories.
        self.stand_ins = {GIT: Git} | dict.fromkeys(REGISTRIES, Registry) if has_kafka_runtime else {}
        self.stand_ins |= {SYSTEMS_MANAGER: SystemsManager} | dict.fromkeys(AWS, LocalAWS)
        self.aws_port, self.aws_callers = None, {}
        # By a machine's address, that of its instance in the local API, which its DNS record then gets there.
        self.instance_addresses = {}
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        if certificate:
            self.tls.load_cert_chain(certificate)
        for port in (80, 443, PROXY_PORT):
            listener = socket.create_server((address, port), backlog=64)
            threading.Thread(target=self.listen, args=(listener, port), daemon=True).start()

    def log(self, *words):
        with self.lock:
            print(time.strftime("%H:%M:%S"), *words, file=self.log_file)

    def listen(self, listener, port):
        while True:
            client, (address, _) = listener.accept()
            threading.Thread(target=self.answer, args=(client, address, port), daemon=True).start()

    def answer(self, client, address, port):
        """Handles one connection, logging network errors instead of raising them."""
        try:
            client.settimeout(300)
            if port == PROXY_PORT:
                port = accept_proxy_request(client)
            elif self.needs_proxy:
                self.log(address, port, wanted_host(client), "is blocked without the proxy")
                return client.close()
            host = wanted_host(client)
            if host in self.down:
                self.log(address, port, host, "is down")
                # Keep the connection open without responding, so that the client must rely on its own timeout.
                while host in self.down:
                    time.sleep(1)
            if not host:
                client.close()
            elif host in self.stand_ins:
                self.stand_ins[host](self.tls.wrap_socket(client, server_side=True), (address, port), self)
            else:
                self.log(address, port, host, "forwarded")
                outside.join(client, outside.connect(self.gateway, host, port))
        except OSError as error:
            self.log(address, port, "error:", error)
            client.close()


def accept_proxy_request(client):
    """Answers CONNECT (RFC 9110 section 9.3.6), and returns the target's port. Any other request goes to its server as it is."""
    if client.recv(8, socket.MSG_PEEK | socket.MSG_WAITALL) != b"CONNECT ":
        return 80
    request = b""
    while not request.endswith(b"\r\n\r\n") and (byte := client.recv(1)):
        request += byte
    client.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
    return 443


def wanted_host(client):
    """Returns the connection's target host without consuming any of its data."""
    until = time.monotonic() + 20
    while time.monotonic() < until:
        start = client.recv(4096, socket.MSG_PEEK)
        if start[:1] == b"\x16":
            name = server_name(start)
        else:
            found = re.search(rb"^Host: *([^:\r\n]+)", start, re.I | re.M)
            name = found[1].decode() if found else None
        if name or not start:
            return name
        time.sleep(0.05)
    return None


def server_name(hello):
    """The server name of a TLS ClientHello (RFC 8446 section 4.1.2, RFC 6066 section 3)."""
    try:
        at = 43                                             # record, handshake, version, random
        at += 1 + hello[at]                                 # session id
        at += 2 + int.from_bytes(hello[at:at + 2], "big")   # cipher suites
        at += 1 + hello[at]                                 # compression methods
        at += 2
        while at < len(hello):
            kind, size = int.from_bytes(hello[at:at + 2], "big"), int.from_bytes(hello[at + 2:at + 4], "big")
            if kind == 0:
                return hello[at + 9:at + 4 + size].decode()
            at += 4 + size
    except IndexError:
        pass
    return None


class StandIn(BaseHTTPRequestHandler):
    """Base class of the fake servers."""
    protocol_version = "HTTP/1.1"

    def log_message(self, format, *arguments):
        self.server.log(self.client_address[0], self.headers.get("Host"), format % arguments)

    def send(self, status, body=b"", headers=()):
        self.send_response(status)
        for name, value in [*headers, ("Content-Length", str(len(body)))]:
            self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)


class Git(StandIn):
    """Serves the repositories through git's http-backend."""

    def do_GET(self):
        url = urlsplit(self.path)
        found = re.fullmatch(r"(/[\w.-]+/[\w.-]+?)(?:\.git)?/(info/refs|git-upload-pack)", unquote(url.path))
        if not found or not (self.server.repositories / found[1][1:]).is_dir():
            self.send(404)
            return
        environment = {
            "PATH": os.environ["PATH"], "GIT_PROJECT_ROOT": str(self.server.repositories), "GIT_HTTP_EXPORT_ALL": "1",
            "PATH_INFO": f"{found[1]}/{found[2]}", "QUERY_STRING": url.query, "REQUEST_METHOD": self.command,
            "CONTENT_TYPE": self.headers.get("Content-Type", ""), "GIT_PROTOCOL": self.headers.get("Git-Protocol", ""),
            "HTTP_CONTENT_ENCODING": self.headers.get("Content-Encoding", ""),
            "GIT_CONFIG_COUNT": "1", "GIT_CONFIG_KEY_0": "safe.directory", "GIT_CONFIG_VALUE_0": "*"}
        request = self.body()
        environment["CONTENT_LENGTH"] = str(len(request))
        answer = subprocess.run(["git", "http-backend"], input=request, env=environment, capture_output=True).stdout
        head, _, body = answer.partition(b"\r\n\r\n")
        headers = dict(line.split(": ", 1) for line in head.decode().split("\r\n"))
        self.send(int(headers.pop("Status", "200").split()[0]), body, headers.items())

    do_POST = do_GET

    def body(self):
        if "chunked" not in self.headers.get("Transfer-Encoding", ""):
            return self.rfile.read(int(self.headers.get("Content-Length") or 0))
        body = b""
        while size := int(self.rfile.readline(), 16):
            body += self.rfile.read(size)
            self.rfile.readline()
        self.rfile.readline()
        return body


class Registry(StandIn):
    """Serves images through a read-only Docker Registry HTTP API v2."""

    def do_GET(self):
        found = re.fullmatch(r"/v2/(.+)/(manifests|blobs)/([^/]+)", self.path)
        if not found:
            self.send(200 if self.path == "/v2/" else 404, b"{}")
            return
        name, kind, reference = found.groups()
        data = self.server.images.get(f"{name}:{reference}") if kind == "manifests" else None
        data = data or self.server.images.get(reference)
        if data is None:
            error = {"errors": [{"code": "MANIFEST_UNKNOWN", "message": f"manifest unknown: {name}:{reference}"}]}
            self.send(404, json.dumps(error).encode(), [("Content-Type", "application/json")])
            return
        content_type = MEDIA_TYPE + "distribution.manifest.v2+json" if kind == "manifests" else "application/octet-stream"
        self.send_response(200)
        for header in [("Content-Type", content_type), ("Content-Length", str(len(data.bytes))), ("Docker-Content-Digest", data.digest)]:
            self.send_header(*header)
        self.end_headers()
        if self.command == "GET":
            self.wfile.write(data.bytes)

    do_HEAD = do_GET


class LocalAWS(StandIn):
    """Forwards requests to the local AWS API on `aws_port`, which evaluates them against the IAM policy of the machine in `aws_callers`."""

    def do_POST(self):
        api = http.client.HTTPConnection("127.0.0.1", self.server.aws_port)
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        machine = self.client_address[0]
        in_lab, in_api = (f">{address}<".encode() for address in (machine, self.server.instance_addresses.get(machine, machine)))
        body = body.replace(in_lab, in_api)
        api.request(self.command, self.path, body, dict(self.headers) | {"X-Amz-Security-Token": self.server.aws_callers[machine], "Content-Length": len(body)})
        response = api.getresponse()
        self.send(response.status, response.read().replace(in_api, in_lab), [("Content-Type", response.getheader("Content-Type", "text/xml"))])

    do_GET = do_POST


class SystemsManager(LocalAWS):
    """Serves signed GetParameter requests using the AWS JSON 1.1 protocol, unless the machine is an instance of the local AWS API."""

    def do_POST(self):
        if self.client_address[0] in self.server.aws_callers:
            return super().do_POST()
        name = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["Name"]
        signed = self.headers.get("Authorization", "").startswith("AWS4-HMAC-SHA256 Credential=boot-test/")
        value = self.server.parameters.get(name)
        if not signed or value is None:
            error = "ParameterNotFound" if signed else "AccessDeniedException"
            return self.send(400, json.dumps({"__type": error}).encode(), [("Content-Type", "application/x-amz-json-1.1")])
        answer = {"Parameter": {"Name": name, "Type": "SecureString", "Value": value, "Version": 1}}
        return self.send(200, json.dumps(answer).encode(), [("Content-Type", "application/x-amz-json-1.1")])
