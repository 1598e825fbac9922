# Messages, waiting and tables.
set -euo pipefail
self=$0
if [[ $self != */* ]]; then self=./$self; fi
cd "$(dirname "$0")"
output_directory=$PWD
# PATIENCE is how long to wait for the brokers, and CALM how long they must then stay healthy. Both are in seconds.
PATIENCE=${PATIENCE:-2400}
CALM=${CALM:-30}

# Once a call has found the credentials expired, subshells that are still running must not give advice, ask or wait.
exit_if_signed_out() { [ ! -e "$scratch/signed-out" ] || exit 1; }
log() { exit_if_signed_out; echo "$*" >&2; }
log_once() { exit_if_signed_out; grep -qsxF -e "$*" "$scratch/logged" || echo "$*" | tee -a "$scratch/logged" >&2; }
# A command sets `unfinished` while a failure would leave the cluster down.
unfinished=''
fail() {
  if [ "$unfinished" ]; then log "$unfinished"; fi
  log "cluster.sh: $*"
  exit 1
}
first() { sed -n 1p; }
has_option() { [[ "$options " = *" $1 "* ]]; }
is_dry_run() { has_option --dry-run; }
at_most() { echo $((PATIENCE < $1 ? PATIENCE : $1)); }

# unmet REASON: fails, and sets `unmet_reason`. This is how a condition of wait_until or verify reports why it does not hold.
unmet_reason=''
unmet() {
  unmet_reason=$1
  return 1
}
DEFAULT_ADVICE="Check $self status, then run this command again."

# wait_until [--advice TEXT] [--hint TEXT] CONDITION...: prints the hint while it waits, and the advice on a timeout. A condition that fails
# without a reason never times out.
wait_until() {
  local end=$((SECONDS + PATIENCE)) reported='' advice='' hint=''
  if [ "$1" = --advice ]; then advice=$2 && shift 2; fi
  if [ "$1" = --hint ]; then hint=$2 && shift 2; fi
  until unmet_reason='' && "$@"; do
    exit_if_signed_out
    if [ "$unmet_reason" ]; then
      ((SECONDS < end)) || fail "timed out: $unmet_reason. ${advice:-$DEFAULT_ADVICE}"
      [ "$unmet_reason" = "$reported" ] || log "Waiting: $unmet_reason${hint:+. $hint}"
    fi
    reported=$unmet_reason
    sleep 5
  done
}

# hours_since TIME: TIME is ISO 8601 in UTC. GNU and BSD date have no common option to parse it.
hours_since() {
  date -u "+$1%n%Y-%m-%dT%H:%M" | awk -F '[-T:]' '
    { y = $1 - ($2 < 3); days = 365 * y + int(y / 4) - int(y / 100) + int(y / 400) + int((($2 + 9) % 12 * 153 + 2) / 5) + $3
      hours[NR] = days * 24 + $4 + $5 / 60 }
    END { print int(hours[2] - hours[1]) }'
}

# select_rows COLUMNS OUTPUT [CONDITION...]: queries the table on standard input. OUTPUT is `all` or a comma-separated list
# of columns. A condition is COLUMN=VALUES or COLUMN!=VALUES, with white space between the values. Without values, = matches no
# row, and != matches every row.
select_rows() {
  awk 'BEGIN {
      for (i = split(ARGV[1], names); i; i--) column[names[i]] = i
      width = split(ARGV[2] == "all" ? ARGV[1] : ARGV[2], output, "[, ]")
      for (n = 3; n < ARGC; n++) {
        name = substr(ARGV[n], 1, index(ARGV[n], "=") - 1)
        for (i = split(substr(ARGV[n], length(name) + 2), values); i; i--) listed[n, values[i]]
        negated[n] = sub(/!$/, "", name)
        tested[n] = column[name]
      }
      ARGC = 1
    }
    NF {
      for (n in tested) {
        is_listed = (n, $(tested[n])) in listed
        if (negated[n] && is_listed) next
        if (!negated[n] && !is_listed) next
      }
      for (i = 1; i <= width; i++) printf "%s%s", $(column[output[i]]), (i < width ? " " : "\n")
    }' "$@"
}

nodes() { select_rows 'broker host zone subnet address type directory image' "$@" <<< "$NODES"; }
# node BROKER COLUMN: prints the broker's value in NODES, or nothing if the profile does not set it.
node() { nodes "$2" "broker=$1" "$2!=-"; }
BROKERS=$(nodes broker | xargs)
