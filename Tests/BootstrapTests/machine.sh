#!/bin/bash
# machine.sh DIRECTORY: runs standard input as a root's script on a throw-away copy of this machine.
# The copy is an overlay over /: what is written lands in DIRECTORY/upper and is there again in the next run; mounts and
# /run are not, as after a reboot. Commands of DIRECTORY/upper/commands stand in for the machine's own, and network.py for
# all of the network.
set -eu
directory=$1
if [ "${2-}" != inside ]; then
  exec unshare --mount --net --pid --fork --kill-child --propagation private bash "$0" "$directory" inside
fi
if [ ! -e "$directory/root" ]; then
  mkdir -p "$directory/upper"/{usr/local,etc/docker,var/lib/cloud/instance} "$directory/work" "$directory/root"
  # What else lies in / here, such as a /data, would look like the machine's own. Overlayfs hides what has such a device.
  for path in /*; do
    case $path in
      /bin | /dev | /etc | /home | /lib* | /mnt | /opt | /proc | /root | /run | /sbin | /srv | /sys | /tmp | /usr | /var) ;;
      *) [ -e "$directory/upper$path" ] || mknod "$directory/upper$path" c 0 0 ;;
    esac
  done
fi
# What somebody installed here beside the distribution's packages, or told Docker, isn't so on the machine.
echo "overlay $directory/root overlay lowerdir=/,upperdir=$directory/upper,workdir=$directory/work 0 0
/dev $directory/root/dev none rbind 0 0
/sys $directory/root/sys none bind 0 0
proc $directory/root/proc proc defaults 0 0
tmpfs $directory/root/run tmpfs defaults 0 0
$directory/upper/usr/local $directory/root/usr/local none bind 0 0
$directory/upper/etc/docker $directory/root/etc/docker none bind 0 0" > "$directory/fstab"
mount --all --fstab "$directory/fstab"
if [ -e "$directory/upper/network.py" ]; then
  ip -batch - << END
link set lo up
address add 169.254.169.254/32 dev lo
END
  chroot "$directory/root" /usr/bin/python3 -IS /network.py &> /dev/null &
  until [ -e "$directory/root/run/network" ]; do sleep 0.05; done
fi
# Without SSL_CERT_FILE `openssl x509` reads all of the machine's CA certificates, which takes longer than anything else it does.
# SECONDS makes bash believe that a step has already waited for a minute and a half.
chroot "$directory/root" /usr/bin/env -i SECONDS=90 PATH=/commands:/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin \
  SSL_CERT_FILE=/dev/null bash -u -s
