"""Merges an example of the manual into a profile, as docs/change.md tells users to: merge_edit.py PROFILE < EXAMPLE"""
import pathlib
import sys

import yaml


def merged(old: object, new: object) -> object:
    if not (isinstance(new, dict) and new and isinstance(old, dict | list)):
        return new
    if isinstance(old, list):
        old = {name: {} for name in old}
    return old | {key: merged(old.get(key), new[key]) for key in new}


# In YAML 1.2, `on` is a string.
del yaml.SafeLoader.yaml_implicit_resolvers["o"]
profile = pathlib.Path(sys.argv[1])
profile.write_text(yaml.safe_dump(merged(yaml.safe_load(profile.read_text()), yaml.safe_load(sys.stdin)), sort_keys=False))
