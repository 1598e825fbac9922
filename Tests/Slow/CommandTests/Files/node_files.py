"""Prints what the nodes of an output directory get, decoded as cloud-init does it: node_files.py DIRECTORY"""
import base64
import gzip
import json
import pathlib
import sys

import yaml

directory = pathlib.Path(sys.argv[1])
bundle = "".join(path.read_text() for path in directory.glob("bundle.sh"))
nodes = []
for template in sorted(directory.glob("*/launch-template.json")):
    data = base64.b64decode(json.loads(template.read_text())["UserData"])
    is_text = data.startswith(b"#cloud-config")
    document = data if is_text else gzip.decompress(data)
    files = {file["path"]: gzip.decompress(base64.b64decode(file["content"])).decode() if "encoding" in file else file["content"]
             for file in yaml.load(document, yaml.CSafeLoader)["write_files"]}
    nodes.append({"size": len(data), "form": "text" if is_text else "bundle" if bundle else "gzip", "readable": document.decode() + bundle,
                  "files": files, "code": files["/usr/sbin/kafka-node"] + files["/etc/kafka-node/support.sh"] + bundle})
json.dump(nodes, sys.stdout)
