"""Lists the account's resources, straight from moto, and compares such lists."""
import hashlib
import json
import re
from collections.abc import Iterator
from typing import Any

from account import Account
from files import Files

Resource = dict[str, Any]
# The resources by kind and ID. A key that starts with an underscore records history, in which two runs with the same result may differ.
Inventory = dict[str, dict[str, Resource]]

# The name of a second cluster, and the kind of all its resources.
NEIGHBOR = "neighbor"
EC2_ID = re.compile(r"\b(i|lt|policy|sg|snap|vol)-[0-9a-f]{8,17}\b")
# Times, UUIDs, hosted zone IDs, and the suffixes of the names that CloudFormation generates.
GENERATED = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\bZ[A-Z0-9]{12,}|-[A-Z0-9]{12,13}\b")


def digest(value: Any) -> str:
    return hashlib.sha256(value if isinstance(value, bytes) else str(value).encode()).hexdigest()[:8]


def take(account: Account, lab: Files) -> Inventory:
    ec2, iam, stacks = account.backend("ec2"), account.backend("iam"), account.backend("cloudformation")
    parameters = account.backend("ssm")._parameters
    used_keys = {versions[-1].keyid for versions in parameters.values() if versions}

    def tags(resource: Any) -> dict[str, str]:
        return {key: value for key, value in ec2.tags.get(resource.id, {}).items() if not key.startswith("aws:")}

    def node_files(instance: Any) -> dict[str, str]:
        return {path.partition("/")[2]: digest(content) for path, (_, content) in lab.items() if path.startswith(f"{instance.id}/")}

    def launch_data(version: Any) -> Resource:
        # Terraform sends tags in no fixed order.
        specifications = [one | {"Tags": sorted(one["Tags"], key=str)} for one in version.data.get("TagSpecifications", [])]
        return version.data | {"UserData": digest(version.user_data), "TagSpecifications": specifications}

    def parameter(versions: list[Any]) -> Resource:
        value = versions[-1].value
        if versions[-1].parameter_type != "SecureString":
            return {"value": digest(value)}
        return {"certificates": value.count("BEGIN CERTIFICATE"), "rotation": re.findall("RENEWAL=(.*)", value), "_version": len(versions)}

    brokers = {one.private_ip: tags(one).get("kafka-broker-id") for one in ec2.all_instances() if one.state != "terminated"}
    volumes = {
        volume.id: {
            "tags": tags(volume), "instance": volume.attachment and volume.attachment.instance.id, "snapshot": volume.snapshot_id or None,
            "size": int(volume.size), "zone": volume.zone.name,
        }
        for volume in ec2.volumes.values() if not volume.attachment or volume.attachment.device == "/dev/sdf"
    }
    # With `identity: volume`, an instance is the broker whose volume it has.
    claims = {one["instance"]: {"kafka-broker-id": one["tags"]["kafka-broker-id"]} for one in volumes.values() if "kafka-broker-id" in one["tags"]}
    zones = account.backend("route53").zones.values()
    # A plan names the records in the user's zone and in the script's. Those in a stack's zone belong to the stack.
    planned_zones = [zone for zone in zones if zone.caller_reference == "own" or "kafka-cloud-init" in (zone.comment or "")]
    return with_neighbor_apart({
        "volume": volumes,
        "instance": {
            instance.id: {
                "tags": tags(instance), "_claim": claims.get(instance.id, {}), "state": instance.state, "type": instance.instance_type, "image": instance.image_id,
                "user-data": digest(instance.user_data), "files": node_files(instance), "subnet": instance.subnet_id,
                "groups": sorted({group.id for group in instance.dynamic_group_list}),
            }
            for instance in ec2.all_instances() if instance.state != "terminated"
        },
        "snapshot": {one.id: {"tags": tags(one), "volume": one.volume.id, "state": one.status} for one in ec2.snapshots.values()},
        "launch template": {
            one.id: {"name": one.name, "data": launch_data(one.latest_version()), "_versions": len(one.versions)} for one in ec2.launch_templates.values()
        },
        "security group": {
            one.id: {"name": one.name, "rules": sorted(f"{rule.from_port} {rule.ip_range.get('CidrIp', 'nodes')}" for rule in one.ingress_rules)}
            for one in ec2.describe_security_groups()
        },
        "Auto Scaling group": {
            name: {"size": group.desired_capacity, "suspended": sorted(one["ProcessName"] for one in group.suspended_processes)}
            for name, group in account.backend("autoscaling").autoscaling_groups.items()
        },
        "stack": {
            stack.name: {
                "template": digest(stack.template), "state": re.sub(r"^(CREATE|UPDATE)_COMPLETE", "COMPLETE", stack.status),
                "_parameters": dict(stack.stack_parameters),
                "_change sets": sum(one.stack is stack and one.execution_status != "EXECUTE_COMPLETE" for one in stacks.change_sets.values()),
            }
            for stack in stacks.stacks.values()
        },
        "role": {
            role.name: {"policies": sorted(role.policies), "boundary": role.permissions_boundary_arn, "_documents": digest(role.policies)}
            for role in iam.roles.values()
        },
        "instance profile": {one.name: {"roles": [role.name for role in one.roles]} for one in iam.instance_profiles.values()},
        "DNS record": {
            one.name.rstrip(".").replace("\\052", "").lstrip("*"): {"brokers": [brokers.get(address) for address in one.records], "_addresses": list(one.records)}
            for zone in planned_zones for one in zone.rrsets if one.type == "A"
        },
        # moto leaves a stack's hosted zone behind.
        "hosted zone": {
            zone.id: {"name": zone.name.rstrip("."), "records": [] if zone in planned_zones else sorted(f"{one.type} {one.name}" for one in zone.rrsets)}
            for zone in zones
            if "kafka-cloud-init" in (zone.comment or "") or any(zone in stack.resource_map._parsed_resources.values() for stack in stacks.stacks.values())
        },
        "parameter": {
            name: parameter(versions) for name, versions in parameters.items() if versions and not name.startswith("/aws/")
        },
        # Leave out AWS's own keys, and a key that an interrupted command has left without an alias, which is never used.
        "KMS key": {
            key.id: {"aliases": sorted(key.aliases)} for key in account.backend("kms").keys.values()
            if key.key_state != "PendingDeletion" and (key.id in used_keys or any(not name.startswith("alias/aws/") for name in key.aliases))
        },
        "backup policy": {name: dict(policy) for name, policy in account.backup_policies.items()},
        # The stand-in keeps these in files.
        "setting": {name: {"value": lab[name][1].decode().strip()} for name in ("moving", "protection", "topics") if name in lab},
    })


