"""Applications of the tutorial's cluster, with what `cluster.sh connect` saves."""
import re
import time

from . import checks, manual, security, tutorial
from .checks import expect, expect_match
from .connected import ConnectedWorkstation
from .examples import PROBES, PYTHON, example, java
from .lab import Lab
from .places import sh
from .profile import settings
from .runner import scenario

START_REGISTRY = """
docker stop schema-registry; set -a; . /data/.kafka-node
openssl pkcs12 -nodes -passin env:KEY_STORE_PASSWORD -in /data/.certificates/schema-registry/https.p12 > /run/registry.pem
systemd-run --unit registry python3 /run/lab/guest/registry.py /run/registry.pem; sleep 3
"""
WRITE_AVRO = """
send("avro", "hi", lambda error, record: print(error or record.value().hex()))
producer.flush()
"""


@scenario("tutorial-avro", "the example Python code writes Avro while the first registry is silent, but not without its certificate",
          profile="orders", options=settings("delivery=[launch-template]"))
def write_avro(lab: Lab) -> None:
    user = tutorial.launch(lab, ConnectedWorkstation(lab), has_registry=True)
    first, second, _ = sorted(lab.machines, key=lambda machine: machine.node.id)
    rule, directory = "PREROUTING -t mangle -p tcp --dport 8085 -j DROP", user.secrets("client")
    user.client.create_topic("avro", 1, 3)
    user.on_node(first, f"iptables -A {rule}")
    user.on_node(second, START_REGISTRY)
    try:
        code, started = example(user.examples, "Python") + example(user.examples, "Avro in Python") + WRITE_AVRO, time.monotonic()
        # A zero, the schema's id in four bytes, and the string with its doubled length.
        expect(sh(PYTHON, "-c", code, cwd=directory, timeout=90), "0000000007046869\n", "the record")
        lab.note(f"the first Avro record took {time.monotonic() - started:.0f} s")
        expect_match(second.out(f"curl -sS --cacert /data/.certificates/ca.pem https://{second.node.host}:8085"), r"^curl: \((35|55|56)\)", "a stranger's request")
    finally:
        user.on_node(first, f"iptables -D {rule}")
        user.on_node(second, "systemctl stop registry; docker start schema-registry")


@scenario("tutorial-streams", "a user of `init --users` purges the repartition topic of Kafka Streams, and its denial can be logged", after="tutorial-late")
def purge(lab: Lab, user: ConnectedWorkstation) -> None:
    user.shell("kafka-cloud-init init other --dev --secure --users sorter")
    sorter = re.search(r"^    sorter:\n(?:    .*\n)+", user.shell("cat profiles/other.yaml; rm profiles/other.yaml"), re.M)[0]
    user.edit("^security: .*\n", manual.block("docs/change.md", "users") + sorter)
    user.shell(manual.block("docs/change.md", "add-user").replace("shop", "sorter"))
    expect_match(sh(*java(), PROBES / "Purge.java", "sorter-counts", cwd=user.secrets("sorter"), timeout=300), "^purged$", "the application")
    user.on_node(lab.machines[0], manual.block("docs/troubleshooting.md", "log-denials"))
    security.refuse("payments", "a user without that ACL", tutorial.client_of(user, "sorter"), "TopicAuthorizationException")
    checks.wait_until(lambda: any("User:sorter" in machine.out("docker logs broker 2>&1 | grep Denied") for machine in lab.machines), 20, "the denial")
