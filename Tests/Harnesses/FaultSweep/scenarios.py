"""The forms of delivery, the commands, the situation in which each command starts, and what it promises."""
import collections
import dataclasses
import functools
import json
import re
import shlex
import subprocess
from collections.abc import Callable, Iterator, Sequence

import files
import inventory
from inventory import NEIGHBOR, Inventory
from runner import Position, Runner
from world import CA, CLUSTER, REGION

CLI_FORMS = ("launch-template", "autoscaling")
FORMS = (*CLI_FORMS, "cloudformation", "terraform")
# The cluster of `init --asg`.
PASTED_GROUP = "pasted-group"
PASTED_FORMS = ("launch-template", PASTED_GROUP)
ALL_FORMS = (*FORMS, PASTED_GROUP)
# Both forms of CLI_FORMS create the CA and its key with the same calls.
KEY_FORMS = ("launch-template", "cloudformation", "terraform")
NEW_TYPE, OTHER_ZONE = "m5.xlarge", f"{REGION}d"
WITH_BOUNDARY = "--set=instance.permissions_boundary=arn:aws:iam::123456789012:policy/boundary"
# Further keys of a profile.
WITH_ID = "cluster_id: gy7n4qFqFUGrh-S7O1QHdA"
SECURED = "security: {users: {shop: [{topic: orders}]}}"
IN_EXISTING_ZONE = "# route53 follows"
BUNDLED = "security: {}\nmetrics: {}\nservices: [controller, broker, grafana]"
CREATE_ZONE = f"""
vpc=$(aws ec2 describe-vpcs --query 'Vpcs[0].VpcId' --output text)
zone=$(aws route53 create-hosted-zone --name {CLUSTER}.internal. --vpc VPCRegion={REGION},VPCId=$vpc --caller-reference own \\
  --hosted-zone-config PrivateZone=true --query HostedZone.Id --output text)"""


class SetupFailed(Exception):
    pass


