#!/bin/bash
show_topic_changes() {
  local changes
  changes=$(call_topics plan_topics < topics) || exit
  echo "${changes:-The topics match the profile.}"
}

# apply_topics [PATTERN]: applies the changes, or only those that match.
apply_topics() {
  local changes
  changes=$(call_topics plan_topics < topics | sed -E "/^[^ ]*: keep /d; /${1-.}/!d") || exit
  if [ "$changes" ]; then log "$changes"; fi
  if [[ $changes = *';'* ]]; then confirm "These changes can delete data or send record keys to different partitions. Apply them?"; fi
  call_topics record_topics < topics
  send_topic_changes "$(sed '/: replicas /,$d' <<< "$changes")"
#if replicas
  if [[ $changes = *': replicas '* ]]; then
    set_replicas $(awk '$2 == "replicas" {print $1 $3}' <<< "$changes")
    send_topic_changes "$(sed -n '/: replicas /,$p' <<< "$changes")"
  fi
#endif
  [[ $changes != *': cannot '* ]] || fail "Kafka cannot remove partitions. Set the current partition count in the profile, and render."
  if [ -z "${1-}" ]; then echo "The topics match the profile."; fi
}

# send_topic_changes LINES: each change starts a JVM or two, so send as many at a time as finish well within the time limit.
send_topic_changes() {
  local start batch=200
  for ((start = 1; start <= $(grep -c . <<< "$1"); start += batch)); do
    sed -n "$start,$((start + batch - 1))p" <<< "$1" | time_limit=3600 call_topics change_topics || exit
  done
}

# Applies per-topic retention before the restarts, so that a shorter broker default deletes no records. If Kafka is down, the user can skip
# this.
apply_topic_retention() {
  if (call_topics list_topics) < /dev/null &> /dev/null; then apply_topics ' set (retention|cleanup)'; return; fi
  log "Could not read the topics. If this change shortens the brokers' retention, first run $self topics --apply."
  confirm "Continue anyway?"
}
