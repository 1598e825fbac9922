#!/bin/bash
# block_containers IPTABLES ADDRESS: a container's packets are forwarded, and never pass OUTPUT. The hop limit stops them only if
# the launch template sets it to 1, and requires tokens. DOCKER-USER doesn't exist before Docker starts, nor with nftables.
block_containers() {
  local rule="PREROUTING ! -i lo -d $2 -j DROP"
  "$1" -w -t mangle -C $rule 2> /dev/null || "$1" -w -t mangle -I $rule
}