class Cluster:
    """The situations of a cluster with one form of delivery."""

    def __init__(self, form: str, settings: str, needs_replicas: bool, program: str, runner: Runner) -> None:
        self.form, self.settings, self.program, self.runner, self.world = form, settings, program, runner, runner.world
        # A run of Terraform costs seconds of CPU time for each broker.
        self.brokers = ["1"] if form == "terraform" and not (needs_replicas or settings) else ["1", "2", "3"]

    def shell(self, script: str, position: Position) -> Position:
        self.runner.restore(position)
        _, state = self.world.shell(script, position.state, self.program)
        return dataclasses.replace(position, state=state, home=files.save(self.world.home))

    def render(self, position: Position, *options: str) -> Position:
        script = shlex.join([self.program, "render", "cluster.yaml", *options]) + " &> ../rendered"
        try:
            return dataclasses.replace(self.shell(script, position), program=self.program, options=options)
        except subprocess.CalledProcessError as error:
            raise SetupFailed(f"render exited with status {error.returncode}:\n{(self.world.home.parent / 'rendered').read_text()}") from error

    def after(self, position: Position, *words: str) -> Position:
        run = self.runner.run(list(words), position)
        if run.status:
            raise SetupFailed(f"{' '.join(words)} exited with status {run.status}:\n{run.log.decode(errors='replace')}")
        return run.end

    def profile(self) -> str:
        self.world.enter(self.world.blank)
        ec2 = self.world.account.backend("ec2")
        zones = [REGION + letter for letter in "abc"[: len(self.brokers)]]
        subnets = ", ".join(f"{zone}: {ec2.get_default_subnets()[zone].id}" for zone in [*zones, OTHER_ZONE])
        network = "" if self.form in ("cloudformation", PASTED_GROUP) else f", vpc: {ec2.default_vpc.id}, subnets: {{{subnets}}}"
        groups = f", security_groups: [{ec2.describe_security_groups()[0].id}]" if self.form == "autoscaling" else ""
        # With Terraform, the local API supports neither Data Lifecycle Manager nor a new hosted zone.
        more = "route53: {zone_id: Z0123456789}" if self.form == "terraform" else "backup: {days: 7}"
        if self.form == PASTED_GROUP:
            more += "\nidentity: volume\nalarms: {email: ops@example.com}" + ("" if self.settings == IN_EXISTING_ZONE else "\nroute53: {}")
        return f"""
cluster: {CLUSTER}
release: 8.3.0
delivery: [{self.form.replace(PASTED_GROUP, "launch-template")}]
nodes: {{count: {len(zones)}, host: 'kafka-{{id}}.{CLUSTER}.internal', zones: [{", ".join(zones)}]}}
network: {{administrators: [10.9.0.0/24]{network}}}
instance: {{image: ami-0123456789abcdef0{groups}}}
{more}
{self.settings}
"""

    @functools.cached_property
    def rendered(self) -> Position:
        script = f"mkdir -p tmp; echo {shlex.quote(self.profile())} > cluster.yaml; seq {len(self.brokers)} > $LAB/brokers"
        # Without Auto Scaling, the script attaches the volumes.
        script += "; touch $LAB/no-claim" if self.form == "launch-template" else ""
        if self.settings == IN_EXISTING_ZONE:
            script += f'''\n{CREATE_ZONE}\necho "route53: {{zone_id: $zone}}" >> cluster.yaml'''
        return self.render(self.shell(script, Position(self.world.blank, {}, self.program)))

    @functools.cached_property
    def launched(self) -> Position:
        return self.after(self.rendered, "launch", "--yes")

    @functools.cached_property
    def prepared(self) -> Position:
        """Only an administrator may create the role of nodes that need no permissions."""
        return self.shell(f"BASH_ENV= output/{CLUSTER}/cluster.sh prepare > prepared 2> ../prepared < /dev/null", self.rendered)

    def pasted(self) -> Position:
        return self.shell(f"console output/{CLUSTER} < prepared", self.prepared)

    def as_administrator(self) -> Position:
        policy = json.dumps({"Statement": [{"Effect": "Allow", "Action": "*", "Resource": "*"}]})
        return self.shell(f"echo '{policy}' > output/{CLUSTER}/iam/operator.json", self.rendered)

    def backed_up(self) -> Position:
        """Does what Data Lifecycle Manager does each day."""
        lines = []
        for name, volume in self.launched.state.inventory["volume"].items():
            tags = ",".join(f"{{Key={key},Value={value}}}" for key, value in (volume["tags"] | {"kafka-backup": CLUSTER}).items())
            lines.append(f"aws ec2 create-snapshot --volume-id {name} --tag-specifications 'ResourceType=snapshot,Tags=[{tags}]'")
        return self.shell("\n".join(lines), self.launched)

    def without_second_volume(self) -> Position:
        ((name, volume),) = of_broker(self.launched.state.inventory["volume"], "2").items()
        return self.shell(f"aws ec2 detach-volume --volume-id {name} --instance-id {volume['instance']} --device /dev/sdf\n"
                          f"aws ec2 delete-volume --volume-id {name}", self.launched)

    def with_other_network(self) -> Position:
        """Broker 1 has a second security group, and the brokers' names are in a private hosted zone."""
        ((name, instance),) = of_broker(self.launched.state.inventory["instance"], "1").items()
        return self.shell(f"""
            {CREATE_ZONE}
            group=$(aws ec2 create-security-group --group-name clients --description clients --vpc-id $vpc --query GroupId --output text)
            aws ec2 modify-instance-attribute --instance-id {name} --groups {" ".join(instance["groups"])} $group""", self.launched)

    def with_other_resources(self) -> Position:
        """A firewall rule and a launch template are missing, or a group has other settings. A volume has only the cluster's tag."""
        groups = {one["name"]: name for name, one in self.launched.state.inventory["security group"].items()}
        edit = f"""
            aws ec2 revoke-security-group-ingress --group-id {groups.get(f"kafka-{CLUSTER}")} --protocol tcp --port 22 --cidr 10.9.0.0/24
            aws ec2 delete-launch-template --launch-template-name {CLUSTER}-broker-2"""
        if self.form != "launch-template":
            edit = f"aws autoscaling resume-processes --auto-scaling-group-name {CLUSTER}-broker-2; rm -f $LAB/protection"
        return self.shell(f"""{edit}
            aws ec2 create-volume --size 1 --availability-zone {REGION}a \\
              --tag-specifications 'ResourceType=volume,Tags=[{{Key=kafka-cluster,Value={CLUSTER}}}]'""", self.launched)

    def with_neighbor(self, position: Position, *options: str) -> Position:
        """Another cluster has the same id, which earlier versions allowed, and keeps its backups for longer. Then renders with the options."""
        profile = (f"{{cluster: {NEIGHBOR}, {WITH_ID}, release: 8.3.0, delivery: [launch-template], backup: {{days: 30}}, "
                   f"nodes: {{count: 1, host: {NEIGHBOR}.internal, zones: [{REGION}a]}}, "
                   "network: {administrators: [10.9.0.0/24]}, instance: {image: ami-0123456789abcdef0}}")
        # `launch` refuses an id that it finds on another cluster's volumes.
        tag = f"--resources {' '.join(position.state.inventory['volume'])} --tags Key=kafka-cluster-id,Value={WITH_ID.split()[1]}"
        return self.render(self.shell(f"""
            echo '{profile}' | "$KAFKA_CLOUD_INIT" render - -o other &> ../rendered
            aws ec2 delete-tags {tag}
            other/{NEIGHBOR}/cluster.sh launch --no-wait &> ../launched < /dev/null || {{ cat ../launched >&2; exit 1; }}
            aws ec2 create-tags {tag}
            rm -r other""", position), *options)

    def of_namesake(self) -> Position:
        return self.render(self.shell("rm -r output", self.launched), "--set=nodes.host=other-{id}.example.internal")

    def with_older_files(self) -> Position:
        script = f"{shlex.quote(self.program)} render cluster.yaml --set=release=8.1.0 -o older &> ../rendered; cp -r older/. output"
        return self.shell(script, self.launched)

    def before_first_stage(self) -> Position:
        """One broker runs, and the files of three are rendered."""
        single = self.render(self.shell("rm -r output; echo 1 > $LAB/brokers", self.rendered), "--set=nodes.count=1")
        return self.render(self.after(single, "launch", "--yes"))

    def before_second_stage(self) -> Position:
        return self.render(self.shell("seq 3 > $LAB/brokers", self.after(self.before_first_stage(), "roll", "--yes")))


