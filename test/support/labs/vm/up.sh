#!/bin/bash
# up.sh incus|lxd: starts an emulated server with Incus 7.0 or LXD 5.0, and in it the virtual machine vm1 without its
# agent. Deletes an earlier lab. All addresses exist only in the namespace of the lab.
. "$(dirname "$0")/lib.sh"
tree=$(. "$SRC/../newer/lib.sh" && use_tree vm >&2 && echo "$TREE")
delete_lab "$NAMESPACE"
mkdir -p "$STATE"
ln -sfn "$tree" "$TREE"

ip netns add "$NAMESPACE"
ip -n "$NAMESPACE" link set lo up
ip -n "$NAMESPACE" tuntap add server mode tap
ip -n "$NAMESPACE" address add 10.78.0.1/24 dev server
ip -n "$NAMESPACE" link set server up
ip -n "$NAMESPACE" route add 10.78.1.0/24 via "$SERVER"

for step in image boot daemon; do bash "$SRC/$step.sh" "$DAEMON"; done
cli start vm1
wait_for 900 guest true
touch "$STATE/ready"
say 'lab is up'
