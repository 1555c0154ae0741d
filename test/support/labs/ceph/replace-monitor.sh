#!/bin/bash
# replace-monitor.sh ADDRESSES: replaces mon.b as Ceph's manual describes. Adds mon.d on the same host, then removes mon.b.
source "$(dirname "$0")/common.sh"
printf '[mon.d]\npublic_addrv = %s\n' "$1" >>"$CONF"
ceph mon getmap -o "$LAB/monmap"
ceph-mon -c "$CONF" --mkfs -i d --monmap "$LAB/monmap" --keyring "$LAB/keys/ceph.mon..keyring" >>"$LAB/log/mkfs.log" 2>&1
bash "$(dirname "$0")/daemon.sh" mon d
pause=1
has_quorum() { ceph mon stat | grep -q "quorum [0-9,]* $1$"; }
wait_for 90 has_quorum a,b,c,d
ceph mon remove b
wait_for 90 has_quorum a,c,d
