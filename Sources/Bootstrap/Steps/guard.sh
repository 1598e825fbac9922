#!/bin/bash
# Runs before Docker starts. The instance role can read the CA key, so only root may reach the instance metadata service. EC2
# Instance Connect is allowed too, because it reads SSH keys from there.
step_guard() {
  local tables rule
  for tables in 'iptables 169.254.169.254' 'ip6tables fd00:ec2::254'; do
    rule="OUTPUT -d ${tables#* } -m owner"
    tables="${tables% *} -w"
    if ! $tables -C $rule ! --uid-owner 0 -j REJECT 2> /dev/null; then
      $tables -I $rule ! --uid-owner 0 -j REJECT
      if id ec2-instance-connect &> /dev/null; then $tables -I $rule --uid-owner ec2-instance-connect -j ACCEPT; fi
    fi
  done
}
