"""The tutorial's cluster, from `init` to `delete`, with the commands of the manual."""
import re
import time

from . import checks, examples, manual, security
from .checks import expect, expect_match
from .connected import ConnectedWorkstation
from .kafka import Client
from .lab import Lab
from .network import SILENCE
from .places import sh
from .procedures import expect_empty_account, writing
from .profile import settings
from .runner import scenario


def client_of(user: ConnectedWorkstation, name: str) -> Client:
    return Client(user.lab.profile.release, user.lab.profile.bootstrap, user.secrets(name) / "client.properties")


def start_times(lab: Lab) -> dict[int, str]:
    return {machine.node.id: machine.out("docker inspect -f '{{.State.StartedAt}}' broker controller") for machine in lab.machines}


def roll_with(user: ConnectedWorkstation, mistake: str) -> str:
    """Rolls out a wrong setting, which the next render takes back."""
    user.shell(f"kafka-cloud-init render orders --set {mistake}")
    return user.shell("./output/orders/cluster.sh roll", status=1)


def launch(lab: Lab, user: ConnectedWorkstation, has_registry: bool = False) -> ConnectedWorkstation:
    checks.need_client()
    user.create_files()
    if has_registry:
        user.edit(r"^services: \[", "services: [schema-registry, ")
        user.render()
        user.read_files()
    with user.followed():
        expect_match(user.run("tutorial", "launch"), "^All brokers are up", "the launch")
        printed = user.run("tutorial", "connect")
        user.examples = (user.secrets("client") / "examples.txt").read_text()
        expect_match(printed, r"read it back.\nLogged in as client", "the first record")
        expect("The certificate of client is valid until" in printed, has_registry, "whether the client has a certificate")
        user.run("tutorial", "topic")
        application = [examples.PYTHON, "-c", manual.block("docs/tutorial.md", "application")]
        expect(sh(*application, cwd=user.secrets("client")), "written\n", "the application's output")
        user.client, user.records = client_of(user, "client"), ["hello"]
        wrong = lab.folder / "wrong.properties"
        wrong.write_text(user.client.settings.read_text().replace('password="', 'password="wrong'))
        security.refuse("payments", "a wrong password", Client(lab.profile.release, lab.profile.bootstrap, wrong), "SaslAuthenticationException")
        for machine in lab.machines:
            machine.wait_for_boot()
            # Three nodes' metrics take a large share of a small host, so each node sends them once more, and then stops.
            user.on_node(machine, "systemctl stop kafka-alarms.timer; kafka-node report")
        security.refuse_metadata_to_containers(lab.machines[0])
    watched = user.api.aws("cloudwatch describe-alarms --alarm-names kafka-orders-broker-backups", "MetricAlarms[0].Dimensions[0].Value")
    expect(watched, user.api.aws("dlm get-lifecycle-policies", "Policies[].PolicyId"), "the policy of the backup alarm")
    return user


@scenario("tutorial-late", "the secured Auto Scaling group is launched with a late node, and accepts records from `connect`, Python and Java",
          profile="orders", options=settings("delivery=[launch-template]"), samples=(1,))
def launch_with_late_node(lab: Lab) -> ConnectedWorkstation:
    """The launch times out unless it prints what the first two nodes are waiting for."""
    user = ConnectedWorkstation(lab)
    user.is_last_node_late = lambda: not re.search(r"is retrying: step start failed: waiting for kafka-3.orders.internal:\d+\. Check", user.printed)
    launch(lab, user)
    user.is_last_node_late = lambda: False
    user.records += user.client.acknowledged(user.client.produce("payments", 300, keys=30), 300)[0]
    return user


@scenario("tutorial", "the secured Auto Scaling group is launched, and accepts a record from `connect` and from the Python producer",
          profile="orders", options=settings("delivery=[launch-template]"))
def launch_on_time(lab: Lab) -> ConnectedWorkstation:
    return launch(lab, ConnectedWorkstation(lab))


@scenario("tutorial-user", "a user is added during writes, without a restart, and gets only its own ACLs", after="tutorial")
def add_user(lab: Lab, user: ConnectedWorkstation) -> ConnectedWorkstation:
    before = start_times(lab)
    with writing(lab, user):
        user.edit("^security: .*\n", manual.block("docs/change.md", "users"))
        expect_match(user.run("change", "add-user"), "^Logged in as shop", "the new user")
        user.client.create_topic("orders", 1, 3)
        client_of(user, "shop").write("orders", 1)
        security.refuse("payments", "a user without that ACL", client_of(user, "shop"), "TopicAuthorizationException")
    expect(start_times(lab), before, "the start times")
    return user


