#!/bin/bash
# Debian trees with newer releases than the host's, for labs that run a daemon with such a tree as its root (enter.sh):
#   tree.sh NAME...   builds them under $RACKWATCH_NEWER/trees, once. Several calls can run at the same time
#   incus6 ceph18 ovn25 frr103   Debian 13 (Incus 6.0.4 and the last LXD, Ceph 18.2.7, OVN 25.03, FRR 10.3 with sshd and frr_exporter 1.4)
#   services13                   Debian 13 (unbound 1.22, NSD 4.12, HAProxy 3.0)
#   minimal12 minimal13          Debian 12 and 13 with systemd, without Node but with its libraries, for the Debian package
#   systemd13                    Debian 13 (systemd 257) with manual pages and shell completion
#   bare12 bare13                minimal12 and minimal13 with sudo. apt can install the packages of the README and Ansible without a network
#   lintian12                    Debian 12 with lintian, whose modules could require an upgrade of the host's Perl
#   incus7                       Debian 13 with backports (Incus 7.0.2)
#   incus75                      the same with Incus of experimental (last tested: 7.5.1)
#   guest6 guest7                Incus 6.0.4 or 7.0.2 with Ceph, OVN, FRR, snmpd and the kernel of Debian 13, for the guests
#   vm                           Incus 7.0.2 and LXD 5.0.2 with their agents, QEMU and the kernel of Debian 13
#   ceph20 frr107                sid (last tested: Ceph 20.2.4, FRR 10.7.1; the script prints the installed versions)
set -euo pipefail
[ "$EUID" = 0 ] || { echo 'root is needed' >&2; exit 1; }
export DEBIAN_FRONTEND=noninteractive PATH=/usr/sbin:/usr/bin:/sbin:/bin
trees=${RACKWATCH_NEWER:-${TMPDIR:-/tmp}/rackwatch-lab/newer}/trees
mkdir -p "$trees"

# Labs read no documentation or translations. Not in the configuration of the trees, where labs install our own package.
skip_docs=(--path-exclude='/usr/share/doc/*' --path-exclude='/usr/share/locale/*')

# The functions below use these variables of `build`: name, root, log, mirror.
logged() { "$@" >>"$log" 2>&1 || { tail -n 15 "$log" >&2; exit 1; }; }

in_tree() {
  logged env -u TMPDIR unshare -m --propagation private \
    bash -c 'mount -t proc proc "$0/proc"; mount --bind /dev "$0/dev"; exec chroot "$0" "$@"' "$root" "$@"
}

install_packages() {
  in_tree apt-get -q update
  in_tree apt-get -qy --no-install-recommends "${skip_docs[@]/#/-oDpkg::Options::=}" install "$@"
}

# In a folder of its own, because `build` empties the usual one.
cache_monitoring() {
  mkdir -p "$root/var/cache/apt/kept/partial"
  echo 'Dir::Cache::Archives "kept";' >"$root/etc/apt/apt.conf.d/kept"
  install_packages --download-only prometheus prometheus-alertmanager ca-certificates ansible-core
}

add_suite() { echo "deb $mirror $1 main" >"$root/etc/apt/sources.list.d/$1.list"; }

bootstrap() { # SUITE
  local apt_options
  # Copies the proxy and the accepted age of Release files from the host.
  apt_options=$(apt-config dump | grep -E '^Acquire::(http|https|Check-Valid-Until|Check-Date|Retries)' || true)
  # dpkg need not sync, because an interrupted tree is built again.
  logged mmdebstrap --mode=root --variant=minbase --include=iproute2,procps,psmisc,curl,openssl,jq,bc \
    --aptopt="$apt_options"$'\nAcquire::Languages "none";' --dpkgopt=force-unsafe-io --skip=cleanup/apt/lists \
    "$1" "$root" "deb $mirror $1 main"
  # Prevents packages from starting daemons.
  printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
  chmod 755 "$root/usr/sbin/policy-rc.d"
  cp -L /etc/resolv.conf /etc/hosts "$root/etc/"
}

# Starts with a copy of another tree. /usr consists of hard links, because dpkg replaces files and does not change them.
copy_tree() { # NAME
  build "$1"
  mkdir "$root"
  cp -al "$trees/$1/usr" "$root/"
  find "$trees/$1" -mindepth 1 -maxdepth 1 ! -name usr ! -name .done -exec cp -a -t "$root" {} +
}

