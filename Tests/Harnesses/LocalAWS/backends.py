"""Copies, saves and restores what moto knows."""
import io
import logging
import pickle
import re
import types
import warnings
from collections.abc import Iterator
from typing import Any

from moto.core.base_backend import BackendDict
from moto.core.model_instances import reset_model_data
from moto.core.responses import BaseResponse
from moto.s3.models import s3_backends
from moto.ssm.models import ParameterDict

# What pickle cannot write, and never changes: anonymous functions and private keys.
constants: dict[int, Any] = {}


def constant(identity: int) -> Any:
    return constants[identity]


class Pickler(pickle.Pickler):
    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, ParameterDict):
            return ParameterDict, (value.account_id, value.region_name), vars(value), None, iter(value.items())
        if isinstance(value, types.FunctionType) and "<" in value.__qualname__ or type(value).__module__.startswith("cryptography."):
            constants[id(value)] = value
            return constant, (id(value),)
        return NotImplemented


def copy_account(source: str, target: str) -> None:
    """Fills an empty account. Its number has as many digits as that of the source, so it can be replaced in the pickled strings."""
    used, saved = [service for service in list(BackendDict._instances) if source in service], io.BytesIO()
    Pickler(saved).dump([dict(service[source].items()) for service in used])
    for service, regions in zip(used, pickle.loads(saved.getvalue().replace(source.encode(), target.encode())), strict=True):
        service[target].update(regions)


def services() -> Iterator[tuple[str, dict[str, Any]]]:
    """Each service's backends by region. There is only one account."""
    return ((service.service_name, regions) for service in list(BackendDict._instances) for regions in service.values())


class Backends:
    """Everything in the only account, and whether it has changed since it was saved."""

    def __init__(self) -> None:
        # moto reports each operation and resource type that it lacks.
        logging.disable()
        warnings.simplefilter("ignore")
        self.is_changed = True
        set_up = BaseResponse.setup_class

        def watched(response: BaseResponse, *arguments: Any, **options: Any) -> None:
            set_up(response, *arguments, **options)
            is_read = response.method in ("GET", "HEAD") or re.match("Describe|Get|List", response._get_action() or "")
            self.is_changed |= not is_read and response.querystring.get("DryRun") != ["true"]

        BaseResponse.setup_class = watched

    def save(self) -> bytes:
        saved, self.is_changed = io.BytesIO(), False
        Pickler(saved).dump({name: dict(regions.items()) for name, regions in services()})
        return saved.getvalue()

    def restore(self, saved: bytes) -> None:
        # moto would keep every object that was ever loaded.
        reset_model_data()
        backends = pickle.loads(saved)
        for name, regions in services():
            regions.clear()
            regions.update(backends.get(name, {}))
        # Bucket names are global, so moto keeps their owners outside the backends.
        s3_backends.bucket_accounts = {name: (bucket.partition, bucket.account_id)
                                       for backend in backends.get("s3", {}).values() for name, bucket in backend.buckets.items()}
