# Asks before older files lose data or widen access.
# plan_risk SENTENCE...: like plan_step, for a consequence that can lose data or widen access.
plan_risk() {
  plan_step "$@"
  mark_plan_risky
}

mark_plan_risky() { if has_volumes_or_instances; then : > "$scratch/plan/risky"; fi; }

# plan_risks SENTENCES: one on each line.
plan_risks() {
  local sentence
  while read -r sentence; do
    if [ "$sentence" ]; then plan_risk "$sentence"; fi
  done <<< "$1"
}

# A user who rendered over the deployed files has seen the change in render's warnings. Other files may undo a change that nobody here has seen.
plan_older_files() {
  if [ ! -e "$scratch/plan/risky" ] || are_files_current; then return; fi
  if are_files_known_to_be_old; then
    plan_step "These files are not based on what is deployed, so they may undo somebody else's change. Did you run git pull?"
  else
    plan_step "These files do not record what they were rendered over, so they may undo somebody else's change."
    if [ ! -t 0 ]; then return; fi
  fi
  plan_question "The plan can lose data or widen access. Apply it from these files?"
}

# was_rendered_here HASH: Lineage.swift lists the hashes of the files that this directory held before.
was_rendered_here() { [[ " $EARLIER_USER_DATA " = *" $1 "* ]]; }

are_files_current() {
  local broker=${BROKERS%% *} hash
  is_user_data_descended "$broker" && is_template_descended || return
  # plan_compose_changes has saved the file that runs, which somebody may have installed by hand.
  if [ -s "$scratch/compose-$broker" ]; then
    hash=$(hash_text < "$scratch/compose-$broker")
    is_accepted "$broker" docker-compose.yml "$hash" || was_rendered_here "$hash"
  fi
}

# For files that are not current. Those of a job that renders into an empty directory have no history, and no launched-in either.
are_files_known_to_be_old() {
  if [ "$EARLIER_USER_DATA" ] && ! was_rendered_here unrecorded; then return; fi
  has_recorded_launch || return
  if [ -z "$EARLIER_USER_DATA" ] && ! is_template_descended; then return; fi
  ! is_user_data_descended "${BROKERS%% *}" && was_ever_deployed "${BROKERS%% *}"
}

is_template_descended() {
  local hash
  if [ -z "${deployed_template-}" ]; then return; fi
  hash=$(hash_template <<< "$deployed_template")
  [ "$hash" = "$(hash_template < cloudformation.yaml)" ] || was_rendered_here "$hash"
}

# GetTemplate returns ? for each character outside ASCII (aws-cloudformation/cloudformation-coverage-roadmap#814).
hash_template() { LC_ALL=C tr -d '\200-\277' | LC_ALL=C tr '\300-\377' '[?*]' | hash_text; }

# is_user_data_descended BROKER: whether its launch template has the rendered user-data, or user-data that this was rendered over.
is_user_data_descended() {
  local own deployed
  own=$(hash_user_data < "$(node "$1" directory)/user-data.yaml")
  deployed=$(deployed_user_data "$1" | hash_user_data) || exit
  if [ "$deployed" = "$own" ]; then return; fi
  was_rendered_here "$deployed" || return
  # The files look like the next step. But if an earlier version has them, somebody has deployed them and gone back since.
  was_rendered_here "$own" || ! was_ever_deployed "$1"
}

# was_ever_deployed BROKER: whether any version of its launch template has the rendered user-data.
was_ever_deployed() {
  local own row versions data
  own=$(hash_user_data < "$(node "$1" directory)/user-data.yaml")
  row=$(next_template "$1") || exit
  [ "$row" ] || return
  versions=$(describe_template "${row%%[[:space:]]*}" '' 'LaunchTemplateData.[UserData]') || exit
  for data in $versions; do
    if [ "$(decode_user_data <<< "$data" | hash_user_data)" = "$own" ]; then return; fi
  done
  return 1
}

# deployed_user_data BROKER: prints what its next instance would get, or nothing if it has no launch template.
deployed_user_data() {
  local row
  row=$(next_template "$1") || exit
  if [ "$row" ]; then describe_template $row 'LaunchTemplateData.[UserData]' | decode_user_data; fi
}

