"""Turns an HTTP request to AWS into the IAM requests that AWS evaluates for it."""
import dataclasses
import functools
import json
import re
import urllib.parse
import xml.etree.ElementTree as xml
from collections.abc import Iterator
from typing import Any

import handlers
from account import Account
from policy import Context, Request

EC2_TYPES = {
    "ami": "image", "eni": "network-interface", "i": "instance", "lt": "launch-template", "pl": "prefix-list", "sg": "security-group",
    "sgr": "security-group-rule", "snap": "snapshot", "subnet": "subnet", "vol": "volume", "vpc": "vpc",
}
# The S3 user guide, "Required permissions for Amazon S3 API operations". The keys are the method and whether there is an object.
S3_ACTIONS = {("HEAD", False): "ListBucket", ("PUT", False): "CreateBucket", ("HEAD", True): "GetObject", ("PUT", True): "PutObject"}


@dataclasses.dataclass
class Call:
    service: str
    operation: str
    # Nested parameters have dotted names, as in the query protocol.
    parameters: dict[str, str]

    def values(self, pattern: str) -> list[str]:
        return [value for name, value in self.parameters.items() if re.fullmatch(pattern, name)]


def flattened(value: Any, path: str = "") -> dict[str, str]:
    if isinstance(value, xml.Element):
        value = {f"{index}.{child.tag.rpartition('}')[2]}": child for index, child in enumerate(value)} or value.text
    if isinstance(value, list):
        value = dict(enumerate(value))
    if not isinstance(value, dict):
        return {path[1:]: str(value)}
    return {name: text for key, child in value.items() for name, text in flattened(child, f"{path}.{key}").items()}


@functools.cache
def routes(service: str) -> list[tuple[str, re.Pattern[str], str]]:
    """The method, path and operation of each call of a REST API."""
    import botocore.session

    model = botocore.session.get_session().get_service_model(service)
    addresses = {name: model.operation_model(name).http for name in model.operation_names}
    return [
        (http["method"], re.compile(re.sub(r"\{(\w+)\}", r"(?P<\1>[^/]+)", http["requestUri"].rstrip("/")) + "/?"), name)
        for name, http in addresses.items()
    ]


def parse(service: str, environ: dict[str, Any], body: bytes) -> Call:
    """`service` is the name in the request's signature."""
    method, path, prefix = environ["REQUEST_METHOD"], environ["PATH_INFO"], service.replace("monitoring", "cloudwatch")
    if service == "s3":
        bucket, _, key = path[1:].partition("/")
        return Call(prefix, S3_ACTIONS[method, bool(key)], {"Bucket": bucket, "Object": path[1:]})
    if target := environ.get("HTTP_X_AMZ_TARGET"):
        return Call(prefix, target.rpartition(".")[2], flattened(json.loads(body or "{}")))
    if path == "/":
        parameters = dict(urllib.parse.parse_qsl(body.decode()))
        return Call(prefix, parameters["Action"], parameters)
    content = json.loads(body) if body.startswith(b"{") else xml.fromstring(body) if body else {}
    for own_method, pattern, operation in routes(service):
        if own_method == method and (found := pattern.fullmatch(path)):
            return Call(prefix, operation, flattened(content) | found.groupdict())
    raise LookupError(f"{service} has no operation {method} {path}")


def resources(call: Call, account: Account) -> dict[str, list[str]]:
    """The resources that the call names, by resource type."""
    values = call.values
    names: dict[str, list[str]] = {}
    for value in values(r"(?!Filter).*(Id|Ids|Target)(\.\d+)?"):
        names.setdefault(EC2_TYPES.get(value.partition("-")[0], ""), []).append(value)
    match call.service:
        case "autoscaling":
            return {"autoscalinggroup": values(r"AutoScalingGroupName|Tags\..*ResourceId")}
        case "cloudformation":
            change_sets = account.backend("cloudformation").change_sets
            return {"stack": values("StackName") or [change_sets[id].stack_name for id in values("ChangeSetName")]}
        case "cloudwatch":
            return {"alarm": values(r"AlarmNames?(\..*)?|ResourceARN")}
        case "dlm":
            return {"policy": values("policyId")}
        case "ec2":
            names.setdefault("launch-template", []).extend(map(account.launch_template_id, values(r"(LaunchTemplate\.)?LaunchTemplateName")))
            if call.operation.startswith("Authorize"):
                names["security-group-rule"] = ["new"]
            if call.operation.startswith(("Authorize", "Revoke")) and values("GroupId"):
                # A rule's source needs no permission (github.com/pulumi/pulumi-aws, issue 6373).
                names["security-group"] = values("GroupId")
        case "iam":
            return {"role": [*map(account.role, values("RoleName"))], "instance-profile": values("InstanceProfileName"), "policy": values("PolicyArn")}
        case "kms":
            return {"key": [*map(account.key, values("(Target)?KeyId") or values("AliasName"))],
                    "alias": [name.removeprefix("alias/") for name in values("AliasName")]}
        case "route53":
            return {"hostedzone": values("HostedZoneId|Id|ResourceId")}
        case "s3":
            return {"bucket": values("Bucket"), "object": values("Object")}
        case "sns":
            return {"topic": [":".join(name.split(":")[:6]) for name in values("Name|(Topic|Resource|Subscription)Arn")]}
        case "ssm":
            # Without a document, a session uses the account's default one.
            documents = values("DocumentName") or (["SSM-SessionManagerRunShell"] if values("Target") else [])
            return names | {"parameter": [name.lstrip("/") for name in values(r"Names?(\.\d+)?|Path|ResourceId")], "document": documents}
    return names


