#!/bin/bash
# Starts a DNS server and a resolver for each of three members on loopback, and a load balancer for the first and the
# third. The third member uses the releases of Debian 13.
# NSD: a hidden primary 127.53.1.10, its secondaries 127.53.1.1 to 3. unbound: 127.53.0.1 to 3. HAProxy: 127.53.2.1 and
# 3.
# Control channels: the second member has unix sockets `nsd2.ctl` and `unbound2.ctl`; the others have ports with TLS.
. "$(dirname "$0")/common.sh"
use_tree services13
bash "$(dirname "$0")/down.sh"
mkdir -p "$LAB"/cert{1,3}
chmod 755 "$LAB"
# The setup programs create RSA keys of 3072 bits unless there are keys. Handshakes with these are faster.
for key in {unbound,nsd}_{server,control}; do
  openssl ecparam -name prime256v1 -genkey -noout -out "$LAB/cert3/$key.key"
done
for n in 1 3; do
  for program in unbound nsd; do $program-control-setup -d "$LAB/cert$n"; done
done >"$LAB/setup.log" 2>&1

# control PROGRAM N ADDRESS: configures the control channel
control() {
  local key
  printf 'remote-control:\n  control-enable: yes\n'
  [ $(($2 % 2)) = 1 ] || { echo "  control-interface: $LAB/$1$2.ctl"; return; }
  echo "  control-interface: $3"
  for key in server-key-file:server.key server-cert-file:server.pem control-key-file:control.key control-cert-file:control.pem; do
    echo "  ${key%:*}: $LAB/cert$2/$1_${key#*:}"
  done
}

zones="lab.example 53.10.in-addr.arpa"
for zone in $zones; do write_zone "$zone" 2026112201; done

nsd_conf() { # N ADDRESS
  cat <<X
server:
  ip-address: $2
  server-count: 1
  username: root
  zonesdir: $LAB/nsd$1
  pidfile: $LAB/nsd$1.pid
  xfrdfile: $LAB/nsd$1/xfrd.state
  zonelistfile: $LAB/nsd$1/zone.list
  xfrdir: $LAB/nsd$1
  nsid: "ascii_ns.lxd$1"
  rrl-ratelimit: 0
$([ "$1" = 3 ] || echo '  database: ""')
$(control nsd $1 $2)
X
  local zone n
  for zone in $zones; do
    printf 'zone:\n  name: %s\n  zonefile: %s.zone\n  zonestats: "%s"\n' "$zone" "$LAB/zones/$zone" "$zone"
    if [ "$1" = 0 ]; then
      for n in 1 2 3; do printf '  notify: 127.53.1.%s NOKEY\n  provide-xfr: 127.53.1.%s NOKEY\n' $n $n; done
    else
      printf '  allow-notify: 127.53.1.10 NOKEY\n  request-xfr: 127.53.1.10 NOKEY\n'
    fi
    echo "  outgoing-interface: $2"
  done | if [ "$1" = 0 ]; then cat; else sed "s|$LAB/zones/|$LAB/nsd$1/|"; fi
  # A zone that the primary does not have.
  [ "$1" = 0 ] || printf 'zone:\n  name: never.example\n  request-xfr: 127.53.1.99 NOKEY\n  outgoing-interface: %s\n' "$2"
}

unbound_conf() { # N
  cat <<X
server:
  interface: 127.53.0.$1
  do-ip6: no
  num-threads: 2
  username: ""
  chroot: ""
  directory: "$LAB"
  pidfile: "$LAB/unbound$1.pid"
  use-syslog: no
  access-control: 127.0.0.0/8 allow
  do-not-query-localhost: no
  outgoing-interface: 127.53.0.$1
  module-config: "iterator"
  nsid: "ascii_resolver.lxd$1"
  extended-statistics: yes
  local-zone: "static.test." static
  local-data: "a.static.test. A 192.0.2.1"
$(control unbound $1 127.53.0.$1)
stub-zone:
  name: lab.example
  stub-addr: 127.53.1.$1
X
}

haproxy_conf() { # N
  cat <<X
global
  stats socket $LAB/haproxy$1.ctl mode 600 level admin
defaults
  mode http
  timeout connect 2s
  timeout client 10s
  timeout server 10s
frontend www
  bind 127.53.2.$1:8080
  default_backend web
frontend own
  bind 127.53.2.$1:8404
  http-request use-service prometheus-exporter if { path /metrics }
  http-request return status 200
backend web
  server up 127.53.2.$1:8404 check inter 300ms
  server down 127.53.2.$1:9 check inter 300ms
  server maintained 127.53.2.$1:8404 disabled
  server drained 127.53.2.$1:8404
  server backup 127.53.2.$1:8404 check inter 300ms backup
backend lost
  server down 127.53.2.$1:9 check inter 300ms
backend empty
  balance roundrobin
X
}

for n in 0 1 2 3; do
  mkdir -p "$LAB/nsd$n"
  address=127.53.1.$n
  [ $n != 0 ] || address=127.53.1.10
  nsd_conf $n $address >"$LAB/nsd$n.conf"
  start nsd $n -d -c "$LAB/nsd$n.conf"
done
for n in 1 2 3; do
  unbound_conf $n >"$LAB/unbound$n.conf"
  start unbound $n -d -c "$LAB/unbound$n.conf"
done

for n in 1 3; do
  haproxy_conf $n >"$LAB/haproxy$n.conf"
  start haproxy $n -W -S "$LAB/haproxy$n.master" -f "$LAB/haproxy$n.conf"
done

answers() { dig +short +time=1 +tries=1 "$@" 2>/dev/null | grep -q .; }
for n in 1 2 3; do
  retry 30 "nsd$n has its zones" answers @127.53.1.$n lab.example SOA
  retry 30 "unbound$n resolves" answers @127.53.0.$n www.lab.example A
done
checks_are_done() { echo 'show stat' | socat - "$1" 2>/dev/null | grep -q '^lost,BACKEND,.*,DOWN,'; }
for n in 1 3; do
  retry 30 "haproxy$n has checked its servers" checks_are_done "$LAB/haproxy$n.ctl"
  echo 'set server web/drained state drain' | socat - "$LAB/haproxy$n.ctl"
done
