"""Boot scenarios in which the first launch of three nodes is disturbed, or their profile is unusual."""
import json
import re

from . import checks
from .blank import HAS_STARTED, give_blank_volume
from .checks import expect, expect_match
from .clusters import start_nodes
from .kafka import Client
from .lab import Lab
from .machine import Machine
from .places import guest
from .profile import settings
from .runner import scenario


def wait_for_brokers(machines: list[Machine]) -> None:
    """Waits until all brokers are up. The step `start` may fail once more before that."""
    for machine, since in [(machine, len(machine.console())) for machine in machines]:
        machine.wait_until(lambda machine=machine, since=since: HAS_STARTED in machine.console() or machine.console()[since:].count("start failed") > 1,
                           "the broker to start")
        expect_match(machine.console(), HAS_STARTED, "the console")
    for machine in machines:
        machine.wait_for_boot()


@scenario("late-zookeeper", "a first launch completes when two nodes are late; meanwhile, the status names them, and no lost volume", profile="prod",
          options=settings("services=[zookeeper, broker]"))
def late_nodes(lab: Lab) -> list[Machine]:
    # Two ZooKeeper servers of three would start without the third.
    machines = start_nodes(lab, count=1)
    machines[0].wait_for_console("step start failed")
    status = checks.problems(machines[0])
    expect_match(status, rf"waiting for .*{machines[2].node.host}:2181\. Check its instance, DNS record and port", "the status")
    expect(re.findall("lost|volume|elect", status), [], "words about lost data")
    for machine in machines[1:]:
        machine.power_on()
    wait_for_brokers(machines)
    return machines


@scenario("relaunched-zookeeper", "a quorum that knows a broker but no topic is new", after="late-zookeeper")
def relaunched(lab: Lab, machines: list[Machine]) -> None:
    """Leaves what a relaunch of the first broker to register leaves: a quorum that knows a broker, and no broker with data."""
    for machine in machines:
        machine.out("docker rm -f broker; find /data/kafka-data -mindepth 1 -delete")
        machine.write_back()
    machines[2].kill()
    give_blank_volume(lab, machines[2])
    for machine in machines:
        machine.kill()
        machine.power_on()
    wait_for_brokers(machines)
    checks.write_records(lab, machines[0], replicas=3)


@scenario("relaunched-kraft", "a quorum that knows a broker but no topic is new", profile="kraft-prod", options=settings("services=[controller, broker]"))
def relaunched_kraft(lab: Lab) -> None:
    machines = start_nodes(lab)
    wait_for_brokers(machines)
    relaunched(lab, machines)


@scenario("unregistered", "a controller whose registration has timed out is restarted (KAFKA-20247)", profile="kraft-prod",
          options=settings("release=7.9.8", "services=[controller, broker]"))
def unregistered(lab: Lab) -> None:
    machines = start_nodes(lab, count=2)
    machines[0].wait_until(lambda: machines[0].out("find /data/controller-data -name '*.log' -size +0 2> /dev/null"), "a quorum")
    last = machines[2]
    last.power_on()
    # Of a controller's requests, only the registration has this feature's name.
    rule = "DOCKER-USER -p tcp --dport 9093 -m string --algo bm --string metadata.version -j REJECT --reject-with tcp-reset"
    expect(last.out(f"iptables -N DOCKER-USER 2> /dev/null; iptables -I {rule}"), "", "iptables")
    last.wait_until(lambda: "channel manager timed out" in last.out("docker logs controller 2>&1 | grep ControllerRegistrationManager"), "the timeout", pause=3)
    last.out(f"iptables -D {rule}")
    last.wait_for_console("step start failed")
    wait_for_brokers(machines)


@scenario("entrypoint", "combined nodes start with an entrypoint that ignores its arguments, and with early.start.listeners", profile="kraft-prod",
          options=["--upstream", str(guest / "entrypoint.yml"), *settings("services=[broker]", "broker.early.start.listeners=CONTROLLER,PLAINTEXT")])
def entrypoint(lab: Lab) -> None:
    machines = start_nodes(lab)
    wait_for_brokers(machines)
    records = checks.write_records(lab, machines[0], replicas=3)
    machines[2].kill()
    give_blank_volume(lab, machines[2])
    machines[2].power_on()
    wait_for_brokers(machines)
    checks.records_are_there(lab, machines[2], records)


@scenario("unnamed-container", "the status reports a crashed container that has no container_name", profile="kraft-dev",
          options=["--upstream", str(guest / "unnamed.yml"), *settings("services=[broker]")], samples=(4,))
def unnamed_container(lab: Lab) -> None:
    machine = start_nodes(lab)[0]
    machine.wait_for_boot()
    checks.wait_for_status(machine, "^healthy$")
    checks.signal(machine, "KILL", "kafka-node-gauges-1")
    checks.wait_for_status(machine, r"^container kafka-node-gauges-1 is not up: Exited \(137\)")


NOTE = "a $b & c"


@scenario("firewall", "three nodes start behind a default-deny host firewall; scripts get /etc/environment as text, and a failure is in the status",
          profile="kraft-prod", options=settings("services=[controller, broker]", f"scripts=[{guest}/failing-script.sh, {guest}/firewall.sh]",
                                                 f'cloud_config={{write_files: [{{path: /etc/environment, content: "NOTE={NOTE}\\n"}}]}}'))
def firewall(lab: Lab) -> None:
    machines = start_nodes(lab)
    first = machines[0]
    first.wait_for_console("kafka-node: disk")
    expect(first.out("cat /root/note; iptables -S INPUT | head -n 1"), f"{NOTE}\n-P INPUT DROP", "the script's variable and policy")
    wait_for_brokers(machines)
    records = checks.write_records(lab, first, replicas=3)
    expect(Client(lab.profile.release, lab.profile.bootstrap).missing("orders", records), set(), "lost records")
    for machine in machines:
        checks.wait_for_status(machine, "^healthy$", 120)
    expect(json.loads(first.out("kafka-node status --json"))["steps"]["scripts"],
           {"state": "optional", "error": "01-failing-script.sh failed with status 3. See /var/log/cloud-init-output.log"}, "the scripts' state")
    first.out("iptables -D INPUT -s 198.18.0.0/24 -j ACCEPT")
    expect(first.run(f"docker exec broker timeout 3 bash -c ': < /dev/tcp/{first.node.host}/9093'")[0] != 0, True,
           "whether the broker needs the rule for the containers' range")
