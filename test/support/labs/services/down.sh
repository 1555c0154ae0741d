#!/bin/bash
# Stops all processes of up.sh. Each is the leader of its own session.
. "$(dirname "$0")/common.sh"
of_session() { ps -o pid= -s "$1" 2>/dev/null || true; }
for file in "$LAB"/*.run; do
  [ -s "$file" ] || continue
  session=$(cat "$file")
  for signal in CONT TERM KILL; do
    for pid in $(of_session "$session"); do kill -$signal "$pid" 2>/dev/null || true; done
    [ $signal = CONT ] || for _ in $(seq 50); do [ -n "$(of_session "$session")" ] || break; sleep 0.1; done
  done
done
rm -rf --one-file-system "$LAB"
