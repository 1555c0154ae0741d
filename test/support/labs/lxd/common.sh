# shellcheck shell=bash disable=SC2034
# Sourced by the other scripts. Each LXD server runs in its own network namespace, connected by one bridge:
#   s1          10.199.0.10  standalone server
#   m1 m2 m3    10.199.0.11 … 13  a cluster
#   r1          10.199.0.20  FRR, as BGP peer of s1
# API on port 8443, metrics on 8444. State is in $LAB/<name>, which is its LXD_DIR.
# With LAB_IPV6=1, the servers only have IPv6 addresses instead: 2001:db8:199::10 and so on.
# With DEBIAN=13, uses LXD of Debian 13 from a tree of newer/tree.sh: a cluster of two with separate addresses and names, which can
# run at the same time.
. "$(dirname "${BASH_SOURCE[0]}")/../isolation/require.sh" || exit 2
. "$(dirname "${BASH_SOURCE[0]}")/../retry.sh"
set -eu
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
if [ "${DEBIAN:-12}" = 13 ]; then
  . "$here/../newer/lib.sh"
  use_tree incus6
  LAB=$RW/lxd13 lab=rwlxd13 net=10.199.13 members='m1 m2' prefix=d13- enter=$ENTER
else
  LAB=${TMPDIR:-/tmp}/rackwatch-lab/lxd lab=rwlxd net=10.199.0 members='m1 m2 m3' prefix='' enter=$here/in-netns.sh
fi
export LAB
export PATH=$PATH:/usr/sbin:/sbin
export LC_ALL=C
bridge=${lab}0
mkdir -p "$LAB/run" "$LAB/certs"
ulimit -n 65536 2>/dev/null || ulimit -n "$(ulimit -Hn)"

if [ -n "${LAB_IPV6:-}" ]; then base=2001:db8:199:: mask='64 nodad'; else base=$net. mask=24; fi

# renumber.sh stores the new address of a member.
address() {
  cat "$LAB/run/$1.address" 2>/dev/null ||
    case $1 in s1) echo "${base}10" ;; m*) echo "${base}1${1#m}" ;; r1) echo "${base}20" ;; esac
}
# endpoint NAME PORT
endpoint() { if [ -n "${LAB_IPV6:-}" ]; then echo "[$(address "$1")]:$2"; else echo "$(address "$1"):$2"; fi; }
netns() { echo "$lab-$1"; }
# Name of m1, m2 or m3 in the cluster. MEMBER_NAMES overrides all three.
name_of() {
  set -- "${1#m}" ${MEMBER_NAMES:-m1 m2 m3}
  shift "$1"
  echo "$1"
}

# HOST_NAMES gives the hosts of m1, m2 and m3 their own names.
host_of() { MEMBER_NAMES=$HOST_NAMES name_of "$1"; }

# Pid of a running daemon of this lab. Checks the command line, because pids are reused.
pid_of() {
  local pid
  pid=$(cat "$LAB/run/$1.pid" 2>/dev/null) || return 1
  [ -n "$pid" ] && grep -qsa "$LAB" "/proc/$pid/cmdline" && echo "$pid"
}

start_bridge() {
  ip link show $bridge >/dev/null 2>&1 && return
  ip link add $bridge type bridge
  ip addr add ${base}1/$mask dev $bridge
  ip link set $bridge up
}

start_netns() {
  local ns
  ns=$(netns "$1")
  [ -e "/run/netns/$ns" ] || ip netns add "$ns"
  ip link show "$ns" >/dev/null 2>&1 && return
  ip link add "$ns" type veth peer name eth0 netns "$ns"
  ip link set "$ns" master $bridge up
  ip -n "$ns" link set lo up
  ip -n "$ns" addr add "$(address "$1")"/$mask dev eth0
  ip -n "$ns" link set eth0 up
  ip -n "$ns" route add default via "${base}1"
}

has_lxcfs() { grep -q ' /var/lib/lxcfs fuse.lxcfs' /proc/mounts; }

# Optional: without it, containers see /proc of the host.
start_lxcfs() {
  has_lxcfs && return
  mkdir -p /var/lib/lxcfs
  setsid nohup lxcfs -f -p "$LAB/run/lxcfs.lock" /var/lib/lxcfs >"$LAB/run/lxcfs.out" 2>&1 </dev/null &
  echo $! >"$LAB/run/lxcfs.pid"
  retry 5 'lxcfs mounts' has_lxcfs || true
}

