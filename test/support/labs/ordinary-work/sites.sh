#!/bin/bash
# sites.sh lxd|6|7 STEP : builds a web site on the standalone server of LXD or Incus, or causes or repairs one of its outages.
# nginx in `proxy` has a default site, and passes shop.example.net on to `app`, which uses `db`. The name has the public
# address of a router without hairpin NAT, so nothing in the lab reaches it.
. "$(dirname "$0")/lib.sh"
DOMAIN=$([ "$RELEASE_NAME" = lxd ] && echo lxd || echo incus)

install_nginx() {
  copy_programs "$1" nginx
  c exec "$1" -- sh -c 'cat >/etc/nginx.conf' <<CONFIG
user root root; error_log /dev/null; events {}
http { access_log off; $2 }
CONFIG
  at_boot "$1" "mkdir -p /var/lib/nginx; until /usr/sbin/nginx -e /dev/null -c /etc/nginx.conf; do sleep 0.2; done >/dev/null 2>&1 &"
}

status_of() { curl -s -m 2 -o /dev/null -w '%{http_code}' -H "Host: $1" "http://$ADDRESS/" || true; }
site_works() { [ "$(status_of shop.example.net)" = 200 ]; }
site_fails() { ! site_works && [ "$(status_of other.example.net)" = 200 ]; }
namespace() { echo "$HOST"; }

build() {
  delete_all
  c network unset $BRIDGE dns.mode
  create_spare
  for name in db app proxy; do
    c launch bb $name
    run_in $name "echo 'nameserver $SUBNET.1' >/etc/resolv.conf"
    wait_for has_address $name 4
  done
  at_boot db 'mkdir -p /www; echo Basket >/www/index.html; httpd -h /www'
  install_nginx app "server { resolver $SUBNET.1 valid=1s ipv6=off; resolver_timeout 1s; set \$db db.$DOMAIN; location / { proxy_pass http://\$db; } }"
  # nginx resolves a fixed name only at its start.
  install_nginx proxy "server { listen 80 default_server; return 200 Welcome; }
    server { listen 80; server_name shop.example.net; location / { proxy_connect_timeout 1s; proxy_pass http://app.$DOMAIN; } }"
  c config device add proxy web proxy listen=tcp:0.0.0.0:80 connect=tcp:127.0.0.1:80
  { cat /etc/hosts; echo '203.0.113.9 shop.example.net'; } >"$LAB/hosts"
  mount --bind "$LAB/hosts" /etc/hosts
  wait_for site_works
}

# Docker loads br_netfilter and sets the policy of FORWARD to DROP, which has the effect of this rule.
drop_forwarded() {
  server_nft 'add table bridge docker; add chain bridge docker forward { type filter hook forward priority 0; }; add rule bridge docker forward ether type ip drop'
  wait_for site_fails
}
allow_forwarded() { server_nft delete table bridge docker; wait_for site_works; }

stop_resolving() { kill_dnsmasq; wait_for site_fails; }
# Takes the command that rackwatch suggests, without the name of the client.
client() { c "${@:3}"; wait_for site_works; }

kill_proxy_device() {
  kill -9 "$(ss -N "$HOST" -Hltnp 'sport = 80' | grep -om1 'pid=[0-9]*' | head -n 1 | cut -d= -f2)"
  wait_for eval '! site_works'
}

restart_db_without_service() {
  run_in db 'mv /www /www.away; touch /www'
  c restart -f db
  wait_for has_address db 4
  wait_for site_fails
}
start_db_service() { run_in db 'rm /www; mv /www.away /www; httpd -h /www'; wait_for site_works; }

renumber_app() {
  c stop -f app
  c config device override app eth0 "ipv4.address=$SUBNET.254"
  c start app
  wait_for has_address app 4
  wait_for site_fails
}
reload_proxy() { run_in proxy 'killall -HUP nginx'; wait_for site_works; }

create_spare() { c network create spare ipv4.address=10.94.0.1/24 ipv4.nat=false ipv6.address=none; }
delete_spare() { c network delete spare; }

boot_beside_resolver() {
  shut_down
  occupy_dns_port
  boot
}
free_dns_port() { stop_resolver; wait_for site_works; }

"$STEP" "$@"