@dataclasses.dataclass
class Result:
    cluster: Cluster
    start: Inventory
    end: Inventory
    home: files.Files
    # Where an earlier release has left off.
    earlier: Position | None = None

    def compose_files(self, broker: str, instance: str) -> list[bytes]:
        """Those that the instance may run. Until it is replaced, one of an earlier release may keep that release's, and gets no flush."""
        path = f"output/{CLUSTER}/broker-{broker}/docker-compose.yml"
        rendered = self.home[path][1]
        if not self.earlier or instance not in self.earlier.state.inventory["instance"]:
            return [rendered]
        return [rendered, self.earlier.home[path][1], re.sub(rb".*KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: .*\n", b"", rendered)]

    def rendered_brokers(self) -> list[str]:
        return [broker for broker in self.cluster.brokers if f"output/{CLUSTER}/broker-{broker}" in self.home]


# A promise yields the ways in which a result breaks it.
Promise = Callable[[Result], Iterator[str]]


def of_broker(resources: dict[str, inventory.Resource], broker: str) -> dict[str, inventory.Resource]:
    return {name: resource for name, resource in resources.items() if (resource.get("_claim", {}) | resource["tags"]).get("kafka-broker-id") == broker}


def serves(result: Result) -> Iterator[str]:
    for broker in result.rendered_brokers():
        instances, volumes = of_broker(result.end["instance"], broker), of_broker(result.end["volume"], broker)
        if [instance["state"] for instance in instances.values()] != ["running"]:
            yield f"broker {broker} does not have exactly one instance, which is running"
        elif [volume["instance"] for volume in volumes.values()] != list(instances):
            yield f"broker {broker} does not have exactly one data volume, which is attached"
        # The stand-in for a node doesn't choose among the compose files of shared user-data.
        if result.cluster.form != PASTED_GROUP and any(
            one["files"].get("docker-compose.yml") not in map(inventory.digest, result.compose_files(broker, name)) for name, one in instances.items()
        ):
            yield f"broker {broker} does not have the rendered compose file"
    if result.cluster.form == PASTED_GROUP:
        counts = {"Auto Scaling group": 1, "stack": 1, "backup policy": 1, "hosted zone": 1, "DNS record": 4, "instance": 3}
        yield from (f"the number of {kind}s is not {count}" for kind, count in counts.items() if len(result.end[kind]) != count)
    if result.cluster.form != "terraform":
        data = [volume for volume in result.end["volume"].values() if "kafka-broker-id" in volume["tags"]]
        yield from (f"a data volume lacks the tag {key}" for key in ("kafka-backup", "kafka-requires") if not all(key in one["tags"] for one in data))
    yield from (f"{name} is suspended" for name, group in result.end["Auto Scaling group"].items() if "HealthCheck" in group["suspended"])


