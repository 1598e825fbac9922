#!/bin/bash
# Installs Docker and the tools that the steps need, unless the machine image has them.
step_packages() {
  if has_command apt-get; then
    # Completes an installation that a power loss interrupted.
    dpkg --configure -a || true
    if has_command chattr docker dockerd git mkfs.xfs nvme && [ -z "$(dpkg --audit docker.io)" ]; then
      return
    fi
    timeout 5m apt-get -qq update
    # apt also fails if it can't configure one of the profile's packages.
    apt-get -qyf install curl e2fsprogs git nvme-cli xfsprogs || has_command chattr git mkfs.xfs nvme
    has_command dockerd || apt-get -qy install docker.io
    # Since Debian 13 the client is a separate package, which docker.io only recommends.
    has_command docker || apt-get -qy install docker-cli
  elif ! has_command chattr cmp dockerd git mkfs.xfs nvme; then
    yum_install diffutils docker e2fsprogs git nvme-cli xfsprogs
  fi
}

# By default, Amazon Linux 2023 waits 12 minutes for an unreachable repository, skips it, and reports the packages as unknown. With
# these options, dnf reports the repository's URL and the network error after about two minutes.
yum_install() {
  yum -qy --setopt={timeout=10,amazonlinux.skip_if_unavailable=0} install "$@"
}
