# Describes changes with their old and new values.
# Prints "PATH<TAB>VALUE" for each value of indented JSON or YAML. The items of a list share its path, and so do the lines of a block of text.
flatten() {
  awk '{
    match($0, /^[ -]*/); indent = RLENGTH; text = substr($0, indent + 1)
    if (text ~ /^(#|$)/) next
    while (depth && indents[depth] >= indent) depth--
    gsub(/["\047]|,$|\r/, "", text)
    if (paths[depth] !~ /[|]$/ && match(text, /^[^ {]+:( |$)/)) {
      key = substr(text, 1, RLENGTH); sub(/: ?$/, "", key); text = substr(text, RLENGTH + 1)
      paths[depth + 1] = paths[depth] (depth ? "." : "") key (text ~ /^[|>]/ ? "|" : ""); indents[++depth] = indent
    }
    # A tag is shown as KEY=VALUE. Its two members come in either order.
    if (paths[depth] ~ /Tags[.](Key|Value)$/) {
      tag[key] = text
      if (!("Key" in tag && "Value" in tag)) next
      print paths[depth - 1] "\t" tag["Key"] "=" tag["Value"]; split("", tag)
      next
    }
    if (text !~ /^([][{}]*|null)$/) print paths[depth] "\t" text
  }'
}

# Prints "NAME<TAB>VALUE" for the broker's image and KAFKA_ variables in the compose file on standard input.
broker_settings() { flatten | sed -nE 's/^services\.broker\.(environment\.KAFKA_|(image))/\2/p'; }

# list_changes OLD NEW: compares two documents, and prints "PATH OLD → NEW; ...". A plan ends up in logs, so values that could be secret are
# left out: user-data, blocks of text, and all that a compose file has besides images and Kafka's ordinary settings.
list_changes() {
  { flatten <<< "$1" | sed 's/^/-/' && flatten <<< "$2" | sed 's/^/+/'; } | awk -F '\t' '
    function is_secret(path) {
      if (path ~ /UserData|[|]|PASS|SECRET|JAAS|TOKEN|KEY|CREDENTIAL|USER|URL|KAFKA_OPTS/) return 1
      return path ~ /^services\./ && path !~ /\.image$|\.environment\.(KAFKA|ZOOKEEPER)_/
    }
    { path = substr($1, 2); sub(/UserData.*/, "UserData", path); paths[NR] = path; values[NR] = $2; balance[path, $2] += /^-/ ? -1 : 1 }
    END {
      for (row = 1; row <= NR; row++) {
        path = paths[row]; side = balance[path, values[row]]; balance[path, values[row]] = 0
        if (side && !(path in old) && !(path in new)) changed[++count] = path
        if (side < 0) old[path] = old[path] " " values[row]
        if (side > 0) new[path] = new[path] " " values[row]
      }
      for (row = 1; row <= count; row++) {
        label = path = changed[row]; gsub(/^(services|Properties)\.|environment\.|[|]/, "", label)
        change = (path in old ? old[path] : " none") " →" (path in new ? new[path] : " none")
        printf "%s%s%s", (row > 1 ? "; " : ""), label, (is_secret(path) ? " changes" : change)
      }
    }'
}

# plan_change SENTENCE OLD NEW: adds the sentence to the plan, with the differences between the two documents.
plan_change() {
  local changes
  changes=$(list_changes "$2" "$3")
  plan_step "$1${changes:+: $changes}."
}
