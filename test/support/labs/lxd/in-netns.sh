#!/bin/bash
# in-netns.sh NETNS COMMAND…: runs a command with the namespace's /sys and the host's cgroups. `ip netns exec` would
# hide /sys/fs/cgroup, and `nsenter --net` would show /sys/class/net of the host.
ns=$1
shift
exec nsenter --net="/run/netns/$ns" -- unshare -m --propagation private bash -c '
  set -e
  keep=${TMPDIR:-/tmp}/rackwatch-lab/lxd/run/cgroup
  mkdir -p "$keep"
  mount --rbind /sys/fs/cgroup "$keep"
  umount -l /sys
  mount -t sysfs sysfs /sys
  mount --rbind "$keep" /sys/fs/cgroup
  umount -l "$keep"
  # LXD looks up its image server at each start. That query must stay in the namespace.
  mount --bind /dev/null /etc/resolv.conf
  exec "$@"' in-netns "$@"
