# Runs the AWS CLI.
# These variables override the user's AWS CLI settings, which would change the text that this script reads or make it wait for input. The
# history would keep the CA's private key.
export AWS_DEFAULT_OUTPUT=text AWS_PAGER='' AWS_CLI_ERROR_FORMAT=legacy AWS_CLI_AUTO_PROMPT=off AWS_CLI_HISTORY_FILE=$scratch/history \
  AWS_RETRY_MODE=standard AWS_MAX_ATTEMPTS=${AWS_MAX_ATTEMPTS:-8}

# An alias can redefine any command, and no variable turns aliases off. Give the CLI a home directory that links to all other files.
cli_home=${HOME-}
if [ -s "$cli_home/.aws/cli/alias" ]; then
  cli_home=$scratch/home
  mkdir -p "$cli_home/.aws/cli"
  for file in "$HOME"/* "$HOME"/.[!.]* "$HOME"/.aws/* "$HOME/.aws/cli/cache"; do
    if [ -e "$file" ] && [ ! -e "$cli_home/${file#"$HOME"/}" ]; then ln -s "$file" "$cli_home/${file#"$HOME"/}"; fi
  done
fi

# The errors for expired credentials, from AWS and from the CLI itself (exceptions.py and credentials.py in botocore).
EXPIRED='ExpiredToken|RequestExpired|Request has expired|[Tt]oken has expired|(is|still) expired|session .*has expired|aws login'
EXPIRED+='|Error (when retrieving|loading) (SSO|login|token|credentials)|Unable to locate credentials|Cannot refresh credentials'
# The errors for credentials that AWS does not know, such as revoked ones.
UNKNOWN='InvalidClientTokenId|UnrecognizedClient|InvalidAccessKeyId|\(InvalidToken\)|validate the provided access credentials'

# Runs the AWS CLI. If the credentials have expired, the whole script exits, even from a subshell or where errors are ignored.
aws() {
  local error status=0
  exit_if_signed_out
  if [ "$verbose" ]; then log "+ aws $*"; fi
  if is_dry_run && ! is_planning_call "$@"; then fail "internal error: a dry run must not call aws $1 $2."; fi
  # Use `env`, not `command`: with `command`, bash 3.2 (macOS) exits even on errors that the caller handles.
  { error=$(env ${cli_home:+"HOME=$cli_home"} aws "$@" 2>&1 >&3 3>&-) || status=$?; } 3>&1
  # The Free Tier API is called in us-east-1, which does not know the valid credentials of other partitions.
  if ((status)) && [[ $error =~ $EXPIRED || ($error =~ $UNKNOWN && $1 != freetier) ]]; then
    echo "$error" > "$scratch/signed-out"
    kill -USR1 $$ 2> /dev/null || true
    exit 1
  fi
  if [ "$error" ]; then echo "$error" >&2; fi
  return $status
}

# Whether an AWS call changes no resource. The commands that a plan sends to a node only read.
is_planning_call() {
  [[ $2 =~ ^((describe|get|list|head)-.*|wait|send-command|send-ssh-public-key|delete-change-set)$ ]] ||
    [[ " $* " = *' --dry-run '* || " $* " = *' --no-execute-changeset '* || " $* " = *' --generate-cli-skeleton '* ]]
}

# or_empty PATTERN COMMAND...: prints the output, or nothing if the error matches PATTERN. Any other error is fatal.
or_empty() {
  local error
  error=$(mktemp "$scratch/error.XXXXXX")
  # A function may exit, which must not hide its error.
  ("${@:2}") 2> "$error" || grep -qE "$1" "$error" || fail "$(grep . "$error")"
}
ignore_error() { or_empty "$@" > /dev/null; }

ACCESS_DENIED='AccessDenied|UnauthorizedOperation'

# or_skip CHECK COMMAND...: like or_empty, for a read that the operator's policy may deny.
or_skip() {
  local error
  { error=$("${@:2}" 2>&1 >&3 3>&-) && return; } 3>&1
  [[ $error =~ $ACCESS_DENIED ]] || fail "$(grep . <<< "${error#cluster.sh: }")"
  log_once "Note: skipped the check for $1, because AWS denied a request."
}

# or_leave_to_administrator AWS_COMMAND COMMAND...: if the operator's policy denies COMMAND, prints AWS_COMMAND, and continues.
# `refusal` is a further error with that result.
or_leave_to_administrator() {
  local error refusals="$ACCESS_DENIED${refusal:+|$refusal}"
  if error=$("${@:2}" 2>&1 > /dev/null); then return; fi
  [[ $error =~ $refusals ]] || fail "$(grep . <<< "${error#cluster.sh: }")"
  log "Warning: AWS refused a step of the plan (${BASH_REMATCH[0]}). To finish it, an administrator must run: $1"
}

# retrying PATTERN COMMAND...: repeats the command while its error matches PATTERN, for about `retry_minutes` (default: 2).
retrying() {
  local error status try
  for ((try = 0; try < ${retry_minutes:-2} * 12; try++)); do
    status=0
    { error=$("${@:2}" 2>&1 >&3 3>&-) || status=$?; } 3>&1
    [[ $status != 0 && $error =~ $1 ]] || break
    sleep 5
  done
  if [ "$error" ]; then echo "$error" >&2; fi
  return $status
}

# The error of EC2 and Auto Scaling until they know a new instance profile (github.com/hashicorp/terraform-provider-aws/issues/5633).
UNKNOWN_PROFILE='Invalid IAM Instance Profile'
