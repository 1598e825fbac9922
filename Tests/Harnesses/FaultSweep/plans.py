"""Checks that a plan names every difference between two inventories."""
import re
from collections.abc import Iterator

from inventory import Inventory, Resource

# moto updates these resources of a stack by creating them again, and a plan shows them by their logical IDs or Terraform addresses.
TRACKED = ("launch template", "security group", "Auto Scaling group", "role", "instance profile", "hosted zone", "KMS key", "backup policy")
SETTINGS = {"moving": "[Rr]eassign", "protection": "termination protection", "topics": "Topic "}


def plan_in(log: str) -> str:
    return "\n".join(re.findall(r"^Plan:\n(?:  .*\n)*|^Added to the plan: .*", log, re.MULTILINE))


def unnamed_changes(before: Inventory, after: Inventory, plan: str) -> Iterator[str]:
    """What was created or changed without a sentence in the plan. The runner checks each deletion as it happens."""
    creates_all = re.search(r"Create the stack (?!alarms-)|Create module\.|Create \w+ \(AWS::", plan)
    deploys = creates_all or re.search(r"Execute the change set|(Update|Replace|Delete) module\.|stack \S+, and delete", plan)
    for kind, resources in after.items():
        for name, new in resources.items():
            old = before[kind].get(name)
            if old == new or deploys and kind in TRACKED or creates_all and old is None and kind in ("volume", "parameter"):
                continue
            for pattern in of_new(kind, name, new, before) if old is None else of_changed(kind, name, old, new, after):
                if not re.search(pattern, plan):
                    yield f"{'created' if old is None else 'changed'} {kind} {name}, but the plan has no `{pattern}`"


def of_new(kind: str, name: str, new: Resource, before: Inventory) -> Iterator[str]:
    broker = new.get("tags", {}).get("kafka-broker-id", r"\d+")
    if kind == "instance":
        yield rf"(Launch an instance.*|Replace) broker {broker}\b|The new instances start"
        for old in before[kind].values():
            if old["tags"].get("kafka-broker-id") == broker:
                yield from (f"{old[key]} → {new[key]}" for key in ("type", "image") if old[key] != new[key])
                yield from set(old["groups"]) - set(new["groups"])
                if old["subnet"] != new["subnet"]:
                    yield f"{new['subnet']}|new zones"
    elif kind == "volume":
        yield rf"Create a data volume.* broker {broker}\b|Give broker {broker} a (blank|new) volume"
    elif kind == "security group":
        yield from of_changed(kind, new["name"], {"rules": []}, new, before)
    elif kind in ("snapshot", "KMS key", "backup policy"):
        yield kind
    elif kind == "parameter":
        # The parts of a bundle are numbered. A module replaces them, and shows their addresses.
        yield re.sub(r"-\d+$", "", name) + r"|Replace module\S*aws_ssm_parameter"
    else:
        yield SETTINGS.get(name) or new.get("name", name)


def of_changed(kind: str, name: str, old: Resource, new: Resource, after: Inventory) -> Iterator[str]:
    keys = {key for key in new if old.get(key) != new[key]}
    # A volume follows its broker's instance, a DNS record outlives it, and a killed command leaves its change set.
    if keys <= {"instance", "brokers", "_claim", "_change sets"} and (old.get("instance") not in after["instance"]):
        return
    # A plan that could not read the backup policy shows its new role, but not its ID.
    if kind == "backup policy" and keys == {"ExecutionRoleArn"}:
        yield f"{name}|update the backup policy .* role {new['ExecutionRoleArn'].rpartition('/')[2]} "
        return
    yield SETTINGS.get(name) or f"{name}|{new.get('name', name)}"
    if "size" in keys:
        yield f"{old['size']} → {new['size']}"
    if "data" in keys:
        yield from (f"{old['data'][key]} → {new['data'][key]}" for key in ("InstanceType", "ImageId") if old["data"][key] != new["data"][key])
    for rule in set(old.get("rules", [])) ^ set(new.get("rules", [])):
        yield r"\b{}\b.*{}".format(*rule.split())
