#!/bin/bash
# Runs in the emulated server at boot, instead of systemd.
case $0 in *.sh) echo "$0: only its copy in an emulated machine may run" >&2; exit 2 ;; esac
export PATH=/usr/libexec/incus:/usr/sbin:/usr/bin HOME=/root LANG=C.UTF-8
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t cgroup2 cgroup2 /sys/fs/cgroup
mount -t tmpfs tmpfs /run
mkdir -p /dev/{pts,shm} /run/lock /var/log/{incus,lxd}
mount -t devpts -o ptmxmode=666 devpts /dev/pts
mount -t tmpfs tmpfs /dev/shm
mount --make-rshared /
ln -s /proc/self/fd /dev/fd
echo abydos >/proc/sys/kernel/hostname
echo '127.0.0.1 localhost abydos' >/etc/hosts
: >/etc/resolv.conf
modprobe -a virtio_net bridge tun veth kvm_amd vhost_vsock vhost_net
ip link set lo up
ip link set eth0 up
ip address add 10.78.0.11/24 dev eth0
# A shell without a login for `server`. The server is only connected to the namespace of the lab.
setsid socat TCP-LISTEN:2323,bind=10.78.0.11,fork,reuseaddr EXEC:bash,stderr >/dev/null 2>&1 </dev/null &
