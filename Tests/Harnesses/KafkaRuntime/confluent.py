"""How Confluent's images differ between releases.

Sources: the Dockerfiles and include/etc/confluent/docker in github.com/confluentinc/cp-docker-images (5.3) and
github.com/confluentinc/kafka-images (5.4 and later), and the base images in github.com/confluentinc/common-docker.
"""

# The versions of the JMX exporter's agent, and for each release line the first patch that has each of them.
AGENT_VERSIONS = ["0.14.0", "0.17.2", "0.18.0", "0.20.0"]
AGENT_FIRST_PATCHES = {
    (6, 2): (0, 8, 11), (7, 0): (0, 7, 10), (7, 1): (0, 5, 8), (7, 2): (0, 3, 6), (7, 3): (0, 1, 4), (7, 4): (0, 0, 0),
    (7, 5): (0, 0, 0), (7, 6): (0, 0, 0), (7, 7): (0, 0, 0, 4), (7, 8): (0, 0, 0, 3), (7, 9): (0, 0, 0, 2),
}


def parse(release):
    return tuple(int(number) for number in release.split("."))


def is_before_fix(release, *fixes):
    """Whether the release is in the same line as one of the fixes, and older."""
    version = parse(release)
    return any(version[:2] == fix[:2] and version < fix for fix in fixes)


def runs_as_root(release):
    return parse(release) < (6,)


def missing_commands(release):
    version = parse(release)
    if version >= (8, 3):
        return ["awk", "nc", "wget"]
    return ["nc", "wget"] if version >= (8, 1) else []


def environment(release, component):
    """The variables that the image sets. An empty variable becomes an empty property."""
    variables = {"LANG": "C.UTF-8", "COMPONENT": component}
    if component == "zookeeper":
        return variables
    variables["KAFKA_ADVERTISED_LISTENERS"] = ""
    if parse(release) < (8,):
        variables["KAFKA_ZOOKEEPER_CONNECT"] = ""
    if parse(release) >= (7, 4):
        variables["CLUSTER_ID"] = ""
    if component == "kafka-connect":
        variables["CONNECT_PLUGIN_PATH"] = "/usr/share/java/,/usr/share/confluent-hub-components/"
    return variables


def configuration_mode(release):
    """The mode of /etc/kafka, which the entrypoint writes to."""
    return 0o777 if is_before_fix(release, (5, 3, 7), (5, 4, 6), (5, 5, 7)) else 0o775


def entrypoint_settings(release, component):
    """The settings of image/entrypoint, which describes them."""
    version = parse(release)
    return {
        "COMPONENT": component,
        "RELEASE": release,
        "UNDERSCORES": "plain" if is_before_fix(release, (5, 3, 4), (5, 4, 3), (5, 5, 2)) else "full",
        "LISTENERS": "host" if version >= (8, 1) else "copy",
        "KRAFT": "yes" if version >= (7, 4) else "no",
        "ZOOKEEPER": "no" if version >= (8,) else "yes",
        "ADMIN_SERVER": "yes" if version >= (5, 5) else "no",
        "ACCEPTS_EMPTY": "yes" if version >= (8, 1) else "no",
        "LOG4J": "2" if version >= (8,) else "1",
    }


def agent(release):
    """The directory below /usr/share/java and the file name of the JMX exporter's agent, or None before 6.2."""
    version = parse(release)
    if version < (6, 2):
        return None
    first_patches = AGENT_FIRST_PATCHES.get(version[:2], (0, 0, 0, 0))
    newest = max(index for index, first in enumerate(first_patches) if first <= version[2])
    name = f"jmx_prometheus_javaagent-{AGENT_VERSIONS[newest]}.jar"
    if version >= (8, 3):
        return "cp-base-java-micro", name
    return "cp-base-java" if version >= (8, 1) else "cp-base-new", name
