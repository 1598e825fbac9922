"""registry.py PEM: stands in for Schema Registry's HTTPS port, which demands a client certificate (ssl.client.authentication=REQUIRED).

It knows only POST /subjects/SUBJECT/versions, which returns the schema's id (Confluent's "Schema Registry API Reference").
"""
import http.server
import json
import ssl
import sys


class Registry(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(request | {"id": 7}).encode())

    def do_GET(self) -> None:
        self.send_response(404)
        self.end_headers()
        self.wfile.write(json.dumps({"error_code": 404, "message": "HTTP 404 Not Found"}).encode())


context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile="/data/.certificates/ca.pem")
context.verify_mode = ssl.CERT_REQUIRED
context.load_cert_chain(sys.argv[1])
server = http.server.HTTPServer(("", 8085), Registry)
server.socket = context.wrap_socket(server.socket, server_side=True)
server.serve_forever()
