#!/bin/bash
# ovn.sh 6|7 : starts the databases of OVN and an Open vSwitch for a running Incus. Sufficient for networks, peers and
# load balancers, but there is no chassis for instances.
# ovn.sh 6|7 backend SUBNET ADDRESS PORT STATUS : creates a port like that of an instance, and the result of a health
# check
V=${1:-7}; set -eu; . "$(cd "$(dirname "$0")" && pwd)/lib.sh"
use_tree ovn25; schemas=$TREE/usr/share
use_tree "incus$V"; run=$TREE/run
if [ "${2:-}" = backend ]; then
  nb() { ovn-nbctl --db="unix:$run/ovn/ovnnb_db.sock" "$@"; }
  switch=$(nb --bare --columns=name find logical_switch other_config:subnet="$3")
  nb lsp-add "$switch" "$4" -- lsp-set-addresses "$4" "00:16:3e:00:00:01 $4" -- set logical_switch_port "$4" external_ids:incus_switch="$switch"
  exec ovn-sbctl --db="unix:$run/ovn/ovnsb_db.sock" create service_monitor ip="$4" port="$5" protocol=tcp logical_port="$4" status="$6"
fi
serve() { # NAME SCHEMA SOCKET
  alive "$LAB/run/$1.pid" && return
  mkdir -p "$run/$(dirname "$3")"; rm -f "$LAB/run/$1.db"
  ovsdb-tool create "$LAB/run/$1.db" "$schemas/$2"
  ovsdb-server "$LAB/run/$1.db" --remote="punix:$run/$3" --unixctl="$LAB/run/$1.ctl" --pidfile="$LAB/run/$1.pid" --log-file="$LAB/run/$1.log" --detach 2> /dev/null; }
serve ovn-nb ovn/ovn-nb.ovsschema ovn/ovnnb_db.sock
serve ovn-sb ovn/ovn-sb.ovsschema ovn/ovnsb_db.sock
serve ovs openvswitch/vswitch.ovsschema openvswitch/db.sock
vs() { ovs-vsctl --db="unix:$run/openvswitch/db.sock" --no-wait "$@"; }
vs init
vs set open . external_ids:system-id=chassis external_ids:ovn-remote=unix:/run/ovn/ovnsb_db.sock external_ids:ovn-encap-type=geneve external_ids:ovn-encap-ip=127.0.0.1
say "OVN's databases answer"
