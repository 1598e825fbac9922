# Chooses the backup that `restore` uses.
# choose_backup LIMIT: sets `time`, `fits` and `requires` (see list_backups), and `sources` to rows of "BROKER SOURCE SIZE".
choose_backup() {
  local listed chosen newer missing misplaced
  load_backups
  listed=$(list_backups time,kind,missing,fits,requires)
  # To restore set-aside volumes, the user must give their exact time. A backup that does not fit may be complete for its own files.
  chosen=$(awk -v limit="$1" '
    $3 != "-" && $4 != "no" { next }
    $2 == "volumes" ? $1 == limit : substr($1, 1, length(limit)) <= limit { last = $1 " " $4 " " $5 }
    END { print last }' <<< "$listed")
  read -r time fits requires <<< "$chosen"
  missing=$(select_rows 'time kind missing fits' missing "time=$1" kind=volumes missing!=- fits!=no <<< "$listed")
  [ -z "$missing" ] || fail "the volumes that were set aside at $1 lack broker $missing. Run $self restore to list the backups."
  # Set-aside volumes are a backup only once, and a repeated command must not fall back to older data.
  if [ "$time" != "$1" ] && has_recorded "restored $1"; then
    fail "the backup of $1 was already restored, and no longer exists. Run $self restore to list the backups."
  fi
  [ "$time" ] || fail "no backup up to $1 includes all brokers. Run $self restore to list the backups."
  if [ "$fits" = no ]; then refuse_backup "$(select_rows 'time kind missing fits' time kind!=volumes missing=- fits!=no <<< "$listed" | tail -n 1)"; fi
  newer=$(awk -v limit="$1" -v time="$time" '$2 != "volumes" && $1 > time && substr($1, 1, length(limit)) <= limit {print $1}' <<< "$listed" | xargs)
  if [ "$newer" ]; then plan_step "Skip these newer backups, because they lack a broker: $newer."; fi
  misplaced=$(list_misplaced_volumes)
  sources=$(choose_sources "source!=$misplaced")
  # Don't reuse a volume from an earlier restore of these snapshots if a broker has used it since.
  if [[ $sources = *snap-* ]]; then sources=$(choose_sources "source!=$misplaced $(volumes id)"); fi
  (($(wc -l <<< "$sources") == $(wc -w <<< "$BROKERS"))) || fail "the backup of $time is no longer complete. Choose another one."
}

# Prints the volumes that an interrupted run has created in a zone that their broker has left since, as after an outage.
list_misplaced_volumes() {
  local broker
  for broker in $(nodes broker zone!=-); do restore_volumes id "broker=$broker" started!=None "zone!=$(node "$broker" zone)"; done
}

# BACKUPS lists volumes before snapshots, so the volumes of an interrupted run are reused. A copy of a volume can have its tags (AWS Backup
# copies them), and then its snapshots have them too.
choose_sources() {
  local broker kind tag candidates
  for broker in $BROKERS; do
    kind=$(backups kind "time=$time" "broker=$broker" "$@" | first)
    if (($(backups origin "time=$time" "broker=$broker" "kind=$kind" "$@" | sort -u | wc -l) > 1)); then
      tag=kafka-broker-id
      if [ "$kind" = volumes ]; then tag=kafka-restore; fi
      candidates=$(backups source,origin "time=$time" "broker=$broker" "kind=$kind" "$@" |
        awk '{printf "%s%s", separator, ($1 == $2 ? $1 : $1 " of " $2); separator = ", "}')
      fail "the backup of $time has data from more than one volume for broker $broker: $candidates. Remove the tag $tag from the wrong" \
        "ones, then run this command again."
    fi
    backups broker,source,size "time=$time" "broker=$broker" "$@" | first
  done
}

# refuse_backup NEWEST_THAT_FITS
refuse_backup() {
  log "The backup of $time $(describe_mismatch "$requires")."
  log "To restore it, return the profile and the output directory to their state of that time, but keep the current launched-in and any" \
    "Terraform state. Then run $self restore $time (docs/recover.md)."
  print_fitting_commit "$requires"
  fail "the backup of $time does not fit the rendered files, so nothing was changed.${1:+ The newest backup that fits is $1.}"
}

# print_fitting_commit REQUIREMENTS: names the newest commit whose cluster.sh has them, if the directory is in a git repository.
print_fitting_commit() {
  local setting=REQUIRES=$1 commit
  if [[ $1 = during/* ]]; then setting=STAGE_NAME=${1#*/}; fi
  for commit in $(git -C "$output_directory" log --all --format=%h -- cluster.sh 2> /dev/null); do
    git -C "$output_directory" show "$commit:./cluster.sh" 2> /dev/null | tr -d "'" | grep -xF "$setting" > /dev/null || continue
    log "Commit $commit has files that fit: git -C $(printf %q "$output_directory") restore --source $commit -- . ':!launched-in' ':!*.tfstate*'"
    return
  done
}
