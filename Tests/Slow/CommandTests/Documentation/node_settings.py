"""Prints the variables and steps of each node of an output directory, and the launch hashes: node_settings.py DIRECTORY"""
import json
import pathlib
import re
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).parents[3] / "Harnesses/RealKafka"))

from harness.profile import Node  # noqa: E402

directory = pathlib.Path(sys.argv[1])
accepted = json.loads((directory / "operator.json").read_text())["launchHashes"]
nodes = {}
for node in map(Node, directory.glob("broker-*")):
    steps = {f"step {step}": "" for step in node.environment.pop("STEPS").split()}
    nodes[node.id] = {"settings": node.environment | steps, "launchHash": re.search(r", launch (\w+)", node.document.decode())[1],
                      "acceptedHashes": re.findall(rf"\b{node.id}:(\w+)", accepted)}
json.dump(nodes, sys.stdout)
