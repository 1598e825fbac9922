#!/bin/bash
## delete [--and-data]
##   Ends all that `launch` made but names in a hosted zone of yours, after you have typed the cluster's name. The data volumes stay,
##   and are billed, unless you say --and-data.
run_delete() {
  local volume answer='' records left fate='stay, and are billed'
  take_lock
  [ -e launched-in ] || fail "AWS has nothing of $CLUSTER in this account and region, and from this folder nothing was launched"
  # What a restore has put aside is the cluster's too.
  DATA_VOLUMES=$(awk 'NF && !seen[$2]++' <<< "$DATA_VOLUMES"$'\n'"$ASIDE" | sort -n)
  find_made
  records=$(find_records)
  if [[ $options = *--and-data* ]]; then fate='are DELETED, with all records in them'; fi
  say "These instances end:"
  awk '{print NF ? "  broker " $1 ": " $2 ", " $5 : "  none"}' <<< "$INSTANCES" >&2
  say "With them goes $MADE."
  say "These data volumes $fate:"
  list_volumes <<< "$DATA_VOLUMES" >&2
  list_unknown >&2
  if [ "$records" ]; then say "These names, which others have written into the cluster's hosted zone, go with it:"$'\n'"$records"; fi
  if [ -z "$yes" ]; then
    printf "Type the cluster's name to go on: " >&2
    read -r answer || say
    [ "$answer" = "$CLUSTER" ] || fail "nothing is deleted, since that isn't the name $CLUSTER. Without a terminal say --yes"
  fi
  remove
  if [ "${BUNDLE_PATH-}" ]; then delete_bundle; fi
  left=$(instances | awk '{print $2}')
  [ -z "$left" ] || fail "these instances still run, and nothing knows them any more. See why, and end them in the EC2 console:" $left
  if [ "$(snapshots || true)" ]; then say "its snapshots stay, and are billed: docs/delete.md says how to delete them"; fi
  if [[ $options = *--and-data* ]]; then
    for volume in $(awk '{print $2}' <<< "$DATA_VOLUMES"); do
      if aws ec2 wait volume-available --volume-ids "$volume"; then aws ec2 delete-volume --volume-id "$volume" && continue; fi
      left="$left $volume"
    done
    [ -z "$left" ] || fail "these volumes stay, as AWS says above. Mend that, and run this again:$left"
    if [ "${AUTHORITY_PARAMETER-}" ]; then remove_authority; fi
    rm -f launched-in
    echo "$CLUSTER is deleted. Remove this folder too, or the next render takes it for a cluster that runs"
  else
    echo "$CLUSTER is deleted. $self launch makes it anew, with the data volumes that stay"
  fi
}