@scenario("tutorial-missing-image", "a roll to an image that doesn't exist ends with that cause, and restarts nothing", after="tutorial-user")
def miss_image(lab: Lab, user: ConnectedWorkstation) -> ConnectedWorkstation:
    before = start_times(lab)
    with writing(lab, user):
        printed = roll_with(user, f"services.broker.image=confluentinc/cp-kafka:{lab.profile.release}-typo")
    expect_match(printed, r"manifest unknown[\s\S]*no broker was restarted", "the roll")
    expect(start_times(lab), before, "the start times")
    return user


@scenario("tutorial-crash", "a broker that exits again and again gets its old compose file back early", after="tutorial-missing-image")
def crash(lab: Lab, user: ConnectedWorkstation) -> ConnectedWorkstation:
    before, started = start_times(lab), time.monotonic()
    with writing(lab, user):
        printed = roll_with(user, "broker.replica.selector.class=com.example.Missing")
        lab.note(f"the failed roll took {time.monotonic() - started:.0f} s")
    expect_match(printed, r"has exited \d+ times[\s\S]*Restored the previous configuration", "the roll")
    expect(len(start_times(lab).items() - before.items()), 1, "the number of restarted brokers")
    return user


@scenario("tutorial-setting", "a setting and a new image are rolled out during writes", after="tutorial-crash")
def change_setting(lab: Lab, user: ConnectedWorkstation) -> ConnectedWorkstation:
    image = f"confluentinc/cp-kafka:{lab.profile.release}"
    # Confluent also tags its images by architecture.
    lab.internet.images[f"{image}.amd64"] = lab.internet.images.get(image)
    with writing(lab, user):
        user.edit("^services: .*", f"services: {{controller: {{}}, broker: {{image: '{image}.amd64'}}, kafka-ui: {{}}}}")
        user.edit("^broker:\n", manual.block("docs/change.md", "setting"))
        expect_match(user.run("change", "roll-setting"), r"(^Broker \d: pulling .*\n){3}[\s\S]*restarting Kafka", "the roll")
    expect({machine.out("docker exec broker printenv KAFKA_LOG_RETENTION_HOURS") for machine in lab.machines}, {"720"}, "the new setting")
    expect(("election failed" in user.printed, user.client.leaders("payments")), (False, {1, 2, 3}), "a failed election, and the leaders")
    return user


@scenario("tutorial-lost-instance", "the node that creates the users fails during writes, and the group replaces it unattended", after="tutorial-setting")
def lose_instance(lab: Lab, user: ConnectedWorkstation) -> ConnectedWorkstation:
    old = next(machine for machine in lab.machines if machine.node.id == 1)
    facts = checks.facts(old)
    with user.followed(), examples.running(lab, old, user.examples, user.secrets("client")) as probes:
        since = time.time()
        old.out(SILENCE.format("A"))
        # A machine that is off while its instance runs would be started again.
        old.shut_down = old.kill
        user.api.aws(f"autoscaling terminate-instance-in-auto-scaling-group --instance-id {old.instance_id} --no-should-decrement-desired-capacity")
        checks.wait_until(lambda: old not in lab.machines and len(lab.machines) == 3 and lab.machines[-1].is_on, 300, "the next instance")
        new = lab.machines[-1]
        new.wait_for_boot()
        checks.wait_for_status(new, "^healthy$")
        for probe in probes:
            lab.note(f"{probe.topic}: the longest delay was {probe.longest_delay(since):.0f} s")
    expect(user.client.missing("payments", user.records), set(), "lost records")
    expect(checks.facts(new), facts, "the volume's files")
    expect(new.out("docker exec broker printenv KAFKA_LOG_RETENTION_HOURS"), "720", "the new instance's setting")
    client_of(user, "shop").write("orders", 1)
    expect_match(user.shell("./output/orders/cluster.sh status"), "^healthy$", "the status")
    return user


@scenario("tutorial-delete", "`delete` leaves nothing of the cluster", after="tutorial-lost-instance")
def delete(_: Lab, user: ConnectedWorkstation) -> None:
    user.shell(manual.block("docs/tutorial.md", "delete"), typed="orders\n")
    expect_empty_account(user)
    expect(user.api.aws("ssm describe-parameters", "Parameters[?starts_with(Name, '/kafka')].Name"), "", "the parameters")
    expect(user.api.aws("dlm get-lifecycle-policies", "Policies"), "", "the backup policies")
