# Records the cluster's history in the output directory.
# `render` refuses --not-launched once the file launched-in exists. So until an instance has run, `prepare` keeps the history in prepared-in.
history_file() {
  if [ ! -e launched-in ] && command_has launch=no && ! is_launched; then echo prepared-in; else echo launched-in; fi
}

# remember LINE: adds LINE to the history. While a command is still planning, the line waits for the plan's approval.
remember() {
  local line file
  is_approved || { echo "$1" >> "$scratch/plan/history" && return; }
  file=$(history_file)
  if [[ -e prepared-in && $file = launched-in ]]; then
    replace_history launched-in awk '!seen[$0]++' <(saved_history)
    rm "$output_directory/prepared-in"
  fi
  for line in "$ACCOUNT $REGION" "$1"; do grep -qsxF -e "$line" "$file" || echo "$line" >> "$file"; done
}

# replace_history FILE COMMAND...: the command prints the new lines.
replace_history() { "${@:2}" > "$output_directory/$1.new" && mv "$output_directory/$1.new" "$output_directory/$1"; }

# `render` replaces the output directory, even while a command runs. So a command works on a copy of the rendered files, which links to
# the files that it writes.
enter_copy() {
  local file files=() copy=$scratch/output/$CLUSTER
  for file in broker* autoscaling iam acls topics bundle.sh ./*.json ./*.yaml; do
    if [ -e "$file" ]; then files+=("$file"); fi
  done
  mkdir -p "$copy"
  cp -RL ${files[@]+"${files[@]}"} "${0##*/}" "$copy"
  ln -s "$output_directory"/{launched-in,prepared-in,terraform} "$copy"
  cd "$copy" || exit
}

remember_identity() {
  remember "$ACCOUNT $REGION"
  if [ "$CLUSTER_ID" ]; then remember "id $CLUSTER_ID"; fi
}

check_history() {
  local file line
  for file in launched-in prepared-in; do
    if [ ! -s $file ]; then continue; fi
    line=$(sed -nE '/^(<{7}|[|]{7}|={7}|>{7})/=' $file | first)
    [ -z "$line" ] ||
      fail "${self%/*}/$file is damaged: line $line is a merge conflict marker. To repair it, delete the markers, and keep the lines of both sides."
    [[ $(first < $file) =~ ^[0-9]+\ [a-z]+(-[a-z]+)+-[0-9]+$ ]] ||
      fail "${self%/*}/$file is damaged: line 1 is not an account id and a region. To repair it, restore the file from git or from a backup."
  done
}

saved_history() { cat launched-in prepared-in 2> /dev/null || true; }

# Prints the cluster's history, including the lines that wait for the plan's approval.
print_history() { saved_history && cat "$scratch/plan/history"; }
history_has() { print_history | grep -xF -e "$1" > /dev/null; }
# has_recorded LINE: unlike history_has, it ignores the plan, and a cluster that is only prepared.
has_recorded() { grep -qsxF -e "$1" launched-in; }

forget_lines() {
  local file
  for file in launched-in prepared-in; do
    if [ ! -e $file ]; then continue; fi
    replace_history $file sed "/$1/d" $file
  done
}

# record_resource KIND ID [ZONE]: the line has the cluster's name, so that a copy of this directory under another name owns nothing.
record_resource() { remember "resource $CLUSTER $*"; }
forget_resources() { forget_lines "^resource $CLUSTER $1 "; }
recorded_resources() { print_history | select_rows 'line cluster kind id zone' "$@" line=resource "cluster=$CLUSTER" | awk '!seen[$0]++'; }
# recorded KIND [CONDITION...]: prints the IDs.
recorded() { recorded_resources id "kind=$1" "${@:2}"; }

# Keeps only what the next cluster of this name must know: which CA is kept, and which snapshots and volumes are no sign of lost data.
end_history() {
  local remnants id kept="^resource $CLUSTER remnant " file=prepared-in
  remnants=$(stray_volumes && or_skip snapshots newest_backup)
  for id in $remnants; do record_resource remnant "$id"; done
  if [ "$AUTHORITY_PARAMETER$(recorded 'key parameter')" ] && ! has_option --no-snapshot; then
    log "The CA and its KMS key are kept, because a restore needs them. To delete them, run: $self delete --and-data --no-snapshot"
    kept+="|^(stage|clients|resource $CLUSTER (key|parameter)) " file=$(history_file)
  elif [ -z "$(recorded remnant)" ]; then
    rm -f "$output_directory"/{launched-in,prepared-in}
    return
  fi
  replace_history "$file" cat <(printf '%s\n' "$ACCOUNT $REGION" "resource $CLUSTER history complete") <(saved_history | sed -nE "/$kept/p")
  if [ "$file" = launched-in ]; then rm -f "$output_directory/prepared-in"; else rm -f "$output_directory/launched-in"; fi
}
