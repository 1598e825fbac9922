"""JVM options that let several nodes share a small host, without changing Kafka's behavior."""

# Disables the C2 compiler, bytecode verification of Kafka's jars, and shared-memory performance counters.
QUICK_START: str = "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:-UsePerfData"
# Only for a JVM whose command names no other garbage collector.
OPTIONS: str = f"{QUICK_START} -XX:+UseSerialGC"
HEAP: str = "-Xmx256m"
CONTAINER_VARIABLES: dict[str, str] = {"KAFKA_HEAP_OPTS": HEAP, "KAFKA_JVM_PERFORMANCE_OPTS": OPTIONS}
