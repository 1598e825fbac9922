# Reads the arguments, and runs the command.
list_commands() { sed -n 's/^## \([a-z-][a-z-]*\).*/\1/p' "${0##*/}" | awk '!seen[$0]++' | xargs; }

# show_help [COMMAND]: prints the ## comments.
show_help() {
  echo "usage: $self [--verbose] [--yes] COMMAND"
  if [ -z "${1-}" ]; then echo "commands: $(list_commands)"; fi
  sed -n 's/^## /  /p' "${0##*/}" | awk -v name="${1-}" '/^  [a-z]/ {shown = name == "" || $1 == name} shown'
  echo
  echo "Commands that change the cluster print a plan first. --dry-run stops there, and --yes approves the plan."
  echo "delete, restore and stop always ask for confirmation. The others ask only if:"
  echo "  - the plan uses Terraform, gives a broker a blank volume, removes a broker, or starts an irreversible stage of a growth or migration;"
  echo "  - it can delete or repartition a topic's data, or overwrites a DNS record that does not point to the cluster;"
  echo "  - it hides DNS records with a new hosted zone, replaces a deleted CA, or replaces your instance profile at the first launch;"
  echo "  - launch runs on a terminal, and a subnet has no outbound internet access;"
  echo "  - it deletes records, offsets or backups sooner, starts an upgrade, revokes a user or an ACL, or closes a port to a client;"
  echo "  - it leaves the volume behind that an instance holds;"
  echo "  - they cannot tell what is running, or whether it is yours;"
  echo "  - the files are not based on what is deployed, and can lose data or widen access, as with fewer in-sync replicas."
  echo "No answer means no. Without a question they continue, after a pause on a terminal if they will terminate or delete anything."
  echo "--verbose prints each AWS call. With USE_SSH=yes in the environment, nodes are reached over SSH if Systems Manager is denied."
}

usage_error() {
  log "cluster.sh: $*"
  show_help "${usage:+$name}" >&2
  exit 64
}

reject_command() {
  local meant=''
  case $name in
    destroy | down | remove | rm | teardown | terminate) meant=delete ;;
    create | deploy | up) meant=launch ;;
    apply | restart | update | upgrade) meant=roll ;;
    exec | ssh) meant=shell ;;
  esac
  log "cluster.sh: unknown command $name${meant:+. Did you mean $meant?}"
  show_help | first >&2
  log "commands: $(list_commands). For details, run $self --help"
  exit 64
}

verbose='' name='' usage='' options='' operands='' new_image='' resume='' backup_error=''
while (($#)); do
  case $1 in
    --verbose) verbose=yes ;;
    -*) options="$options $1" ;;
    *) if [ "$name" ]; then operands="$operands $1"; else name=$1; fi ;;
  esac
  shift
  # The remaining arguments are the remote command.
  if [ "$name" = shell ] && [ "$operands" ]; then break; fi
done
if [ -z "$name" ] || has_option --help || has_option -h; then show_help "$name"; exit; fi
usage=$(grep -E "^## $name( |\$)" "${0##*/}") || reject_command
for option in $options; do
  [[ "$usage [--yes]" = *"[$option]"* ]] || usage_error "unknown option $option for $name"
done
if (($(wc -w <<< "$operands") > $(grep -o ' \[*[A-Z]' <<< "$usage" | wc -l))); then usage_error "too many arguments for $name:$operands"; fi
if [[ $usage = *" BROKER"* ]]; then
  if [[ $operands = *,* && $usage != *,* ]]; then usage_error "$name accepts only one broker"; fi
  read -r broker _ <<< "$operands"
  for broker in $(tr , ' ' <<< "${broker:-none}"); do
    [ "$(node "$broker" broker)" ] || usage_error "specify a broker of $CLUSTER: $BROKERS"
  done
fi
type openssl &> /dev/null || fail "openssl is required but was not found."
enter_copy
check_history
check_account
"run_$name" $operands "$@"
check_backup_policy
