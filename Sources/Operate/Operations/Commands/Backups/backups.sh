# Lists the backups, and decides which fit the rendered files.
# Sets BACKUPS to one row per snapshot or set-aside volume. Rows with the same time form one backup. `origin` is the volume whose data a
# row holds, and `requires` is that volume's tag kafka-requires. `taken` is the time of the data, and `started` that of the snapshot.
load_backups() {
  load_snapshots
  BACKUPS=$(
    restore_volumes time,broker,id,size,time,id,requires,started state!=error | sed 's/$/ None volumes/'
    snapshots final,broker,id,size,final,volume,requires,started,stage state=completed final!=None | sed 's/$/ final/'
    # Snapshots that start within one hour form one backup (Data Lifecycle Manager API reference, CreateRule).
    snapshots started,broker,id,size,volume,requires state=completed backup!=None | sort | awk '
      function flush(volume) { for (volume in rows) print time, rows[volume], "None daily"; split("", rows) }
      { minute = substr($1, 12, 2) * 60 + substr($1, 15, 2) }
      substr($1, 1, 10) != substr(time, 1, 10) || minute - start >= 60 || $5 in rows { flush(); start = minute }
      { time = substr($1, 1, 16); rows[$5] = $2 " " $3 " " $4 " " substr($1, 1, 19) " " $5 " " $6 " " $1 }
      END { flush() }'
  )
}
backups() { select_rows 'time broker source size taken origin requires started stage kind' "$@" <<< "$BACKUPS"; }

# backup_period TIME: prints from when to when the data of that backup was taken.
backup_period() {
  { backups taken "time=$1" kind!=volumes | grep . || backups started "time=$1" started!=None | grep . || echo "$1"; } | cut -c -19 |
    LC_ALL=C sort -u | awk 'NR == 1 {oldest = $0} {newest = $0} END {print (NR > 1 ? "from " oldest " to " : "at ") newest}'
}

# Prints one row per backup, oldest first. `missing` lists the brokers that are not in the backup, or is "-". For `fits` and `requires`,
# see print_fit.
list_backups() {
  local time missing
  for time in $(backups time | LC_ALL=C sort -u); do
    missing=$(nodes broker "broker!=$(backups broker "time=$time")" | paste -sd , -)
    echo "$time ${missing:--} $(backups kind,stage "time=$time" | tail -n 1) $(print_fit "$time")"
  done | select_rows 'time missing kind stage fits requires' "$@"
}

# print_fit TIME: prints whether the backup fits the rendered files (yes, no or unknown), and what it requires: the value of REQUIRES,
# during/STAGE or before/STAGE. On data that they do not fit, the brokers never start, or they start without their topics.
print_fit() {
  local requires taken later next_time next_stage next_requires stage
  requires=$(backups requires "time=$1" requires!=None | sort -u | paste -sd / -)
  taken=$(backups taken "time=$1" | LC_ALL=C sort | tail -n 1)
  later=$(backups taken,stage,requires stage!=None | LC_ALL=C sort -u | awk -v taken="$taken" '$1 >= taken')
  read -r next_time next_stage next_requires <<< "$later"
  if [[ $next_stage = after/* && $next_time != "$taken" && $requires = "$next_requires" ]]; then
    # The rest of the stage is missing from the data, so only that stage's files can complete it.
    if [ "${next_stage#*/} $requires" = "$STAGE_NAME $REQUIRES" ]; then echo "yes during/$STAGE_NAME"; else echo "no during/${next_stage#*/}"; fi
    return
  fi
  # Earlier versions of this program recorded nothing. Such a backup requires the same as the snapshots before the next stage.
  if [[ -z $requires && $next_stage = before/* && $next_requires != None ]]; then requires=$next_requires; fi
  stage=$(awk -v files="$REQUIRES" -v current="before/$STAGE_NAME" '$3 == files || $2 == current {print $2; exit}' <<< "$later")
  if [ "$requires" = "$REQUIRES" ]; then
    echo "yes $requires"
  elif [ "$requires" ]; then
    echo "no $requires"
  elif [ "$stage" ]; then
    echo "no before/${stage#*/}"
  else
    echo 'unknown -'
  fi
}

# describe_mismatch REQUIREMENTS: prints why a backup does not fit the rendered files.
describe_mismatch() {
  case $1 in
    during/* | before/*) echo "was taken ${1%/*} the stage ${1#*/}" ;;
    *) echo "requires $(differing_fields "$1" "$REQUIRES"), but the rendered files have $(differing_fields "$REQUIRES" "$1")" ;;
  esac
}

# differing_fields REQUIREMENTS OTHERS
differing_fields() {
  local fields
  fields=$(tr / '\n' <<< "$1" | select_rows field all "field!=${2//\// }" | sort -u | xargs)
  echo "${fields:-no protocol setting}"
}

print_backups() {
  local time missing kind stage fits requires line
  load_volumes
  load_backups
  [ "$BACKUPS" ] || fail "there are no backups. For daily ones, add backup: {days: 7} to the profile, render, and run $self launch."
  list_backups all | while read -r time missing kind stage fits requires; do
    line=$time
    if [ "$missing" != - ]; then line="$line, without broker $missing"; fi
    case $kind/$stage in
      final/None) line="$line, final snapshots" ;;
      final/*) line="$line, ${stage%/*} the stage ${stage#*/}" ;;
      volumes/*) line="$line, volumes set aside" ;;
    esac
    if [ "$fits" = no ]; then line="$line, does not fit the rendered files"; fi
    echo "$line"
    # Scripts pass a line of the standard output to `restore`.
    if [ "$kind" = daily ]; then log "  taken $(backup_period "$time")"; fi
  done
}
