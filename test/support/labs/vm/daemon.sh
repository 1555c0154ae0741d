#!/bin/bash
# Starts the daemon, and creates a pool, a bridge and the virtual machine vm1.
. "$(dirname "$0")/lib.sh"
case $DAEMON in
  incus) program=incusd admin='incus admin' trust=add-certificate ;;
  lxd) program=lxd admin=lxd trust=add ;;
esac

# The client runs outside, where it is much faster.
mkdir -p "$STATE/client/servercerts"
rack openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 365 -subj /CN=lab \
  -keyout /lab/client/client.key -out /lab/client/client.crt 2>/dev/null
server "set -e
setsid $program --logfile /var/log/$DAEMON/daemon.log >/dev/null 2>&1 </dev/null &
$admin waitready
$CLIENT config set core.https_address=$SERVER:8443
echo '$(cat "$STATE/client/client.crt")' >/tmp/lab.crt
$CLIENT config trust $trust /tmp/lab.crt"
server "cat /var/lib/$DAEMON/server.crt" >"$STATE/client/servercerts/abydos.crt"
cat >"$STATE/client/config.yml" <<CONFIG
default-remote: abydos
remotes:
  abydos: { addr: "https://$SERVER:8443", protocol: $DAEMON, auth_type: tls }
CONFIG

cli storage create default dir
cli network create br0 ipv4.address=10.78.1.1/24 ipv4.nat=false ipv6.address=none
cli profile device add default root disk path=/ pool=default size=1GiB
cli profile device add default eth0 nic name=eth0 network=br0
cli profile set default security.secureboot=false limits.memory=512MiB \
  raw.qemu="-cpu qemu64 -kernel /boot/vmlinuz-$(kernel_release) -initrd /srv/guest.cpio -append \"$KERNEL_OPTIONS\""
cli init --empty --vm vm1
cli config device override vm1 eth0 "ipv4.address=$GUEST"
server "mv /srv/root.img /var/lib/$DAEMON/storage-pools/default/virtual-machines/vm1/root.img"
say "$DAEMON is ready"
