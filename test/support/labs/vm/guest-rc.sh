#!/bin/sh
# Runs in the virtual machine at boot.
case $0 in *.sh) echo "$0: only its copy in an emulated machine may run" >&2; exit 2 ;; esac
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t tmpfs tmpfs /run
for module in /modules/*; do insmod "$module"; done
ip link set lo up
ip link set eth0 up
udhcpc -b -q -i eth0 -s /etc/udhcpc >/dev/null 2>&1 </dev/null &
# A requested stop presses the power button.
acpid
# A shell without a login for `guest`.
nc -ll -p 2323 -e /bin/sh &
