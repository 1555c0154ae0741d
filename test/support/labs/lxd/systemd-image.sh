#!/bin/bash
# systemd-image.sh PLAIN.tar.gz TREE OUT.tar: an image of a Debian tree, with the metadata of the image of image.sh.
# Its address is fixed, because the lab has no DHCP. It has no sources for apt.
. "$(dirname "${BASH_SOURCE[0]}")/../isolation/require.sh" || exit 2
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
tar -C "$work" -xzf "$1" metadata.yaml
units=$work/rootfs/etc/systemd/system
mkdir -p "$units/network-online.target.wants"
ln -s ../address.service "$units/network-online.target.wants/"
cat >"$units/address.service" <<'UNIT'
[Unit]
Before=network-online.target
[Service]
Type=oneshot
ExecStart=/bin/sh -c 'ip link set eth0 up && ip addr replace 10.199.0.30/24 dev eth0'
UNIT
tar --numeric-owner -cf "$3" --transform='s|^\.|rootfs|S' \
  --exclude=./{'dev/*',etc/apt/sources.list,etc/resolv.conf,usr/sbin/policy-rc.d,usr/share/{doc,locale},'var/lib/apt/lists/*'} \
  -C "$work" metadata.yaml rootfs -C "$2" .
