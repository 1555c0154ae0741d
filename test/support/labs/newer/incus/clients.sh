#!/bin/bash
# clients.sh 106|107 : adds what clients see to the cluster of ovn-cluster.sh. Its bridge becomes a router with a provider,
# behind which 192.0.2.129 and .130 serve HTTP. The namespace `lan` is a host beside the members. The machine gets no route.
#   bridged  on m1, on a bridge:                     forward 203.0.113.10 without ports, proxy device on port 8080 of m1
#   routed   on OVN, not on the member of its gateway: forward 203.0.113.20:80, load balancer 203.0.113.30:80
# clients.sh 106|107 cause|repair OUTAGE
V=$1; set -eu; HERE=$(cd "$(dirname "$0")" && pwd); . "$HERE/clients-lib.sh"
# A stop would end the expectation of its ports.
readdress() { incus config device set "$I-routed" eth0 ipv4.address="$1"; incus restart -f "$I-routed"; no_offload eth0 inside routed; }
tunnel_mtu() { for m in m1 m2 m3; do on fab ip link set "u-$m" mtu "$1"; done; }
at_provider() { vtysh --vty_socket "$LAB/ovn/internet" -c configure -c 'router bgp 64500' -c 'address-family ipv4' -c "$1"; }
count_requests() { on internet awk '/^Tcp: [0-9]/ { print $7 }' /proc/net/snmp; }

cause() {
  case $1 in
    docker) on m1 nft 'table ip docker { chain FORWARD { type filter hook forward priority 0; policy drop; }; }';;
    ufw) on m1 nft 'table ip ufw {
      chain INPUT { type filter hook input priority 0; policy drop; ct state established,related accept; iifname lo accept; tcp dport { 179, 8080, 8443 } accept; }
      chain FORWARD { type filter hook forward priority 0; policy drop; ct state established,related accept; }; }';;
    mtu) tunnel_mtu 1450;;
    stale) readdress 10.94.0.77;;
    forwarding) on fab sysctl -qw net.ipv4.ip_forward=0;;
    filtered) at_provider 'neighbor 192.0.2.2 prefix-list SOME in';;
    service) inside bridged nft 'table ip closed { chain INPUT { type filter hook input priority 0; tcp dport 80 reject with tcp reset; }; }';;
    default) at_provider 'no neighbor 192.0.2.2 default-originate';;
    move) incus stop -f "$I-routed"; incus move "$I-routed" --target m1; start routed;;
    evacuation) incus cluster evacuate --force m1; no_offload eth0 inside routed;;
    stop) incus stop -f "$I-bridged";;
    cable) on fab ip link set v-lan down;;
  esac; }
repair() {
  case $1 in
    docker | ufw) on m1 nft delete table ip "$1";;
    mtu) tunnel_mtu 1500;;
    stale) readdress 10.94.0.2;;
    forwarding) on fab sysctl -qw net.ipv4.ip_forward=1;;
    filtered) at_provider 'no neighbor 192.0.2.2 prefix-list SOME in';;
    service) inside bridged nft delete table ip closed;;
    default) at_provider 'neighbor 192.0.2.2 default-originate';;
    evacuation) incus cluster restore --force m1; no_offload eth0 inside routed;;
    stop) start bridged;;
    cable) on fab ip link set v-lan up;;
  esac; }
