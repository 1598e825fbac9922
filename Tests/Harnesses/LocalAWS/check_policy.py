"""Checks the operator's policy of rendered clusters without an API: check_policy.py DIRECTORY...

Prints what IAM would reject in the policy, and which calls of the directory's template and module it would deny. With several
directories, also prints the calls of their cluster.sh that none of the policies has. A line `ACTION RESOURCE KEY=VALUE...` on standard
input is a further request, whose decision is printed.
"""
import json
import pathlib
import re
import sys

import handlers
from account import Account
from policy import Request, is_allowed, listed, unknown_actions, wildcard

# IAM user guide, "IAM and AWS STS quotas": a managed policy, without white space.
SIZE_LIMIT = 6_144

# CLI commands that are no single API call. Every launch or deletion in the tests runs them.
COMPOSITE = re.compile(r"s3.*|configure:.*|.*:(wait|deploy|createdefaultrole|getcalleridentity)")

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
    if (size := len(re.sub(r"\s", "", text))) > SIZE_LIMIT:
        problems.add(f"has {size} characters")
    for problem in sorted(problems):
        print(f"{directory.name} {problem}")
    # The script exports its region, so a command with --region is advice that it only prints.
    commands = re.findall(r"^[^#\n]*\baws ([a-z][\w-]+) ([a-z][\w-]+)(?![\w-]| --region)", (directory / "cluster.sh").read_text(), re.M)
    called |= {f"{service.replace('service-', 'service')}:{operation.replace('-', '')}" for service, operation in commands}
    allowed |= {action.lower() for statement in statements for action in listed(statement["Action"])}
    for action, resource, *keys in questions:
        context = {"aws:PrincipalAccount": account.number} | dict(key.split("=") for key in keys)
        print("allowed" if is_allowed(statements, Request(action, resource, context)) else "denied", action, resource, *keys)
# One policy is not enough for this, because a script can have calls for features that its cluster lacks.
for action in sorted(called) if len(sys.argv) > 2 else []:
    if not COMPOSITE.fullmatch(action) and not any(wildcard(pattern).fullmatch(action) for pattern in allowed):
        print(f"no policy has {action}")
