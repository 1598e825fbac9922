# Hands the commands that HANDED_OVER lists to kafka-cloud-init.
set -eu

# Prints the path of the executable.
find_executable() {
  local build newest=''
  if type -P "${KAFKA_CLOUD_INIT:-kafka-cloud-init}"; then return; fi
  [ -z "${KAFKA_CLOUD_INIT-}" ] || return
  for build in "$(dirname "$0")"/../../.build/{release,debug}/kafka-cloud-init; do
    if [[ -x $build && $build -nt $newest ]]; then newest=$build; fi
  done
  [ "$newest" ] && echo "$newest"
}

# Returns if the script itself must run the command, or print its help.
hand_over() {
  local argument name='' executable
  for argument; do
    case $argument in
      -h | --help) return 0 ;;
      -*) ;;
      # After its broker, `shell` takes all arguments as the remote command.
      *) if [ "$name" = shell ]; then break; else name=${name:-$argument}; fi ;;
    esac
  done
  [[ $name && " $HANDED_OVER " = *" $name "* ]] || return 0
  if executable=$(find_executable); then exec "$executable" operate "$0" "$@"; fi
  echo "cluster.sh: ${KAFKA_CLOUD_INIT:-kafka-cloud-init} is required but was not found. Install it (docs/tutorial.md), or set" \
    "KAFKA_CLOUD_INIT to its path." >&2
  exit 1
}
hand_over "$@"
