#!/bin/bash
# Blocks the instance metadata service for everyone but root, because the instance role can read the CA's private key. EC2 Instance
# Connect is also allowed, because it gets SSH keys from that service. Runs before Docker starts.
step_guard() {
  local tables rule
  for tables in 'iptables 169.254.169.254' 'ip6tables fd00:ec2::254'; do
    block_containers $tables # with container-guard
    rule="OUTPUT -d ${tables#* } -m owner"
    tables="${tables% *} -w"
    if ! $tables -C $rule ! --uid-owner 0 -j REJECT 2> /dev/null; then
      $tables -I $rule ! --uid-owner 0 -j REJECT
      if id ec2-instance-connect &> /dev/null; then
        $tables -I $rule --uid-owner ec2-instance-connect -j ACCEPT
      fi
    fi
  done
}
