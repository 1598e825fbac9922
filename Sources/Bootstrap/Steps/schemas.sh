#!/bin/bash
# Creates `_schemas` first: Schema Registry would create it with too few replicas while brokers are still starting.
step_schemas() {
  topics --list | grep -x "$SCHEMAS_TOPIC" || topics --create --topic "$SCHEMAS_TOPIC" --partitions 1 \
    --replication-factor "$SCHEMAS_REPLICAS" --config cleanup.policy=compact
}
