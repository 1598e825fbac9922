#!/bin/bash
# Downloads the files that did not fit into the user-data, checks their SHA-256, and installs them.
step_bundle() {
  local file=/etc/kafka-node/bundle.sh part=0 encoded='' sum=''
  # If the bundle is already installed, skip the download. A reboot then keeps any files that an operator has changed.
  if [ -e $file ]; then
    return
  fi
  use_aws
  # The bundle is gzipped, base64-encoded and split across numbered parameters. Read parameters until the checksum matches.
  until [ "$sum" = "${BUNDLE##*/}  -" ]; do
    part=$((part + 1))
    encoded+=$(aws ssm get-parameter --name "$BUNDLE-$part" --query Parameter.Value --output text) ||
      fail "the bundle is missing, incomplete or not readable by the instance role. Run: ./cluster.sh upload-bundle"
    base64 -d <<< "$encoded" | gzip -d > $file.new 2> /dev/null || true
    sum=$(sha256sum < $file.new)
  done
  (. $file.new; install_bundle)
  sync
  mv $file.new $file
}

# Load the downloaded bundle, which can define more boot steps.
if [ -e /etc/kafka-node/bundle.sh ]; then
  . /etc/kafka-node/bundle.sh
fi
