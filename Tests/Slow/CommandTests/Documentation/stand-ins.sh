#!/bin/bash
# Sourced before the commands of a documentation page. kafka-cloud-init is the real program, and aws talks to the local API.
# Commands that need a node or would change this machine are replaced by functions that check their arguments.
# shellcheck disable=SC2317,SC2329  # the page's commands call these functions
set -eu
# A stand-in may exit without reading its input, which kills the previous command of a pipeline.
set +o pipefail

# Pipelines and command substitutions can hide an exit status, so the test reads this file too.
problems=$PWD/problems
problem() {
  echo "$*" >> "$problems"
  return 1
}

# Only harmless tools are in PATH, so that a new command in a page fails instead of running as root.
real_path=$PATH
mkdir tools
for tool in awk base64 bash cat cmp cut date diff dirname grep gunzip gzip head id jq mkdir mv openssl sed seq sort tail tee tr uniq wc zcat; do
  if file=$(type -P $tool); then ln -s "$file" tools; fi
done
real() { PATH=$real_path command "$@"; }
export PATH="$PWD/tools"
command_not_found_handle() { problem "no stand-in for the command $1"; }

for tool in apt cd cp curl df getent git journalctl kcat nc rm sleep ssh systemctl tar terraform xfs_admin xfs_growfs; do
  eval "$tool() { :; }"
done

docker() {
  if [ "$1" = inspect ]; then echo confluentinc/cp-kafka; fi
}

xargs() {
  cat > /dev/null
  while [[ $1 = -* || $1 = [0-9]* ]]; do shift; done
  "$@" example
}

make() {
  local word
  for word; do
    [[ $word = *=* ]] || grep -q "^$word:" "$CHECKOUT/Makefile" || problem "the Makefile has no target $word"
  done
}

kafka-cloud-init() {
  local status=0
  case $1 in
    init) real rm -rf "profiles/$2.yaml" "output/$2" ;;
    # `verify` would contact the example's hosts, so only check its options and its profile.
    verify)
      require_options "$("$PROGRAM" verify --help)" "$@"
      set -- check "$2"
      ;;
  esac
  "$PROGRAM" "$@" || status=$?
  # `diff` exits with status 1 when it finds a difference.
  [ $status = 0 ] || [ "$1 $status" = "diff 1" ] || problem "kafka-cloud-init $* exited with status $status"
}

.build/debug/kafka-cloud-init() { kafka-cloud-init "$@"; }

# require_options HELP ARGUMENT...
require_options() {
  local word
  for word in "${@:2}"; do
    [[ $word != --* || $1 = *"${word%%=*}"* ]] || problem "unknown option $word in: ${*:2}"
  done
}

./output/orders/cluster.sh() {
  local help
  # Some commands exist only in secured clusters.
  if ! help=$(help_of output/orders "$1"); then
    "$PROGRAM" render orders --output secured --set 'security={}' --set 'metrics={}' &> /dev/null
    help=$(help_of secured/orders "$1") || problem "cluster.sh has no command $1"
  fi
  if [ "$1" != shell ]; then
    require_options "$help" "$@"
  elif [[ $* = */instance-id ]]; then
    echo i-0123456789abcdef0
  elif [ $# = 3 ]; then
    bash -n -c "$3" || problem "syntax error in: $3"
  else
    "${@:3}"
  fi
}

./output/rescue/cluster.sh() { ./output/orders/cluster.sh "$@"; }

# help_of DIRECTORY COMMAND
help_of() {
  local help
  help=$(real bash "$1/cluster.sh" "$2" --help 2> /dev/null) || return
  if [ "$2" = --help ] || grep -qE "^  $2( |\$)" <<< "$help"; then echo "$help"; else return 1; fi
}

sudo() {
  if [ "$(type -t "$1")" = function ]; then "$@"; fi
}

kafka-node() {
  grep -rqE "^step_$1\(\)|^ +([a-z-]+ \| )*$1( \| [a-z-]+)*\)" "$CHECKOUT/Sources/Generator/Bootstrap/Steps" || problem "kafka-node has no command $1"
  if [ "$1" = status ]; then echo healthy; fi
  # The port differs between clusters, and `tool` supplies the right one.
  [[ $* != *broker:29092* ]] || problem "omit --bootstrap-server from: kafka-node $*"
}

# The examples name resources that don't exist, so accept errors from the API, but not from the CLI's own validation.
aws() {
  local output
  if [ "$2" = start-session ]; then return; fi
  if [ "$2" = wait ]; then set -- "$@" --generate-cli-skeleton; fi
  if ! output=$(AWS_MAX_ATTEMPTS=1 real aws "$@" 2>&1 < <(echo example)); then
    [[ $output = *"An error occurred ("*") when calling"* || $output = *"Unable to parse response"* ]] || problem "aws $*: $output"
    output=''
  fi
  # The pages pass these answers on to other calls.
  case $* in
    *attachment.device* | *'Volumes[?!('*) return ;;
    *list-attached-role-policies* | *list-policies*) output=arn:aws:iam::123456789012:policy/example ;;
    *list-resource-record-sets*) output='5 192.0.2.1' ;;
    *'VpcId, SubnetId'*) output='us-east-1a vpc-0123456789abcdef0 subnet-0123456789abcdef0 10.0.0.5' ;;
    *'[VolumeId, Size]'*) output='vol-0123456789abcdef0 100' ;;
    *'SubnetId, PrivateIpAddress'*) output=$(grep -oE 'Zone|SubnetId|Address' <<< "$*" | tr '\n' ' ') ;;
  esac
  echo "${output:-example}"
}
