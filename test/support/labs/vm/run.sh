#!/bin/bash
# run.sh incus|lxd cli ARGS...      incus or lxc, connected to the server: `stop vm1`
# run.sh incus|lxd server COMMAND   a shell command in the emulated server
# run.sh incus|lxd guest COMMAND    a shell command in vm1, which needs no agent: `agent start`, `agent stop`
case ${2:-} in
  cli | server | guest) ;;
  *) sed -n 's/^# run/run/p' "$0" >&2; exit 2 ;;
esac
. "$(dirname "$0")/lib.sh"
"${@:2}"
