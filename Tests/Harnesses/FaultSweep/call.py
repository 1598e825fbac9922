"""A call that the operator makes to another program."""
import dataclasses
import functools
import os
import re

# The operator's temporary directory, and a name for it that is the same in each run.
SCRATCH, ANY_SCRATCH = re.compile(r"kafka-cluster\.\w{6}"), "kafka-cluster.XXXXXX"
TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d")
SETTINGS = re.compile(rb"\0((?:TF_CLI_ARGS|TF_VAR_|AWS_DEFAULT_OUTPUT)[^\0]*)")


@dataclasses.dataclass(frozen=True, eq=False)
class Wording:
    """What follows from the words of a call. Equal calls of different runs share one object, which makes it a cheap key."""
    words: tuple[str, ...]
    text: str
    has_time: bool
    # The positions of the words that may name a file.
    paths: tuple[int, ...]


@functools.cache
def wording(line: str) -> Wording:
    words = line.split("\0")
    # A new hosted zone's reference has the time.
    if "--caller-reference" in words and words[position := words.index("--caller-reference") + 1]:
        return wording("\0".join([*words[:position], "", *words[position + 1:]]))
    paths = [position for position, word in enumerate(words)
             if word.startswith(("file://", "fileb://", "/", "-out=")) and not word.startswith(("/kafka-cloud-init/", "/aws/", "/dev/", "file:///dev/"))
             or word.endswith(".yaml")]
    return Wording(tuple(words), " ".join(" ".join(words).split()), bool(TIME.search(line)), tuple(paths))


class Call:
    def __init__(self, directory: str, line: str, settings: bytes, input: bytes) -> None:
        """`line` has the words, and `settings` the environment, with NUL between the strings."""
        self.directory, self.line, self.settings, self.input = directory, line, settings, input
        self.wording = wording(SCRATCH.sub(ANY_SCRATCH, line))
        self.words = line.split("\0")
        # Read them now, because the temporary directory ends with its run.
        self.files = tuple(read(self.path(position)) for position in self.wording.paths)

    def __str__(self) -> str:
        return self.wording.text

    def path(self, position: int) -> str:
        return os.path.join(self.directory, re.sub(r"^(fileb?://|-out=)", "", self.words[position]))

    @property
    def environment(self) -> dict[str, str]:
        return dict(text.split("=", 1) for text in os.fsdecode(self.settings).split("\0") if "=" in text)

    @property
    def wants_json(self) -> bool:
        """kafka-cloud-init asks for whole replies, and the script of an earlier release for the text of a query."""
        return self.words[-2:] == ["--output", "json"]

    @property
    def key(self) -> tuple:
        """Everything in the call that its answer depends on."""
        has_settings = self.words[0] == "terraform" or self.words[0] == "aws" and not self.wants_json
        return self.wording, self.files, self.input, has_settings and frozenset(SETTINGS.findall(b"\0" + self.settings))


def read(path: str) -> bytes | None:
    try:
        with open(path, "rb", buffering=0) as file:
            return file.read()
    except OSError:
        return None
