#!/bin/bash
# boot.sh TREE FOLDER: boots a Debian tree with its own systemd, without network, and prints the id of that systemd.
# Changes are written to FOLDER. Everything stops with the process in FOLDER/pid.
# With SHARE_NETWORK=1, it has the isolated network of its caller instead.
. "$(dirname "${BASH_SOURCE[0]}")/../isolation/require.sh" || exit 2
set -euo pipefail
tree=$1 folder=$2 network=(--net)
[ -z "${SHARE_NETWORK:-}" ] || network=()
mkdir -p "$folder"/{upper,work,root}
boot='
  root=$2/root
  mount -t overlay -o "lowerdir=$1,upperdir=$2/upper,workdir=$2/work" overlay "$root"
  mount -t proc proc "$root/proc"
  mount -t sysfs -o ro sysfs "$root/sys"
  mount -t cgroup2 cgroup2 "$root/sys/fs/cgroup"
  mount -t tmpfs tmpfs "$root/run"
  mount -t tmpfs tmpfs "$root/dev"
  mkdir "$root"/dev/{pts,shm}
  mount -t devpts -o newinstance,ptmxmode=0666 devpts "$root/dev/pts"
  ln -s pts/ptmx "$root/dev/ptmx"
  for device in null zero full random urandom tty; do cp -a "/dev/$device" "$root/dev/"; done
  rm -f "$root/usr/sbin/policy-rc.d"
  : >"$root/etc/machine-id"
  cd "$root"
  # chroot is not sufficient, because systemd creates mount namespaces for services.
  pivot_root . mnt
  exec chroot . sh -c "umount -l /mnt && exec env -i container=lab PATH=$PATH /usr/lib/systemd/systemd"
'
# Systems in the same cgroup would share the cgroups of their services, and stop each other's processes.
cgroup=$(findmnt -nf -t cgroup2 -o TARGET)/rackwatch-lab-$$
mkdir -p "$cgroup"
setsid sh -ec 'echo $$ >"$0/cgroup.procs"; exec "$@"' "$cgroup" \
  unshare --mount --propagation private --pid --fork --kill-child --uts --ipc "${network[@]}" --cgroup \
  bash -euc "$boot" boot "$tree" "$folder" <"/dev/null" >"$folder/log" 2>&1 &
echo $! >"$folder/pid"
for _ in $(seq 600); do
  init=$(pgrep -P "$(cat "$folder/pid")" || true)
  # Prints "degraded" and exits with 1 if units have failed, which is expected without hardware and network.
  state=$([ -z "$init" ] || nsenter --target "$init" --all --root systemctl is-system-running 2>/dev/null || true)
  if [[ $state = running || $state = degraded ]]; then
    echo "$init"
    exit
  fi
  kill -0 "$(cat "$folder/pid")" || break
  sleep 0.1
done
tail -n 40 "$folder/log" >&2
exit 1
