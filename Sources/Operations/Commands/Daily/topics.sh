#!/bin/bash
#if topic-changes
## topics [--apply] [--dry-run]
##   List the topics, and how they differ from the profile. --apply changes them without a restart, as roll does.
#else
## topics
##   List the topics. To create a topic, add it to `topics` in the profile (docs/use.md).
#endif
run_topics() {
#if topic-changes
  if has_option --apply; then change_topics_now; return; fi
#endif
  load_cluster
  call_topics list_topics < /dev/null
#if topic-changes
  echo
  show_topic_changes
#endif
}

# call_topics FUNCTION ARGUMENT...: runs FUNCTION on a node with this standard input. Prefers the first broker, which creates topics at boot.
call_topics() {
  local instance
  instance=$(serving_instance) || exit
  call_node "$instance" with_input "$(gzip | encode)" "$@" || fail "the topic operation failed. Check $self status."
}