def with_neighbor_apart(inventory: Inventory) -> Inventory:
    theirs = [(kind, name) for kind, resources in inventory.items() for name, one in resources.items() if NEIGHBOR in f"{name} {one}"]
    return inventory | {NEIGHBOR: {f"{kind} {name}": inventory[kind].pop(name) for kind, name in theirs}}


def masked(text: str, start: Inventory) -> str:
    """Hides the random names of whatever did not exist at the start."""
    known = {name for resources in start.values() for name in resources}
    return GENERATED.sub("*", EC2_ID.sub(lambda found: found[0] if found[0] in known else f"{found[1]}-new", text))


def describe(inventory: Inventory, start: Inventory, with_history: bool = False) -> list[str]:
    """One line for each resource. Two runs have the same result if their lines are equal."""
    lines = []
    for kind, resources in inventory.items():
        for name, resource in resources.items():
            facts = {key: value for key, value in resource.items() if with_history or not key.startswith("_")}
            lines.append(f"{kind} {name} {json.dumps(facts, sort_keys=True, default=str)}")
    lines = masked("\n".join(lines), start).splitlines()
    # A second run takes snapshots again: those of a stage must be of one instant, and the final ones must have the last write.
    repeatable = set() if with_history else {line for line in lines if '"kafka-final"' in line}
    return sorted([*repeatable, *(line for line in lines if line not in repeatable)])


def destructions(before: Inventory, after: Inventory) -> Iterator[tuple[str, list[str]]]:
    """What one call has destroyed, with the names under which a plan may show it."""
    for kind, resources in before.items():
        for name, old in resources.items():
            new, names = after[kind].get(name), [name, old.get("name", name)]
            # moto updates most resources of a stack by creating them again.
            is_of_stack = any(not stack.startswith("alarms-") for stack in before["stack"]) and kind not in ("instance", "snapshot", "stack", "volume")
            if new is None:
                if kind != "setting" and not is_of_stack:
                    yield f"deleted {kind} {name}", names
            elif old.get("tags", {}).keys() - new.get("tags", {}).keys():
                yield f"removed a tag from {name}", names
            elif kind == "parameter" and new != old:
                yield f"overwrote {name}", names
            elif kind == "instance" and (old["state"], new["state"]) == ("running", "stopped"):
                yield f"stopped {name}", names
            elif kind == "volume" and old["instance"] in after["instance"] and new["instance"] != old["instance"]:
                yield f"detached {name}", names
            elif kind == "Auto Scaling group" and "HealthCheck" in set(new["suspended"]) - set(old["suspended"]):
                yield f"suspended {name}", names


def lost_volumes(before: Inventory, after: Inventory, with_data: frozenset[str]) -> Iterator[str]:
    saved = {snapshot["volume"] for snapshot in after["snapshot"].values() if snapshot["state"] == "completed" and "kafka-backup" not in snapshot["tags"]}
    return (name for name in with_data & before["volume"].keys() if name not in after["volume"] and name not in saved)
