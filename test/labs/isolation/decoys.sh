#!/bin/bash
# decoys.sh COMMAND...: turns its run into the machine of a contributor, runs the command there, and prints the decoys
# that got a connection: the default remote of lxc, the machine's own LXD, and a server behind the default route.
set -eu
. "$(dirname "$0")/../../support/labs/isolation/require.sh"
reached=$TMPDIR/reached
: >"$reached"
listen() { socat "$2,fork" "SYSTEM:echo $1 >>$reached" & }

ip route add local default dev lo
listen route TCP-LISTEN:8443
listen remote "UNIX-LISTEN:$HOME/production"
listen daemon UNIX-LISTEN:/var/lib/lxd/unix.socket
until [ "$(ss -Hltx | wc -l)" = 3 ]; do sleep 0.1; done

export LXD_CONF=$HOME/.config/lxc
mkdir -p "$LXD_CONF"
echo "{default-remote: production, remotes: {production: {addr: 'unix://$HOME/production'}}}" >"$LXD_CONF/config.yml"
env -u RACKWATCH_ISOLATED "$@" || echo "status $?"
echo "reached: [$(sort -u "$reached" | xargs)]"
