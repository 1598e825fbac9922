"""Checks the operator's policy of rendered clusters without an API: check_policy.py DIRECTORY...

Prints what IAM would reject in the policy, and which calls of the directory's template and module it would deny. It also
prints each action that is allowed on another team's resource, unless SECURITY.md lists it for that statement. With several
directories, also prints the calls in the operator's source that none of the policies has. A line `ACTION RESOURCE KEY=VALUE...` on standard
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
# This would let an operator cut any VPC off from a company's zone. If it is denied, the operator prints the command (SECURITY.md).
ADMINISTRATOR_ONLY: set[str] = {"route53:disassociatevpcfromhostedzone"}

CHECKOUT = pathlib.Path(__file__).parents[3]
MANUAL = (CHECKOUT / "SECURITY.md").read_text()


def operator_calls() -> set[str]:
    """Each command of the AWS CLI in the operator's source, as an action in lower case."""
    sources = "".join(path.read_text() for path in (CHECKOUT / "Sources/Operate/AWS").glob("*.swift"))
    commands = re.findall(r'\[\s*"([a-z][a-z0-9-]+)",\s*"([a-z]+(?:-[a-z0-9]+)+)"', sources)
    # These operations are arguments of a function that adds the service.
    for service, pattern in ("ssm", "(?:get|describe)-parameter[a-z-]*"), ("cloudwatch", "[a-z]+-alarm-actions"), ("ec2", "create-launch-template[a-z-]*"):
        operations = re.findall(f'"({pattern})"', sources)
        assert operations, f"the operator has no call that matches {pattern}"
        commands += [(service, operation) for operation in operations]
    calls = {f"{service.replace('service-', 'service')}:{operation.replace('-', '')}" for service, operation in commands}
    assert "ec2:terminateinstances" in calls, "the operator's calls were not found"
    return calls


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


allowed = set()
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
    allowed |= {action.lower() for statement in statements for action in listed(statement["Action"])}
    for action, resource, *keys in questions:
        context = {"aws:PrincipalAccount": account.number, "aws:RequestedRegion": account.region} | dict(key.split("=", 1) for key in keys)
        print("allowed" if is_allowed(statements, Request(action, resource, context)) else "denied", action, resource, *keys)
# One policy is not enough for this, because the operator has calls for features that a cluster lacks.
for action in sorted(operator_calls() - ADMINISTRATOR_ONLY) if len(sys.argv) > 2 else []:
    if not COMPOSITE.fullmatch(action) and not any(wildcard(pattern).fullmatch(action) for pattern in allowed):
        print(f"no policy has {action}")
