"""Prints what an update of a stack would replace or delete: replaced.py OLD NEW.

AWS's own schemas, which cfn-lint has, name the properties that no resource can change in place.
"""

import sys

import yaml
from cfnlint.schema import PROVIDER_SCHEMA_MANAGER


def value(properties, pointer):
    """What is at a pointer such as /properties/Tags/*/Key."""
    for key in pointer.split("/")[2:]:
        if isinstance(properties, list):
            return [value(item, "/properties/" + key) for item in properties]
        properties = properties.get(key) if isinstance(properties, dict) else None
    return properties


old, new = (yaml.safe_load(open(path))["Resources"] for path in sys.argv[1:])
for name, before in old.items():
    after = new.get(name)
    if after is None or after["Type"] != before["Type"]:
        print(name, "deleted")
        continue
    schema = PROVIDER_SCHEMA_MANAGER.get_resource_schema("us-east-1", before["Type"]).schema
    for pointer in schema.get("createOnlyProperties", []):
        if value(before["Properties"], pointer) != value(after["Properties"], pointer):
            print(name, "replaced for", pointer)
