# shellcheck shell=bash disable=SC2034
# Sourced by the other scripts of this lab, whose first argument is the daemon. Each daemon has a lab of its own.
. "$(dirname "${BASH_SOURCE[0]}")/../isolation/require.sh" || exit 2
set -euo pipefail
SRC=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
. "$SRC/../emulation.sh"
DAEMON=${1:-}
case $DAEMON in
  incus) CLIENT=incus ;;
  lxd) CLIENT=lxc ;;
  *) die 'the first argument must be incus or lxd' ;;
esac
LAB=${TMPDIR:-/tmp}/rackwatch-lab/vm/$DAEMON
STATE=$LAB/state # /lab in the tree
# Root of the outer QEMU and of the client, and content of the server's disk. up.sh creates this link.
TREE=$LAB/tree
TREE_ENV=(INCUS_CONF=/lab/client LXD_CONF=/lab/client)
NAMESPACE=rwv-$DAEMON
SERVER=10.78.0.11
GUEST=10.78.1.37
# With autogroups, a load would delay the agent in spite of its nice value.
KERNEL_OPTIONS="$(kernel_options) noautogroup"

rack() { in_tree "$NAMESPACE" "$@"; }
cli() { rack "$CLIENT" "$@" </dev/null; }
server() { shell_at "$SERVER" "$@"; }
guest() { shell_at "$GUEST" "exec 2>&1; $*"; }
