#!/bin/bash
# Configures Docker to log in to Amazon ECR with the instance role.
step_registries() {
  local config=$HOME/.docker/config.json helpers
  if ! has_command docker-credential-ecr-login; then
    if has_command apt-get; then
      timeout 5m apt-get -qq update
      apt-get -qy install amazon-ecr-credential-helper
    else
      yum_install amazon-ecr-credential-helper
    fi
  fi
  # Keep an existing file, because the operator wrote it.
  [ ! -e $config ] || return 0
  mkdir -p ${config%/*}
  printf -v helpers '"%s": "ecr-login", ' $REGISTRIES
  echo "{\"credHelpers\": {${helpers%, }}}" > $config.new
  sync $config.new
  mv $config.new $config
}
