"""Outbound access from the test network namespace, through a Unix socket served by a proxy thread outside it.

This avoids the need for NAT, firewall rules or IP forwarding on the test host.
"""
import socket
import threading


def serve(path):
    """Runs outside the namespace, and proxies each connection to the host and port given on its first line."""
    listener = socket.socket(socket.AF_UNIX)
    listener.bind(str(path))
    listener.listen(64)

    def one(client):
        try:
            host, port = read_line(client).split()
            server = socket.create_connection((host, int(port)), 30)
        except (OSError, ValueError):
            client.close()
            return
        join(client, server)

    def all_of_them():
        while True:
            client, _ = listener.accept()
            threading.Thread(target=one, args=(client,), daemon=True).start()
    threading.Thread(target=all_of_them, daemon=True).start()


def connect(path, host, port):
    """Runs inside the namespace, and connects to an external host through the proxy."""
    server = socket.socket(socket.AF_UNIX)
    server.connect(str(path))
    server.sendall(f"{host} {port}\n".encode())
    return server


def read_line(client):
    line = b""
    while not line.endswith(b"\n"):
        byte = client.recv(1)
        if not byte or len(line) > 300:
            raise ValueError("missing or overlong first line")
        line += byte
    return line.decode()


def join(client, server):
    """Copies data in both directions until both sides have closed."""
    def pump(source, target):
        try:
            while data := source.recv(65536):
                target.sendall(data)
            target.shutdown(socket.SHUT_WR)
        except OSError:
            pass
    back = threading.Thread(target=pump, args=(server, client), daemon=True)
    back.start()
    pump(client, server)
    back.join()
    client.close()
    server.close()
