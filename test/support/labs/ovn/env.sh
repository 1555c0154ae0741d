# shellcheck shell=bash disable=SC2034
# Sourced by the other scripts. Defines paths, names and addresses.
# RW_OVN_LAB overrides the directory; RW_OVN_NET the first three numbers of the loopback addresses.
. "$(dirname "${BASH_SOURCE[0]}")/../isolation/require.sh" || exit 2
LAB=${RW_OVN_LAB:-${TMPDIR:-/tmp}/rackwatch-lab/ovn}
NET=${RW_OVN_NET:-127.0.40}
RUN=$LAB/run PKI=$LAB/pki
NB=tcp:$NET.1:6641,tcp:$NET.2:6641,tcp:$NET.3:6641
SB=tcp:$NET.1:6642,tcp:$NET.2:6642,tcp:$NET.3:6642
SYSTEM_ID=(x 8f1c2a34-0001-4000-8000-000000000001 8f1c2a34-0002-4000-8000-000000000002 8f1c2a34-0003-4000-8000-000000000003)
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
# Uses daemons of another release from a tree of newer/tree.sh, with its libraries. Clients are those of the host.
TREE=${RW_OVN_TREE:-}
if [ -n "$TREE" ]; then
  mkdir -p "$LAB/bin"
  for program in usr/sbin/ovsdb-server usr/bin/{ovsdb-tool,ovn-northd,ovn-controller} usr/lib/openvswitch-switch/ovs-vswitchd; do
    loader=$(echo "$TREE"/usr/lib/*/ld-linux*.so.?)
    printf '#!/bin/sh\nexec %s --library-path %s %s "$@"\n' "$loader" "${loader%/*}" "$TREE/$program" >"$LAB/bin/${program##*/}"
    chmod +x "$LAB/bin/${program##*/}"
  done
  PATH=$LAB/bin:$PATH
fi
# -vconsole:off must come before --log-file; otherwise the daemons still print.
QUIET="-vconsole:off -vsyslog:off"

# `kill -0` also succeeds for zombies, so this checks the process state.
alive() { # pidfile
  [ -s "$1" ] || return 1
  case "$(sed 's/.*) //' "/proc/$(cat "$1")/stat" 2>/dev/null | cut -c1)" in '' | Z | X) return 1 ;; *) return 0 ;; esac
}
# ovn-nbctl tries each server once, and fails during an election.
nbctl() {
  local errors status=1
  errors=$(mktemp)
  for _ in 1 2 3 4 5; do
    ovn-nbctl --db="$NB" -t 30 "$@" 2>"$errors" && status=0 && break
    grep -q 'database connection failed' "$errors" || break
    sleep 0.5
  done
  cat "$errors" >&2
  rm -f "$errors"
  return $status
}
