#!/bin/sh
# Starts a program with the included Node. Each program is a copy of this file, so a link to it can have any name.
self=$(readlink -f -- "$0") || exit 1
root=${self%/*/*}
case ${self##*/} in
  rackwatch-reboot) module=reboot/main.js ;;
  healthy) module=healthy.js ;;
  *) module=main.js ;;
esac
exec "$root/node/node" --enable-source-maps "$root/dist/$module" "$@"
