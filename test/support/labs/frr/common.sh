# shellcheck shell=bash disable=SC2034
# Sourced by the other scripts. There is one lab per version of FRR: $1 is 8 (8.4.4 of Debian 12, installed on the
# host), 10 (10.3 of Debian 13) or 107 (10.7 of sid), the last two from trees of newer/tree.sh. State is in $LAB, and
# namespaces are named frr8-* etc.
. "$(dirname "${BASH_SOURCE[0]}")/../isolation/require.sh" || exit 2
. "$(dirname "${BASH_SOURCE[0]}")/../retry.sh"
set -eu
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
version=${1:-8}
case $version in 8 | 10 | 107) ;; *) echo "usage: $0 8|10|107" >&2; exit 2 ;; esac
export PATH=$PATH:/usr/sbin:/sbin LC_ALL=C
BASE=${TMPDIR:-/tmp}/rackwatch-lab
LAB=$BASE/frr/$version
ns=frr$version
routers="p1 p2 r1 r2 r3 h2 h3"
trees=${RACKWATCH_NEWER:-$BASE/newer}/trees
case $version in
  8) root=/ ;;
  10) root=${TREE_FRR103:-$trees/frr103} ;;
  107) root=${TREE_FRR107:-$trees/frr107} ;;
esac

# kill_netns NAME: stops all processes of the namespace, watchfrr first, because it restarts the others
kill_netns() {
  local signal pid pids
  for signal in TERM KILL; do
    pids=$(ip netns pids "$1" 2>/dev/null) || return 0
    [ -n "$pids" ] || return 0
    for pid in $pids; do
      [ "$(cat "/proc/$pid/comm" 2>/dev/null)" != watchfrr ] || kill -KILL "$pid" 2>/dev/null || true
    done
    for pid in $pids; do kill -$signal "$pid" 2>/dev/null || true; done
    for _ in $(seq 50); do
      [ -n "$(ip netns pids "$1" 2>/dev/null)" ] || return 0
      sleep 0.1
    done
  done
}

# enter_script NAME FOLDER: prints a script that runs a command in the network and mount namespace of the router, with
# FRR's default paths. `ip netns exec` already creates a private mount namespace.
enter_script() {
  cat <<X
#!/bin/bash
# usage: in-$1 COMMAND…
exec ip netns exec $ns-$1 bash -c '
R=$root
[ "\$R" = / ] && R=
mkdir -p \$R/run/frr \$R/etc/frr \$R/var/lib/frr \$R/var/log/frr \$R/var/tmp/frr
mount --bind $2/run/$1 \$R/run/frr
mount --bind $2/etc/$1 \$R/etc/frr
mount --bind $2/lib/$1 \$R/var/lib/frr
mount --bind $2/log/$1 \$R/var/log/frr
mount --bind $2/lib/$1 \$R/var/tmp/frr
if [ -n "\$R" ]; then
  mount -t proc proc \$R/proc
  mount -t sysfs sys \$R/sys 2>/dev/null
  mount --bind /dev \$R/dev
  exec chroot \$R "\$@"
fi
exec "\$@"' in-$1 "\$@"
X
}

# own NAME: changes the owner of a router's folders to its frr user
own() {
  local user group
  user=$(chroot "$root" id -u frr) group=$(chroot "$root" id -g frr)
  chown -R "$user:$group" "$LAB"/{run,etc,lib,log}/"$1"
  chmod 755 "$LAB" "$LAB/run" "$LAB/run/$1"
}
