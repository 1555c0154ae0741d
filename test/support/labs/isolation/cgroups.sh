# shellcheck shell=bash
# Sourced. A run of root has one cgroup in each hierarchy, and sees no other. LXC names the cgroup of a container after
# the container, so two runs would otherwise share it.

# list_cgroups RUN: prints the mount point of each hierarchy, and the cgroup of the run in it.
list_cgroups() {
  local mount type options controllers path parent
  [ "$EUID" = 0 ] || return 0
  findmnt -rn -t cgroup,cgroup2 -o TARGET,FSTYPE,FS-OPTIONS | sort -u | while read -r mount type options; do
    [[ $mount = /sys/fs/cgroup* && -w $mount/cgroup.procs ]] || continue
    # In version 2, the cgroup of the caller has processes, and so cannot pass controllers on to a child.
    parent=$mount
    while IFS=: read -r _ controllers path; do
      if [[ $type = cgroup && ,$options, = *,$controllers,* && -d $mount$path ]]; then parent=$mount${path%/}; fi
    done </proc/self/cgroup
    echo "$mount $parent/${1##*/}"
  done || true
}

# In version 2, a cgroup only has the controllers that its parent passes on. systemd does that on demand, and so does LXC.
pass_controllers() { # FOLDER
  local controller
  [ -e "$1/cgroup.controllers" ] || return 0
  for controller in $(<"$1/cgroup.controllers"); do echo "+$controller" >"$1/cgroup.subtree_control" || true; done 2>/dev/null
}

join_cgroup() { # FOLDER
  pass_controllers "${1%/*}"
  mkdir "$1"
  if [ -e "$1/tasks" ] && [ -e "$1/cpuset.cpus" ]; then cp "$1"/../cpuset.{cpus,mems} "$1"; fi
  # Some kernels only allow real-time priority with this budget, which one run can have at a time.
  if [ -n "${CI:-}" ] && [ -e "$1/cpu.rt_runtime_us" ]; then cp "$1/../cpu.rt_runtime_us" "$1" 2>/dev/null || true; fi
  echo $$ >"$1/cgroup.procs"
}

# mount_sys LIST: replaces /sys with that of the new network, and with the cgroups of list_cgroups.
mount_sys() {
  local mount cgroup
  mkdir /run/sys
  mount -t sysfs sysfs /run/sys
  if [ ! -e /sys/fs/cgroup/cgroup.procs ]; then
    mount -t tmpfs -o mode=755 tmpfs /run/sys/fs/cgroup
    find /sys/fs/cgroup -maxdepth 1 -type l -exec cp -P -t /run/sys/fs/cgroup {} +
  fi
  while read -r mount cgroup; do
    [ -n "$mount" ] || continue
    join_cgroup "$cgroup"
    mkdir -p "/run$mount"
    mount --bind "$cgroup" "/run$mount"
  done <<<"$1"
  umount --lazy /sys
  mount --move /run/sys /sys
  rmdir /run/sys
}

# Leaves the top cgroup of version 2 empty, so that containers can have controllers. LXC knows this name from systemd.
delegate_controllers() {
  local top
  for top in /sys/fs/cgroup{,/unified}; do
    [ -e "$top/cgroup.controllers" ] || continue
    mkdir "$top/init.scope"
    echo $$ >"$top/init.scope/cgroup.procs"
    pass_controllers "$top"
  done
}

# Fails while the cgroup has processes. In version 1, frozen ones ignore SIGKILL until they are thawed.
remove_cgroup() { # FOLDER
  [ -d "$1" ] || return 0
  find "$1" -name freezer.state -exec sh -c 'echo THAWED >"$1"' sh {} \;
  [ ! -e "$1/cpu.rt_runtime_us" ] || echo 0 >"$1/cpu.rt_runtime_us"
  find "$1" -depth -type d -exec rmdir {} +
}
