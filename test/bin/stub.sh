#!/bin/sh
# Stands in for the programs that rackwatch-reboot calls. Keeps the state of a cluster in the files of $STATE, and runs
# the lines of $STATE/hooks first, which can change the state or exit.
call="${0##*/} $*"
cd "$STATE" || exit 1
echo "$call" >>calls
. ./hooks
case $call in
  'ceph osd dump') echo "flags $([ ! -e noout ] || echo noout,)sortbitwise" ;;
  'ceph osd set noout') : >noout ;;
  'ceph osd unset noout') rm noout ;;
  *' config get '*) cat lock 2>/dev/null || true ;;
  *' config set '*) echo "$4" >lock ;;
  *' config unset '*) rm lock ;;
  *' query '*) echo "{ \"sysinfo\": { \"uptime\": $([ -e rebooted ] && echo 0 || echo 86400) } }" ;;
  ssh*boot_id) cat "boot-$5" 2>/dev/null || echo first ;;
  ssh*reboot) echo second >"boot-$5" && exit 255 ;;
  rackwatch*--list-running*) echo "server.$2,osd.0" ;;
esac
