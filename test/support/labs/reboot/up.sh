#!/bin/bash
# Combines the running labs of LXD, Ceph, OVN and FRR to three servers, each with a DNS and a web server, to measure the
# effect of a reboot on clients. OVN's load balancer has a backend on each hypervisor, which it checks every two
# seconds.
. "$(dirname "$0")/common.sh"
. "$HERE/../ovn/env.sh"
export LXD_DIR=$BASE/lxd/m1
# Removes an expired certificate of the LXD lab, which would prevent all reboots.
lxc config trust remove "$(lxc config trust list -f json | jq -r '.[] | select(.name == "lab-expired").fingerprint')"

balancer=lxd-net2-lb-192.0.2.60-tcp
port=$(nbctl --bare --columns=name find logical_switch_port addresses='"00:16:3e:02:00:03 10.2.0.4"')
nbctl clear port_group lxd_acl20 acls -- clear port_group lxd_net2 acls \
  -- set load_balancer $balancer 'vips:"192.0.2.60:80"="10.2.0.2:80,10.2.0.3:80,10.2.0.4:80"' \
  "ip_port_mappings:\"10.2.0.4\"=\"$port:10.2.0.250\"" \
  -- set load_balancer_health_check "$(nbctl --bare --columns=_uuid list load_balancer_health_check)" \
  options:interval=2 options:timeout=1 options:failure_count=1 options:success_count=1
# Open vSwitch in user space does not calculate checksums that Linux leaves to the hardware.
ip netns exec rwovn-fabric ethtool -K fabric tx off >/dev/null
ip -n rwovn-fabric addr replace 192.0.2.1/24 dev fabric

for number in 1 2 3; do "$HERE/member.sh" serve $number; done
answers() { ip netns exec "$1" timeout 2 "${@:2}" >/dev/null 2>&1; }
for _ in $(seq 60); do
  answers frr8-p1 dig +short @10.98.0.53 www.lab.example && answers rwovn-fabric curl -sf http://192.0.2.60/ && exit 0
  sleep 1
done
echo 'the DNS or the web servers do not answer' >&2
exit 1
