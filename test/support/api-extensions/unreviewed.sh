#!/bin/bash
# unreviewed.sh FILE: prints the API extensions in version/api.go of LXD or Incus that reviewed.txt lacks, and then fails.
set -euo pipefail
# Go has two kinds of quotes, and Incus uses both.
extensions=$(sed -En '/^var APIExtensions/,/^}/s/^\s*["\x60]([^"\x60]+).*/\1/p' "$1")
[ -n "$extensions" ] || { echo "$1 has no list of API extensions" >&2; exit 2; }
if grep -vxFf "$(dirname "$0")/reviewed.txt" <<<"$extensions"; then
  echo 'Review these API extensions: see "Review new API extensions" in docs/development/testing.md' >&2
  exit 1
fi