def is_prepared(result: Result) -> Iterator[str]:
    counts = {"instance": 0, "launch template": 0, "Auto Scaling group": 0, "instance profile": 1, "backup policy": 1,
              "volume": 3 if result.cluster.form == PASTED_GROUP else 0}
    yield from (f"the number of {kind}s is not {count}" for kind, count in counts.items() if len(result.end[kind]) != count)
    if f"output/{CLUSTER}/launched-in" in result.home:
        yield "a launch is recorded"


def only_records_launch(result: Result) -> Iterator[str]:
    yield from (f"changed a {kind}" for kind in ("instance", "launch template", "Auto Scaling group") if result.start[kind] != result.end[kind])
    if b"up 1 2 3" not in result.home.get(f"output/{CLUSTER}/launched-in", (0, b""))[1]:
        yield "the launch is not recorded"


def keeps_volumes(result: Result) -> Iterator[str]:
    for broker in result.cluster.brokers:
        if (had := of_broker(result.start["volume"], broker)) and had.keys() != of_broker(result.end["volume"], broker).keys():
            yield f"broker {broker} does not have the data volume that it had"


def keeps_instances(result: Result) -> Iterator[str]:
    yield from (f"{name} was terminated" for name in result.start["instance"].keys() - result.end["instance"].keys())


def replaces_only_broker_1(result: Result) -> Iterator[str]:
    if result.start["instance"].keys() - result.end["instance"].keys() != of_broker(result.start["instance"], "1").keys():
        yield "the terminated instances are not those of broker 1"


def has_dns_records(result: Result) -> Iterator[str]:
    for broker in result.cluster.brokers:
        if result.end["DNS record"].get(f"kafka-{broker}.{CLUSTER}.internal", {}).get("brokers") != [broker]:
            yield f"the DNS record of broker {broker} does not have its address"


def has_new_type(result: Result) -> Iterator[str]:
    yield from (f"{name} has the type {one['type']}" for name, one in result.end["instance"].items() if one["type"] != NEW_TYPE)


def is_stopped(result: Result) -> Iterator[str]:
    yield from (f"{name} is {one['state']}" for name, one in result.end["instance"].items() if one["state"] != "stopped")
    yield from (f"{name} is not suspended" for name, group in result.end["Auto Scaling group"].items() if "HealthCheck" not in group["suspended"])


def is_restored(result: Result) -> Iterator[str]:
    for broker in result.cluster.brokers:
        if {volume["snapshot"] for volume in of_broker(result.end["volume"], broker).values()} != of_broker(result.start["snapshot"], broker).keys():
            yield f"the data volume of broker {broker} was not created from its backup"


def has_moved(result: Result) -> Iterator[str]:
    if result.end["setting"].get("moving") != {"value": "0"}:
        yield "the reassignment is not complete"


def has_topic(result: Result) -> Iterator[str]:
    if "topics" not in result.end["setting"]:
        yield "the topic was not created"


def is_relocated(result: Result) -> Iterator[str]:
    if [volume["zone"] for volume in of_broker(result.end["volume"], "2").values()] != [OTHER_ZONE]:
        yield "the data volume of broker 2 is not in the new zone"


def has_stage_backups(result: Result) -> Iterator[str]:
    backups = collections.defaultdict(set)
    for snapshot in result.end["snapshot"].values():
        backups[snapshot["tags"].get("kafka-stage"), snapshot["tags"].get("kafka-final")].add(snapshot["volume"])
    stage = json.loads(result.home[f"output/{CLUSTER}/cluster.json"][1])["stage"]["name"]
    for label, volumes in (f"before/{stage}", result.start["volume"]), (f"after/{stage}", result.end["volume"]):
        if volumes.keys() not in [sources for (name, _), sources in backups.items() if name == label]:
            yield f"no backup {label} has all volumes"


def has_ca(result: Result) -> Iterator[str]:
    if CA not in result.end["parameter"]:
        yield "there is no CA"


def has_second_ca(result: Result) -> Iterator[str]:
    if result.end["parameter"][CA]["certificates"] != 2:
        yield "the parameter does not hold two CAs"


def has_boundaries(result: Result) -> Iterator[str]:
    yield from (f"{name} has no boundary" for name, role in result.end["role"].items() if name.startswith("kafka-") and not role["boundary"])


def has_bundle(result: Result) -> Iterator[str]:
    if not any(name.startswith(f"{CA}/board/") for name in result.end["parameter"]):
        yield "no parameter holds the bundle"