# Plans the consequences of new launch templates, which any replacement instance would have.
plan_deployment_risks() {
  local broker=${BROKERS%% *} data file acls
  if ! has_volumes_or_instances || is_approved; then return; fi
  data=$(deployed_user_data "$broker") || exit
  if [ "$(hash_user_data <<< "$data")" = "$(hash_user_data < "$(node "$broker" directory)/user-data.yaml")" ]; then return; fi
  file=$(deployed_compose_file "$broker" "$data")
  if [ "$file" ]; then plan_broker_risks "$broker" "$file"; elif [ "$name" != restore ]; then plan_unknown_retention; fi
  # The list may be in the bundle.
  acls=$(embedded_file acls <<< "$data")
  if [ "$acls" ]; then plan_acl_risks "$acls"; else plan_node_acl_risks "$(instances id state=running broker!=None | first)"; fi
}

# plan_node_acl_risks INSTANCE
plan_node_acl_risks() {
  local old
  if [[ -z $1 || ! -e acls ]]; then return; fi
  if old=$(time_limit=$(at_most 30) call_node "$1" print_acls 2> /dev/null); then
    plan_acl_risks "$old"
  else
    plan_risk "The users and ACLs on $1 cannot be read, so this plan does not show who gets access."
  fi
}

# plan_acl_risks OLD_LIST: a cluster without a list has no ACLs, so any list narrows access.
plan_acl_risks() {
  local users
  if [[ -z $1 || ! -e acls ]]; then return; fi
  users=$(tr -d '\r' < acls | awk 'NR == FNR {old[$0]; next} !($0 in old) && /^(user|--allow-principal) / {print $2}' <(echo "$1") - |
    sed -E 's/^User:(CN=)?//' | sort -u | paste -sd ' ' -)
  if [ "$users" ]; then plan_risk "These users GET ACCESS that they do not have now: $users."; fi
}