def condition_keys(call: Call) -> Context:
    if boundary := call.values("PermissionsBoundary"):
        return {"iam:PermissionsBoundary": boundary}
    if call.service == "autoscaling":
        return {"autoscaling:LaunchTemplateVersionSpecified": [str(one.isdigit()).lower() for one in call.values(r"LaunchTemplate\.Version")]}
    prefix = "route53:ChangeResourceRecordSets"
    return {
        "cloudwatch:namespace": call.values("Namespace"),
        f"{prefix}NormalizedRecordNames": [name.lower().rstrip(".").replace("*", r"\052") for name in call.values(r".*\.Name")],
        "route53:VPCs": [f"VPCId={vpc},VPCRegion={region}" for vpc in call.values(r".*\.VPCId") for region in call.values(r".*\.VPCRegion")],
        f"{prefix}RecordTypes": call.values(r".*\.Type"),
        f"{prefix}Actions": call.values(r".*\.Action"),
    } if call.service in ("cloudwatch", "route53") else {}


def requests(call: Call, account: Account) -> Iterator[Request]:
    # Every caller may do this (STS API reference).
    if call.operation == "GetCallerIdentity":
        return
    names = resources(call, account)
    # An alias that does not exist has no key to check.
    yield from (one for one in account.requests(f"{call.service}:{call.operation}", names, condition_keys(call)) if ":key/alias/" not in one.resource)
    yield from dependent_requests(call, names, account)
    yield from key_requests(call, account)


def dependent_requests(call: Call, names: dict[str, list[str]], account: Account) -> Iterator[Request]:
    """The further permissions that the API reference of each operation requires."""
    values, operation = call.values, call.operation
    if operation == "DescribeStacks" and not names["stack"]:
        yield Request("cloudformation:ListStacks")
    if operation in ("CreateStack", "UpdateStack", "CreateChangeSet", "DeleteStack"):
        stack = account.stack(names["stack"][0])
        for template in values("TemplateBody") + [*map(account.template, values("TemplateURL"))] + ([stack.template] if stack and stack.template else []):
            yield from handlers.of_template(template, stack.name if stack else names["stack"][0], account)
    if operation == "CreateAutoScalingGroup":
        yield from account.requests("iam:CreateServiceLinkedRole", handlers.SCALING_ROLE, {"iam:AWSServiceName": "autoscaling.amazonaws.com"})
    if values(r"Tags\..*") and operation in ("CreateKey", "CreateLifecyclePolicy", "CreateRole", "CreateTopic", "PutMetricAlarm"):
        yield from account.requests("iam:TagRole" if call.service == "iam" else f"{call.service}:TagResource", names)
    # KMS API reference, CreateKey: the caller must be able to change the policy that it gives a key.
    if operation == "CreateKey" and values("Policy"):
        yield from account.requests("kms:PutKeyPolicy", names)
    roles = names["role"] if operation == "AddRoleToInstanceProfile" else []
    tagged = values(r"TagSpecification\.\d+\.ResourceType")
    # Auto Scaling checks that its caller could launch the instances (its user guide, "Control Amazon EC2 launch template usage").
    for template in map(account.launch_template, values(r"LaunchTemplate\.LaunchTemplate(Name|Id)")):
        yield from account.requests("ec2:RunInstances", {kind: ["new"] for kind in ("key-pair", "launch-template", "volume")})
        roles += [role.arn for role in account.roles_of(template)]
        tagged += [tags["ResourceType"] for tags in template.get("TagSpecifications", [])]
    for kind in tagged:
        yield from account.requests("ec2:CreateTags", {kind: ["new"]}, {"ec2:CreateAction": operation})
    for service, passed in ("ec2", roles), ("dlm", values("ExecutionRoleArn")):
        if passed:
            yield from account.requests("iam:PassRole", {"role": passed}, {"iam:PassedToService": f"{service}.amazonaws.com"})


def key_requests(call: Call, account: Account) -> Iterator[Request]:
    """The calls that Parameter Store and EBS make to KMS for their caller (KMS developer guide, "Using AWS KMS with other services")."""
    parameters, actions = call.parameters, ""
    context: Context = {"kms:ViaService": f"{call.service}.{account.region}.amazonaws.com"}
    if call.operation in ("GetParameter", "PutParameter"):
        context["kms:EncryptionContext:PARAMETER_ARN"] = f"arn:aws:ssm:{account.region}:{account.number}:parameter{parameters['Name']}"
        key, actions = parameters.get("KeyId"), "Encrypt GenerateDataKey"
        if parameters.get("WithDecryption") == "True":
            key, actions = getattr(account.backend("ssm").get_parameter(parameters["Name"]), "keyid", None), "Decrypt"
    elif call.operation in ("AttachVolume", "CreateVolume"):
        context["kms:GrantIsForAWSResource"] = "true"
        volume = account.backend("ec2").volumes.get(parameters.get("VolumeId"))
        key, actions = parameters.get("KmsKeyId") or getattr(volume, "kms_key_id", None), "CreateGrant Decrypt GenerateDataKeyWithoutPlaintext"
    # The key policy of an AWS managed key admits the whole account.
    if not actions or not key or "alias/aws/" in key or "alias/aws/ebs" in account.context(key).get("kms:ResourceAliases", []):
        return
    for action in actions.split():
        yield from account.requests(f"kms:{action}", {"key": [account.key(key)]}, context)
