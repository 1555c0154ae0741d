#!/bin/bash
# init.sh RUN COMMAND...: the first process of a run of isolate.sh. RUN is its folder, and clean-up.sh reads descriptor 9.
set -euo pipefail
[ $$ = 1 ] || { echo "$0: only isolate.sh starts this script" >&2; exit 2; }
parts=$(dirname "$0")
. "$parts/cgroups.sh"
run=$1
shift

# The sockets, keys and state of the machine's own daemons and clients. ssh ignores HOME.
hide_machine() {
  local folder resolver home
  resolver=$(realpath -m /etc/resolv.conf)
  home=$(getent passwd "$EUID" | cut -d: -f6) || true
  umount --lazy /var/lib/lxcfs 2>/dev/null || true
  for folder in /run /etc/ceph /var/{lib,log,cache}/{lxd,incus,ceph,ovn,openvswitch} /var/snap "$home/.ssh"; do
    [ ! -d "$folder" ] || mount --no-mtab -t tmpfs -o mode=755 tmpfs "$folder"
  done
  mount -t tmpfs tmpfs /dev/shm
  mkdir /run/netns
  mkdir -m 1777 /run/lock
  echo 'nameserver 127.0.0.1' >/run/no-resolver
  case $resolver in
    /run/*) install -D -m 644 /run/no-resolver "$resolver" ;;
    *) [ ! -e "$resolver" ] || mount --bind /run/no-resolver "$resolver" ;;
  esac
}

# The downloads of install.sh. Daemons write to their tree, so each run has its own layer above the trees.
share_downloads() {
  local downloads=${run%/*}/rackwatch-lab lab=$run/rackwatch-lab
  # A run within a run also starts from the originals, because the kernel only stacks two layers.
  export RACKWATCH_TREES=${RACKWATCH_TREES:-${RACKWATCH_NEWER:-$downloads/newer}/trees}
  local trees=$RACKWATCH_TREES
  mkdir -p "$lab/newer/trees" "$run"/layer/{upper,work}
  ln -s "$downloads"/{trixie,sid} "$lab/"
  [ "$EUID" = 0 ] && [ -d "$trees" ] || return 0
  mount -t overlay -o "lowerdir=$trees,upperdir=$run/layer/upper,workdir=$run/layer/work" overlay "$lab/newer/trees"
}

create_home() {
  mkdir "$run/home"
  # The checkout can belong to another user, with sudo and on GitHub.
  printf '[safe]\ndirectory = "%s"\n' "$(realpath "$parts/../../../..")" >"$run/home/.gitconfig"
  printf '%s\n' offline=true update-notifier=false >"$run/home/.npmrc"
  echo 'PS1="(isolated) $PS1"' >"$run/home/.bashrc"
}

# Any other variable could name a remote, a proxy, an agent or the configuration of a client.
set_environment() {
  local name
  environment=(
    HOME="$run/home" TMPDIR="$run" LXD_CONF="$run/home/lxc" INCUS_CONF="$run/home/incus"
    RACKWATCH_ISOLATED="$(readlink /proc/self/ns/pid)" RACKWATCH_TREES="$RACKWATCH_TREES"
  )
  for name in $(compgen -e); do
    case $name in
      PATH | LANG | LC_* | TZ | TERM | NO_COLOR | FORCE_COLOR | USER | CI | GITHUB_ACTIONS | NODE_OPTIONS) ;;
      RACKWATCH_SEED | RACKWATCH_PACE | RACKWATCH_LABS | RACKWATCH_FAULTS | RACKWATCH_READS | TREE_* | BENCH_* | ROUNDS) ;;
      *) continue ;;
    esac
    environment+=("$name=${!name}")
  done
}

if [ -z "${RACKWATCH_PREPARED:-}" ]; then
  umask 022
  # Some version managers of Node put a link into /run.
  PATH=$(tr : '\n' <<<"$PATH:/usr/sbin:/sbin" | grep . | xargs -d '\n' realpath -m | paste -sd :)
  ip link set lo up
  hide_machine
  share_downloads
  create_home
  if [ "$EUID" = 0 ]; then
    # Daemons run as other users.
    chmod 1777 "$run"
    mount_sys "$(list_cgroups "$run")"
  fi
  # The cgroups of this process become the top ones of the new namespace.
  RACKWATCH_PREPARED=1 exec unshare --cgroup bash "$0" "$run" "$@"
fi

if [ "$EUID" = 0 ]; then delegate_controllers; else set -- setpriv --inh-caps=-all --ambient-caps=-all "$@"; fi
set_environment
# No exec: this shell reaps the daemons, and its end kills them.
trap 'echo $? >&9' EXIT
trap 'exit 130' INT
env -i "${environment[@]}" "$@" 9>&-
