"""Runs `cluster.sh renew --authority` on a secured node: clients keep working, and the old credentials end up rejected."""
import re

from . import checks, secured, security  # noqa: F401  # registers the scenario that this depends on
from .kafka import Client
from .machine import Failed
from .rolled import OPTIONS, Amazon
from .runner import scenario

STEPS = ("Step 1 of 3 is complete", "Step 2 of 3 is complete", None)
# A copy of the broker's old keystore, and a command that tries to authenticate with it.
STOLEN = "/data/.certificates/broker/stolen"
ATTEMPT = ("kafka-node tool kafka-broker-api-versions --bootstrap-server broker:29094 "
           "--command-config /etc/kafka/secrets/{}.properties 2>&1")


def renewed(lab, machine):
    """Rotates the CA in three runs, updating the client's credentials after each one."""
    profile, before = lab.profile, machine.clients
    machine.out(f"cp -p {STOLEN.replace('stolen', 'node')}.p12 {STOLEN}.p12; "
                f"sed s/node.p12/stolen.p12/ {STOLEN.replace('stolen', 'client')}.properties > {STOLEN}.properties; chmod a+r {STOLEN}.*")
    checks.expect_match(machine.out(ATTEMPT.format("stolen")), r"\(id: 1 ", "the stolen key before the renewal")
    profile.render(*profile.arguments[1:], *OPTIONS, is_new=True)
    amazon, values = Amazon(lab, [machine]), []
    try:
        amazon.cluster("launch")
        for said in STEPS:
            amazon.cluster("renew", "--authority", until=said)
            keys = security.keys_of(lab, machine)
            if said:
                # The old password stays valid until the last run.
                keys.passwords = before.passwords
            values += Client(profile.release, machine.node.bootstrap, keys.user("client").settings).write("orders", 300)
    finally:
        amazon.close()
    old = security.keys_of(lab, machine)
    old.passwords = before.passwords
    security.refuse("orders", "the old password", old.user("client"), "SaslAuthenticationException")
    said = machine.out(ATTEMPT.format("stolen"))
    if "(id: " in said or not re.search("SSL|ssl", said):
        raise Failed(f"the old certificate was not rejected: {said[-1500:]}")
    lab.note("rejected: the old password and certificate")
    machine.clients = security.keys_of(lab, machine)
    machine.node.settings = machine.clients.user("client").settings
    checks.is_up(lab, machine)
    checks.records_are_there(lab, machine, machine.records + values)
    return machine


scenario("secured-zookeeper-renewed", "clients keep working while the CA, certificates and passwords are rotated; the old ones are rejected",
         after="secured-zookeeper")(renewed)
