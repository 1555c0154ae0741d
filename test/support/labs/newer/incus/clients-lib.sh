# shellcheck shell=bash
# Sourced by clients.sh and faults.sh.
. "$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)/lib.sh"
incus() { inc m1 incus "$@"; }
on() { nsenter --net="/run/netns/$NS-$1" -- "${@:2}"; }
inside() { nsenter -n -p -t "$(incus query "/1.0/instances/$I-$1/state" | jq .pid)" -- "${@:2}"; }
# The userspace datapath of Open vSwitch computes no checksums, and a veth ignores its MTU for offloaded segments.
no_offload() { "${@:2}" ethtool -K "$1" tx off tso off gso off gro off > /dev/null; }
start() { incus start "$I-$1"; no_offload eth0 inside "$1"; }
start_frr() { # NAMESPACE
  local d=$LAB/ovn/$1 daemon
  # As watchfrr does: bgpd does not send its routes to a new zebra.
  if ! alive "$d/zebra.pid" && alive "$d/bgpd.pid"; then
    kill "$(cat "$d/bgpd.pid")"; while alive "$d/bgpd.pid"; do sleep .1; done
  fi
  for daemon in zebra bgpd; do
    alive "$d/$daemon.pid" || on "$1" /usr/lib/frr/$daemon -d -P 0 -f "$d/$daemon.conf" -i "$d/$daemon.pid" -z "$d/zserv" --vty_socket "$d"
  done; }
web() { # NAME NETWORK ADDRESS MEMBER
  incus -q init bb "$I-$1" --network "$2" --target "$4"
  incus config device set "$I-$1" eth0 ipv4.address="$3"
  incus file push - "$I-$1/etc/udhcpc" --mode 755 <<'END'
#!/bin/sh
[ "$1" = bound ] || exit 0
ip addr add "$ip/$mask" dev eth0; ip route add default via "$router"; echo "nameserver ${dns%% *}" > /etc/resolv.conf
seq 3000 > /data/index.html; httpd -h /data
END
  start "$1"; }
