#!/bin/bash
# Run once after cluster.sh. Creates a bridge `br-mgmt` on each member in the network of the API, for instances that
# need access to it, and an image `systemd` of the Debian tree in the argument.
. "$(dirname "$0")/common.sh"
for member in m1 m2 m3; do
  ns=$(netns $member)
  ip link add "$ns-mgmt" type veth peer name mgmt netns "$ns"
  ip link set "$ns-mgmt" master $bridge up
  ip -n "$ns" link add br-mgmt type bridge
  ip -n "$ns" link set mgmt master br-mgmt up
  ip -n "$ns" link set br-mgmt up
done
"$here/systemd-image.sh" "$LAB/bb.tar.gz" "$1" "$LAB/systemd.tar"
on m1 lxc -q image import "$LAB/systemd.tar" --alias systemd