def is_deleted(result: Result) -> Iterator[str]:
    blank = result.cluster.world.blank.inventory
    for kind in sorted(result.end.keys() - {NEIGHBOR, "setting", "snapshot", "volume"}):
        # All clusters share the role of Data Lifecycle Manager.
        yield from (f"{kind} {name} still exists" for name in result.end[kind].keys() - blank[kind].keys() if "DataLifecycle" not in name)


def has_no_volumes(result: Result) -> Iterator[str]:
    yield from (f"{name} still exists" for name in result.end["volume"])


@dataclasses.dataclass
class Scenario:
    command: str
    start: Callable[[Cluster], Position]
    promises: list[Promise]
    # Whether the finished command does its work again when it is repeated, as its help says.
    acts_again: bool = False
    # Whether the user has asked to delete the data without a snapshot.
    discards_data: bool = False
    needs_replicas: bool = False
    settings: str = ""
    forms: Sequence[str] = FORMS
    # The other forms make the same calls as one of these. They run only undisturbed, which checks their operator's policy.
    faulted_forms: Sequence[str] = ALL_FORMS
    # Words of the message with which the command must refuse to act.
    refusal: str = ""

    def words(self, cluster: Cluster) -> list[str]:
        return self.command.format(brokers=",".join(cluster.brokers)).split()


def rendered(cluster: Cluster) -> Position:
    return cluster.rendered


def launched(cluster: Cluster) -> Position:
    return cluster.launched


def deleted(cluster: Cluster) -> Position:
    return cluster.after(cluster.launched, "delete", "--yes")


def edited(*options: str) -> Callable[[Cluster], Position]:
    return lambda cluster: cluster.render(cluster.launched, *options)


