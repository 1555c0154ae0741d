# shellcheck shell=bash
# retry SECONDS WHAT COMMAND…: until it succeeds
retry() {
  local end=$((SECONDS + $1)) what=$2
  shift 2
  until "$@"; do
    [ $SECONDS -lt $end ] || { echo "gave up waiting: $what" >&2; return 1; }
    sleep 0.1
  done
}
