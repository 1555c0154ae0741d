#!/bin/bash
# work.sh lxd|6|7 STEP : does one step of a day of ordinary work on the standalone server of LXD, or of that release of Incus.
# The containers run busybox, and imitate the programs that they are named after.
. "$(dirname "$0")/lib.sh"

morning() {
  delete_all
  c network set $BRIDGE ipv6.address=fd42:94::1/64
  c network create v6only ipv4.address=none ipv6.address=fd42:95::1/64
  ip -n "$HOST" link add br0 type bridge
  ip -n "$HOST" link set br0 up
  c profile create backed-up
  c profile set backed-up boot.autostart=true user.rackwatch.may_stop=true

  for name in web mover legacy docker terraform; do c launch bb $name; done
  c launch bb devbox -c boot.autostart=true
  c launch bb nightly -p default -p backed-up
  c launch bb cache -c limits.memory=32MiB
  mkdir "$LAB/data"
  c storage create data dir "source=$LAB/data"
  c launch bb files -s data
  c launch bb modern -n v6only
  for name in web nightly terraform; do at_boot $name 'httpd -h /etc'; done
  publish web 8080
  publish devbox 8081
  publish nightly 8082
  publish terraform 8083
  c config device add docker udp proxy "listen=udp:$ADDRESS:5353" connect=udp:127.0.0.1:53
  c config device add docker socket proxy listen=unix:@ordinary-work connect=unix:@docker
  run_in docker 'ip link add docker0 type bridge; ip address add 172.17.0.1/16 dev docker0; ip link set docker0 up'

  c init bb static
  c config device override static eth0 "ipv4.address=$SUBNET.200"
  c init bb macvlan
  c config device add macvlan eth0 nic nictype=macvlan parent=br0
  c init bb routed
  c config device add routed eth0 nic nictype=routed ipv4.address=192.0.2.77
  c start static macvlan routed
  at_boot macvlan 'ip address add 192.0.2.50/24 dev eth0'
  [ "$RELEASE_NAME" = lxd ] || c launch bb supervised -c boot.autorestart=true
  for name in web mover legacy; do wait_for has_address $name 4 && wait_for has_address $name 6; done
}

begin_work() {
  run_in devbox 'httpd -h /etc'
  c launch bb job -c boot.autostart=false
  c launch bb builder
  c launch bb runner
  c launch bb ephemeral --ephemeral
  c init bb template -c boot.autostart=true
  c launch bb ipv6
  wait_for has_address ipv6 4
  run_in ipv6 'sed -i /udhcpc/d /etc/rc; ip -4 address flush dev eth0'
  run_in cache 'dd if=/dev/zero of=/data/file bs=1M count=48 conv=fsync 2>&1; cat /data/file'
}

end_work() {
  run_in devbox 'killall httpd'
  run_in job 'kill -USR2 1' || true
  for name in builder ephemeral; do power_off $name; done
  c delete -f runner
  wait_for is_stopped job
  wait_for is_stopped builder
  wait_for is_gone ephemeral
}

reconfigure() {
  # The replacement has the name and the port, but no service yet.
  c delete -f terraform
  c launch bb terraform
  publish terraform 8083
  c stop -f mover
  c config device add mover eth0 nic nictype=bridged parent=br0
  c start mover
  at_boot mover 'ip address add 192.0.2.51/24 dev eth0'
  at_boot legacy 'echo 1 >/proc/sys/net/ipv6/conf/all/disable_ipv6'
  [ "$RELEASE_NAME" = lxd ] || c stop -f supervised
}

back_up() {
  c stop -f nightly
  c export web /tmp/ordinary-work-$$.tar.gz
  c import /tmp/ordinary-work-$$.tar.gz spare
  rm -f /tmp/ordinary-work-$$.tar.gz
  c copy docker replica
  c copy docker replica --refresh
  snapshot static before
  restore static before
}

resume() { c start nightly; }

# The imported backup would start with the addresses of its original.
reboot_server() {
  c delete spare template replica
  shut_down
  boot
  wait_for have_started
}

# The server lists the instance as stopped before it sends the event, which a rackwatch that starts now must not receive.
crash() {
  local events=$LAB/crash-events monitor
  set -m
  c monitor --type=lifecycle >"$events" 2>/dev/null &
  monitor=$!
  wait_for eval 'run_in web true; grep -q instance-exec "$events"'
  kill -9 "$(c query /1.0/instances/web/state | jq .pid)"
  wait_for is_stopped web
  wait_for grep -qE 'instance-(shutdown|stopped)' "$events"
  kill -- "-$monitor"
}

delete_supervised() { c delete supervised; }
stop_web() { c stop -f web; }
start_web() { c start web; wait_for has_address web 4; }
disable_service() { run_in web 'sed -i /httpd/d /etc/rc'; }
enable_service() { at_boot web 'httpd -h /etc'; }

drop_ipv4() { run_in docker 'ip -4 address flush dev eth0'; }
renew_ipv4() { run_in docker 'udhcpc -q -i eth0 -s /etc/udhcpc 2>&1'; }

boot_without_pool() {
  mv "$LAB/data" "$LAB/data.away"
  boot
  wait_for eval '[ "$(c list -f csv volatile.last_state.power=RUNNING -c ns | grep -v RUNNING)" = files,STOPPED ]'
}

return_pool() {
  mv "$LAB/data.away" "$LAB/data"
  wait_for_retry
}

boot_beside_resolver() {
  occupy_dns_port
  boot
  for name in modern macvlan routed mover; do wait_for eval "! is_stopped $name"; done
}

"$STEP"
