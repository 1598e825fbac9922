#!/bin/bash
# Installs the profile's packages one at a time, so that an unavailable one does not block the others.
step_extra-packages() {
  local name missing=''
  for name in $PACKAGES; do
    if type apt-get &> /dev/null; then
      apt-get -qy --no-upgrade install "$name" || missing+=" $name"
    else
      # Skip a name that an installed package provides. For example, curl conflicts with curl-minimal (amazon-linux-2023#416).
      rpm -q --whatprovides "$name" || yum_install "$name" || missing+=" $name"
    fi
  done
  [ -z "$missing" ] || fail "could not install these packages:$missing"
}
