#!/bin/bash
# cloud-init runs this once, before `runcmd` starts Kafka. It runs the profile's `scripts`, and the boot continues if one fails.
set -eu

failures=''

# record [TEXT]: stores the failures so far for `kafka-node status`. A full disk must not stop the other scripts.
record() {
  printf %s "$failures${1-}" > /etc/kafka-node/failed-scripts || true
}

# /etc/environment, where a proxy is set, is not shell code. Let systemd read it, as it does for the boot steps. The scripts run
# outside that unit, so that a daemon that they start outlives them.
if [ -s /etc/environment ]; then failures='could not read /etc/environment. '; fi
# Exported, and not passed to `env`, because a proxy's password must not appear in a command line. Amazon Linux 2 has no `mapfile -d`.
while IFS='' read -rd '' variable; do
  export "${variable?}" || true
  failures=''
done < <(systemd-run -q --pipe -p EnvironmentFile=-/etc/environment env -0 < /dev/null)
for script in /usr/local/lib/kafka-node/scripts/[0-9][0-9]-*; do
  # cloud-init does not run this again after a reboot.
  record "${script##*/} has not finished."
  # The time limit keeps a script that hangs from holding back the broker.
  /usr/bin/timeout -k 10 15m "$script" || failures+="${script##*/} failed with status $?. "
done
record
[ -z "$failures" ] || echo "kafka-node: $failures"
