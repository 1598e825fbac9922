"""Clients of a secured cluster: one that is authorized, and several that must be rejected."""
import base64
import pathlib
import re

from .kafka import Client
from .machine import Failed
from .network import INTERNET, METADATA
from .places import sh

# The profile's users: one with typical client ACLs, and one with none.
USERS = "{client: [{topic: '*', operations: [Create, Read, Write, DescribeConfigs]}, {group: '*'}], stranger: []}"
PASSWORD = "changeit"


class Clients:
    """Creates clients from a node's keys and passwords, and keeps their files in `folder`.

    `read` returns a file from the node, by absolute path or relative to the data volume. `authority` is a multi-node cluster's CA.
    """

    def __init__(self, folder, release, node, read, authority=None):
        self.folder, self.release, self.listeners, self.mechanism = pathlib.Path(folder), release, node.listeners, node.CLIENT_MECHANISM
        self.folder.mkdir(parents=True, exist_ok=True)
        (self.folder / "ca.jks").write_bytes(read(".certificates/broker/ca.jks"))
        (self.folder / "authority.pem").write_bytes(authority or read(".authority"))
        self.passwords = dict(line.split() for line in read("/etc/kafka-node/keys/passwords").decode().splitlines())

    def client(self, name, listener, **properties):
        """Creates a client with these Kafka properties, written with `_` in place of dots."""
        file = self.folder / f"{name}.properties"
        # A handshake with an emulated broker can take longer than the five-second timeout of some tools.
        properties["request_timeout_ms"] = 60000
        file.write_text("".join(f"{key.replace('_', '.')}={value}\n" for key, value in properties.items()))
        return Client(self.release, self.listeners[listener], file)

    def user(self, name, password=None):
        module = "plain.PlainLoginModule" if self.mechanism == "PLAIN" else "scram.ScramLoginModule"
        login = f'org.apache.kafka.common.security.{module} required username="{name}" password="{password or self.passwords[name]}";'
        return self.client(f"{name}-{'wrong' if password else 'right'}", "CLIENT", security_protocol="SASL_SSL", sasl_mechanism=self.mechanism,
                           sasl_jaas_config=login, ssl_truststore_location=self.folder / "ca.jks")

    def certificate(self, name, authority, days=1):
        """Creates a client with a certificate for the brokers' principal, signed by the given CA."""
        path = self.folder / name
        sh("openssl", "req", "-new", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=kafka", "-keyout", f"{path}.key", "-out", f"{path}.csr")
        sh("openssl", "x509", "-req", "-in", f"{path}.csr", "-CA", authority, "-CAkey", authority, "-set_serial", "1",
           "-days", str(days), "-out", f"{path}.pem")
        sh("openssl", "pkcs12", "-export", "-in", f"{path}.pem", "-inkey", f"{path}.key", "-out", f"{path}.p12", "-passout", f"pass:{PASSWORD}",
           "-keypbe", "PBE-SHA1-3DES", "-certpbe", "PBE-SHA1-3DES", "-macalg", "sha1")
        return self.client(name, "INTERNAL", security_protocol="SSL", ssl_keystore_type="PKCS12", ssl_keystore_location=f"{path}.p12",
                           ssl_keystore_password=PASSWORD, ssl_truststore_location=self.folder / "ca.jks")

    def other_authority(self):
        file = self.folder / "other.pem"
        sh("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=other", "-days", "2", "-keyout", file, "-out", f"{file}.crt")
        file.write_text(file.read_text() + pathlib.Path(f"{file}.crt").read_text())
        return file

    def strangers(self, has_peers=True):
        """Yields each client that must be rejected, with the expected error. A single node does not expose its internal listener."""
        yield "a wrong password", self.user("client", "wrong"), "SaslAuthenticationException"
        yield "a user without ACLs", self.user("stranger"), "TopicAuthorizationException"
        yield "plain text", self.client("plain", "CLIENT", security_protocol="PLAINTEXT"), "TimeoutException|DisconnectException"
        if has_peers:
            trust = {"ssl_truststore_location": self.folder / "ca.jks"}
            broken = "SslAuthenticationException|SSLHandshakeException|SSLException"
            yield "no certificate", self.client("bare", "INTERNAL", security_protocol="SSL", **trust), broken
            yield "an expired certificate", self.certificate("expired", self.folder / "authority.pem", days=-1), broken
            yield "a certificate from another CA", self.certificate("foreign", self.other_authority()), broken


def give_keys(lab, machine):
    """Sets up client credentials for a secured node, unless that has already been done."""
    node = machine.node
    if "CERTIFICATES" in node.environment and not node.settings:
        machine.clients = keys_of(lab, machine)
        node.settings = machine.clients.user("client").settings


def keys_of(lab, machine):
    """Copies the node's keys and passwords, for both the authorized and the unauthorized clients."""
    node = machine.node

    def read(name):
        return base64.b64decode(machine.out(f"base64 -w 0 {pathlib.Path(node.MOUNT, name)}"))
    authority = lab.internet.parameters.get(node.environment.get("AUTHORITY_PARAMETER"), "").encode()
    return Clients(lab.folder / f"clients-{node.id}", lab.profile.release, node, read, authority)


def refuse_strangers(clients, topic, note=lambda text: None, has_peers=True):
    """Checks that each unauthorized client fails to produce a record."""
    if has_peers:
        # Control case: a valid certificate from the cluster's CA is accepted.
        clients.certificate("good", clients.folder / "authority.pem").write(topic, 1)
    for stranger in clients.strangers(has_peers):
        refuse(topic, *stranger)
        note(f"rejected: {stranger[0]}")


def refuse(topic, who, client, reason):
    said = client.offer(topic)
    if "producer_send_success" in said or not re.search(reason, said):
        raise Failed(f"expected {who} to be rejected with {reason}: {said[-1500:]}")


def refuse_metadata_to_containers(machine):
    """The lab's metadata service has no hop limit, so only the node's own rule keeps a container from the instance role."""
    def connects(prefix, address, port, seconds):
        return machine.run(f"{prefix} timeout {seconds} bash -c ': < /dev/tcp/{address}/{port}'")[0] == 0
    container = "docker exec -u 0 broker"
    if not connects("", METADATA, 80, 30) or not connects(container, INTERNET, 443, 30):
        raise Failed("root on the node must reach the metadata service, and a container the lab's other services")
    if connects(container, METADATA, 80, 3):
        raise Failed("the broker's container reached the metadata service")


# Commands that an unauthenticated ZooKeeper client must not be able to run, such as reading a user or deleting the controller.
ATTEMPTS = ["get /config/users/client", "set /config/users/client {}", "delete /controller", "create /stranger {}",
            "setAcl / world:anyone:cdrwa"]


def refuse_at_zookeeper(run, command):
    """`run` executes a script on the node and returns its output."""
    # With KAFKA_OPTS empty, the tool does not authenticate.
    said = run(f"printf '{command}\\nquit\\n' | docker exec -i broker env KAFKA_OPTS= zookeeper-shell zookeeper:2181 2>&1 || :")
    if not re.search("not valid|Insufficient permission|NoAuth", said):
        raise Failed(f"ZooKeeper did not reject `{command}` from an unauthenticated client: {said[-1500:]}")
