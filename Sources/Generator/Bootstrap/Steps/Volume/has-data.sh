#!/bin/bash
# A broker creates this file before it first registers. A controller does not create it.
has_data() {
  [ -e "$MOUNT/kafka-data/recovery-point-offset-checkpoint" ]
}
