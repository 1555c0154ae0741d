# shellcheck shell=bash disable=SC2034
# Sourced with the arguments lxd|6|7 STEP. Has what the scripts for a standalone server share.
RELEASE_NAME=$1 STEP=$2
if [ "$RELEASE_NAME" = lxd ]; then
  . "$(dirname "$0")/../lxd/common.sh"
  HOST=$(netns s1) ADDRESS=$(address s1) BRIDGE=lxdbr9 SUBNET=10.99.0
  c() { on s1 lxc -q "$@"; }
  snapshot() { c snapshot "$@"; }
  restore() { c restore "$@"; }
  token() { c config trust add --name rackwatch "${@:3}"; }
  shut_down() { on s1 lxd shutdown --timeout 120; retry 60 'LXD ends' eval '! pid_of s1 >/dev/null'; }
  boot() { start_lxd s1; wait_lxd s1; }
else
  V=$RELEASE_NAME
  set -eu
  . "$(dirname "$0")/../newer/incus/lib.sh"
  use_tree "incus$RELEASE"
  HOST=$NS-s1 ADDRESS=$(addr s1) BRIDGE=incbr9 SUBNET=10.96.$V
  c() { inc s1 incus -q "$@"; }
  snapshot() { c snapshot create "$@"; }
  restore() { c snapshot restore "$@"; }
  token() { c config trust add rackwatch "${@:3}"; }
  shut_down() { inc s1 incus admin shutdown --timeout 120; wait_for eval '! alive "$LAB/run/s1.pid"'; }
  boot() { start_incusd s1; ready s1; }
fi

wait_for() {
  for _ in $(seq 600); do "$@" && return; sleep 0.1; done
  echo "gave up waiting for: $*" >&2
  return 1
}
# The busybox image only runs /etc/rc at its start.
at_boot() { c exec "$1" -- sh -c 'echo "$0" >>/etc/rc; eval "$0"' "$2" </dev/null >/dev/null; }
run_in() { c exec "$1" -- sh -c "$2" </dev/null >/dev/null; }
has_address() { c list "^$1\$" -f csv -c "$2" | grep -q .; }
is_stopped() { [ "$(c list "^$1\$" -f csv -c s)" = STOPPED ]; }
is_gone() { [ -z "$(c list "^$1\$" -f csv -c n)" ]; }
publish() { c config device add "$1" "port$2" proxy "listen=tcp:$ADDRESS:$2" connect=tcp:127.0.0.1:80; }
have_started() { ! c list -f csv volatile.last_state.power=RUNNING -c s | grep -qv RUNNING; }
power_off() { run_in "$1" 'poweroff -f' || true; }

# The nft of Debian 12 crashes on the rules that a newer one has written.
server_nft() { if [ "$RELEASE_NAME" = lxd ]; then ip netns exec "$HOST" nft "$@"; else inc s1 nft "$@"; fi; }

kill_dnsmasq() { kill -9 "$(sed -n 's/^pid: //p' "$LAB/s1/networks/$BRIDGE/dnsmasq.pid")"; }

copy_programs() { # INSTANCE PROGRAM...
  local name program
  for name in "${@:2}"; do
    program=$(PATH=$PATH:/usr/sbin command -v "$name")
    # shellcheck disable=SC2046
    tar -chf - -P "$program" $(ldd "$program" | grep -o '/[^ ]*') | c exec "$1" -- tar -xf - -C / 2>/dev/null
  done
}

# The server tries a failed pool or network again every minute.
wait_for_retry() { wait_for have_started || wait_for have_started; }

delete_all() {
  c list --all-projects -f csv -c en | while IFS=, read -r project name; do c delete -f --project "$project" "$name" </dev/null; done
  c query '/1.0/certificates' | jq -r '.[]' | while read -r url; do c query -X DELETE "$url" </dev/null; done
}

occupy_dns_port() {
  ip netns exec "$HOST" node -e 'net.createServer().listen(53, "0.0.0.0")' </dev/null &>/dev/null &
  echo $! >"$LAB/resolver.pid"
  wait_for eval 'ss -N "$HOST" -ltn | grep -q 0.0.0.0:53'
}

stop_resolver() {
  kill "$(cat "$LAB/resolver.pid")"
  wait_for_retry
}
