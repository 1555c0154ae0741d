#!/bin/bash
# Run once after cluster.sh and frr/up.sh. Connects the members to the bridge `uplink` of the FRR 8 lab as 198.51.100.24
# … 26. LXD then announces lxdbr8 to r1 r2 r3 as AS 64513.
. "$(dirname "$0")/common.sh"
for member in m1 m2 m3; do
  ns=$(netns $member)
  uplink=198.51.100.2$((3 + ${member#m}))
  ip -n frr8-sw link add "uplink-$member" type veth peer name uplink netns "$ns"
  ip -n frr8-sw link set "uplink-$member" master uplink up
  ip -n "$ns" addr add "$uplink/24" dev uplink
  ip -n "$ns" link set uplink up
  on $member lxc config set core.bgp_address="$uplink" core.bgp_routerid="$uplink"
done
peers=()
for i in 1 2 3; do peers+=("bgp.peers.r$i.address=198.51.100.1$i" "bgp.peers.r$i.asn=64512"); done
# LXD restarts dnsmasq, and fails if the old one still has the port.
retry 60 'the bridge has its peers' on m1 lxc network set lxdbr8 ipv4.routes=10.20.9.0/24 "${peers[@]}"
# Changes the database directly, because LXD 5.0.2 fails to notify the other members of this setting.
on m1 lxd sql global "INSERT INTO config (key, value) VALUES ('core.bgp_asn', '64513')"
# LXD 5.0.2 only listens on a new address after a restart. Restarting one member at a time keeps the quorum.
for member in m3 m2 m1; do
  kill "$(pid_of $member)"
  has_ended() { ! pid_of $member >/dev/null; }
  retry 30 "$member ends" has_ended
  start_lxd $member
  wait_lxd $member
done
