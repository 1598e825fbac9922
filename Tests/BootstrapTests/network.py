#!/usr/bin/python3
"""Fake network services: instance metadata and a download on port 80, and kafka-manager on port 9000.

kafka-manager responds like release 2.0.0.2: some errors have status 200, and an unknown cluster or an invalid form gets
status 400. State is kept in files on the test machine: /metadata/NAME, /kafka-manager-brokers and /registered.
"""
import base64
import os
import pathlib
import socketserver
import threading
from urllib.parse import parse_qs

VERSIONS = ["1.1.1", "2.0.0", "2.1.0", "2.1.1", "2.2.0"]


class Handler(socketserver.StreamRequestHandler):
    """A minimal HTTP handler, because importing http.server takes longer than serving all of a test's requests."""

    def handle(self):
        method, self.path, _ = self.rfile.readline().decode().split()
        self.headers = {}
        while line := self.rfile.readline().decode().strip():
            name, value = line.split(": ", 1)
            self.headers[name] = value
        getattr(self, f"do_{method}")()

    def answer(self, status, text=""):
        self.wfile.write(f"HTTP/1.0 {status} -\r\n\r\n{text}".encode())


class Port80(Handler):
    def do_PUT(self):
        wanted = self.path == "/latest/api/token" and "X-aws-ec2-metadata-token-ttl-seconds" in self.headers
        self.answer(200 if wanted else 400, "TOKEN")

    def do_GET(self):
        if self.path.startswith("/compose-"):
            return self.answer(200, "a plugin\n")
        if self.headers.get("X-aws-ec2-metadata-token") != "TOKEN":
            return self.answer(401)
        file = pathlib.Path("/metadata") / self.path.removeprefix("/latest/meta-data/")
        if file.is_dir():
            return self.answer(200, "\n".join(sorted(entry.name for entry in file.iterdir())))
        self.answer(200, file.read_text()) if file.is_file() else self.answer(404)


class KafkaManager(Handler):
    def allowed(self):
        secrets = dict(line.split("=") for line in pathlib.Path("/data/.kafka-node").read_text().split())
        expected = base64.b64encode(f"admin:{secrets['KAFKA_MANAGER_PASSWORD']}".encode()).decode()
        if self.headers.get("Authorization") == f"Basic {expected}":
            return True
        self.answer(401)

    def do_GET(self):
        if not self.allowed():
            return
        known = pathlib.Path("/registered")
        if not (known.exists() and self.path == f"/api/status/{known.read_text().split()[0]}/brokers"):
            return self.answer(400, '{"msg":"Unknown cluster : x"}')
        self.answer(200, '{"brokers":' + pathlib.Path("/kafka-manager-brokers").read_text().strip() + "}")

    def do_POST(self):
        if not self.allowed():
            return
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        form = {name: values[0] for name, values in parse_qs(body).items()}
        if (self.path != "/clusters" or self.headers.get("Content-Type") != "application/x-www-form-urlencoded"
                or form.get("kafkaVersion") not in VERSIONS or not form.get("name") or not form.get("zkHosts")
                or form.get("securityProtocol") != ("SSL" if os.path.exists("/data/.certificates") else "PLAINTEXT")):
            return self.answer(400, "the form")
        if os.path.exists("/registered"):
            return self.answer(200, f"Cluster already exists : {form['name']}")
        if os.path.exists("/not-ready"):
            os.remove("/not-ready")
            return self.answer(200, "Failed to acquire lock for kafka manager command")
        pathlib.Path("/registered").write_text(f"{form['name']} {form['zkHosts']}\n")
        self.answer(200, "Done!")


for port, handler in [(80, Port80), (9000, KafkaManager)]:
    server = socketserver.ThreadingTCPServer(("", port), handler)
    threading.Thread(target=server.serve_forever).start()
open("/run/network", "w").close()
