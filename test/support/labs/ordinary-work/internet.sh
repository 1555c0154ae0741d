#!/bin/bash
# internet.sh lxd|6|7 STEP : gives the server of sites.sh a simulated internet, or causes or repairs one of its outages.
# One namespace is the router, the name server and two web sites. It has no route to the bridge, so the instances need NAT.
# `app` gets curl, `proxy` gets GNU wget, and `db` only has BusyBox.
. "$(dirname "$0")/lib.sh"
INTERNET=$HOST-internet
outside() { ip netns exec "$INTERNET" "$@"; }

start_name_server() {
  outside dnsmasq -C /dev/null -R -h -z -a 192.0.2.130 --host-record=a.example.net,192.0.2.131,fd00:2::131 --host-record=b.example.org,192.0.2.132,fd00:2::132 \
    --local=/example.net/example.org/ -x "$LAB/name-server.pid" </dev/null
}
stop_name_server() { kill "$(cat "$LAB/name-server.pid")"; }
reaches() { run_in db 'timeout 2 wget -q --spider http://a.example.net/' 2>/dev/null; }

build() {
  ip netns add "$INTERNET"
  ip -n "$HOST" link add wan type veth peer name wan netns "$INTERNET"
  ip netns exec "$HOST" sh -ec 'ip address add 192.0.2.129/25 dev wan; ip address add fd00:2::129/64 dev wan nodad; ip link set wan up'
  outside sh -ec 'ip link set lo up; for host in 130 131 132; do ip address add 192.0.2.$host/25 dev wan; ip address add fd00:2::$host/64 dev wan nodad; done; ip link set wan up'
  start_name_server
  openssl req -x509 -newkey rsa:3072 -nodes -subj /CN=a.example.net -keyout "$LAB/site.key" -out "$LAB/site.crt" 2>/dev/null
  # The second site only returns errors. The TLS of Debian's BusyBox needs the lowest security level and SHA-1, unlike that of Alpine.
  ip netns exec "$INTERNET" node -e '
    const answer = (q, r) => r.writeHead(q.headers.host[0] === "a" ? 200 : 503).end();
    const [key, cert] = process.argv.slice(1).map((file) => fs.readFileSync(file));
    http.createServer(answer).listen(80);
    https.createServer({ key, cert, ciphers: "DEFAULT@SECLEVEL=0", sigalgs: "RSA-PSS+SHA256:RSA+SHA256:RSA+SHA1" }, answer).listen(443);
  ' "$LAB/site.key" "$LAB/site.crt" </dev/null &>/dev/null &
  echo $! >"$LAB/web-sites.pid"
  c network set $BRIDGE ipv4.nat=true raw.dnsmasq=$'no-resolv\nserver=192.0.2.130\ncache-size=0'
  copy_programs app curl
  copy_programs proxy wget timeout
  for name in db app proxy; do at_boot $name "until ip route add default via $SUBNET.1; do sleep 0.2; done >/dev/null 2>&1 &"; done
  wait_for reaches
}
remove() { stop_name_server; kill "$(cat "$LAB/web-sites.pid")"; ip netns delete "$INTERNET"; }

drop_forwarded() { server_nft 'add table ip docker; add chain ip docker FORWARD { type filter hook forward priority 0; policy drop; }'; }
allow_forwarded() { server_nft delete table ip docker; wait_for reaches; }

drop_dns() {
  server_nft 'add table inet ufw; add chain inet ufw input { type filter hook input priority 0; }'
  server_nft add rule inet ufw input iifname $BRIDGE udp dport 53 drop
}
allow_dns() { server_nft delete table inet ufw; wait_for reaches; }

add_acl() { c network acl create lan </dev/null; c network set $BRIDGE security.acls=lan; }
allow_egress() { c network acl rule add lan egress action=allow; wait_for reaches; c network unset $BRIDGE security.acls; wait_for reaches; }

flush_nat() { server_nft flush ruleset; }
# A change of the settings sets the network up again, with its rules and its dnsmasq.
restart_network() { c network set $BRIDGE "ipv4.dhcp.expiry=$((RANDOM + 3600))"; wait_for reaches; }

stop_forwarding() { ip netns exec "$HOST" sysctl -qw net.ipv4.ip_forward=0; }
start_forwarding() { ip netns exec "$HOST" sysctl -qw net.ipv4.ip_forward=1; wait_for reaches; }

restart_name_server() { start_name_server; wait_for reaches; }

# As behind a tunnel whose ICMP errors are filtered. The sites' small packets still arrive.
shrink_mtu() { outside nft 'add table inet tunnel; add chain inet tunnel out { type filter hook output priority 0; }; add rule inet tunnel out meta length > 1280 drop'; }
restore_mtu() { outside nft delete table inet tunnel; }

reaches_by_ipv6() { run_in "$1" 'timeout 2 wget -q --spider http://[fd00:2::131]/ --header "Host: a.example.net"' 2>/dev/null; }
add_ipv6() {
  c network set $BRIDGE ipv6.address=fd00:1::1/64 ipv6.nat=false
  outside ip route add fd00:1::/64 via fd00:2::129
  for name in db app proxy; do wait_for reaches_by_ipv6 $name; done
}
# Docker only sets the policy for IPv4.
lose_ipv4() { add_ipv6; drop_forwarded; }

has_no_requests() { ! c exec db -- ps </dev/null | grep -q 'wget\|ssl_client'; }
wait_for_requests() { wait_for has_no_requests; }

client() { c "${@:3}"; }
list_output_files() { find "$LAB/s1" -name 'exec_*' -not -path '*/rootfs/*'; }

"$STEP" "$@"