# Starts the daemon in its namespace. Does not wait, because a member is only ready after enough others have started.
start_lxd() {
  pid_of "$1" >/dev/null && return
  [[ $LAB != *' '* ]] && setpriv --reuid=65534 --regid=65534 --clear-groups test -x "$LAB" ||
    { echo "containers need a TMPDIR without spaces that all users can enter, unlike $TMPDIR" >&2; return 1; }
  mkdir -p "$LAB/$1"
  chmod 711 "$LAB/$1"
  local on_host=()
  [ -z "${HOST_NAMES:-}" ] || on_host=(unshare --uts sh -c 'hostname "$0" && exec "$@"' "$(host_of "$1")")
  LXD_DIR=$LAB/$1 setsid nohup "${on_host[@]}" "$enter" "$(netns "$1")" \
    lxd --group root --logfile "$LAB/run/$1.log" >"$LAB/run/$1.out" 2>&1 </dev/null &
  echo $! >"$LAB/run/$1.pid"
}

wait_lxd() { LXD_DIR=$LAB/$1 lxd waitready --timeout 90; }

# on NAME COMMAND…: runs a command with the LXD_DIR of that server
on() {
  local name=$1
  shift
  LXD_DIR=$LAB/$name "$@"
}

is_clustered() {
  curl -s --unix-socket "$LAB/$1/unix.socket" http://lxd/1.0/cluster | jq -e '.metadata.enabled' >/dev/null
}

# Imports the busybox image once per server.
import_image() {
  on "$1" lxc image info bb >/dev/null 2>&1 && return
  [ -s "$LAB/bb.tar.gz" ] || "$here/image.sh" "$LAB/bb.tar.gz"
  on "$1" lxc -q image import "$LAB/bb.tar.gz" --alias bb
}

create_projects() {
  local project
  for project in web db; do
    on "$1" lxc project show $project >/dev/null 2>&1 ||
      on "$1" lxc -q project create $project -c features.images=false -c features.profiles=false -c features.networks=false
  done
}

make_certificate() {
  [ -s "$1.crt" ] || openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:secp384r1 -sha384 -nodes \
    -keyout "$1.key" -out "$1.crt" -days 3650 -subj "/CN=lab-$1" 2>/dev/null
}

# Creates a certificate that expires in a few seconds, because LXD does not trust expired ones. `openssl req` only
# accepts days.
make_expiring_certificate() {
  mkdir -p ca && : >ca/index.txt
  printf '%s\n' '[ca]' 'default_ca=d' '[d]' 'database=ca/index.txt' 'new_certs_dir=ca' 'rand_serial=yes' \
    'default_md=sha384' 'policy=p' '[p]' 'commonName=supplied' >ca/conf
  openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:secp384r1 -nodes -keyout expired.key -out ca/csr \
    -subj /CN=lab-expired 2>/dev/null
  openssl ca -batch -config ca/conf -selfsign -keyfile expired.key -in ca/csr -notext -out expired.crt \
    -startdate 20200101000000Z -enddate "$(date -u -d '20 seconds' +%Y%m%d%H%M%SZ)" 2>/dev/null
}

# Creates one client certificate of each kind in $LAB/certs. `unknown` is not trusted by any server, and `expired`
# expires after about 20 s.
trust_certificates() {
  local name=$1 kind
  cd "$LAB/certs"
  for kind in client metrics restricted metrics-restricted unknown; do make_certificate $kind; done
  trust "$name" client
  trust "$name" metrics --type metrics
  trust "$name" restricted --restricted --projects web
  trust "$name" metrics-restricted --type metrics --restricted --projects web
  is_trusted "$name" expired || { make_expiring_certificate && trust "$name" expired; }
  cd - >/dev/null
}

is_trusted() {
  [ -s "$2.crt" ] && on "$1" lxc config trust list -f csv |
    grep -q "$(openssl x509 -in "$2.crt" -outform der | sha256sum | cut -c1-12)"
}

trust() { # NAME KIND ARGUMENTS…
  is_trusted "$1" "$2" || on "$1" lxc -q config trust add "$2.crt" --name "lab-$2" "${@:3}"
}
