#!/bin/sh
# agent start|stop: does the work of the agent's udev rule and systemd unit in the virtual machine.
case $0 in *.sh) echo "$0: only its copy in an emulated machine may run" >&2; exit 2 ;; esac
set -e
if [ "$1" = stop ]; then
  [ ! -e /run/agent.pid ] || kill "$(cat /run/agent.pid)"
  rm -f /run/agent.pid
  exit
fi
[ ! -e /run/agent.pid ] || exit 0
mkdir -p /dev/virtio-ports /run/config /run/agent
for port in /sys/class/virtio-ports/*; do ln -sf "/dev/${port##*/}" "/dev/virtio-ports/$(cat "$port/name")"; done
mount -t 9p config /run/config -o access=0,trans=virtio,size=1048576
# The program is already on the disk, which is much faster than this share.
for file in /run/config/*; do case $file in *-agent) ;; *) cp -a "$file" /run/agent/ ;; esac; done
umount /run/config
cd /run/agent
setsid /bin/*-agent >/run/agent.log 2>&1 </dev/null &
echo $! >/run/agent.pid
