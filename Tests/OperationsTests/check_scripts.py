"""Prints how generated scripts differ from their source files, and what they use without defining it: check_scripts.py SCRIPT..."""
import collections
import pathlib
import re
import sys

SOURCES = pathlib.Path(__file__).parents[2] / "Sources"
STEPS = SOURCES / "Generator/Bootstrap/Steps"
paths = [*SOURCES.glob("Operate/Operations/Commands/*/*.sh"), STEPS / "Kafka/kafka.sh", STEPS / "Kafka/create-topic.sh",
         STEPS / "Security/split-acls.sh"]
sources = {path.name: path.read_text() for path in paths}
SHELL_VARIABLES = {"BASH_REMATCH", "HOME", "NF", "OSTYPE", "PWD", "RANDOM", "SECONDS"}


def functions(text):
    return re.findall(r"(?m)^([a-z_-]+)\(\) ", text)


def code(text):
    return re.sub(r"(?m)^ *#.*", "", text)


everything = "".join(sources.values())
# A name without an underscore is also an English word in messages.
known = {name for name in functions(everything) if "_" in name}
interface = set(re.findall(r"(?m)^#   ([a-z_]+) ", sources["deployment.sh"]))
unused_parts = set(sources)
for script in sys.argv[1:]:
    text = pathlib.Path(script).read_text()
    header, *pieces = re.split(r"\n# ==> (\S+) <==\n", text)
    parts = dict(zip(pieces[::2], pieces[1::2], strict=True))
    unused_parts -= parts.keys()
    defined = collections.Counter(functions(text))
    # On a node, node.env has further variables.
    local = code(re.sub(r"(?s)\n# BEGIN node.*\n# END node", "", text))
    problems = {
        "changes": {name for name in parts if not name.endswith("-help.sh") and parts[name] != sources[name]},
        "does not list": parts.keys() ^ set(re.findall(r"(?m)^#   (\S+) +[A-Z].*\.$", header)),
        "does not define": (set(re.findall(r"\w+", code(text))) & known | interface) - defined.keys(),
        "defines twice": {name for name, count in defined.items() if count > 1},
        "does not set": set(re.findall(r"\$\{?([A-Z_]{2,})\b(?!:?-)", local)) - set(re.findall(r"\b([A-Z_]+)=", local)) - SHELL_VARIABLES,
    }
    for problem, names in problems.items():
        if names:
            print(script, problem, *sorted(names))

# Swift names the functions of a stage's steps, and those that the operator calls on a node.
callers = code(everything) + "".join(path.read_text() for path in SOURCES.glob("Operate/**/*.swift"))
mentions = collections.Counter(re.findall(r"\w+", callers)) - collections.Counter(functions(everything))
for name in sorted(unused_parts | {name for name in known if name not in mentions and not name.startswith("run_")}):
    print("nothing uses", name)
