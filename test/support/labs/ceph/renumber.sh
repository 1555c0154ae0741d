#!/bin/bash
# renumber.sh HOST: with CEPH_ON_MEMBERS=1, restarts the daemons of a host after ../lxd/renumber.sh has given it a new
# address.
source "$(dirname "$0")/common.sh"
source "$(dirname "$0")/conf.sh"
daemons=()
for daemon in "${!HOST[@]}"; do
  if [ "${HOST[$daemon]}" = "$1" ] && [ -s "$LAB/run/$daemon.pid" ]; then daemons+=("$daemon"); fi
done
has_ended() { ! grep -qsaF -- "$CONF" "/proc/$1/cmdline"; }
for daemon in "${daemons[@]}"; do
  pid=$(<"$LAB/run/$daemon.pid")
  # A daemon may have exited after it has lost its address.
  has_ended "$pid" || kill -KILL "$pid"
  wait_for 20 has_ended "$pid"
done
fsid=$(ceph-conf --lookup fsid)
write_conf "$fsid" >"$CONF"

for i in "${!MON_IDS[@]}"; do
  id=${MON_IDS[i]}
  [ "${HOST[mon.$id]}" = "$1" ] || continue
  ceph mon set-addrs "$id" "$(mon_address "$i")"
  # The monitor takes its own address from its copy of the map.
  ceph mon getmap -o "$LAB/monmap"
  ceph-mon -c "$CONF" -i "$id" --inject-monmap "$LAB/monmap"
done
for daemon in "${daemons[@]}"; do start_daemon "${daemon%.*}" "${daemon#*.}"; done

pause=1
# The health can be that from before the restart.
has_moved() { ceph osd find "${1#osd.}" | grep -F "[$(address_of "$1")]" >/dev/null; }
for daemon in "${daemons[@]}"; do [[ $daemon != osd.* ]] || wait_for 120 has_moved "$daemon"; done
healthy() { [ "$(ceph health 2>/dev/null)" = HEALTH_OK ]; }
wait_for 120 healthy
