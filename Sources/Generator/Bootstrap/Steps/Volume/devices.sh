#!/bin/bash
# This file holds the volume's serial number while mkfs runs.
MKFS_MARKER=/etc/kafka-node/formatting

# True if this node started mkfs on the volume and did not finish. In that case sb_inprogress (byte 126 of the XFS superblock) is
# still set.
was_mkfs_interrupted() {
  local serial
  serial=$(volume_serial "$1") || return
  grep -qsx "$serial" "$MKFS_MARKER" && [ "$(read_hex "$1" 126 1)" = 01 ]
}

# read_hex DISK OFFSET COUNT
read_hex() {
  od -An -tx1 -j "$2" -N "$3" "$1" | tr -d ' '
}

# Prints the disk that has this broker's file system, if there is one.
find_by_uuid() {
  local disks
  # blkid exits with status 2 if nothing matches.
  disks=$(blkid -c /dev/null -t UUID="${VOLUME_UUID-none}" -o device) || [ $? = 2 ] || exit
  if (($(wc -w <<< "$disks") > 1)); then
    fail "several disks have this broker's UUID. Detach the copy and reboot: $(lsblk -dno NAME,SERIAL $disks | xargs)"
  fi
  echo "$disks"
}

# Prints the disk that is attached as $DEVICE. Xen instances rename the device, for example from sdf to xvdf.
find_by_name() {
  local disk
  if readlink -e "${DEVICE/sd/xvd}"; then
    return
  fi
  for disk in /dev/nvme*n1; do
    if [ "$(device_name "$disk")" = "${DEVICE#/dev/}" ]; then
      echo "$disk"
      return
    fi
  done
  return 1
}

# Nitro instances store the name, with or without /dev/, at the start of the last 1,024 bytes of the NVMe controller data (EC2 user
# guide, "Amazon EBS and NVMe").
device_name() {
  nvme id-ctrl -b "$1" | tail -c 1024 | head -c 32 | tr -d '\0 ' | cut -d / -f 3
}

# Prints the device names of all attached volumes.
device_names() {
  local disk
  for disk in /dev/nvme*n1; do
    device_name "$disk"
  done
  ls /dev/xvd?
} 2> /dev/null

# Prints an NVMe disk's serial number, which is its volume id without the hyphen (EC2 user guide, "Amazon EBS and NVMe"). The
# function fails for a Xen disk, which has no serial number.
volume_serial() {
  lsblk -dno SERIAL "$1" | grep -o 'vol[0-9a-f]*'
}

# Fails if an unreadable disk may be this broker's volume. blkid ignores disks with read errors, so the function reads the UUID from
# each superblock directly. Only NVMe and Xen disks (major numbers 259 and 202) can be EBS volumes.
check_disks_readable() {
  local disks disk uuid
  disks=$(lsblk -dnpo NAME -I 259,202)
  for disk in $disks; do
    if ! uuid=$(read_hex "$disk" 32 16) || [ "$uuid" = "${VOLUME_UUID//-/}" ]; then
      fail "$disk is unreadable. Repair or detach it."
    fi
  done
}

# Prints samples of a disk: the first 8 MiB, the last MiB, and 512 evenly spaced blocks of 16 KiB. Also prints the blocks at 64 and
# 128 MiB, where Btrfs and ext4 keep backup superblocks. Fails if any read fails.
read_samples() {
  local sectors blocks block
  # --getsz counts 512-byte sectors, whatever the disk's own sector size (blockdev(8)).
  sectors=$(blockdev --getsz "$1") || return
  blocks=$((sectors / 32))
  dd if="$1" bs=16K count=512 status=none || return
  dd if="$1" bs=16K skip=$((blocks - 64)) status=none || return
  for block in 4096 8192 $(seq 0 $((blocks / 512)) $((blocks - 1))); do
    dd if="$1" bs=16K skip="$block" count=1 status=none || return
  done
}

is_volume_mounted() {
  mountpoint -q "$MOUNT" && [ "$(findmnt -no UUID "$MOUNT")" = "${VOLUME_UUID-none}" ]
}

# After an I/O error, XFS stays mounted but rejects every operation.
check_file_system() {
  if findmnt "$MOUNT" > /dev/null && ! ls "$MOUNT" > /dev/null; then
    fail "the file system at $MOUNT has failed. Reboot the instance."
  fi
}

# Creates the mount point and makes it immutable, so that nothing is written to the root disk while the volume is missing. Fails if
# the directory contains files. Stock AMIs have no /data (Amazon Linux 2023 user guide, "Filesystem Layout"; file-hierarchy(7)).
lock_mount_point() {
  mkdir -p "$MOUNT"
  [ -z "$(ls -A "$MOUNT")" ] || fail "$MOUNT contains files on the root disk. Move them elsewhere."
  chattr +i "$MOUNT" || true
}
