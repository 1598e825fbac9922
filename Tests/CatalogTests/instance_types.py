"""Prints the Nitro instance families without accelerators: memory of size `large` in MiB, sizes, families.

The data is moto's copy of `aws ec2 describe-instance-types`. Families whose memory isn't proportional to size are omitted.
"""
import gzip
import json
import pathlib

import moto

SMALL = {"nano": 1 / 16, "micro": 1 / 8, "small": 1 / 4, "medium": 1 / 2, "large": 1, "xlarge": 2}


def multiple(size):
    """The size as a multiple of `large`."""
    return SMALL.get(size) or 2 * int(size.removesuffix("xlarge"))


file = pathlib.Path(moto.__file__).parent / "ec2/resources/instance_types.json.gz"
families = {}
for name, facts in json.loads(gzip.decompress(file.read_bytes())).items():
    accelerators = {"GpuInfo", "InferenceAcceleratorInfo", "FpgaInfo", "NeuronInfo", "MediaAcceleratorInfo"}
    if facts.get("Hypervisor") == "nitro" and not facts["BareMetal"] and not accelerators & facts.keys():
        family, size = name.split(".")
        families.setdefault(family, {})[size] = facts["MemoryInfo"]["SizeInMiB"] / multiple(size)
groups = {}
for family, sizes in sorted(families.items()):
    # HPC and high-memory types aren't used for brokers.
    if len(set(sizes.values())) == 1 and not family.startswith(("hpc", "u")):
        large = int(next(iter(sizes.values())))
        groups.setdefault(f"{large} {' '.join(sorted(sizes, key=multiple))}", []).append(family)
for group, names in sorted(groups.items(), key=lambda item: item[1]):
    print(f"{group}: {' '.join(names)}")
