#!/bin/bash
# renumber.sh MEMBER ADDRESS: gives a member of the running cluster a new address, as in "Recover cluster members with
# changed addresses" of LXD's manual. The containers keep running.
. "$(dirname "$0")/common.sh"
renumbered=$1
old_address=$(address "$renumbered") old_endpoint=$(endpoint "$renumbered" 8443)

# LXD does not start if it cannot listen at this address.
on "$renumbered" lxc config unset core.metrics_address

# The last members of a cluster would wait for a quorum, so they are killed.
is_stopped() { ! pid_of "$1" >/dev/null; }
for member in $members; do kill -KILL "$(pid_of "$member")"; done
for member in $members; do retry 30 "$member stops" is_stopped "$member"; done

echo "$2" >"$LAB/run/$renumbered.address"
ip -n "$(netns "$renumbered")" addr del "$old_address/${mask% *}" dev eth0
ip -n "$(netns "$renumbered")" addr add "$2"/$mask dev eth0

raft=$(on m1 lxd cluster show)
for member in $members; do
  on "$member" lxd cluster edit <<<"${raft//"$old_endpoint"/$(endpoint "$renumbered" 8443)}"
done
for member in $members; do start_lxd "$member"; done
for member in $members; do wait_lxd "$member"; done
on "$renumbered" lxc config set "core.https_address=$(endpoint "$renumbered" 8443)" \
  "core.metrics_address=$(endpoint "$renumbered" 8444)"
are_online() { on m1 lxc cluster list -f json | jq -e 'all(.status == "Online")' >/dev/null; }
retry 90 'all members are online' are_online
