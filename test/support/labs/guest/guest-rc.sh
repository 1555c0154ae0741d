#!/bin/bash
# Runs in a guest at boot, instead of systemd. The kernel command line sets NUMBER and MEMBER.
case $0 in *.sh) echo "$0: only its copy in an emulated machine may run" >&2; exit 2 ;; esac
export PATH=/usr/libexec/incus:/usr/sbin:/usr/bin HOME=/root LANG=C.UTF-8
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t cgroup2 cgroup2 /sys/fs/cgroup
mount -t tmpfs tmpfs /run
mkdir -p /dev/{pts,shm} /run/{lock,openvswitch,ovn} /var/lib/openvswitch /var/log/{openvswitch,ovn,incus}
mount -t devpts -o ptmxmode=666 devpts /dev/pts
mount --make-rshared /
ln -s /proc/self/fd /dev/fd
echo "$MEMBER" >/proc/sys/kernel/hostname
echo "127.0.0.1 localhost $MEMBER" >/etc/hosts
: >/etc/resolv.conf
modprobe bonding max_bonds=0
modprobe -a virtio_net 8021q bridge veth openvswitch vport-geneve rbd ceph
sysctl -qw net.ipv6.conf.{all,default}.accept_dad=0 net.ipv6.conf.default.accept_ra=0

# The netplan of the reference cluster: a bond to the switch with VLANs and bridges, and a bond to each other member.
bond() { # NAME MTU PORT...
  ip link add "$1" mtu "$2" type bond mode 802.3ad lacp_rate fast miimon 100 xmit_hash_policy layer3+4
  for port in "${@:3}"; do ip link set "$port" master "$1"; done
  ip link set "$1" up
}
ip link set lo up
bond bond-sw01 1500 eth0 eth1
for vlan in 100:br-uplink 101:br-hosts; do
  ip link add link bond-sw01 name "bond-sw01.${vlan%:*}" up type vlan id "${vlan%:*}"
  ip link add "${vlan#*:}" up type bridge
  ip link set "bond-sw01.${vlan%:*}" master "${vlan#*:}"
done
ip address add "10.77.101.1$NUMBER/24" dev br-hosts
ip address add "fd00:101::1$NUMBER/64" dev br-hosts
index=0
for other in 1 2 3; do
  [ "$other" != "$NUMBER" ] || continue
  index=$((index + 1))
  bond "bond-mesh0$index" 9000 "eth$((2 * index))" "eth$((2 * index + 1))"
  ip address add "fd00:77::1$NUMBER/64" dev "bond-mesh0$index"
  ip route add "fd00:77::1$other/128" dev "bond-mesh0$index"
done

[ -e /var/lib/openvswitch/conf.db ] || ovsdb-tool create /var/lib/openvswitch/conf.db
ovsdb-server /var/lib/openvswitch/conf.db --remote=punix:/run/openvswitch/db.sock --remote=ptcp:6640 --pidfile --log-file --detach
id=$(cat /etc/openvswitch/system-id.conf 2>/dev/null || tee /etc/openvswitch/system-id.conf </proc/sys/kernel/random/uuid)
ovs-vsctl --no-wait init -- set Open_vSwitch . "external_ids:system-id=$id" "external_ids:hostname=$MEMBER" \
  external_ids:ovn-remote=tcp:10.77.101.1:6642 external_ids:ovn-encap-type=geneve "external_ids:ovn-encap-ip=\"fd00:77::1$NUMBER\"" \
  "ovs_version=$(ovs-vswitchd --version | sed -n '1s/.* //p')"
ovs-vswitchd --pidfile --log-file --detach
ovn-controller --pidfile --log-file --detach

setsid incusd --logfile /var/log/incus/daemon.log >/dev/null 2>&1 </dev/null &
# A shell without a login for `on`. The guests are only connected to the namespaces of the lab.
setsid socat "TCP-LISTEN:2323,bind=10.77.101.1$NUMBER,fork,reuseaddr" EXEC:bash,stderr >/dev/null 2>&1 </dev/null &
