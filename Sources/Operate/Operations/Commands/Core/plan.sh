# Collects, prints and enforces the plan.
# Every command that changes AWS has four phases, under the lock:
#   plan     lists the resources, runs the checks, and calls plan_action, plan_step and plan_question. It changes nothing.
#   confirm  review_plan prints the plan and asks. --dry-run ends here.
#   apply    performs the plan. The destructive calls refuse any resource that the plan did not show.
#   verify   lists the resources again, and compares them with what the command promised.
# The plan is kept in files, so that subshells can add to it.
mkdir "$scratch/plan"
: > "$scratch/plan/actions"
: > "$scratch/plan/sentences"
: > "$scratch/plan/questions"
: > "$scratch/plan/history"
# Set by a plan that needs approval, unless the command asks a question of its own.
needs_approval=''
# How many seconds pause_on_terminal waits for a plan that destroys nothing.
pause=''
# What it means for the cluster if review_plan refuses the plan.
refusal_outcome='nothing was changed'

is_approved() { [ -e "$scratch/plan/approved" ]; }

# plan_step SENTENCE...: adds a change that destroys nothing, or a consequence of one. After the plan was approved, it is printed at once.
plan_step() {
  if grep -qxF -e "  $*" "$scratch/plan/sentences"; then return; fi
  echo "  $*" >> "$scratch/plan/sentences"
  if is_approved; then log "Added to the plan: $*"; fi
}

# plan_action ACTION IDS SENTENCE...: allows the destructive ACTION on these resources. The sentence must show every ID. An approved plan
# accepts no further resources.
plan_action() {
  if is_approved && [ "$2" ]; then require_planned "$1" "$2"; fi
  join_plan "$@"
}

# join_plan ACTION IDS SENTENCE...: like plan_action, for resources that the command itself has created since the plan was approved.
join_plan() {
  local action=$1 id ids sentence=${*:3} is_new=''
  read -r -d '' -a ids <<< "$2" || true
  for id in ${ids[@]+"${ids[@]}"}; do
    [[ $sentence = *"$id"* ]] || fail "internal error: the plan does not show $id: $sentence"
    if is_planned "$action" "$id"; then continue; fi
    echo "$action $id" >> "$scratch/plan/actions"
    is_new=yes
  done
  if [ -z "$is_new" ]; then return; fi
  plan_step "${sentence//$'\n'/ }"
  if [ "$action" = terminate ]; then check_unlisted_volumes "$2"; fi
}

# is_planned ACTION ID
is_planned() { grep -qxF -e "$1 $2" "$scratch/plan/actions"; }

# planned_ids ACTION PREFIX: prints the IDs that begin with PREFIX, so that a command applies the plan instead of a new listing.
planned_ids() { awk -v action="$1" -v prefix="$2" '$1 == action && substr($2, 1, length(prefix)) == prefix {print $2}' "$scratch/plan/actions"; }

# require_planned ACTION IDS: exits unless the approved plan allows ACTION on each of these resources.
require_planned() {
  local id ids
  read -r -d '' -a ids <<< "$2" || true
  [ "${ids[0]-}" ] || fail "internal error: refusing to $1 a resource without an ID."
  for id in "${ids[@]}"; do
    if is_approved && is_planned "$1" "$id"; then continue; fi
    fail "refusing to $1 $id, because the plan did not show that. Run this command again for a new plan."
  done
}

# plan_question QUESTION [OPTION]: review_plan asks the question, unless the user gave OPTION (default: --yes). With `none`, it always asks.
plan_question() { grep -qxF -e "${2:---yes} $1" "$scratch/plan/questions" || echo "${2:---yes} $1" >> "$scratch/plan/questions"; }

# review_plan [COMMAND...]: prints the plan, and returns once it is approved and still current. COMMAND asks a question of its own.
review_plan() {
  local listed option question line
  exit_if_signed_out
  listed=$(resource_ids)
  plan_older_files
  if [ "${USE_SSH-}" ]; then plan_step "Reach the nodes over SSH if Systems Manager is denied, because USE_SSH is set."; fi
  if [ "$needs_approval" ] && ! grep -q '^--yes ' "$scratch/plan/questions"; then plan_question "Apply this plan?"; fi
  # Scripts read the brokers' actions from the standard output of `roll --dry-run`.
  if is_dry_run && [ "$name" != roll ]; then print_plan; else print_plan >&2; fi
  if is_dry_run; then exit 0; fi
  while read -r -u 3 option question; do
    confirm "$question" "$option"
  done 3< "$scratch/plan/questions"
  "${@:-pause_on_terminal}"
  load_resources
  [ "$(resource_ids)" = "$listed" ] || fail "the cluster's resources differ from those in the plan, so $refusal_outcome." \
    "Check $(echo "$listed"$'\n'"$(resource_ids)" | sort | uniq -u | cut -d ' ' -f 1 | uniq | xargs), then run this command again."
  : > "$scratch/plan/approved"
  while read -r line; do remember "$line"; done < "$scratch/plan/history"
}

# Gives the user time to read a plan that launches, terminates or deletes, if nothing was asked.
pause_on_terminal() {
  if [[ ! -t 0 || -s $scratch/plan/questions ]]; then return; fi
  if grep -qE '^(terminate|delete|revoke) ' "$scratch/plan/actions" && ! has_option --yes; then pause=20; fi
  if [ -z "$pause" ]; then return; fi
  log "Press Ctrl-C within $pause seconds to cancel."
  sleep "$pause"
}

# Starts a second plan, for changes that can be computed only after the first has been applied. The approved actions stay allowed.
reopen_plan() {
  rm -f "$scratch/plan/approved" "$scratch/plan/risky"
  refusal_outcome='only the first plan was applied'
  : > "$scratch/plan/sentences"
  : > "$scratch/plan/questions"
  : > "$scratch/plan/history"
}

print_plan() {
  echo 'Plan:'
  grep . "$scratch/plan/sentences" || echo '  Nothing to change.'
}

# Prints what a plan depends on. States and attachments are left out, because they change while an instance boots.
resource_ids() { { instances id && volumes id,broker && restore_volumes id,role; } | sort; }

# confirm QUESTION [OPTION]: exits unless the user answers yes or gave OPTION (default: --yes).
confirm() {
  local option=${2:---yes} answer=''
  exit_if_signed_out
  if has_option "$option"; then return; fi
  printf '%s [y/N] ' "$1" >&2
  read -r answer || log
  # The user may not expect this question, and may have typed the next command already.
  if [[ $answer =~ ^[yY]([eE][sS])?[[:space:]]*$ ]]; then return; fi
  if [ "$option" = none ]; then fail "cancelled. No option answers this question; to confirm, type y."; fi
  fail "cancelled. To confirm without a prompt, pass $option."
}

# confirm_exception QUESTION: asks about something that the plan did not foresee, so --yes does not answer it.
confirm_exception() { confirm "$1" none; }

# verify [--advice TEXT] CONDITION...: lists the resources again, and exits unless the condition holds (see `unmet`). It gets several tries,
# because changes appear with a delay (EC2 API reference, "Eventual consistency").
verify() {
  local try advice=''
  if [ "$1" = --advice ]; then advice=$2 && shift 2; fi
  for try in 1 2 3 4 5 6; do
    load_resources
    unmet_reason=''
    if "$@"; then return; fi
    if ((try < 6)); then sleep 5; fi
  done
  fail "$name did not reach the planned state: $unmet_reason. ${advice:-$DEFAULT_ADVICE}"
}
