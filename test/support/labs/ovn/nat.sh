#!/bin/bash
# nat.sh CONNECTIONS: opens this many connections to one address through source NAT with ten ports, and prints the
# conntrack metrics of node_exporter. Uses a temporary network namespace.
. "$(dirname "${BASH_SOURCE[0]}")/../isolation/require.sh" || exit 2
set -euo pipefail
ns=rwovn-nat
trap 'kill "${exporter:-}" 2>/dev/null; wait; ip netns del $ns' EXIT
ip netns add $ns
ip -n $ns link set lo up
ip -n $ns link add out type veth peer name far
ip -n $ns addr add 192.0.2.1/24 dev out
ip -n $ns link set out up
ip -n $ns link set far up
ip -n $ns neigh replace 192.0.2.2 lladdr 00:16:3e:00:00:02 dev out
ip netns exec $ns nft -f - <<'RULES'
table ip nat {
  chain out {
    type nat hook postrouting priority srcnat
    ip daddr 192.0.2.2 udp dport 53 snat to 192.0.2.1:5000-5009
  }
}
RULES
ip netns exec $ns prometheus-node-exporter --collector.disable-defaults --collector.conntrack --web.listen-address=127.0.0.1:9100 2>/dev/null &
exporter=$!
ip netns exec $ns bash -c 'for _ in $(seq "$1"); do exec {socket}<>/dev/udp/192.0.2.2/53; echo >&$socket; done' open "$1" 2>/dev/null || true
page() { ip netns exec $ns curl -sf http://127.0.0.1:9100/metrics; }
for _ in $(seq 300); do
  page >/dev/null && break
  kill -0 $exporter || { echo 'node_exporter has ended' >&2; exit 1; }
  sleep 0.1
done
page | grep ^node_nf
