#!/bin/bash
# Runs the STEPS of node.env in order at each boot.
set -euo pipefail
. /etc/kafka-node/node.env
# Commented source: the rendered support.sh.
. /etc/kafka-node/support.sh
