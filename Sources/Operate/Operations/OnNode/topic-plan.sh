# On a node: compares the topics with the profile, and changes them.
# .topics-made lists every topic definition that was ever applied. A topic setting is unset only if it appears there.
record_topics() { touch "$MOUNT/.topics-made" && sort -uo "$MOUNT/.topics-made" "$MOUNT/.topics-made" -; }

# plan_topics REMOVED_SETTINGS MINIMUMS: compares the topics file on standard input with Kafka. Prints
# "TOPIC: ACTION ARGUMENT (now VALUE; RISK)" in the order to apply. The arguments list the settings that the release no longer has, and
# NAME=MINIMUM for each that it has restricted. They apply to undeclared topics too.
plan_topics() {
  local state
  state=$({ topics --describe | sed -n '/Partition: /p' && topic_configs --describe; } < /dev/null) || return
  # If a saved plan exists, resume the reassignment: it may look complete while its throttle is still set.
  { echo "$state"; sed 's/^/made /' "$MOUNT/.topics-made" 2> /dev/null; sed 's/^/want /'; } | awk -v resume="$(ls "$MOUNT/.move-replicas" 2> /dev/null)" \
    -v removed=" ${1-} " -v minimums="${2-}" '
    function plan(stage, text, now, risk) { lines[stage] = lines[stage] t ": " text (now == "" ? "" : " (now " now (risk ? "; " risk : "") ")") "\n" }
    function change(action, key, new,  old, stage) {
      old = (t, key) in own ? own[t, key] : "inherited"
      # Raise min.insync.replicas only after adding the replicas, or writes would fail.
      stage = key == "min.insync.replicas" && $6 > factor[t] ? 3 : 1
      if (old != new && tolower(old) != tolower(new)) plan(stage, action, old, key ~ /retention|cleanup|compaction/ && !(key ~ /^retention/ && (new == -1 ||
        old != "inherited" && old >= 0 && new > old)) ? "may delete records" : "")
    }
    function add_setting(topic, text,  pair) {
      split(text, pair, "=")
      if (index(removed, " " pair[1] " ")) obsolete[topic] = obsolete[topic] "," pair[1]; else own[topic, pair[1]] = pair[2]
    }
    /Partition: / { count[$2]++; n = split($8, ids, ","); sizes[$2, n]++; if (n > factor[$2]) factor[$2] = n }
    /^Dynamic configs/ { t = $5 }
    / sensitive=/ { add_setting(t, $1) }
    /^Configs for/ { gsub(/\047/, ""); gsub(/,[a-z.]+=/, " &"); gsub(/ ,/, " "); for (i = 6; i <= NF; i++) add_setting($4, $i) }
    /^made / { for (i = 8; i <= NF; i += 2) { split($i, pair, "="); made[$2, pair[1]] } }
    /^want / {
      wanted[t = $2]
      if (!(t in count)) { plan(1, "create" substr($0, length(t) + 6)); next }
      if ($4 > count[t]) plan(1, "partitions " $4, count[t], "sends record keys to different partitions")
      if ($4 < count[t]) plan(4, "cannot reduce partitions to " $4, count[t])
      if (resume || sizes[t, $6] < count[t]) plan(2, "replicas " $6, factor[t], $6 < factor[t] ? "deletes replicas" : "")
      for (i = 8; i <= NF; i += 2) { split($i, pair, "="); change("set " $i, pair[1], pair[2]); delete own[t, pair[1]] }
      for (k in own) if (split(k, pair, SUBSEP) && pair[1] "" == t) {
        if (k in made) { change("unset " pair[2], pair[2], ""); unset[k] } else plan(4, "keep " pair[2] "=" own[k] " (not in the profile)")
      }
    }
    END {
      # Kafka validates all settings of a topic when one changes, so the unknown ones must go first, and in one request
      # (ControllerConfigurationValidator.scala in github.com/apache/kafka).
      for (t in obsolete) plan(0, "remove " substr(obsolete[t], 2) " (unknown to the release)")
      for (i = split(minimums, limits, " "); i; i--) { split(limits[i], pair, "="); least[pair[1]] = pair[2] }
      for (k in own) if (split(k, pair, SUBSEP) && pair[2] in least && own[k] < least[pair[2]] && !(k in unset)) {
        t = pair[1]
        plan(4, "cannot start with " pair[2] "=" own[k] " (the minimum is " least[pair[2]] ")")
      }
      for (t in count) if (!(t in wanted) && t !~ /^_/) plan(4, "keep the topic (not in the profile)")
      printf "%s", lines[0] lines[1] lines[2] lines[3] lines[4]
    }'
}

change_topics() {
  local topic action value rest existing
  while read -r topic action value rest; do
    topic=${topic%:}
    case $action in
      create) existing=${existing-$(topics --list)} && create_topic "$existing" "$topic" $value $rest ;;
      # With --alter, --topic is a regular expression.
      partitions) topics --alter --topic "${topic//./\\.}" --partitions "$value" ;;
      set) topic_configs --alter --entity-name "$topic" --add-config "${value/=/=[}]" ;;
      unset | remove) topic_configs --alter --entity-name "$topic" --delete-config "$value" ;;
    esac < /dev/null >&2 || return
  done
}

topic_configs() {
  # Before Kafka 2.5, kafka-configs needs ZooKeeper for topic settings (KIP-543). During an upgrade, the node still runs an older release
  # than RELEASE.
  local image
  image=$(sed -n '/^  broker:/,/^  [^ ]/s/^    image: //p' /etc/kafka-node/docker-compose.yml 2> /dev/null) || true
  if [[ $RELEASE = 5.[34].* || $image = *:5.[34].* ]]; then
    zookeeper_tool timeout 100 kafka-configs --zookeeper "$(zookeeper_servers)" --entity-type topics "$@"
    return
  fi
  tool timeout 100 kafka-configs --bootstrap-server $BOOTSTRAP --entity-type topics "$@"
}
