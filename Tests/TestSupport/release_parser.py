"""Checks container environments with the real configuration parser of a release: release_parser.py

Each input line is {"release": …, "component": "kafka" or "zookeeper", "environment": {…}};
each output line is `accepted …` or `refused: REASON`. One JVM serves all requests.
For the component "definitions", the output is the table of broker properties, with tabs between its rows.
For "topic-definitions", it is the table of topic settings.
"""
import functools
import json
import os
import pathlib
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "Harnesses/KafkaRuntime"))
import confluent  # noqa: E402
import runtime  # noqa: E402

# The properties that `entrypoint` lacks, from zookeeper.properties.template in github.com/confluentinc/kafka-images.
TLS = {"SERVER_CNXN_FACTORY": "serverCnxnFactory", "AUTH_PROVIDER_X509": "authProvider.x509", "SSL_QUORUM": "sslQuorum",
       "SSL_QUORUM_HOSTNAME_VERIFICATION": "ssl.quorum.hostnameVerification"}
for part, name in ("SSL_", "ssl."), ("SSL_QUORUM_", "ssl.quorum."):
    for store in "key", "trust":
        for what in "location", "password":
            TLS[f"{part}{store.upper()}STORE_{what.upper()}"] = f"{name}{store}Store.{what}"


@functools.cache
def printed(rules, environment):
    """Runs the image's entrypoint on an environment. Cached, because many releases share their rules."""
    with tempfile.NamedTemporaryFile("w") as settings:
        settings.write("".join(f"{name}={value}\n" for name, value in rules))
        settings.flush()
        return subprocess.run([str(runtime.here / "image/entrypoint"), "--print-properties"], capture_output=True, text=True,
                              env={"PATH": os.environ["PATH"], **dict(environment), "ENTRYPOINT_SETTINGS": settings.name})


def properties(release, component, settings, directory):
    """Writes the properties file that the release's image would generate from these variables and its own."""
    environment = {name: value for name, value in (confluent.environment(release, component) | settings).items() if value is not None}
    rules = confluent.entrypoint_settings(release, component) | {"RELEASE": ""}
    answer = printed(tuple(rules.items()), tuple(environment.items()))
    if answer.returncode:
        raise ValueError(answer.stderr.strip())
    text = answer.stdout
    if component == "zookeeper":  # its parser needs the data directories and myid to exist
        known = {name for name in environment if name in {f"ZOOKEEPER_{key}" for key in TLS}}
        text += "".join(f"{TLS[name[10:]]}={environment[name]}\n" for name in sorted(known))
        if unknown := [name for name in environment if "SSL" in name and name not in known]:
            raise ValueError(f"the image has no property for {' '.join(unknown)}")
        for name in ("data", "log"):
            (directory / name).mkdir()
            text = text.replace(f"=/var/lib/zookeeper/{name}", f"={directory}/{name}")
        (directory / "data" / "myid").write_text(environment.get("ZOOKEEPER_SERVER_ID", "1"))
    file = directory / "properties"
    file.write_text(text, encoding="utf-8")
    return file


def table(ask, component):
    """Yields each definition with its range of Kafka versions, left open if the newest has it. In a relation's row the range comes first."""
    rows, previous = {}, None
    for kafka in runtime.KAFKA_VERSIONS.values():
        version = kafka.rpartition(".")[0]
        for definition in ask(component, "", kafka).split("\t"):
            words = definition.split(" ")
            known = rows.setdefault(" ".join(words[0::3][:2]) if "<" in definition else words[0], [])
            if known and known[-1][0] == definition and known[-1][2] == previous:
                known[-1][2] = version
            else:
                known.append([definition, version, version])
        previous = version
    for _, known in sorted(rows.items()):
        for definition, first, last in known:
            versions = f"{first}-{'' if last == previous else last}"
            name, kind, *values = definition.split(" ")
            yield f"{versions} {definition}" if "<" in definition else " ".join([name, kind, versions, *values])


sys.stdout.reconfigure(encoding="utf-8")
with tempfile.TemporaryDirectory() as scratch:
    logging = runtime.here / "no-logging.properties"
    program = pathlib.Path(__file__).with_name("ReleaseParser.java")
    java = subprocess.Popen(["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", f"-Dlog4j.configuration=file:{logging}", f"-Dlog4j2.configurationFile={logging}",
                             str(program)], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def ask(component, file, kafka):
        jars = runtime.class_path(kafka, "zookeeper" if component == "zookeeper" else "kafka")
        java.stdin.write(f"{component}\t{file}\t{':'.join(map(str, jars))}\n")
        java.stdin.flush()
        return java.stdout.readline().strip()

    for number, line in enumerate(sys.stdin):
        question = json.loads(line)
        release, component = question["release"], question["component"]
        directory = pathlib.Path(scratch, str(number))
        directory.mkdir()
        try:
            if component.endswith("definitions"):
                answer = "\t".join(table(ask, component))
            else:
                file = properties(release, component, question["environment"], directory)
                answer = ask(component, file, runtime.kafka_version(release))
        except ValueError as refused:
            answer = "refused: " + " ".join(str(refused).split())
        print(answer, flush=True)
    java.stdin.close()
