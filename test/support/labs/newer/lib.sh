# shellcheck shell=bash disable=SC2034
# Sourced by scripts of labs with newer releases. RACKWATCH_NEWER contains their state and trees.
. "$(dirname "${BASH_SOURCE[0]}")/../isolation/require.sh" || exit 2
NEWER=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd); SRC=$(dirname "$NEWER")
RW=${RACKWATCH_NEWER:-${TMPDIR:-/tmp}/rackwatch-lab/newer}; export RACKWATCH_NEWER=$RW
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
ENTER=$NEWER/enter.sh
mkdir -p "$RW"
[ "$(id -u)" = 0 ] || { echo "root is needed" >&2; exit 1; }
# `kill -0` also succeeds for zombies, so this checks the process state
alive() { [ -s "$1" ] && case "$(sed 's/.*) //' "/proc/$(cat "$1")/stat" 2>/dev/null | cut -c1)" in ''|Z|X) return 1;; esac; }
T0=$(date +%s.%N); say() { awk -v a="$(date +%s.%N)" -v b="$T0" -v m="$*" 'BEGIN{printf "%6.1fs %s\n", a-b, m}'; }
# tree of NAME: $TREE_NAME if set, otherwise that of tree.sh
use_tree() { local v=TREE_${1^^}; TREE=${!v:-$RW/trees/$1}; export TREE; [ -n "${!v:-}" ] || [ -e "$TREE/.done" ] ||
  { echo "no tree $1: run \`$NEWER/tree.sh $1\` before isolate.sh" >&2; exit 1; }; }
netns() { [ -e "/run/netns/$1" ] || ip netns add "$1"; ip -n "$1" link set lo up; }
# stops all processes in our namespaces, first with SIGTERM, then with SIGKILL
empty_netns() { local s p; for s in TERM KILL; do
    p=$(ip netns pids "$1" 2>/dev/null); [ -n "$p" ] || return 0
    kill -$s $p 2>/dev/null; for _ in $(seq 30); do [ -n "$(ip netns pids "$1" 2>/dev/null)" ] || return 0; sleep .1; done; done; }
del_netns() { [ -e "/run/netns/$1" ] || return 0; empty_netns "$1"; ip netns del "$1"; }
