# Records the cluster's history in the output directory.
# The file launched-in ends a draft. So until an instance has run, `prepare` keeps the history in prepared-in.
history_file() {
  if [[ $name =~ ^(prepare|delete)$ && ! -e launched-in ]] && ! is_launched; then echo prepared-in; else echo launched-in; fi
}

# remember LINE: adds LINE to the history. While a command is still planning, the line waits for the plan's approval.
remember() {
  local line file
  is_approved || { echo "$1" >> "$scratch/plan/history" && return; }
  file=$(history_file)
  if [[ -e prepared-in && ! -e $file ]]; then mv prepared-in "$file"; fi
  for line in "$ACCOUNT $REGION" "$1"; do grep -qsx "$line" "$file" || echo "$line" >> "$file"; done
}

remember_identity() {
  remember "$ACCOUNT $REGION"
  if [ "$CLUSTER_ID" ]; then remember "id $CLUSTER_ID"; fi
}

# Prints the cluster's history, including the lines that wait for the plan's approval.
print_history() { cat launched-in prepared-in "$scratch/plan/history" 2> /dev/null || true; }

forget_lines() {
  if [ ! -e launched-in ]; then return; fi
  sed "/$1/d" launched-in > launched-in.new
  mv launched-in.new launched-in
}
