#!/bin/bash
# machine.sh DIRECTORY: runs the script on standard input as root, in a disposable copy of this machine.
# The copy is an overlay on /. Writes go to DIRECTORY/upper and persist between runs; mounts and /run do not, as after a
# reboot. Commands in DIRECTORY/upper/commands override the real ones, and network.py is the only network service.
set -eu
directory=$1
if [ "${2-}" != inside ]; then
  exec unshare --mount --net --pid --fork --kill-child --propagation private bash "$0" "$directory" inside
fi
if [ ! -e "$directory/root" ]; then
  mkdir -p "$directory/upper"/{usr/local,etc/docker,var/lib/cloud/instance} "$directory/work" "$directory/root"
  # Hide the host's other top-level paths, such as /data. Overlayfs treats a 0/0 character device as a deleted file.
  for path in /*; do
    case $path in
      /bin | /dev | /etc | /home | /lib* | /mnt | /opt | /proc | /root | /run | /sbin | /srv | /sys | /tmp | /usr | /var) ;;
      *) [ -e "$directory/upper$path" ] || mknod "$directory/upper$path" c 0 0 ;;
    esac
  done
fi
# The bind mounts hide the host's locally installed software and its Docker configuration.
echo "overlay $directory/root overlay lowerdir=/,upperdir=$directory/upper,workdir=$directory/work 0 0
/dev $directory/root/dev none rbind 0 0
/sys $directory/root/sys none bind 0 0
proc $directory/root/proc proc defaults 0 0
tmpfs $directory/root/run tmpfs defaults 0 0
$directory/upper/usr/local $directory/root/usr/local none bind 0 0
$directory/upper/etc/docker $directory/root/etc/docker none bind 0 0" > "$directory/fstab"
mount --all --fstab "$directory/fstab"
tools=$(dirname "$0")/../../.build/tools
if [ -d "$tools" ]; then mount --bind -o X-mount.mkdir "$tools" "$directory/root/var/tools"; fi
if [ -e "$directory/upper/network.py" ]; then
  ip -batch - << END
link set lo up
address add 169.254.169.254/32 dev lo
END
  chroot "$directory/root" /usr/bin/python3 -IS /network.py &> /dev/null &
  until [ -e "$directory/root/run/network" ]; do sleep 0.05; done
fi
# Without SSL_CERT_FILE `openssl x509` reads all of the machine's CA certificates, which takes longer than anything else it does.
# SECONDS makes bash believe that a step has already waited for a minute and a half. Each pause of `retry` counts as another half.
# shellcheck disable=SC2016
chroot "$directory/root" /usr/bin/env -i SECONDS=90 PATH=/commands:/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin:/var/tools/bin \
  'BASH_FUNC_sleep%%=() { [ "${FUNCNAME[1]-}" != retry ] || SECONDS=$((SECONDS + 30)); command sleep "$@"; }' SSL_CERT_FILE=/dev/null bash -u -s
