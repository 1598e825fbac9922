"""Prints the functions that node scripts lack or define twice, and those that nothing calls: check_scripts.py SCRIPT..."""
import collections
import pathlib
import re
import sys

SOURCES = pathlib.Path(__file__).parents[3] / "Sources"
STEPS = SOURCES / "Generator/Bootstrap/Steps"
paths = [*SOURCES.glob("Operate/Operations/OnNode/*.sh"), STEPS / "Kafka/kafka.sh", STEPS / "Kafka/create-topic.sh",
         STEPS / "Security/split-acls.sh"]
sources = {path.name: path.read_text() for path in paths}


def functions(text):
    return re.findall(r"(?m)^([a-z_-]+)\(\) ", text)


def code(text):
    return re.sub(r"(?m)^ *#.*", "", text)


everything = "".join(sources.values())
# A name without an underscore is also an English word in messages.
known = {name for name in functions(everything) if "_" in name}
unused_files = set(sources)
for script in sys.argv[1:]:
    text = pathlib.Path(script).read_text()
    defined = collections.Counter(functions(text))
    unused_files -= {name for name, source in sources.items() if defined.keys() >= set(functions(source))}
    problems = {
        "does not define": set(re.findall(r"\w+", code(text))) & known - defined.keys(),
        "defines twice": {name for name, count in defined.items() if count > 1},
    }
    for problem, names in problems.items():
        if names:
            print(script, problem, *sorted(names))

# Swift names the functions of a stage's steps, and those that the operator calls on a node.
swift = "".join(path.read_text() for path in [*SOURCES.glob("Operate/**/*.swift"), *SOURCES.glob("Generator/Cluster/**/*.swift")])
for name in sorted(set(re.findall(r'words: \["([a-z]+_\w+)"', swift)) - known):
    print("no file defines", name)
mentions = collections.Counter(re.findall(r"\w+", code(everything) + swift)) - collections.Counter(functions(everything))
for name in sorted(unused_files | {name for name in known if name not in mentions}):
    print("nothing uses", name)
