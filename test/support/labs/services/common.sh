# shellcheck shell=bash
# Sourced by the other scripts. State is in $LAB, which is also visible to daemons in Debian 13's tree.
set -eu
. "$(dirname "${BASH_SOURCE[0]}")/../newer/lib.sh"
. "$(dirname "${BASH_SOURCE[0]}")/../retry.sh"
LAB=$RW/services

# start PROGRAM N ARGUMENT…: starts a daemon in the background, with N=3 from the newer tree. Its pid is in
# $LAB/PROGRAMN.run
start() {
  local name=$1$2 program=/usr/sbin/$1 enter=()
  [ "$2" != 3 ] || enter=("$ENTER" -)
  shift 2
  setsid "${enter[@]}" "$program" "$@" </dev/null >"$LAB/$name.log" 2>&1 &
  echo $! >"$LAB/$name.run"
}

# write_zone ZONE SERIAL
write_zone() {
  mkdir -p "$LAB/zones"
  {
    printf '$ORIGIN %s.\n$TTL 300\n@ SOA ns1 hostmaster %s 30 15 600 60\n@ NS ns1\nns1 A 10.53.53.53\nwww A 10.53.0.80\n' "$1" "$2"
    # Larger than a datagram.
    for i in $(seq 60); do echo "big A 10.53.1.$i"; done
    for i in $(seq 60); do echo "big A 10.53.2.$i"; done
  } >"$LAB/zones/$1.zone"
}