# Only unpacks the kernel: installing it would build an initramfs that the guests do not need.
unpack_kernel() {
  in_tree bash -ec 'cd /tmp
    apt-get download $(apt-cache depends linux-image-amd64 | sed -n "s/.*Depends: //p")
    dpkg-deb --fsys-tarfile linux-image-*.deb | tar -x --keep-directory-symlink -C /
    rm linux-image-*.deb
    depmod $(ls /usr/lib/modules)'
}

incus=(incus-base incus-client dnsmasq-base nftables busybox-static squashfs-tools xz-utils btrfs-progs attr rsync)
ceph=(ceph-mon ceph-mgr ceph-osd ceph-mds ceph-mgr-dashboard ceph-common ceph-mgr-modules-core nftables)

create() {
  case $name in
    base-*) bootstrap "${name#base-}" ;;
    incus6)
      copy_tree base-trixie
      install_packages lxd "${incus[@]}"
      # Both packages assign a range of ids to root, and newuidmap fails with two ranges.
      echo root:1000000:1000000000 | tee "$root/etc/subuid" >"$root/etc/subgid"
      ;;
    incus7) copy_tree base-trixie; add_suite trixie-backports; install_packages -t trixie-backports "${incus[@]}" ;;
    incus75) copy_tree incus7; add_suite experimental; install_packages incus-{base,client}/experimental ;;
    guest6)
      copy_tree base-trixie
      install_packages "${incus[@]}" ovn-central ovn-host openvswitch-switch frr snmpd kmod socat cpio \
        ceph-{mon,mgr,osd,mds,common,mgr-modules-core}
      unpack_kernel
      # On Python 3.13, the modules of ceph-mgr cannot import bcrypt. They only need it for passwords of the dashboard.
      rm -r "$root"/usr/lib/python3/dist-packages/bcrypt/*
      ;;
    guest7) copy_tree guest6; add_suite trixie-backports; install_packages incus-{base,client}/trixie-backports ;;
    vm)
      copy_tree incus7
      install_packages incus-agent/trixie-backports lxd lxd-{client,agent} qemu-{system-x86,system-modules-spice,utils} \
        ovmf gdisk e2fsprogs erofs-utils dosfstools kmod socat cpio
      unpack_kernel
      ;;
    ceph18) copy_tree base-trixie; install_packages "${ceph[@]}" ;;
    ceph20) copy_tree base-sid; install_packages "${ceph[@]}" ;;
    ovn25) copy_tree base-trixie; install_packages ovn-central ovn-host openvswitch-switch openvswitch-pki ;;
    frr103) copy_tree base-trixie; install_packages frr frr-pythontools openssh-server prometheus-frr-exporter ;;
    frr107) copy_tree base-sid; install_packages frr frr-pythontools ;;
    services13) copy_tree base-trixie; install_packages unbound nsd haproxy ;;
    lintian12) copy_tree base-bookworm; install_packages lintian ;;
    minimal12) copy_tree base-bookworm; install_packages systemd systemd-sysv libatomic1 ;;
    minimal13) copy_tree base-trixie; install_packages systemd systemd-sysv libatomic1 ;;
    systemd13) copy_tree minimal13; install_packages man-db bash-completion ;;
    bare12 | bare13) copy_tree "minimal${name#bare}"; install_packages sudo; cache_monitoring ;;
    *) echo "unknown tree $name" >&2; exit 2 ;;
  esac
}

build() ( # NAME
  name=$1 root=$trees/$1 log=$trees/$1.log
  exec 9>"$root.lock"
  flock 9
  [ ! -e "$root/.done" ] || exit 0
  mirror=$(bash "$(dirname "$0")/../mirror.sh")
  rm -rf --one-file-system "$root"
  create
  rm -f "$root"/var/cache/apt/archives/*.deb
  touch "$root/.done"
)

for tree in "$@"; do
  # `build` deletes the folder of that name.
  [[ $tree =~ ^[a-z0-9]+$ ]] || { echo "unknown tree $tree" >&2; exit 2; }
  build "$tree"
  # dpkg-query fails for the packages of other trees.
  versions=$(chroot "$trees/$tree" dpkg-query -W -f '${Package} ${Version} ' \
    incus-base ceph-mon ovn-central frr unbound nsd haproxy 2>/dev/null || true)
  echo "$tree: $trees/$tree $versions"
done
