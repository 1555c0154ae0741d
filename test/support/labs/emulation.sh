# shellcheck shell=bash
# Shared by the labs with emulated servers, guest/ and vm/. They define TREE, TREE_ENV, STATE and `rack`.

say() { printf '%4ds %s\n' "$SECONDS" "$*"; }
die() { echo "$*" >&2; exit 1; }

wait_for() { # SECONDS COMMAND...
  local deadline=$((SECONDS + $1))
  shift
  until "$@" >/dev/null 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || die "timeout: $*"
    sleep 1
  done
}

# Runs a command in the tree and in a network namespace of the lab. HOST sets the host name.
in_tree() { # NAMESPACE COMMAND...
  local namespace=$1
  shift
  nsenter --net="/run/netns/$namespace" unshare --mount --uts --propagation private bash -ec '
    tree=$1 state=$2; echo "$4" >/proc/sys/kernel/hostname
    mkdir -p "$tree/lab" "$state/run/$3"
    mount -t proc proc "$tree/proc"; mount -t sysfs sysfs "$tree/sys"; mount --rbind /dev "$tree/dev"
    mount --bind "$state" "$tree/lab"; mount --bind "$state/run/$3" "$tree/run"
    shift 4
    exec env -i PATH=/usr/sbin:/usr/bin HOME=/lab LANG=C.UTF-8 chroot "$tree" env "$@"' \
    in_tree "$(realpath "$TREE")" "$STATE" "$namespace" "${HOST:-rack}" "${TREE_ENV[@]}" "$@"
}

# Runs a shell command in an emulated machine, and returns its exit status.
shell_at() { # ADDRESS COMMAND...
  local output
  output=$(printf '(\n%s\n) </dev/null; s=$?; echo; echo "status $s"; exit\n' "${*:2}" |
    rack socat -t "${TIMEOUT:-600}" - "TCP:$1:2323,connect-timeout=3,shut-none") || return 1
  sed '$d' <<<"$output" | sed '${/^$/d}'
  [ "${output##*$'\n'}" = 'status 0' ]
}

kernel_release() { ls "$TREE/usr/lib/modules"; }

# The machines count the ticks of the host. On a busy host they measure their rate wrongly, and their clocks race.
kernel_options() {
  echo "console=ttyS0 quiet mitigations=off nokaslr norandmaps apparmor=0 init_on_alloc=0 tsc=reliable" \
    "tsc_early_khz=$(awk '/^bogomips/ { printf "%d", $3 * 500; exit }' /proc/cpuinfo)"
}

unpack_modules() { # FOLDER MODULE...: the modules and their dependencies, numbered in the order of loading
  local count=10 module
  for module in $(rack modprobe -S "$(kernel_release)" -a --show-depends "${@:2}" | awk '$1 == "insmod" && !seen[$2]++ { print $2 }'); do
    count=$((count + 1))
    rack xz -dc "$module" >"$1/$count.ko"
  done
}

# Packs $STATE/NAME.cpio. It mounts the disk, copies the content of $STATE/NAME/files to it, and runs /etc/rc.
pack_initramfs() { # NAME DISK DRIVER...
  local work=$STATE/$1
  mkdir -p "$work"/{bin,dev,root,modules,files/etc}
  cp "$TREE/usr/bin/busybox" "$work/bin/"
  unpack_modules "$work/modules" virtio_pci "${@:3}" crc32c_generic ext4
  echo '::sysinit:/etc/rc' >"$work/files/etc/inittab"
  cat >"$work/init" <<INIT
#!/bin/busybox sh
for module in /modules/*; do busybox insmod "\$module"; done
busybox mount -t devtmpfs devtmpfs /dev
until [ -b $2 ]; do busybox sleep 0.2; done
busybox mount -t ext4 $2 /root
busybox cp -a /files/* /root/
busybox mount --move /dev /root/dev
exec busybox switch_root /root /bin/busybox init
INIT
  chmod +x "$work/init"
  rack sh -c "cd /lab/$1 && find . | cpio --quiet -o -H newc" >"$work.cpio"
}

# Ends every process in the namespaces, and deletes them and the state.
delete_lab() { # NAMESPACE...
  local namespace pids
  for namespace in "$@"; do
    [ -e "/run/netns/$namespace" ] || continue
    while pids=$(ip netns pids "$namespace") && [ -n "$pids" ]; do kill -KILL $pids 2>/dev/null || true; sleep 0.2; done
    ip netns delete "$namespace"
  done
  rm -rf --one-file-system "$STATE"
}
