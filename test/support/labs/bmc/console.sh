#!/bin/bash
# console.sh ADDRESS COMMAND...: sends commands to a running simulator, such as 'sensor_set_value 0x20 0 1 0x2f 0'.
. "$(dirname "${BASH_SOURCE[0]}")/../isolation/require.sh" || exit 2
set -eu
export LC_ALL=C
exec {console}<>"/dev/tcp/$1/9630"
shift
# The prompt `> ` follows each completed command. The simulator crashes if the client disconnects earlier.
wait_for_prompt() {
  local answer
  IFS= read -r -t 60 -d '>' -u "$console" answer && read -r -N 1 -t 60 -u "$console" || { echo 'the simulator gives no prompt' >&2; exit 1; }
  printf '%s\n' "$answer" | tr -d '\377\376\373\r\001\003'
}
wait_for_prompt
for command; do
  printf '%s\n' "$command" >&"$console"
  wait_for_prompt
done
