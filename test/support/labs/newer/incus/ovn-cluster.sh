#!/bin/bash
# ovn-cluster.sh 106|107 : a cluster of Incus 6 or 7 that creates its own networks and ports in OVN 25.03. Each member has
# Open vSwitch with the userspace datapath, so tunnels, BFD and DHCP work without a kernel module. The members announce
# their routes to a bgpd. Keeps running daemons, and restarts stopped ones.
# ovn-cluster.sh 106|107 northd | controller MEMBER [old] | chassis MEMBER : starts only this part. `old` is the release of Debian 12.
V=$1; set -eu; HERE=$(cd "$(dirname "$0")" && pwd); . "$HERE/lib.sh"
use_tree ovn25
# shellcheck disable=SC2034 # env.sh reads them
RW_OVN_LAB=$LAB/ovn RW_OVN_TREE=$TREE
. "$SRC/ovn/env.sh"
OVN=$RW_OVN_LAB LAB=$RW/incus$V CENTRAL=$RW_OVN_LAB/central

daemon() { # FOLDER NAME COMMAND... : the folder has the name of the network namespace
  alive "$1/$2.pid" && return
  mkdir -p "$1"; rm -f "$1/$2.pid"
  OVS_RUNDIR=$1 OVN_RUNDIR=$1 nsenter --net="/run/netns/$NS-${1##*/}" "${@:3}" $QUIET --detach --no-chdir --pidfile="$1/$2.pid" --log-file="$1/$2.log"; }
database() { # FOLDER NAME SCHEMA
  mkdir -p "$1"; [ -s "$1/$2.db" ] || ovsdb-tool create "$1/$2.db" "$TREE/usr/share/$3"
  daemon "$1" "$2" ovsdb-server "$1/$2.db" --remote="punix:$1/$2.sock"; }
northd() { daemon "$CENTRAL" northd ovn-northd --ovnnb-db="unix:$CENTRAL/nb.sock" --ovnsb-db="unix:$CENTRAL/sb.sock"; }
controller() { daemon "$OVN/$1" controller ${2:+/usr/bin/}ovn-controller "unix:$OVN/$1/db.sock"; }

# br-ex has the tunnel address, and is the parent of the uplink: Incus would create a bridge with the kernel datapath.
chassis() { # MEMBER
  local n=$1 d=$OVN/$1
  vs() { ovs-vsctl --db="unix:$d/db.sock" -t 60 "$@"; }
  database "$d" db openvswitch/vswitch.ovsschema
  vs --no-wait init -- set open_vswitch . external_ids:system-id="${SYSTEM_ID[${n#m}]}" external_ids:hostname="$n" \
    external_ids:ovn-remote="unix:$CENTRAL/sb.sock" external_ids:ovn-encap-type=geneve \
    external_ids:ovn-encap-ip="10.99.0.${n#m}" external_ids:ovn-bridge-datapath-type=netdev
  daemon "$d" vswitchd ovs-vswitchd --disable-system "unix:$d/db.sock"
  ip -n "$NS-$n" link show up0 > /dev/null 2>&1 || ip -n "$NS-fab" link add "u-$n" type veth peer name up0 netns "$NS-$n"
  ip -n "$NS-fab" link set "u-$n" master fab up; ip -n "$NS-$n" link set up0 up
  vs --may-exist add-br br-ex -- set bridge br-ex datapath_type=netdev -- --may-exist add-port br-ex up0 \
    -- --may-exist add-br br-int -- set bridge br-int datapath_type=netdev fail-mode=secure
  ip -n "$NS-$n" link set br-ex up; ip -n "$NS-$n" address replace "10.99.0.${n#m}/24" dev br-ex
  controller "$n"; }

router() { # unless clients.sh has replaced it
  local d=$OVN/router; alive "$d/bgpd.pid" || [ -d "$OVN/fab" ] && return
  mkdir -p "$d"
  { printf '%s\n' 'router bgp 65000' ' bgp router-id 10.255.0.1' ' no bgp ebgp-requires-policy' ' bgp disable-ebgp-connected-route-check'
    for n in m1 m2 m3; do echo " neighbor $(addr $n) remote-as 65010"; done; } > "$d/bgpd.conf"
  nsenter --net="/run/netns/$NS-fab" /usr/lib/frr/bgpd -d -S -Z -P 0 -f "$d/bgpd.conf" -i "$d/bgpd.pid" --vty_socket "$d"; }

[ $# = 1 ] || { "${@:2}"; exit; }
bash "$HERE/up.sh" "$V" empty
netns "$NS-central"
database "$CENTRAL" nb ovn/ovn-nb.ovsschema
database "$CENTRAL" sb ovn/ovn-sb.ovsschema
northd
router
for n in m1 m2 m3; do chassis $n; inc $n incus config set network.ovs.connection="unix:$OVN/$n/db.sock"; done
# The usual names, by which `rackwatch init` finds the southbound database.
for n in nb sb; do ln -sf $n.sock "$CENTRAL/ovn${n}_db.sock"; done
inc m1 incus config set network.ovn.northbound_connection="unix:$CENTRAL/ovnnb_db.sock"
if ! inc m1 incus network show UPLINK > /dev/null 2>&1; then
  for n in m1 m2 m3; do
    inc $n incus config set core.bgp_address="$(addr $n):179" core.bgp_routerid="$(addr $n)"
    inc m1 incus network create UPLINK --type physical parent=br-ex --target $n
  done
  inc m1 incus config set core.bgp_asn=65010
  inc m1 incus network create UPLINK --type physical ovn.ingress_mode=routed ipv4.gateway=198.51.100.1/24 \
    ipv4.ovn.ranges=198.51.100.10-198.51.100.99 ipv4.routes=203.0.113.0/24 ipv4.routes.anycast=true \
    bgp.peers.router.address="10.197.$V.1" bgp.peers.router.asn=65000
fi
say "Incus and OVN are up"
