#!/bin/bash
# Stops the DNS and web servers of member.sh and removes their state. The other labs have their own scripts.
. "$(dirname "$0")/common.sh"
for file in "$STATE"/*/{dns,web}.pid; do
  [ ! -s "$file" ] || ! grep -qsE 'unbound|busybox' "/proc/$(cat "$file")/cmdline" || kill "$(cat "$file")"
done
rm -rf "$STATE"
