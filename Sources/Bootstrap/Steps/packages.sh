#!/bin/bash
# Installs Docker and the tools that the steps need, unless the machine image has them.
step_packages() {
  if type apt-get &> /dev/null; then
    # Completes an installation that a power loss interrupted.
    dpkg --configure -a || true
    if type dockerd git mkfs.xfs nvme &> /dev/null && [ -z "$(dpkg --audit docker.io)" ]; then return; fi
    timeout 5m apt-get -qq update
    apt-get -qyf install curl git nvme-cli xfsprogs
    type dockerd &> /dev/null || apt-get -qy install docker.io
  elif ! type cmp dockerd git mkfs.xfs nvme &> /dev/null; then
    yum -qy install diffutils docker git nvme-cli xfsprogs
  fi
}
