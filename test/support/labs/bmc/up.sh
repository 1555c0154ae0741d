#!/bin/bash
# up.sh [COUNT=1]: starts simulated BMCs (Debian's ipmi_sim) on 127.0.62.1.., UDP $IPMI_PORT or 9623, console TCP 9630.
# With LAB_IPV6=1, their addresses are 2001:db8:62::1.. instead.
# With POWERED=1, their servers are on. Restarts running ones. Prints name, address and pid of each.
. "$(dirname "${BASH_SOURCE[0]}")/../isolation/require.sh" || exit 2
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
count=${1:-1} port=${IPMI_PORT:-9623}
run=${TMPDIR:-/tmp}/rackwatch-lab/bmc
"$here/down.sh" >/dev/null
mkdir -p "$run"

address() { if [ -n "${LAB_IPV6:-}" ]; then echo "2001:db8:62::$1"; else echo "127.0.62.$1"; fi; }

start() { # NAME ADDRESS
  # Ignores SIGPIPE, because ipmi_sim would exit if a console client disconnects before the prompt.
  ( trap '' PIPE; exec setsid ipmi_sim -c "$run/$1/lan.conf" -f "$run/$1/cmds.emu" -s "$run/$1/state" -p -n \
      >"$run/$1/log" 2>&1 </dev/null ) &
  echo $! >"$run/$1/pid"
}

is_ready() { # ADDRESS: both sockets are bound. The console is never probed by connecting to it.
  [ "$(ss -Hlnut "src [$1]" | grep -cE ":($port|9630) ")" = 2 ]
}

for i in $(seq 1 "$count"); do
  rm -rf "$run/bmc$i"; mkdir -p "$run/bmc$i/state"
  [ -z "${LAB_IPV6:-}" ] || ip address replace "$(address "$i")" dev lo nodad
  node "$here/generate.mjs" "$run/bmc$i" "bmc$i" "$(address "$i")" "$port" 9630
  start "bmc$i" "$(address "$i")"
done
for i in $(seq 1 "$count"); do
  for _ in $(seq 1 300); do
    is_ready "$(address "$i")" && break
    kill -0 "$(cat "$run/bmc$i/pid")" 2>/dev/null || break
    sleep 0.1
  done
  is_ready "$(address "$i")" || { echo "bmc$i did not start:"; cat "$run/bmc$i/log"; exit 1; }
  echo "bmc$i $(address "$i") $(cat "$run/bmc$i/pid")"
done
