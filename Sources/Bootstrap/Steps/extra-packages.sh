#!/bin/bash
# Installs the profile's packages one at a time, so that an unavailable one does not block the others.
step_extra-packages() {
  local name missing=''
  for name in $PACKAGES; do
    if type apt-get &> /dev/null; then
      apt-get -qy --no-upgrade install "$name" || missing+=" $name"
    else
      yum -qy install "$name" || missing+=" $name"
    fi
  done
  [ -z "$missing" ] || fail "could not install these packages:$missing"
}
