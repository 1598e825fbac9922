"""Prints the table of Sources/Generator/Catalog/Tables that the argument names: instance-types or instance-bandwidth.

Both tables cover the Nitro instance families without accelerators. Sources/Generator/Catalog/Table.swift describes the rows.
The data is moto's copy of `aws ec2 describe-instance-types`. Families whose memory isn't proportional to size are omitted.
"""
import gzip
import json
import pathlib
import sys

import moto

SMALL = {"nano": 1 / 16, "micro": 1 / 8, "small": 1 / 4, "medium": 1 / 2, "large": 1, "xlarge": 2}


def multiple(size):
    """The size as a multiple of `large`."""
    return SMALL.get(size) or 2 * int(size.removesuffix("xlarge"))


def bandwidth(facts):
    """A type's baseline bandwidths in Mbit/s, as EBS/NETWORK. A node uses only the first network card."""
    ebs = facts["EbsInfo"]["EbsOptimizedInfo"]["BaselineBandwidthInMbps"]
    network = facts["NetworkInfo"]["NetworkCards"][0]["BaselineBandwidthInGbps"]
    return f"{ebs}/{round(network * 1000)}"


file = pathlib.Path(moto.__file__).parent / "ec2/resources/instance_types.json.gz"
types = json.loads(gzip.decompress(file.read_bytes()))
families = {}
for name, facts in types.items():
    accelerators = {"GpuInfo", "InferenceAcceleratorInfo", "FpgaInfo", "NeuronInfo", "MediaAcceleratorInfo"}
    if facts.get("Hypervisor") == "nitro" and not facts["BareMetal"] and not accelerators & facts.keys():
        family, size = name.split(".")
        families.setdefault(family, {})[size] = facts["MemoryInfo"]["SizeInMiB"] / multiple(size)
groups = {}
bandwidths = []
for family, sizes in sorted(families.items()):
    # HPC and high-memory types aren't used for brokers.
    if len(set(sizes.values())) == 1 and not family.startswith(("hpc", "u")):
        large = int(next(iter(sizes.values())))
        groups.setdefault(f"{large} {' '.join(sorted(sizes, key=multiple))}", []).append(family)
        bandwidths.append(" ".join([family, *(bandwidth(types[f"{family}.{size}"]) for size in sorted(sizes, key=multiple))]))
rows = [f"{group}: {' '.join(names)}" for group, names in sorted(groups.items(), key=lambda item: item[1])]
print("\n".join({"instance-types": rows, "instance-bandwidth": bandwidths}[sys.argv[1]]))
