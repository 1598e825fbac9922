"""Adds the calls and resource types that the manual's procedures use, and that moto lacks."""
import types
import uuid
from collections.abc import Callable
from typing import Any

from moto.autoscaling.responses import AutoScalingResponse
from moto.cloudwatch import models as cloudwatch
from moto.core.common_models import CloudFormationModel
from moto.core.exceptions import ServiceException
from moto.core.responses import ActionResult
from moto.ec2.exceptions import EC2ClientError
from moto.ec2.models.instances import InstanceBackend
from moto.ec2.responses.elastic_block_store import ElasticBlockStore
from moto.ec2.responses.instances import InstanceResponse
from moto.ec2.utils import parse_user_data


def install() -> None:
    cloudwatch.StackAlarm = StackAlarm
    for name in ("create_auto_scaling_group", "update_auto_scaling_group"):
        setattr(AutoScalingResponse, name, storing_distribution(storing_maintenance_policy(getattr(AutoScalingResponse, name))))
    InstanceBackend.modify_instance_attribute = editing_user_data(InstanceBackend.modify_instance_attribute)
    InstanceResponse.create_replace_root_volume_task = create_replace_root_volume_task
    InstanceResponse.describe_replace_root_volume_tasks = describe_replace_root_volume_tasks
    ElasticBlockStore.describe_volume_status = describe_volume_status
    ElasticBlockStore.enable_volume_io = enable_volume_io
    ElasticBlockStore.get_ebs_default_kms_key_id = get_ebs_default_kms_key_id


def storing_maintenance_policy(call: Callable) -> Callable:
    """The ranges are from the Auto Scaling API reference, InstanceMaintenancePolicy. The policy has no effect here."""
    def stored(self: AutoScalingResponse) -> ActionResult:
        policy = self._get_param("InstanceMaintenancePolicy")
        if not policy:
            return call(self)
        low, high = policy["MinHealthyPercentage"], policy["MaxHealthyPercentage"]
        if not 0 <= low <= 100 <= high <= low + 100:
            raise ServiceException("ValidationError", "The instance maintenance policy is invalid.")
        result = call(self)
        self.autoscaling_backend.autoscaling_groups[self._get_param("AutoScalingGroupName")].instance_maintenance_policy = dict(policy)
        return result
    return stored


def storing_distribution(call: Callable) -> Callable:
    """The default is from the Auto Scaling API reference, AvailabilityZoneDistribution."""
    def stored(self: AutoScalingResponse) -> ActionResult:
        result = call(self)
        group = self.autoscaling_backend.autoscaling_groups[self._get_param("AutoScalingGroupName")]
        current = getattr(group, "availability_zone_distribution", {"CapacityDistributionStrategy": "balanced-best-effort"})
        group.availability_zone_distribution = dict(self._get_param("AvailabilityZoneDistribution") or current)
        return result
    return stored


def require_state(instance: Any, state: str) -> None:
    if instance._state.name != state:
        raise EC2ClientError("IncorrectInstanceState", f"The instance '{instance.id}' is not in the '{state}' state.")


def editing_user_data(call: Callable) -> Callable:
    """The value is base64, and the instance must be stopped (EC2 user guide, "User data and the AWS CLI")."""
    def edited(self: InstanceBackend, instance_id: str, key: str, value: Any) -> Any:
        if key == "user_data" and isinstance(value, str):
            require_state(self.get_instance(instance_id), "stopped")
            value = parse_user_data(value)
        return call(self, instance_id, key, value)
    return edited


def create_replace_root_volume_task(self: InstanceResponse) -> ActionResult:
    """Records a task for a running instance (EC2 user guide, "Replace the root volume"). The boot tests then give its machine a new root."""
    instance = self.ec2_backend.get_instance(self._get_param("InstanceId"))
    require_state(instance, "running")
    task = {"ReplaceRootVolumeTaskId": f"replacevol-{uuid.uuid4().hex[:17]}", "InstanceId": instance.id, "TaskState": "succeeded"}
    vars(self.ec2_backend).setdefault("root_volume_tasks", []).append(task)
    return ActionResult({"ReplaceRootVolumeTask": task | {"TaskState": "pending"}})


def describe_replace_root_volume_tasks(self: InstanceResponse) -> ActionResult:
    wanted, tasks = self._get_param("ReplaceRootVolumeTaskIds"), vars(self.ec2_backend).get("root_volume_tasks", [])
    return ActionResult({"ReplaceRootVolumeTasks": [task for task in tasks if not wanted or task["ReplaceRootVolumeTaskId"] in wanted]})


def describe_volume_status(self: ElasticBlockStore) -> ActionResult:
    """Every volume is impaired, with its I/O disabled (EC2 API reference, DescribeVolumeStatus)."""
    return ActionResult({"VolumeStatuses": [
        {"VolumeId": self.ec2_backend.get_volume(id).id, "VolumeStatus": {"Status": "impaired"}, "Actions": [{"Code": "enable-volume-io"}]}
        for id in self._get_param("VolumeIds")]})


def enable_volume_io(self: ElasticBlockStore) -> ActionResult:
    self.ec2_backend.get_volume(self._get_param("VolumeId"))
    return ActionResult({})


def get_ebs_default_kms_key_id(_: ElasticBlockStore) -> ActionResult:
    """Until it is changed, the default is the AWS managed key (EC2 API reference, ModifyEbsDefaultKmsKeyId)."""
    return ActionResult({"KmsKeyId": "alias/aws/ebs"})


class StackAlarm(CloudFormationModel):
    """AWS::CloudWatch::Alarm (CloudFormation template reference), which moto finds as a subclass. Nothing evaluates the alarm."""

    # moto takes the service from the module's name, and pickle looks for the class there.
    __module__ = cloudwatch.__name__

    def __init__(self, name: str) -> None:
        self.physical_resource_id = name

    @staticmethod
    def cloudformation_type() -> str:
        return "AWS::CloudWatch::Alarm"

    @staticmethod
    def cloudformation_name_type() -> str:
        return "AlarmName"

    @classmethod
    def create_from_cloudformation_json(cls, resource_name: str, cloudformation_json: Any, account_id: str, region_name: str, **_: Any) -> "StackAlarm":
        alarm = types.SimpleNamespace(**{"Dimensions": []} | cloudformation_json["Properties"])
        cloudwatch.cloudwatch_backends[account_id][region_name].put_metric_alarm(
            alarm.AlarmName, alarm.Namespace, alarm.MetricName, alarm.ComparisonOperator, alarm.EvaluationPeriods, alarm.Period, alarm.Threshold,
            alarm.Statistic, alarm.AlarmDescription, alarm.Dimensions, alarm.AlarmActions)
        return cls(alarm.AlarmName)

    @classmethod
    def update_from_cloudformation_json(cls, original_resource: Any, new_resource_name: str, **arguments: Any) -> "StackAlarm":
        return cls.create_from_cloudformation_json(new_resource_name, **arguments)

    @classmethod
    def delete_from_cloudformation_json(cls, resource_name: str, cloudformation_json: Any, account_id: str, region_name: str) -> None:
        cloudwatch.cloudwatch_backends[account_id][region_name].delete_alarms([resource_name])
