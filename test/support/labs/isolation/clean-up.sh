#!/bin/bash
# clean-up.sh RUN: removes what a run of isolate.sh leaves after its namespaces: its cgroups, loop devices and files.
# It starts when stdin has the exit status of the run, or ends because the run was killed.
set -u
run=${1:-}
[[ $run = */rw.?????? ]] || { echo "$0: only isolate.sh starts this script" >&2; exit 2; }
. "$(dirname "$0")/cgroups.sh"
PATH=$PATH:/usr/sbin:/sbin
mapfile -t cgroups < <(list_cgroups "$run" | cut -d ' ' -f 2)

list_loop_devices() { grep -lsF "/${run##*/}/" /sys/block/loop*/loop/backing_file | cut -d/ -f4; }

# A frozen file system keeps its device, and its writers cannot be killed.
release_loop_device() {
  unshare --mount sh -c 'mount "$1" "$2" && fsfreeze --unfreeze "$2"' sh "$1" "$run"
  losetup --detach "$1"
}

release_all() {
  local device cgroup remains=0
  for device in $(list_loop_devices); do
    remains=1
    # An open device cannot pass to another run, which it may have done since it was listed.
    { list_loop_devices | grep -qx "$device" && release_loop_device "/dev/$device"; } 8<"/dev/$device"
  done
  for cgroup in "${cgroups[@]}"; do remove_cgroup "$cgroup" || remains=1; done
  return $remains
}

read -r status
deadline=$((SECONDS + 120))
until release_all 2>/dev/null; do
  [ $SECONDS -lt $deadline ] || { echo "isolate.sh: cgroups or loop devices of $run are still in use" >&2; exit 1; }
  sleep 0.1
done
# Ends with the last process of the run.
cat

logs=$run/rackwatch-lab/logs
if [ "$status" = 0 ] || [ ! -d "$logs" ]; then exec rm -rf --one-file-system "$run"; fi
find "$run" "${logs%/*}" -mindepth 1 -maxdepth 1 ! -path "${logs%/*}" ! -path "$logs" -exec rm -rf --one-file-system {} +
