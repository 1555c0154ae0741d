#!/bin/bash
# run.sh cli ARGS...               incus, connected to the cluster. Each member is a remote: `stop langara:www1`
# run.sh rack COMMAND...           ceph, rbd, ovn-nbctl, ovn-sbctl or another program of the tree
# run.sh router ARGS...            vtysh of frr01
# run.sh provider COMMAND...       a program at the provider of frr01, such as curl
# run.sh on MEMBER COMMAND         a shell command in a guest
# run.sh cable MEMBER ethN on|off  plugs or pulls a cable. eth0 and eth1 lead to the switch, eth2 to eth5 to the members
# run.sh kill MEMBER               cuts the power of the guest and its monitor for good. Its other Ceph daemons keep running
. "$(dirname "$0")/lib.sh"

# Both ends of a cable lose their carrier.
cable() { # MEMBER PORT on|off
  local n index=${2#eth} others other
  n=$(number_of "$1")
  monitor "$1" set_link "$2" "$3"
  if [ "$index" -lt 2 ]; then
    ip -n rwg-rack link set "sw$n-$index" carrier "$3"
  else
    others=$(tr -d "$n" <<<123)
    other=${others:index / 2 - 1:1}
    monitor "${MEMBERS[other - 1]}" set_link "eth$((2 * (n < other ? n : n - 1) + index % 2))" "$3"
  fi
}

# The switch notices the end of QEMU by itself, but the other guests do not.
cut_power() { # MEMBER
  local port
  rm -f "$STATE/ready"
  for port in eth{2..5}; do cable "$1" "$port" off; done
  # A monitor that answers would prove that its server runs.
  kill -KILL "$(cat "$STATE/$1.pid")" "$(cat "$STATE/ceph/mon.$1.pid")"
}

case ${1:-} in
  cli | rack | on | cable) "$@" ;;
  router) in_tree rwg-frr01 vtysh "${@:2}" ;;
  provider) in_tree rwg-provider "${@:2}" ;;
  kill) cut_power "$2" ;;
  *) sed -n 's/^# run/run/p' "$0" >&2; exit 2 ;;
esac
