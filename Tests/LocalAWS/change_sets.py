"""Makes moto's change sets follow the CloudFormation API reference.

A change set does not list a resource whose condition becomes false, and never predicts a replacement.
"""
from typing import Any

from moto.cloudformation import models, responses
from moto.cloudformation.exceptions import ValidationError
from moto.core.exceptions import ServiceException

Backend = models.CloudFormationBackend


def install() -> None:
    read_local_templates()
    create_as_documented()
    describe_as_documented()
    execute_once()


def read_local_templates() -> None:
    """moto recognizes its own S3 URLs only by the name localhost."""
    read = responses.get_stack_from_s3_url
    responses.get_stack_from_s3_url = lambda template_url, **options: read(template_url.replace("127.0.0.1", "localhost"), **options)


def changes_nothing(change_set: models.ChangeSet) -> bool:
    resources = change_set.stack.resource_map
    return change_set.stack.has_template(change_set.template) and all(
        value in (resources.input_parameters.get(name), resources.resolved_parameters.get(name)) for name, value in change_set.parameters.items()
    )


def create_as_documented() -> None:
    """CreateChangeSet: an empty change set is created and then fails, and a stack in REVIEW_IN_PROGRESS can have several change sets."""
    create, respond = Backend.create_change_set, responses.CloudFormationResponse.create_change_set

    def responded(self: responses.CloudFormationResponse) -> Any:
        self._validate_different_update = lambda *_: None
        return respond(self)

    def created(self: Backend, stack_name: str, **options: Any) -> tuple[str, str]:
        existing = next((stack for stack in list(self.stacks.values()) if stack.name == stack_name), None)
        is_new = options["change_set_type"] == "CREATE"
        if is_new and existing and existing.status != "REVIEW_IN_PROGRESS":
            raise ValidationError(message=f"Stack [{stack_name}] already exists and cannot be created again with the changeSet.")
        identifier, stack_id = create(self, stack_name=stack_name, **options)
        change_set = self.change_sets[identifier]
        if is_new and existing:
            del self.stacks[stack_id]
            change_set.stack, change_set.stack_id = existing, existing.stack_id
        change_set.status, change_set.execution_status, change_set.status_reason = "CREATE_COMPLETE", "AVAILABLE", None
        if not is_new and changes_nothing(change_set):
            change_set.status, change_set.execution_status = "FAILED", "UNAVAILABLE"
            change_set.status_reason = "The submitted information didn't contain changes. Submit different information to create a change set."
        return identifier, change_set.stack_id

    responses.CloudFormationResponse.create_change_set, Backend.create_change_set = responded, created


def describe_as_documented() -> None:
    """ResourceChange: a change has the physical id and the policy action, and a changed parameter modifies the resources that use it."""

    def changes(self: models.ChangeSet) -> list[dict[str, Any]]:
        resources, rows = self.stack.resource_map, []
        for action, names in resources.build_resource_diff(self.template_dict, self.parameters).items():
            for name in names:
                # A resource whose condition was false does not exist.
                if action == "Remove" and not resources._parsed_resources.get(name):
                    continue
                definition = (resources._resource_json_map if action == "Remove" else self.template_dict["Resources"])[name]
                row = {"Action": action, "LogicalResourceId": name, "ResourceType": definition["Type"]}
                row["PhysicalResourceId"] = getattr(resources._parsed_resources.get(name), "physical_resource_id", None)
                if action == "Modify":
                    row["Replacement"] = "False"
                if action == "Remove":
                    row["PolicyAction"] = "Retain" if definition.get("DeletionPolicy", "").startswith("Retain") else "Delete"
                rows.append({"Type": "Resource", "ResourceChange": row})
        return rows

    models.ChangeSet.diff = changes
    responses.ChangeDTO = lambda change: change


def execute_once() -> None:
    """ExecuteChangeSet: only an available change set runs, and the stack's other change sets are deleted."""
    execute = Backend.execute_change_set

    def described(self: Backend, change_set_name: str) -> models.ChangeSet:
        for identifier, change_set in reversed(list(self.change_sets.items())):
            if change_set_name in (identifier, change_set.change_set_name) and change_set.stack_id in self.stacks:
                return change_set
        raise ServiceException("ChangeSetNotFound", f"ChangeSet [{change_set_name}] does not exist")

    def executed(self: Backend, change_set_name: str, stack_name: str | None = None) -> None:
        change_set = self.describe_change_set(change_set_name)
        if change_set.execution_status != "AVAILABLE":
            raise ServiceException("InvalidChangeSetStatus", f"ChangeSet [{change_set_name}] cannot be executed in its current status")
        execute(self, change_set.change_set_id, stack_name)
        for identifier, other in list(self.change_sets.items()):
            if other.stack is change_set.stack and other is not change_set:
                del self.change_sets[identifier]

    def deleted(self: Backend, change_set_name: str) -> None:
        del self.change_sets[self.describe_change_set(change_set_name).change_set_id]

    Backend.describe_change_set, Backend.execute_change_set, Backend.delete_change_set = described, executed, deleted
