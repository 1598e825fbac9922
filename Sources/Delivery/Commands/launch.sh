#!/bin/bash
## launch [--no-wait]
##   Makes the cluster, or brings what was rendered last to AWS, and waits until every broker is up. It never makes a second instance of
##   a broker, and ends none without asking.
run_launch() {
  local instance
  take_lock
  if [ -z "$DATA_VOLUMES$INSTANCES" ]; then find_untagged; fi
  need_volumes
  before_launch
  if [ "$CLAIMS" ]; then return_volumes; fi
  apply
  if [ "${AUTHORITY_PARAMETER-}" ]; then keep_authority; fi
  INSTANCES=$(instances)
  # If a volume was made larger, its file system follows.
  for instance in $(awk '$3 == "running" {print $2}' <<< "$INSTANCES"); do
    within=$(at_most 120) on_instance "$instance" 'sudo kafka-node mount' &> /dev/null || true
  done
  if [ "$DOMAIN" ]; then name_brokers; fi
  if [[ $options = *--no-wait* ]]; then return; fi
  say "waiting until every broker is up, which takes some minutes at first"
  await
  echo "all brokers are up. To send a first record: $self connect"
}

# Brings what was rendered last to AWS, by the form of delivery.
apply() {
  find_made
  need_zones
  if [ "${AUTHORITY_PARAMETER-}" ]; then need_authority; fi
  note "$ACCOUNT $REGION"
  if [ "${BUNDLE_PATH-}" ]; then upload_bundle; fi
  deploy
}
