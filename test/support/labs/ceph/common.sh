# shellcheck shell=bash disable=SC2034
# Sourced by the other scripts. Defines paths and how daemons are started.
# CEPH_RELEASE=18 or 20 selects a separate cluster of that release, from a tree of newer/tree.sh.
. "$(dirname "${BASH_SOURCE[0]}")/../isolation/require.sh" || exit 2
set -euo pipefail
RELEASE=${CEPH_RELEASE:-}
if [ -z "$RELEASE" ]; then
  LAB=${TMPDIR:-/tmp}/rackwatch-lab/ceph
else
  if [ -z "${IN_TREE:-}" ]; then
    source "$(dirname "$0")/../newer/lib.sh"
    use_tree "ceph$RELEASE" >&2
    IN_TREE=1 exec "$ENTER" - bash "$0" "$@"
  fi
  LAB=$RACKWATCH_NEWER/ceph$RELEASE
fi
CONF=$LAB/ceph.conf
# Managers embed Python and find its modules with PATH, so a pyenv shim must not come first.
export PATH=/usr/sbin:/usr/bin:/sbin:/bin CEPH_CONF=$CONF
unset PYTHONPATH PYTHONHOME PYENV_VERSION || true

MON_IDS=(a b c)
MGR_IDS=(x y)
OSD_IDS=(0 1 2 3)
declare -A HOST=(
  [mon.a]=abydos [mon.b]=langara [mon.c]=orilla [mgr.x]=abydos [mgr.y]=langara [mds.m]=orilla [mds.n]=langara
  [osd.0]=abydos [osd.1]=langara [osd.2]=abydos [osd.3]=langara
)
# Other labs stop and start every daemon in this table, so mon.d is only listed once replace-monitor.sh has added it.
if grep -qsxF '[mon.d]' "$CONF"; then HOST+=([mon.d]=langara); fi
# CEPH_THIRD_HOST=1 adds an hdd and an ssd on orilla, for pools with three copies.
if [ -n "${CEPH_THIRD_HOST:-}" ]; then
  OSD_IDS+=(4 5)
  HOST+=([osd.4]=orilla [osd.5]=orilla)
fi
# Each release has its own addresses and ports.
declare -A MGR_ADDRESS=([x]=127.0.${RELEASE:-0}.11 [y]=127.0.${RELEASE:-0}.12)
FIRST_PORT=$((10100 + ${RELEASE:-0} * 10))

# CEPH_ON_MEMBERS=1 runs the daemons on the hosts of a running LXD lab with LAB_IPV6=1, at the addresses of its members
# and at Ceph's usual ports. The LXD lab must have these host names.
declare -A MEMBER=([abydos]=m1 [langara]=m2 [orilla]=m3)
lxd_lab() { (. "$(dirname "${BASH_SOURCE[0]}")/../lxd/common.sh" && "$@"); }
address_of() { lxd_lab address "${MEMBER[${HOST[$1]}]}"; } # daemon
[ -z "${CEPH_ON_MEMBERS:-}" ] || MGR_ADDRESS=([x]=:: [y]=::)

# On Python 3.13, subinterpreters cannot import bcrypt, which breaks all manager modules. Debian 13 ships 18.2.7 without
# a fix. The prometheus module does not need it, so an empty module replaces it for these daemons.
if [ "$RELEASE" = 18 ]; then
  mount -t tmpfs tmpfs /usr/lib/python3/dist-packages/bcrypt
  : >/usr/lib/python3/dist-packages/bcrypt/__init__.py
fi

# Each daemon has its own UTS namespace, so that the cluster reports three hosts.
start_daemon() { # kind id
  local host=${HOST[$1.$2]} enter=() flags=()
  if [ -n "${CEPH_ON_MEMBERS:-}" ]; then
    enter=(nsenter "--net=/run/netns/$(lxd_lab netns "${MEMBER[$host]}")")
    [ "$1" = mon ] || flags=(--public-addr "[$(address_of "$1.$2")]" --cluster-addr "[$(address_of "$1.$2")]")
  fi
  setsid "${enter[@]}" unshare --uts sh -c 'hostname "$1"; shift; exec "$@"' sh "$host" \
    "ceph-$1" -c "$CONF" -i "$2" -f --setuser root --setgroup root "${flags[@]}" >>"$LAB/log/stdout.log" 2>&1 </dev/null &
}

# Polls a condition: seconds, then a command. $pause is the interval in seconds.
wait_for() {
  local seconds=$1 end
  shift
  end=$((SECONDS + seconds))
  until "$@"; do
    if ((SECONDS >= end)); then
      echo "waited $seconds s in vain: $*" >&2
      return 1
    fi
    sleep "${pause:-0.2}"
  done
}
