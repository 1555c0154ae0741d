#!/bin/bash
# in-netns.sh NETNS COMMAND…: runs a command with the namespace's /sys and the run's cgroups. `ip netns exec` would
# hide /sys/fs/cgroup, and `nsenter --net` would show /sys/class/net of the host.
. "$(dirname "${BASH_SOURCE[0]}")/../isolation/require.sh" || exit 2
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
  exec "$@"' in-netns "$@"
