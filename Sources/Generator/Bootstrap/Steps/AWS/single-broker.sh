#!/bin/bash
# A single broker has no replica to copy from. If it doesn't claim its volume, each replacement in an Auto Scaling group would
# start empty, and look healthy.
refuse_group() {
  local state zone
  state=$(group_state) ||
    fail "the instance metadata service did not respond, so this may be an empty replacement in an Auto Scaling group."
  if [ "$state" ]; then
    zone=$(instance_metadata placement/availability-zone)
    fail "this broker has no data, and an Auto Scaling group would replace it without its volume." \
      "Attach its previous volume, if any. For a group, use the user-data from:" \
      "kafka-cloud-init render $CLUSTER -o group --set identity=volume --set 'route53={}'" \
      "--set 'nodes.host=kafka-{id}.$CLUSTER.internal' --set 'nodes.zones=[$zone]' --set 'delivery=[launch-template]'"
  fi
}

# The step `disk` may have asked too early, so ask again as late as possible.
refuse_blank_broker_in_group() {
  if ! has_data; then
    pull_images broker
    refuse_group
  fi
}
