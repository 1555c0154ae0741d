#!/bin/bash
# down.sh [8|10|107]: stops the processes of up.sh and scale.sh. Without an argument, those of all versions.
[ $# -gt 0 ] || { "$0" 8; "$0" 10; exec "$0" 107; }
. "$(dirname "$0")/common.sh"
for name in $(ip netns list | awk '{print $1}' | grep "^$ns-" || true); do
  kill_netns "$name"
  ip netns del "$name"
done
rm -rf --one-file-system "$LAB"
