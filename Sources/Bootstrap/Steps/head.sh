#!/bin/bash
# Runs the STEPS of node.env in order, at every boot. Each is safe to repeat.
set -euo pipefail
. /etc/kafka-node/node.env
# Helpers and the other steps. Commented source: support.sh in the output directory.
. /etc/kafka-node/support.sh
