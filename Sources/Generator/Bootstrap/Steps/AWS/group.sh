#!/bin/bash
# Prints the instance's target state in its Auto Scaling group, or nothing if it is not known to be in one. The value needs no
# IAM role. It can appear some time after the launch, and a former member has `Detached` (Auto Scaling user guide, "Retrieve the
# target lifecycle state through instance metadata").
group_state() {
  local state
  state=$(query_metadata autoscaling/target-lifecycle-state) || [ $? = 22 ] || return
  echo "${state#Detached}"
}

warn_of_group() {
  if [ "$(group_state)" ]; then
    echo "warning: this instance is in an Auto Scaling group, and a replacement would not get its data volume."
  fi
}