# The script itself manages the backup policy, with the same calls in each form of the AWS CLI.
BESIDE_NEIGHBOR = {"settings": WITH_ID, "forms": ["launch-template"]}
SAME_IN_EACH_FORM = {"faulted_forms": ["launch-template"]}
SCENARIOS = {
    "launch": Scenario("launch", rendered, [serves], forms=ALL_FORMS),
    # `secured-relaunch` has the other forms.
    "relaunch": Scenario("launch", deleted, [serves, keeps_volumes], forms=["autoscaling", PASTED_GROUP]),
    "prepare": Scenario("prepare", rendered, [is_prepared], forms=[PASTED_GROUP]),
    "prepare-single": Scenario("prepare", Cluster.as_administrator, [is_prepared], forms=["launch-template"]),
    "prepare-in-zone": Scenario("prepare", rendered, [is_prepared], settings=IN_EXISTING_ZONE, forms=[PASTED_GROUP]),
    "prepare-secured": Scenario("prepare", rendered, [is_prepared, has_ca], settings=SECURED, forms=[PASTED_GROUP]),
    "prepare-again": Scenario("prepare", Cluster.pasted, [serves, only_records_launch], forms=PASTED_FORMS),
    "launch-prepared": Scenario("launch", lambda cluster: cluster.prepared, [serves, keeps_volumes], forms=PASTED_FORMS),
    "delete-prepared": Scenario("delete", lambda cluster: cluster.prepared, [is_deleted, keeps_volumes], forms=PASTED_FORMS),
    "replace": Scenario("replace 1", launched, [serves, keeps_volumes, replaces_only_broker_1], acts_again=True),
    "roll": Scenario("roll", edited(f"--set=instance.type={NEW_TYPE}"), [serves, keeps_volumes, has_new_type]),
    "restart": Scenario("roll", edited("--set=broker.log.retention.hours=72"), [serves, keeps_volumes, keeps_instances]),
    "move": Scenario("move {brokers}", launched, [serves, keeps_volumes, keeps_instances, has_moved], acts_again=True, **SAME_IN_EACH_FORM),
    "topics": Scenario("topics --apply", edited("--set=topics.orders.partitions=1"), [keeps_volumes, keeps_instances, has_topic],
                       **SAME_IN_EACH_FORM),
    "stop": Scenario("stop", launched, [is_stopped, keeps_volumes, keeps_instances], faulted_forms=CLI_FORMS),
    "start": Scenario("start", lambda cluster: cluster.after(cluster.launched, "stop", "--yes"), [serves, keeps_volumes, keeps_instances],
                      faulted_forms=CLI_FORMS),
    "restore": Scenario("restore 2099-12-31", lambda cluster: cluster.render(cluster.backed_up(), f"--set=instance.type={NEW_TYPE}"),
                        [serves, is_restored, has_new_type], acts_again=True, forms=ALL_FORMS),
    "delete": Scenario("delete", launched, [is_deleted, keeps_volumes], forms=ALL_FORMS),
    "delete-data": Scenario("delete --and-data", launched, [is_deleted, has_no_volumes]),
    "lost-volume": Scenario("replace 2 --blank-volumes", Cluster.without_second_volume, [serves, keeps_volumes], acts_again=True,
                            needs_replicas=True),
    "relocate": Scenario("relocate 2 --blank-volumes", edited("--allow-zone-change=2", f"--set=nodes.zones=[{REGION}a, {OTHER_ZONE}, {REGION}c]"),
                         [serves, is_relocated], needs_replicas=True),
    "add-boundary": Scenario("launch", edited(WITH_BOUNDARY), [serves, keeps_instances, has_boundaries], forms=["autoscaling"]),
    "delete-bounded": Scenario("delete", lambda cluster: cluster.after(cluster.render(cluster.rendered, WITH_BOUNDARY), "launch", "--yes"),
                               [is_deleted, keeps_volumes], forms=["launch-template"]),
    # Somebody else has changed the account, or the files are not those of the cluster.
    "other-network": Scenario("replace 1", Cluster.with_other_network, [serves, keeps_volumes, has_dns_records], acts_again=True,
                              forms=["launch-template"]),
    "other-resources": Scenario("launch", Cluster.with_other_resources, [serves, keeps_volumes, keeps_instances], forms=FORMS[:3]),
    "namesake": Scenario("roll", Cluster.of_namesake, [], refusal="cannot verify that the cluster is yours"),
    "older-files": Scenario("launch", Cluster.with_older_files, [], refusal="render has not checked that change"),
    "neighbor-launch": Scenario("launch", lambda cluster: cluster.with_neighbor(deleted(cluster)), [serves, keeps_volumes], **BESIDE_NEIGHBOR),
    "neighbor-roll": Scenario("roll", lambda cluster: cluster.with_neighbor(cluster.launched, "--set=backup.days=1"), [serves], **BESIDE_NEIGHBOR),
    "neighbor-restore": Scenario("restore 2099-12-31", lambda cluster: cluster.with_neighbor(cluster.backed_up()), [serves, is_restored],
                                 acts_again=True, **BESIDE_NEIGHBOR),
    "neighbor-delete": Scenario("delete --and-data", lambda cluster: cluster.with_neighbor(cluster.launched), [is_deleted, has_no_volumes],
                                **BESIDE_NEIGHBOR),
    # A stage adds the same calls to `roll` in each form.
    "first-stage": Scenario("roll", Cluster.before_first_stage, [serves, keeps_volumes, has_stage_backups], forms=["cloudformation"]),
    # As this roll announces, the next one replaces the first broker, whose boot code has no guards for a cluster of several.
    "second-stage": Scenario("roll", Cluster.before_second_stage, [serves, keeps_volumes, has_stage_backups], acts_again=True,
                             forms=["cloudformation"]),
    # `roll`, `first-stage` and `secured-launch` have the faults of these calls.
    "enable-security": Scenario("roll", edited("--set=security={plaintext: everybody}"), [serves, keeps_volumes, has_ca], forms=FORMS[:3],
                                faulted_forms=[]),
    "secured-launch": Scenario("launch", rendered, [serves, has_ca], settings=SECURED, forms=KEY_FORMS),
    "secured-relaunch": Scenario("launch", deleted, [serves, keeps_volumes, has_ca], settings=SECURED, forms=KEY_FORMS),
    "secured-discard": Scenario("delete --and-data --no-snapshot", launched, [is_deleted, has_no_volumes], discards_data=True,
                                settings=SECURED),
    "renew": Scenario("renew", launched, [keeps_volumes, keeps_instances, has_ca], settings=SECURED, **SAME_IN_EACH_FORM),
    "rotate": Scenario("renew --authority", launched, [keeps_volumes, keeps_instances, has_second_ca], acts_again=True, settings=SECURED,
                       **SAME_IN_EACH_FORM),
    # With a stack or module, the first of these waits for the deployment, and the second does nothing.
    "authority": Scenario("authority", rendered, [has_ca], settings=SECURED, forms=CLI_FORMS, **SAME_IN_EACH_FORM),
    "upload-bundle": Scenario("upload-bundle", rendered, [has_bundle], settings=BUNDLED, forms=CLI_FORMS, **SAME_IN_EACH_FORM),
}
# The operations that a user may have begun with an earlier release.
RESUMED_SCENARIOS = ("launch", "secured-launch", "first-stage", "second-stage", "rotate", "restore")
