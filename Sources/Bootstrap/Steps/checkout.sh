#!/bin/bash
# Checks out cp-all-in-one and installs our compose file.
step_checkout() {
  local repo=/opt/kafka-node
  if [ ! -e $repo ]; then
    rm -rf $repo.new
    git init -q $repo.new
    cd $repo.new
    timeout 5m git fetch -q --depth 1 "$REPOSITORY" "$COMMIT" || fail "git fetch failed."
    git checkout -q FETCH_HEAD
    sync
    mv $repo.new $repo
  fi
  cd "$repo/$DIRECTORY"
  write_immutable docker-compose.yml < /etc/kafka-node/docker-compose.yml
  [ "$COMPOSE_FILE" -ef docker-compose.yml ] || write_immutable .env . <<< "COMPOSE_FILE=$COMPOSE_FILE"
}