# plan_broker_risks BROKER OLD_COMPOSE_FILE: the defaults and their precedence are from the Kafka documentation, "Broker Configs".
plan_broker_risks() {
  local old risks
  old=$(broker_settings <<< "$2")
  if [ -z "$old" ]; then return; fi
  risks=$(broker_settings < "broker-$1/docker-compose.yml" | awk -F '\t' '
    function value(settings, name, default_value) { return name in settings ? settings[name] : default_value }
    function limit(amount) { return amount < 0 ? UNLIMITED : amount }
    function retention(settings) {
      if ("LOG_RETENTION_MS" in settings) return limit(settings["LOG_RETENTION_MS"] / 60000)
      return limit(value(settings, "LOG_RETENTION_MINUTES", value(settings, "LOG_RETENTION_HOURS", 168) * 60) + 0)
    }
    function duration(minutes) {
      if (minutes == UNLIMITED) return "an unlimited time"
      unit = minutes % 1440 == 0 ? 1440 : minutes % 60 == 0 ? 60 : 1
      return minutes / unit (unit == 1440 ? " day" : unit == 60 ? " hour" : " minute") (minutes == unit ? "" : "s")
    }
    function has_policy(settings, name) { return value(settings, "LOG_CLEANUP_POLICY", "delete") ~ name }
    function admits_anybody(settings) {
      if (!("AUTHORIZER_CLASS_NAME" in settings)) return 1
      return value(settings, "SUPER_USERS") ~ "ANONYMOUS" || value(settings, "ALLOW_EVERYONE_IF_NO_ACL_FOUND") == "true"
    }
    function is_lower(name, default_value) {
      before = limit(value(old, name, default_value) + 0); after = limit(value(new, name, default_value) + 0)
      return after < before
    }
    function is_turned_on(name, default_value) { return value(old, name, default_value) != "true" && value(new, name, default_value) == "true" }
    function deletes(what) { print "Kafka will DELETE " what ", in every topic that does not override this." }
    NR == FNR { old[$1] = $2; next }
    { new[$1] = $2 }
    END {
      UNLIMITED = 2 ^ 63
      if (has_policy(new, "delete") && !has_policy(old, "delete")) deletes("old records, where it now keeps the latest record of each key")
      if (has_policy(new, "compact") && !has_policy(old, "compact")) deletes("all but the latest record of each key")
      if (has_policy(new, "delete") && retention(new) < retention(old))
        deletes("records older than " duration(retention(new)) ", which it now keeps for " duration(retention(old)))
      if (has_policy(new, "delete") && is_lower("LOG_RETENTION_BYTES", -1))
        deletes("the oldest records of a partition that is larger than " new["LOG_RETENTION_BYTES"] " bytes")
      if (is_lower("OFFSETS_RETENTION_MINUTES", 10080))
        print "Kafka will DELETE the offsets of an idle consumer group after " duration(after) " instead of " duration(before) "."
      if (is_lower("MIN_INSYNC_REPLICAS", 1)) print "A failure can LOSE more records: a write will need " after " instead of " before " replicas."
      if (is_lower("DEFAULT_REPLICATION_FACTOR", 1)) print "A failure can LOSE more records: a new topic gets " after " instead of " before " replicas."
      if (is_turned_on("UNCLEAN_LEADER_ELECTION_ENABLE", "false")) print "A replica that is not in sync can become the leader, and LOSE records."
      if (is_turned_on("DELETE_TOPIC_ENABLE", "true")) print "Clients will be able to DELETE topics."
      if (admits_anybody(new) && !admits_anybody(old)) print "Clients GET ACCESS without an ACL."
      for (i = split(value(new, "SUPER_USERS"), users, ";"); i && !admits_anybody(old); i--)
        if (!index(";" value(old, "SUPER_USERS") ";", ";" users[i] ";")) print users[i] " GETS ACCESS to everything, as a super user."
    }' <(echo "$old") -)
  plan_risks "$risks"
  if [[ $risks = *'Kafka will DELETE'* ]]; then plan_deletion_question; fi
}

# `restore` has had its yes, and must not wait for another while Kafka is down.
plan_deletion_question() { [ "$name" = restore ] || plan_question "Delete the records, offsets or backups that the plan lists?"; }

# The history has this line for the last deployment, because nothing in AWS shows the retention of a deleted cluster.
retention_line() {
  echo "retention $(broker_settings < "broker-${BROKERS%% *}/docker-compose.yml" | sed -nE '/^(LOG_RETENTION|LOG_CLEANUP|OFFSETS_RET)/p' | hash_text)"
}

# deployed_compose_file BROKER USER_DATA: prints the compose file of that user-data. If it has none, prints that of an instance.
deployed_compose_file() {
  local broker instance
  embedded_compose_file "$1" <<< "$2" | grep '' && return
  while read -r -u 3 broker instance; do
    if [ "$instance" ] && current_compose_file "$broker" "$instance" | grep ''; then return; fi
  done 3<<< "$(instances broker,id broker!=None)"
}

# current_compose_file BROKER INSTANCE: a node that is down cannot show its file, so its user-data does.
current_compose_file() {
  time_limit=$(at_most 30) call_node "$2" cat /etc/kafka-node/docker-compose.yml 2> /dev/null || user_data "$2" | embedded_compose_file "$1"
}

plan_unknown_retention() {
  if ! is_launched || has_recorded "$(retention_line)"; then return; fi
  plan_step "Nothing shows how long the data volumes have kept their records and offsets. Kafka will DELETE those that the rendered files do not keep."
  plan_deletion_question
}

# plan_closing PORT SOURCE: if the profile names no clients, the files may merely lack what an earlier output directory had.
plan_closing() {
  local option=--yes
  if [[ " $ADMITTING_PORTS " != *" $1 "* ]]; then return; fi
  plan_step "CLOSE port $1 to $2."
  if [[ -z $NAMES_CLIENTS && $name != restore ]]; then
    option=none
    log_once "The profile does not say who may connect. To keep your clients, list them under network.clients, and render again."
  fi
  plan_question "Clients that connect from there will be cut off. Close these ports?" $option
}

# plan_backup_days OLD_DAYS
plan_backup_days() {
  [[ $1 && $BACKUP_DAYS ]] && (($1 > BACKUP_DAYS)) || return 0
  plan_risk "DELETE backups after $BACKUP_DAYS days instead of $1."
  plan_deletion_question
}

# plan_policy_risks ATTACHED: ATTACHED is a text with the ARNs of the managed policies that the nodes have.
plan_policy_risks() {
  local arn
  for arn in $POLICIES; do
    grep -oE 'arn:[A-Za-z0-9:/+=.@_-]+' <<< "$1" | grep -xF -e "$arn" > /dev/null || plan_risk "The nodes GET ACCESS to AWS through the policy $arn."
  done
}
