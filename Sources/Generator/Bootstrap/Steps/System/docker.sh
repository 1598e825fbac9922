#!/bin/bash
start_docker() {
  local name plugins=/usr/local/lib/docker/cli-plugins
  # Raise the limit on memory maps, because Kafka maps two index files for each log segment.
  sysctl -qw vm.max_map_count=1048576 || true
  systemctl enable --now docker
  # On Debian and Ubuntu, Docker has run since its installation, which can be before the bundle's. # with guard
  "$0" guard || true # with guard
  if ! docker compose version; then
    # Copy the Compose plugin out of its image, without starting the container.
    mkdir -p $plugins
    name=$(timeout 5m docker create "$COMPOSE_IMAGE" none) || back_off
    docker cp "$name:/docker-compose" $plugins
    docker rm "$name"
  fi
}

# Since Compose 2.40.2, building with Bake needs Buildx 0.17, which Amazon Linux 2023 and Debian 13 lack (amazon-linux-2023#1032).
compose() {
  require_docker
  COMPOSE_BAKE=false docker compose -f "$COMPOSE_FILE" "$@"
}

# Docker waits forever for a stalled download, so end it. The step is then retried.
compose_up() {
  timeout 15m "$0" compose up -d --pull missing --quiet-pull "$@" || back_off
}

# Starts nothing. Without --no-recreate, this would leave an edited broker stopped.
pull_images() {
  compose_up --no-start --no-recreate "$@"
}

# Prints why Docker could not start a container, if so. After such an error on a full disk, `docker ps` can still show it as up.
start_error() {
  docker inspect -f '{{.State.Error}}' "$1" 2> /dev/null | grep .
}

is_running() {
  is_docker_active && [ "$(docker ps -q -f "name=^$1$")" ]
}

# once NAME COMMAND...: the runner does not repeat the command after it has succeeded, so that it restarts nothing that an operator
# has stopped since. An operator's own `kafka-node STEP` does.
once() {
  local marker=$STATES/$1.once
  if [ -z "${IN_RUNNER-}" ]; then
    "${@:2}"
  elif [ ! -e "$marker" ]; then
    "${@:2}" && touch "$marker"
  fi
}

# write_immutable FILE [DIRECTORY]: an edit or an override file in the checkout would have no effect, and `git checkout` could bring
# back a file without the data volume.
write_immutable() {
  chattr -f -i "$@" || true
  cat > "$1"
  chattr +i "$@" || true
}
