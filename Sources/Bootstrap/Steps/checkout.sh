#!/bin/bash
# Checks out cp-all-in-one and installs our compose file. Compare: git -C /opt/kafka-node diff
step_checkout() {
  local repo=/opt/kafka-node
  if [ ! -e $repo ]; then
    rm -rf $repo.new
    git init -q $repo.new
    cd $repo.new
    timeout 5m git fetch -q --depth 1 "$REPOSITORY" "$COMMIT" || fail "git fetch failed. Check outbound access."
    git checkout -q FETCH_HEAD
    sync
    mv $repo.new $repo
  fi
  cp /etc/kafka-node/docker-compose.yml "$repo/$DIRECTORY/"
}
