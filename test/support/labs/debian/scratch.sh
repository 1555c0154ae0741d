#!/bin/bash
# scratch.sh: a host for recipes that need no init system. It has the programs of this machine except Node,
# and no network but loopback. Its changes to /etc, /opt, /run, /usr and /var end with this process.
. "$(dirname "${BASH_SOURCE[0]}")/../isolation/require.sh" || exit 2
set -euo pipefail
[ -n "${SCRATCH_INSIDE:-}" ] || exec env SCRATCH_INSIDE=1 unshare --mount --net --propagation private bash "$0" "$@"
ip link set lo up
mount -t tmpfs tmpfs /run
for folder in etc opt usr var; do
  mkdir -p /run/layers/$folder/{upper,work}
  mount -t overlay overlay -o "lowerdir=/$folder,upperdir=/run/layers/$folder/upper,workdir=/run/layers/$folder/work" /$folder
done
rm -f /usr/{,local/}bin/node
echo ready
exec sleep infinity
