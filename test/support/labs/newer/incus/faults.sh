#!/bin/bash
# faults.sh up : builds the lab of clients.sh for test/explore/faults, without its link to the machine. Each member gets
# node_exporter, and two loop images that only its mount namespace has: the system disk and the storage pools.
# 192.0.2.129 also resolves www.example.net. A third instance gives m1 every kind of process and link:
#   local  on OVN and on m1, which also has the gateway: forward 203.0.113.40:80
# faults.sh start  : starts the daemons and instances that have ended
# faults.sh reboot : kills all that runs on m1, checks its disks, and starts it again
V=106; set -eu; HERE=$(cd "$(dirname "$0")" && pwd); . "$HERE/clients-lib.sh"
OUTSIDE=192.0.2.129

create_disks() { # MEMBER
  local disk
  for disk in system pools; do mkfs.ext4 -q -e remount-ro "$LAB/disks/$1-$disk.img" 512M > /dev/null; done
  cat > "$LAB/disks/$1.fstab" <<END
$LAB/disks/$1-system.img $LAB/$1 ext4 loop
$LAB/disks/$1-pools.img $LAB/$1/storage-pools ext4 loop,X-mount.mkdir
$LAB/$1 /var/lib/incus none rbind,X-mount.mkdir
END
}

# node_exporter reads the mounts of pid 1, which is that of the machine, so it gets a folder in which `1` is itself.
create_procfs() {
  mkdir "$LAB/disks/proc"
  ln -s /proc/{stat,meminfo,loadavg,cpuinfo,self} "$LAB/disks/proc"
  ln -s /proc/self "$LAB/disks/proc/1"
  cp /usr/bin/prometheus-node-exporter "$LAB/disks/node_exporter"; }

node_exporter() { # MEMBER
  on "$1" curl -fs -o /dev/null http://127.0.0.1:9100 && return
  inc "$1" setsid -f "$LAB/disks/node_exporter" --path.procfs="$LAB/disks/proc" --collector.filesystem.mount-points-exclude='^/($|[^v])' \
    --collector.disable-defaults --collector.{cpu,filesystem,loadavg,meminfo,stat,uname} > "$LAB/run/$1.node.out" 2>&1 < /dev/null; }

start_all() {
  local name
  bash "$HERE/ovn-cluster.sh" $V
  start_frr fab
  for name in m1 m2 m3; do node_exporter $name; done
  for name in bridged routed local; do
    [ "$(incus list -f csv -c s "$I-$name")" = RUNNING ] || incus start "$I-$name"
    no_offload eth0 inside $name
  done; }

reboot_m1() {
  local monitor image
  # As at a loss of power, Incus does not see its instances end.
  ip netns pids "$NS-m1" | grep -xFf "$LAB/run/m1.pid" | xargs -r kill -KILL
  for monitor in $(grep -lsa "^\[lxc monitor\] $LAB/m1/" /proc/[0-9]*/cmdline | cut -d/ -f3); do
    cat "/proc/$monitor/task/"*/children | xargs -r kill -KILL || true
  done
  ip netns pids "$NS-m1" | xargs -r kill -KILL || true
  kill_proxies m1
  for image in "$LAB"/disks/m1-*.img; do
    timeout 60 sh -c 'while [ -n "$(losetup -j "$0")" ]; do sleep .1; done' "$image"
    e2fsck -fy "$image" || [ $? = 1 ]
  done
  bash "$HERE/ovn-cluster.sh" $V chassis m1
  start_all; }

up() {
  local name
  bash "$HERE/down.sh" $V
  mkdir "$LAB/disks"
  for name in m1 m2 m3; do create_disks $name; done
  create_procfs
  bash "$HERE/clients.sh" $V
  ip link delete "$NS"
  # The outside client reaches the proxy device. Replies to other private addresses still need the NAT of the router.
  on internet ip route add "$(addr m1)" via 192.0.2.2 table 8080
  on internet ip rule add ipproto tcp dport 8080 table 8080
  on internet dnsmasq --conf-file=/dev/null --pid-file= --no-resolv --no-hosts --bind-interfaces --listen-address=$OUTSIDE \
    --local=/example.net/ --host-record=www.example.net,$OUTSIDE
  for name in bridged routed; do incus stop -f "$I-$name"; done
  incus network set incbr8 raw.dnsmasq="$(printf '%s\n' no-resolv server=$OUTSIDE)"
  # Without a peer of the bridge, Incus does not announce its forward after a restart.
  incus network set incbr8 bgp.peers.router.address="10.197.$V.1" bgp.peers.router.asn=65000
  incus network set UPLINK dns.nameservers=$OUTSIDE
  web local ovn0 10.94.0.3 m1
  incus network forward create ovn0 203.0.113.40
  incus network forward port add ovn0 203.0.113.40 tcp 80 10.94.0.3
  start_all; }

case ${1:-} in
  up) up ;;
  start) if alive "$LAB/run/m1.pid"; then start_all; else reboot_m1; fi ;;
  reboot) reboot_m1 ;;
  *) sed -n '2,7s/^# //p' "$0" >&2; exit 2 ;;
esac
