#!/bin/sh
# Starts a program with the included Node. Each program is a copy of this file, so a link to it can have any name.
self=$(readlink -f -- "$0") || exit 1
root=${self%/*/*}
case ${self##*/} in
  rackwatch-reboot) module=reboot/main.js ;;
  healthy) module=healthy.js ;;
  *) module=main.js ;;
esac
# src/cli/configure/node-flags.ts explains the flags. The NODE_OPTIONS of a site can override the first.
if [ "$module $1" = 'main.js serve' ]; then
  export NODE_OPTIONS="--max-semi-space-size=4 $NODE_OPTIONS"
  exec "$root/node/node" --heap-growing-percent=30 --no-memory-reducer --no-sparkplug --no-maglev --liftoff-only --v8-pool-size=1 \
    "$root/dist/$module" "$@"
fi
exec "$root/node/node" "$root/dist/$module" "$@"
