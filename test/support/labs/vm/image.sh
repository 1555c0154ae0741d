#!/bin/bash
# Builds the disk and the initramfs of the virtual machine in $STATE/srv: busybox, the real agent, and two small images.
. "$(dirname "$0")/lib.sh"
root=$STATE/guest-root
mkdir -p "$root"/{bin,etc/acpi/PWRF,dev,proc,sys,tmp,run,root,modules,var/{log,run},mnt/{erofs,vfat}} "$STATE/srv"
case $DAEMON in
  incus) cp "$TREE/usr/libexec/incus/incus-agent" "$root/bin/" ;;
  lxd) cp "$TREE/usr/bin/lxd-agent" "$root/bin/" ;;
esac
cp "$TREE/usr/bin/busybox" "$root/bin/"
for applet in $("$root/bin/busybox" --list); do [ "$applet" = busybox ] || ln -s busybox "$root/bin/$applet"; done
unpack_modules "$root/modules" virtio_net virtio_console vmw_vsock_virtio_transport 9p 9pnet_virtio button evdev \
  loop erofs vfat nls_cp437 nls_ascii
install -m 755 "$SRC/guest-agent.sh" "$root/bin/agent"
echo 'root:x:0:0:root:/root:/bin/sh' >"$root/etc/passwd"
printf '#!/bin/sh\npoweroff\n' >"$root/etc/acpi/PWRF/00000080"
cat >"$root/etc/udhcpc" <<'DHCP'
#!/bin/sh
[ "$1" = bound ] && ip address add "$ip/$mask" dev "$interface" && ip route add default via "$router"
exit 0
DHCP
chmod +x "$root/etc/udhcpc" "$root/etc/acpi/PWRF/00000080"
rack mkfs.erofs --quiet /lab/guest-root/erofs.img /lab/guest-root/modules
rack mkfs.vfat -C /lab/guest-root/vfat.img 16384 >/dev/null
rack mke2fs -q -t ext4 -d /lab/guest-root /lab/srv/root.img 1G >/dev/null

install -D -m 755 "$SRC/guest-rc.sh" "$STATE/guest/files/etc/rc"
pack_initramfs guest /dev/sda virtio_scsi sd_mod
mv "$STATE/guest.cpio" "$STATE/srv/"
