#!/bin/sh
# A user's script that fails. It must run once, before the broker.
set -eu
pgrep java || echo 'the broker is not there yet' >> /root/script-runs
exit 3
