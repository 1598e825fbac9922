#!/bin/bash
# A recreated stack or Terraform module gives each broker a blank volume, even if its earlier volume still exists. Detach and untag the
# blank volume, so that the node attaches the earlier one.
reattach_earlier_volumes() {
  local broker blank instance earlier output
  for broker in $(volumes broker | uniq -d); do
    read -r blank instance <<< "$(volumes id,instance "broker=$broker" state=in-use | first)"
    earlier=$(volumes id "broker=$broker" "id!=$blank")
    if [ -z "$instance" ] || [ "$(wc -w <<< "$earlier")" -ne 1 ]; then continue; fi
    output=$(time_limit=$(at_most 120) run_on_instance "$instance" 'sudo kafka-node claim 2>&1 || true') || continue
    if [[ $output != *"$blank is blank"* ]]; then continue; fi
    log "Broker $broker: replacing the blank volume $blank with its earlier volume $earlier"
    aws ec2 detach-volume --volume-id "$blank" > /dev/null
    aws ec2 delete-tags --resources "$blank" --tags Key=kafka-broker-id
    load_volumes
  done
}
