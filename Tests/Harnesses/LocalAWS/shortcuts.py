"""Makes moto faster without changing its answers."""
import functools
import re
import types
from typing import Any


def install() -> None:
    cache_routing()
    cache_attribute_names()
    look_up_tags_by_id()
    select_by_tag_first()
    parse_yaml_in_c()


def cache_routing() -> None:
    """moto lists its own directory, inspects a class with hundreds of methods and lists botocore's models again and again."""
    from moto import backends
    from moto.core import responses, utils

    modules = list(backends.list_of_moto_modules())
    backends.list_of_moto_modules = lambda: modules
    responses.method_names_from_class = functools.cache(responses.method_names_from_class)
    utils.create_loader = functools.cache(utils.create_loader)


def cache_attribute_names() -> None:
    """For each field of each answer, moto derives a dozen attribute names that might hold it. They depend only on the class and the field."""
    from moto.core.serialize import XFormedAttributePicker

    derive, names = XFormedAttributePicker.get_possible_keys, {}

    def derived(self: XFormedAttributePicker, context: Any) -> list[str]:
        key = type(context.obj), context.operation_model.name, context.key_path, context.key
        if key not in names:
            names[key] = list(dict.fromkeys(derive(self, context)))
        return names[key]

    XFormedAttributePicker.get_possible_keys = derived


def look_up_tags_by_id() -> None:
    """moto scans the tags of all resources to find those of one, so the time of a listing grows with the square of their number."""
    from moto.ec2.models.tags import TagBackend

    describe = TagBackend.describe_tags

    def described(self: TagBackend, filters: dict[str, list[str]] | None = None) -> list[dict[str, str]]:
        ids = (filters or {}).get("resource-id", [])
        if len(ids) == 1 and re.fullmatch(r"[\w-]+", ids[0]):
            self = types.SimpleNamespace(VALID_TAG_FILTERS=self.VALID_TAG_FILTERS, tags={ids[0]: self.tags.get(ids[0], {})})
            filters = {name: values for name, values in filters.items() if name != "resource-id"} or None
        return describe(self, filters)

    TagBackend.describe_tags = described


def select_by_tag_first() -> None:
    """The tests share an account, and moto evaluates its slow filters on the instances and volumes of all of them."""
    from moto.ec2 import utils

    def may_match(resource: Any, name: str, values: Any) -> bool:
        if name != "tag:kafka-cluster" or any(wildcard in value for value in values for wildcard in "*?["):
            return True
        return resource.ec2_backend.tags.get(resource.id, {}).get("kafka-cluster") in values

    passes, matches = utils.passes_filter_dict, utils.is_filter_matching
    utils.passes_filter_dict = lambda instance, filters: all(may_match(instance, *one) for one in filters.items()) and passes(instance, filters)
    utils.is_filter_matching = lambda resource, name, values: may_match(resource, name, values) and matches(resource, name, values)


def parse_yaml_in_c() -> None:
    """moto parses a template five times for one deployment, with PyYAML's parser in Python."""
    import yaml
    from moto.cloudformation.utils import yaml_tag_constructor

    yaml.CLoader.add_multi_constructor("", yaml_tag_constructor)
    yaml.Loader = yaml.CLoader