[ $# = 1 ] || { "${@:2}"; exit; }

bash "$HERE/ovn-cluster.sh" "$V"
kill "$(cat "$LAB/ovn/router/bgpd.pid")"
while alive "$LAB/ovn/router/bgpd.pid"; do sleep .1; done
member_ns lan
netns "$NS-internet"
ip -n "$NS-fab" link add wan type veth peer name wan netns "$NS-internet"
on fab sh -ec 'ip address add 192.0.2.2/30 dev wan; ip link set wan up; ip address add 198.51.100.1/24 dev fab; ip route add blackhole 203.0.113.0/24
  sysctl -qwe net.ipv4.ip_forward=1 net.ipv4.conf.all.send_redirects=0 net.ipv4.conf.fab.send_redirects=0 net.bridge.bridge-nf-call-iptables=0
  nft "table ip nat { chain out { type nat hook postrouting priority 100; oifname wan ip saddr != 192.0.2.2 snat to 203.0.113.1; }; }"'
on internet sh -ec 'ip address add 192.0.2.1/30 dev wan; ip link set wan up; ip address add 192.0.2.129/32 dev lo; ip address add 192.0.2.130/32 dev lo'
for device in wan fab {u,v}-m{1,2,3}; do no_offload $device on fab; done
for m in lan m1 m2 m3; do on $m sysctl -qw net.ipv4.conf.all.arp_ignore=1; no_offload eth0 on $m; done

frr() { # NAMESPACE, with the configuration of bgpd on stdin
  local d=$LAB/ovn/$1; mkdir -p "$d"; cat > "$d/bgpd.conf"; : > "$d/zebra.conf"; chown -R frr:frr "$d"
  start_frr "$1"; }
frr fab <<END
router bgp 65000
 bgp router-id 10.255.0.1
 timers bgp 10 30
 no bgp ebgp-requires-policy
 bgp disable-ebgp-connected-route-check
 neighbor 192.0.2.1 remote-as 64500
 neighbor 192.0.2.1 timers connect 2
$(for m in m1 m2 m3; do echo " neighbor $(addr $m) remote-as 65010"; echo " neighbor $(addr $m) timers connect 2"; done)
 address-family ipv4 unicast
  network 203.0.113.0/24
  network 198.51.100.0/24
  neighbor 192.0.2.1 prefix-list OWN out
$(for m in m1 m2 m3; do echo "  neighbor $(addr $m) prefix-list NONE out"; done)
ip prefix-list OWN seq 5 permit 203.0.113.0/24
ip prefix-list OWN seq 10 permit 198.51.100.0/24
ip prefix-list NONE deny any
END
frr internet <<END
router bgp 64500
 bgp router-id 10.255.0.2
 no bgp ebgp-requires-policy
 neighbor 192.0.2.2 remote-as 65000
 address-family ipv4 unicast
  neighbor 192.0.2.2 default-originate
ip prefix-list SOME permit 198.51.100.0/24
END
mkdir -p "$LAB/ovn/www"; seq 3000 > "$LAB/ovn/www/index.html"
on internet busybox httpd -p 80 -h "$LAB/ovn/www"

incus network set incbr8 ipv4.nat=true
incus network create ovn0 --type ovn network=UPLINK ipv4.address=10.94.0.1/24 ipv4.nat=true ipv6.address=none bridge.mtu=1442
# The chassis with the highest priority gets the gateway.
chassis=$(ovn-nbctl --db="unix:$LAB/ovn/central/nb.sock" -f csv --no-headings -d bare --columns=priority,chassis_name list ha_chassis | sort -n | tail -1)
gateway=$(ovn-sbctl --db="unix:$LAB/ovn/central/sb.sock" --bare --columns=hostname find chassis name="${chassis#*,}")
web bridged incbr8 "10.95.$V.2" m1
web routed ovn0 10.94.0.2 "$([ "$gateway" = m2 ] && echo m3 || echo m2)"
incus config device add "$I-bridged" http proxy listen=tcp:0.0.0.0:8080 connect=tcp:127.0.0.1:80
incus network forward create incbr8 203.0.113.10 target_address="10.95.$V.2"
incus network forward create ovn0 203.0.113.20
incus network forward port add ovn0 203.0.113.20 tcp 80 10.94.0.2
incus network load-balancer create ovn0 203.0.113.30
incus network load-balancer backend add ovn0 203.0.113.30 web 10.94.0.2 80
incus network load-balancer port add ovn0 203.0.113.30 tcp 80 web
say "the services are published"
