# On a node: checks that the previous stage is applied.
# has_setting TEXT...: whether the node's compose file contains the text.
has_setting() {
  grep -qF -e "$*" /etc/kafka-node/docker-compose.yml || echo "the previous stage is not applied: the compose file lacks \"$*\""
}

lacks_setting() {
  local text
  text=$(cat /etc/kafka-node/docker-compose.yml) || return
  [[ $text != *"$*"* ]] || echo "the previous stage is not applied: the compose file has \"$*\""
}
