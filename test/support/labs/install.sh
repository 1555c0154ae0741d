#!/bin/bash
# Installs the programs of the labs, as root on Debian 12: Debian packages on this machine, and newer releases in
# ${TMPDIR:-/tmp}/rackwatch-lab. Skips installed ones.
set -euo pipefail
cd "$(dirname "$0")"
export DEBIAN_FRONTEND=noninteractive

packages=(
  lxd lxd-client lxcfs squashfs-tools busybox-static nftables dnsmasq-base attr rsync jq curl openssl
  ceph-mon ceph-mgr ceph-osd ceph-mds ceph-common ceph-mgr-modules-core ceph-mgr-dashboard libfaketime
  ovn-central ovn-host openvswitch-switch
  frr frr-pythontools gobgpd iproute2 ethtool openssh-client
  openipmi socat ipmitool python3-pyghmi freeipmi-tools prometheus-ipmi-exporter prometheus-frr-exporter
  prometheus prometheus-node-exporter prometheus-alertmanager ceph-prometheus-alerts victoria-metrics
  unbound nsd haproxy dnsperf bind9-dnsutils gcc libc6-dev
  snmp snmpd snmpsim prometheus-snmp-exporter
  chromium systemd procps debhelper lintian
)

# Prevents packages from starting daemons, because the labs start them and there may be no init system.
policy=/usr/sbin/policy-rc.d
if [ ! -e "$policy" ]; then
  trap 'rm -f "$policy"' EXIT
  printf '#!/bin/sh\nexit 101\n' >"$policy"
  chmod +x "$policy"
fi

try_install() { apt-get update -qq && apt-get install -qq -y --no-install-recommends "$@"; }
install_packages() { try_install "$@" || { sleep 5 && try_install "$@"; } || { sleep 10 && try_install "$@"; }; }

install_packages mmdebstrap gpg gpgv debian-archive-keyring
DEBIAN_MIRROR=$(bash mirror.sh)
export DEBIAN_MIRROR

# Each of these jobs uses at most one core, and often waits for the network or the disk.
pids=()
install_packages "${packages[@]}" & pids+=($!)
bash newer/tree.sh ceph18 ovn25 frr103 services13 & pids+=($!)
bash newer/tree.sh incus6 incus7 incus75 systemd13 & pids+=($!)
{ bash newer/tree.sh ceph20 frr107 && bash newest.sh; } & pids+=($!)
status=0
for pid in "${pids[@]}"; do wait "$pid" || status=1; done
exit "$status"
