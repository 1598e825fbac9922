"""Checks the operator's policy of rendered clusters without an API: check_policy.py DIRECTORY...

Prints what IAM would reject in the policy, and which calls of the directory's template and module it would deny. It also
prints each action that is allowed on another team's resource, unless SECURITY.md lists it for that statement. With several
directories, also prints the calls of their cluster.sh that none of the policies has. A line `ACTION RESOURCE KEY=VALUE...` on standard
input is a further request, whose decision is printed.
"""
import json
import pathlib
import re
import sys
from collections.abc import Iterator

import handlers
from account import Account
from policy import Json, Request, is_allowed, listed, resource_types, table, unknown_actions, wildcard

# IAM user guide, "IAM and AWS STS quotas": a managed policy, without white space.
SIZE_LIMIT = 6_144

# CLI commands that are no single API call. Every launch or deletion in the tests runs them.
COMPOSITE = re.compile(r"s3.*|configure:.*|.*:(wait|deploy|createdefaultrole|getcalleridentity)")
# This would let an operator cut any VPC off from a company's zone. If it is denied, the script prints the command (SECURITY.md).
ADMINISTRATOR_ONLY: set[str] = {"route53:disassociatevpcfromhostedzone"}

MANUAL = (pathlib.Path(__file__).parents[3] / "SECURITY.md").read_text()


def undocumented(statement: Json, account: Account) -> Iterator[str]:
    """Tries each action of the statement on each type of resource, untagged and with another cluster's tag, also through other services."""
    exceptions = re.findall(r"`(\w+:[\w*]+)`", "".join(re.findall(rf"^\|[^|]*`{statement['Sid']}`[^|]*\|([^|]*)", MANUAL, re.M)))
    context: Json = {
        "aws:CalledViaFirst": "cloudformation.amazonaws.com", "iam:PassedToService": "ec2.amazonaws.com", "kms:ViaService": "ec2.x",
        "route53:ChangeResourceRecordSetsNormalizedRecordNames": "www.example.com",
    }
    for service, pattern in (action.lower().split(":") for action in listed(statement["Action"])):
        for action in [f"{service}:{one['name']}" for name, one in table("actions", service).items() if wildcard(pattern).fullmatch(name)]:
            if any(wildcard(exception.lower()).fullmatch(action.lower()) for exception in exceptions):
                continue
            names = {kind["name"]: ["other-team"] for kind in resource_types(action)}
            for tags in {}, {"aws:ResourceTag/kafka-cluster": "other"}:
                reached = {one.resource for one in account.requests(action, names, context | tags) if is_allowed([statement], one)}
                # A call also needs every resource that its action requires.
                if reached and reached >= {account.arn(kind["arn"], "other-team") for kind in resource_types(action) if kind["required"]}:
                    yield f"allows {action} on other teams' resources, in {statement['Sid']}"


called, allowed = set(), set()
questions = [line.split() for line in sys.stdin]
for directory in map(pathlib.Path, sys.argv[1:]):
    text = (directory / "iam/operator.json").read_text()
    statements, manifest = json.loads(text)["Statement"], json.loads((directory / "cluster.json").read_text())
    account = Account("123456789012", manifest.get("region", "us-east-1"))
    requests = []
    if (template := directory / "cloudformation.yaml").exists():
        requests += handlers.of_template(template.read_text(), f"kafka-{manifest['cluster']}", account)
    if (module := directory / "terraform/kafka/main.tf.json").exists():
        requests += handlers.of_module(json.loads(module.read_text()), account)
    problems = {f"denies {request.action} on {request.resource}" for request in requests if not is_allowed(statements, request)}
    problems |= {f"has the unknown action {action}" for action in unknown_actions(statements)}
    for statement in statements + json.loads((directory / "iam/developer.json").read_text())["Statement"]:
        problems.update(undocumented(statement, account))
    if (size := len(re.sub(r"\s", "", text))) > SIZE_LIMIT:
        problems.add(f"has {size} characters")
    for problem in sorted(problems):
        print(f"{directory.name} {problem}")
    # The script exports its region, so a command with --region is advice that it only prints.
    commands = re.findall(r"^[^#\n]*\baws ([a-z][\w-]+) ([a-z][\w-]+)(?![\w-]| --region)", (directory / "cluster.sh").read_text(), re.M)
    called |= {f"{service.replace('service-', 'service')}:{operation.replace('-', '')}" for service, operation in commands}
    allowed |= {action.lower() for statement in statements for action in listed(statement["Action"])}
    for action, resource, *keys in questions:
        context = {"aws:PrincipalAccount": account.number, "aws:RequestedRegion": account.region} | dict(key.split("=", 1) for key in keys)
        print("allowed" if is_allowed(statements, Request(action, resource, context)) else "denied", action, resource, *keys)
# One policy is not enough for this, because a script can have calls for features that its cluster lacks.
for action in sorted(called - ADMINISTRATOR_ONLY) if len(sys.argv) > 2 else []:
    if not COMPOSITE.fullmatch(action) and not any(wildcard(pattern).fullmatch(action) for pattern in allowed):
        print(f"no policy has {action}")
