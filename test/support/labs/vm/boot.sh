#!/bin/bash
# Starts the server with software emulation. Its CPU has AMD's SVM, so it can run virtual machines on any host.
. "$(dirname "$0")/lib.sh"

unshare --mount --propagation private bash -ec \
  'mount --bind "$1/srv" "$0/srv"; mke2fs -q -t ext4 -d "$0/" "$1/root.img" 10G' "$TREE" "$STATE" >/dev/null
install -D -m 755 "$SRC/server-rc.sh" "$STATE/server/files/etc/rc"
pack_initramfs server /dev/vda virtio_blk

# Not -daemonize, which discards the message of a failed assertion.
rack setsid qemu-system-x86_64 -accel tcg,tb-size=1024 -cpu max -smp 1 -m 3072 -no-reboot -nodefaults -display none \
  -kernel "/boot/vmlinuz-$(kernel_release)" -initrd /lab/server.cpio -append "$KERNEL_OPTIONS" \
  -drive file=/lab/root.img,format=raw,if=virtio,cache=unsafe -device virtio-rng-pci \
  -netdev tap,id=eth0,ifname=server,script=no,downscript=no -device virtio-net-pci,netdev=eth0,romfile= \
  -serial file:/lab/server.console >"$STATE/qemu.log" 2>&1 </dev/null &
wait_for 600 server true
server "date -s @$(date +%s.%N) >/dev/null; test -c /dev/kvm" || die 'the emulated server has no /dev/kvm'
say 'server has booted'
