# shellcheck shell=bash disable=SC2034
# Sourced by the other scripts. Members have the numbers 1 to 3 in all labs: LXD's m1, the OVN servers h1 and hypervisor
# hv1, the router r1, and the Ceph daemons of one host. The file boot_id exists while the member is on.
. "$(dirname "${BASH_SOURCE[0]}")/../isolation/require.sh" || exit 2
set -eu
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
BASE=${TMPDIR:-/tmp}/rackwatch-lab
STATE=$BASE/reboot
export MEMBER_NAMES='abydos langara orilla'
number_of() {
  local number=0 name
  for name in $MEMBER_NAMES; do
    number=$((number + 1))
    [ "$name" != "$1" ] || { echo $number; return; }
  done
  echo "ssh: Could not resolve hostname $1" >&2
  return 255
}
