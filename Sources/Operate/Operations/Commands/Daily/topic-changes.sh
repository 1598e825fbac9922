# The topic changes of `roll`.
# The changes that the plan showed.
planned_topic_changes=''
# How Kafka differs from the profile, as last seen.
topic_report=''
report_topics() { if [ "$topic_report" ]; then echo "$topic_report"; fi; }

declared_topics() { if [ "$DECLARES_TOPICS" ]; then cat topics; fi; }

# Prints how Kafka differs from the profile and from what the profile's release accepts (see plan_topics).
compare_topics() { declared_topics | call_topics plan_topics "$REMOVED_TOPIC_SETTINGS" "$TOPIC_MINIMUMS"; }

# Prints the differences that this script can change.
list_topic_changes() { compare_topics | sed -E '/^[^ ]*: (keep|cannot start) /d'; }

# add_topic_changes_to_plan CHANGES
add_topic_changes_to_plan() {
  local change
  planned_topic_changes=$1
  while read -r change; do
    if [ "$change" ]; then plan_step "Topic $change"; fi
  done <<< "$1"
  if [[ $1 = *';'* ]]; then plan_question "These changes can delete data or send record keys to different partitions. Apply them?"; fi
}

# Plans the topic changes of a roll, which must also be able to repair a cluster that is down.
plan_topic_changes() {
  local differences rejected
  if ! differences=$(compare_topics 2> /dev/null); then
    plan_step "The topics cannot be read, so they are changed only after the brokers. A shorter retention of the brokers could then" \
      "delete records, and a new release could reject a topic's settings."
    plan_question "Continue without changing the topics first?"
    return
  fi
  topic_report=${differences:-The topics match the profile.}
  rejected=$(sed -n 's/^\([^ ]*\): cannot start with /  topic \1: /p' <<< "$differences")
  [ -z "$rejected" ] || fail "brokers of release $RELEASE do not start with these settings, so nothing was changed:"$'\n'"$rejected"$'\n'"Raise" \
    "each under \`topics\` in the profile and render, or with: $self shell ${BROKERS%% *} sudo kafka-node tool kafka-configs --alter" \
    "--entity-type topics --entity-name TOPIC --add-config NAME=VALUE"
  add_topic_changes_to_plan "$(sed '/^[^ ]*: keep /d' <<< "$differences")"
}

# Applies the planned changes that must precede the new files. A topic's own retention protects it from a shorter default of the brokers,
# and a broker does not start with a setting that its release rejects.
prepare_topics() {
  local minimum pattern='remove |set retention|set cleanup' changes
  for minimum in $TOPIC_MINIMUMS; do pattern+="|set ${minimum%=*}=|unset ${minimum%=*} "; done
  changes=$(sed -En "/^[^ ]*: ($pattern)/p" <<< "$planned_topic_changes")
  if [ -z "$changes" ]; then return; fi
  declared_topics | call_topics record_topics
  send_topic_changes "$changes"
}

# Applies the changes that are left. Earlier steps of a roll may have made some of them, or caused others.
apply_topics() {
  local changes added
  changes=$(list_topic_changes) || exit
  added=$(awk -F ' [(]' 'NR == FNR {is_risky[$1] = /;/; next} NF && (!($1 in is_risky) || /;/ && !is_risky[$1])' \
    <(echo "$planned_topic_changes") - <<< "$changes")
  if [ "$added" ]; then plan_step "$added"; fi
  if [[ $added = *';'* ]]; then confirm_exception "These changes can delete data or send record keys to different partitions. Apply them?"; fi
  declared_topics | call_topics record_topics
  send_topic_changes "$(sed '/: replicas /,$d' <<< "$changes")"
  if [[ $changes = *': replicas '* ]]; then
    set_replicas $(awk '$2 == "replicas" {print $1 $3}' <<< "$changes")
    send_topic_changes "$(sed -n '/: replicas /,$p' <<< "$changes")"
  fi
  [[ $changes != *': cannot '* ]] || fail "Kafka cannot remove partitions. Set the current partition count in the profile, and render."
  if [ "$changes" ]; then verify topics_match; fi
  topic_report='The topics match the profile.'
}

topics_match() {
  local changes
  changes=$(list_topic_changes) || exit
  [ -z "$changes" ] || unmet "these topic changes have not taken effect: ${changes//$'\n'/, }"
}

# send_topic_changes LINES: each change starts a JVM or two, so send as many at a time as finish well within the time limit.
send_topic_changes() {
  local start batch=200
  for ((start = 1; start <= $(grep -c . <<< "$1"); start += batch)); do
    sed -n "$start,$((start + batch - 1))p" <<< "$1" | time_limit=3600 call_topics change_topics || exit
  done
}
