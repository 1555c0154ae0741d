#!/bin/bash
# isolate.sh COMMAND...: runs a command with its own network without a way out, and with its own processes, mounts,
# cgroups, /run, home, TMPDIR and environment. All of it ends with the command, with this script, or with its parent.
# Inside of such a run, it only starts the command. `isolate.sh bash` is a shell in which labs can be started by hand.
set -euo pipefail
[ $# -gt 0 ] || { echo 'usage: isolate.sh COMMAND...' >&2; exit 2; }
parts=$(cd "$(dirname "$0")" && pwd)/isolation
if (. "$parts/require.sh") 2>/dev/null; then exec "$@"; fi

refuse() { echo "isolate.sh: $*" >&2; exit 2; }
namespaces=(--net --mount --uts --ipc --pid --mount-proc --kill-child)
[ "$EUID" = 0 ] || namespaces+=(--user --map-current-user --keep-caps)
unshare "${namespaces[@]}" true ||
  refuse 'labs need Linux, and root or user namespaces. `npm test` runs without them.'
PATH=$PATH:/usr/sbin:/sbin command -v ip >/dev/null || refuse 'labs need the program ip of iproute2'

# The kernel passes a kill -9 of npm on to this script, from there to unshare, and from there to the whole run.
[ "${RACKWATCH_LAUNCHER:-}" = $$ ] || RACKWATCH_LAUNCHER=$$ exec setpriv --pdeathsig KILL bash "$0" "$@"

temporary=$(realpath "${TMPDIR:-/tmp}")
for path in "$temporary" "$(realpath "$parts")"; do
  case $path/ in /run/* | /dev/shm/*) refuse "a run has its own /run and /dev/shm, and could not see $path" ;; esac
done
# A short name, because the path of a socket has at most 107 bytes.
run=$(mktemp -d "$temporary/rw.XXXXXX")

# In a session of its own, so that it survives a signal to the process group.
exec 9> >(exec setsid bash "$parts/clean-up.sh" "$run" >/dev/null)
cleaner=$!
status=0
setpriv --pdeathsig KILL unshare "${namespaces[@]}" bash "$parts/init.sh" "$run" "$@" || status=$?
exec 9>&-
wait $cleaner || status=$((status ? status : 1))
exit $status
