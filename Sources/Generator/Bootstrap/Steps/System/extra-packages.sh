#!/bin/bash
# Installs each of the profile's packages that cloud-init could not. It tries only once, and one unavailable package can
# make it skip the others.
step_extra-packages() {
  local name missing=''
  for name in $PACKAGES; do
    if has_command apt-get; then
      # Keep a settings file from `write_files`, as cloud-init does. dpkg would otherwise stop to ask about it.
      apt-get -qy --no-upgrade -o dpkg::options::=--force-confold install "$name" || missing+=" $name"
    else
      # Skip a name that an installed package provides. For example, curl conflicts with curl-minimal (amazon-linux-2023#416).
      rpm -q --whatprovides "$name" || yum_install "$name" || missing+=" $name"
    fi
  done
  [ -z "$missing" ] || fail "could not install these packages:$missing"
}
