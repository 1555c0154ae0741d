#!/bin/bash
# member.sh serve|reboot NUMBER: starts a member's DNS and web server; or stops all its daemons, and starts them.
. "$(dirname "$0")/common.sh"
number=$2
labs=$(dirname "$HERE")
hypervisor=$BASE/ovn/run/hv$number
databases=$BASE/ovn/run/h$number

# The members share the resolver's address, which LXD announces by BGP. The web server is the backend of OVN's load balancer.
serve() {
  local port=$(((number + 1) % 3 + 1)) lxd=rwlxd-m$number ovn=rwovn-hv$number
  ip -n "$lxd" addr replace 10.98.0.53/32 dev lo
  ip -n "$lxd" route replace 192.0.2.0/24 via 198.51.100.1
  run dns "$lxd" unbound -d -c "$HERE/unbound.conf"
  ip -n "$ovn" link set "v2p$port" address "00:16:3e:02:00:0$port" up
  ip -n "$ovn" addr replace "10.2.0.$((port + 1))/24" dev "v2p$port"
  ip -n "$ovn" route replace default via 10.2.0.1
  run web "$ovn" busybox httpd -f -p 80 -h "$STATE/$number/www"
  cat /proc/sys/kernel/random/uuid >"$STATE/$number/boot_id"
}

# run NAME NETNS COMMAND…: in the background
run() {
  local file=$STATE/$number/$1
  setsid ip netns exec "${@:2}" </dev/null >"$file.log" 2>&1 &
  echo $! >"$file.pid"
}

# Kind and id of each of the member's daemons of Ceph.
ceph_daemons() (
  . "$labs/ceph/common.sh"
  for daemon in "${!HOST[@]}"; do
    [ "$(number_of "${HOST[$daemon]}")" != "$number" ] || echo "${daemon/./ }"
  done
)

# end FILE…: ends the processes whose ids are in the files, and waits for their end
end() {
  local pid pids
  pids=$(cat "$@")
  kill $pids
  for pid in $pids; do
    while grep -qs '^State:.[^Z]' "/proc/$pid/status"; do sleep 0.1; done
  done
}

stop() {
  end "$BASE/lxd/run/m$number.pid"
  rm "$STATE/$number/boot_id"
  end "$STATE/$number"/{dns,web}.pid
  "$BASE/frr/8/in-r$number" /usr/lib/frr/frrinit.sh stop
  end "$hypervisor"/{controller,vswitchd,ovsdb}.pid "$databases"/{northd,nb,sb}.pid
  # shellcheck disable=SC2046 # one argument per file
  end $(ceph_daemons | sed "s|\(.*\) \(.*\)|$BASE/ceph/run/\1.\2.pid|")
}

start() {
  local kind id
  ceph_daemons | while read -r kind id; do bash "$labs/ceph/daemon.sh" "$kind" "$id"; done
  for kind in nb sb northd; do ONLY="$number $kind" bash "$labs/ovn/databases.sh"; done
  HYPERVISORS=$number bash "$labs/ovn/hypervisors.sh"
  "$BASE/frr/8/in-r$number" /usr/lib/frr/frrinit.sh start </dev/null >/dev/null 2>&1
  (. "$labs/lxd/common.sh" && start_lxd "m$number")
  serve
}

mkdir -p "$STATE/$number/www"
echo "$number" >"$STATE/$number/www/index.html"
case $1 in
  serve) serve ;;
  reboot)
    stop
    start
    ;;
esac
