#!/bin/bash
# What RetrySweepTests does on a machine.
set -eu
# shellcheck disable=SC1091
. /etc/kafka-node/node.env

# Stores the bundle, and wraps every program that the node's code names.
prepare_instance() {
  local word
  mkdir /var/containers
  ln -sf /run/brokers /brokers
  mv /commands/docker /commands/docker-client
  install /sweep/{docker,systemctl} /commands
  touch /bundle.sh /violations /topics /given /calls /ec2/calls /no-compose
  if [ "${BUNDLE-}" ]; then gzip < /bundle.sh | base64 -w 0 > "/ec2/parameters/${BUNDLE##*/}-1"; fi
  grep -ohE '[a-z][a-z0-9_.-]+' /usr/sbin/kafka-node /etc/kafka-node/support.sh /bundle.sh | sort -u | while read -r word; do
    if [ "$(type -t "$word")" = file ]; then echo "$word() { intercept $word \"\$@\"; }"; fi
  done > /sweep/wrappers
  echo '. /sweep/faults.sh' >> /etc/kafka-node/node.env
}

# What systemd does before the steps run.
power_on() {
  if grep -q ' /data ' /etc/fstab; then mount /data; fi
  if [ -e /etc/docker/enabled ]; then systemctl enable --now docker; fi
}

# Prints the state of the node, and what it has asked of other systems. Random values are checked or replaced.
print_state() {
  local file trees=(/data /etc/kafka-node /etc/fstab /opt/kafka-node/* /var/containers /violations /topics)
  grep -r '' /run/kafka-node/steps --exclude='*.*'
  find "${trees[@]}" -printf '%p %M %U:%G %l\n'
  find "${trees[@]}" ! -type l -exec lsattr -ld {} + | grep Immutable | cut -d ' ' -f 1
  # The lines of `ends` and `made-for` depend on the time and the password.
  grep -rI '' "${trees[@]}" --exclude={ends,made-for,'*.sh'} --exclude-dir=users |
    sed -f <(grep -s . /data/.kafka-node | sed -E 's|(.*)=(.*)|s/\2/\1/|')
  grep -hE -e '--(add|alter) |enable --now|change-resource|signal-resource|complete-lifecycle' /calls /ec2/calls
  cut -d ' ' -f 1,2 /given
  cat /registered 2> /dev/null || true
  [ -d /etc/kafka-node/keys ] || return 0
  cd /etc/kafka-node/keys
  rm -f /run/*.pem
  for file in */*.p12; do
    openssl pkcs12 -in "$file" -passin "pass:$(sed -n 's/^KEY_STORE_PASSWORD=//p' /data/.kafka-node)" -nokeys -clcerts > "/run/${file/\//-}.pem"
    echo "$file $(openssl x509 -noout -subject -ext subjectAltName -in "/run/${file/\//-}.pem" | xargs)"
  done
  find /run/*.pem users -type f -exec openssl verify -CAfile ca.pem {} +
}

# Fails if an earlier fault has left the same state, from which the node has continued already. Most faults in `keys` leave nothing.
is_new_state() {
  local hash
  hash=$({ print_state || true; find /run/kafka-node /run/{docker-active,brokers} /no-compose; } 2> /dev/null | sed 's/:failed: .*//' | sort -u | sha256sum)
  if grep -qsxF "$hash" /seen; then echo 'known state' && return 1; fi
  echo "$hash" >> /seen
}

# The fault ends during the runner's first pause. A second pause ends the runner.
pause() { mkdir /run/retried 2> /dev/null && rm -f /run/{late,registry-down} && is_new_state; }

"$@"
