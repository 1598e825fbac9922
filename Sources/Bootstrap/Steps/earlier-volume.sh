#!/bin/bash
# Adopts a volume from before the profile had a `cluster_id`. It has another UUID, so Kafka's meta.properties must confirm the id.
step_earlier-volume() {
  local disk properties
  disk=$(find_by_uuid)
  if [ "$disk" ]; then return; fi
  disk=$(VOLUME_UUID=$EARLIER_UUID find_by_uuid)
  if [ -z "$disk" ]; then return; fi
  # The mount is in a private namespace, so it disappears with the command, even if that is killed.
  properties=$(unshare -m sh -ec "mount -o ro,norecovery $disk /mnt; cat /mnt/kafka-data/meta.properties || true")
  # Only ZooKeeper mode writes version 0. There ZooKeeper chose the cluster id, so the UUID alone decides.
  if grep -qxE "cluster.id=$CLUSTER_ID|version=0" <<< "$properties"; then
    echo "VOLUME_UUID='$EARLIER_UUID'" >> /etc/kafka-node/node.env
    sync
  fi
}
