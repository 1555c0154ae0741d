# shellcheck shell=bash
# Sourced first by the scripts of the labs. Outside of isolate.sh, they would reach the machine's daemons and network.
if [ "${RACKWATCH_ISOLATED:-none}" != "$(readlink /proc/self/ns/pid)" ]; then
  echo "$0: labs only run in isolation. Start a shell for them with: test/support/labs/isolate.sh bash" >&2
  exit 2
fi
