#!/bin/bash
# Checks out cp-all-in-one and installs our compose file.
step_checkout() {
  local repo=/opt/kafka-node
  if [ ! -e $repo ]; then
    rm -rf $repo.new
    git init -q $repo.new
    cd $repo.new || exit
    check_out_commit || back_off || fail "git fetch failed. Check the outbound internet access."
    sync
    mv $repo.new $repo
  fi
  cd "$repo/$DIRECTORY" || exit
  write_immutable docker-compose.yml < /etc/kafka-node/docker-compose.yml
  # Compose then uses the original here too, with the same project and variables.
  if [ ! "$COMPOSE_FILE" -ef docker-compose.yml ]; then
    write_immutable .env . <<< "COMPOSE_FILE=$COMPOSE_FILE"
  fi
}
