"""The cluster of the project's README, and a user who leaves it."""
import re

from . import checks, manual, security
from .checks import expect, expect_match
from .connected import ConnectedWorkstation
from .lab import Lab
from .profile import settings
from .runner import scenario
from .tutorial import client_of

SCRIPT = "./output/orders/cluster.sh"


@scenario("front-page", "the README's route gives three secured brokers, which accept a record", profile="orders",
          options=settings("delivery=[launch-template]"))
def launch(lab: Lab) -> ConnectedWorkstation:
    checks.need_client()
    user = ConnectedWorkstation(lab)
    user.shell(manual.block("README.md", "init"))
    user.read_files()
    with user.followed():
        expect_match(user.shell(manual.block("README.md", "launch")), "^All brokers are up", "the launch")
        expect_match(user.shell(f"{SCRIPT} connect"), "read it back", "the first record")
    return user


@scenario("removed-user", "`roll` revokes a dropped user, although its node was replaced in between, and keeps one that was made by hand", after="front-page")
def remove_user(lab: Lab, user: ConnectedWorkstation) -> None:
    def tool(command: str) -> str:
        return user.shell(f"{SCRIPT} shell 2 sudo kafka-node tool {command}")

    with user.followed():
        user.edit("^security: .*\n", manual.block("docs/change.md", "users"))
        user.run("change", "add-user")
        client, shop = client_of(user, "client"), client_of(user, "shop")
        client.create_topic("orders", 1, 3)
        shop.write("orders", 1)
        tool("kafka-configs --alter --entity-type users --entity-name manual --add-config SCRAM-SHA-512=[password=made-by-hand]")
        tool("kafka-acls --add --allow-principal User:manual --operation Read --topic orders")

        user.edit(r"^    shop:\n(    - .*\n)+", "")
        user.shell(f"kafka-cloud-init render orders; {SCRIPT} launch --no-wait; {SCRIPT} replace 1")
        expect_match(user.shell(f"{SCRIPT} roll", status=1), r"REVOKE.*: user shop$[\s\S]*pass --yes", "the roll of a job")
        shop.write("orders", 1)
        expect_match(user.shell(f"{SCRIPT} roll --yes"), "^All brokers are up to date", "the roll")
        security.refuse("orders", "the removed user", shop, "SaslAuthenticationException")
        client.write("orders", 1)
        expect(set(re.findall(r"principal=User:(\w+),", tool("kafka-acls --list"))), {"client", "report", "manual"}, "the users with ACLs")
        expect(set(re.findall(r"user-principal '(\w+)'", tool("kafka-configs --describe --entity-type users"))), {"client", "report", "manual"}, "the users")
        expect("REVOKE" in user.shell(f"{SCRIPT} roll --dry-run"), False, "whether the next roll revokes")
