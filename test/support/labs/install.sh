#!/bin/bash
# Installs the programs of the labs, as root on Debian 12. docs/development/testing.md lists what it changes on the machine.
#   install.sh           the packages for `npm run test:labs`
#   install.sh AREA...   also those of test/system, and the newer releases that these areas of .ci/run need, in
#                        ${TMPDIR:-/tmp}/rackwatch-lab
set -euo pipefail
cd "$(dirname "$0")"

packages=(
  lxd lxd-client lxcfs squashfs-tools busybox-static nftables dnsmasq-base attr rsync jq curl openssl
  ceph-mon ceph-mgr ceph-osd ceph-mds ceph-common ceph-mgr-modules-core ceph-prometheus-alerts
  ceph-grafana-dashboards
  ovn-central ovn-host openvswitch-switch
  frr frr-pythontools gobgpd iproute2 ethtool openssh-client prometheus-frr-exporter
  openipmi socat ipmitool freeipmi-tools
  prometheus prometheus-node-exporter prometheus-alertmanager tinyproxy-bin
  git procps systemd binutils shellcheck
)
system_packages=(
  mmdebstrap gpg gpgv debian-archive-keyring
  ceph-mgr-dashboard libfaketime
  python3-pyghmi victoria-metrics
  unbound nsd haproxy nginx wget dnsperf bind9-dnsutils gcc libc6-dev
  snmp snmpd snmpsim
  chromium debhelper
)

# Trees of newer/tree.sh, and suites of newest.sh.
newer_releases_of() {
  case $1 in
    alerts | cli | http) echo trixie ;;
    ceph) echo ceph18 ;;
    e2e) echo ovn25 frr103 ;;
    frr) echo frr103 ;;
    guest) echo guest6 ;;
    incus | reboot) echo incus6 incus7 ovn25 ;;
    lxd) echo incus6 ;;
    ovn) echo ovn25 trixie incus6 incus7 ;;
    packaging) echo lintian12 minimal12 minimal13 systemd13 bare12 bare13 incus6 trixie ;;
    probes | faults*) echo ovn25 incus6 incus7 ;;
    services) echo services13 ;;
    vm) echo vm ;;
    # Only these parts of `.ci/run explore` use sid and experimental.
    bench) echo frr103 sid ;;
    releases) echo ceph20 frr107 incus75 trixie sid ;;
  esac
}

[ $# -eq 0 ] || packages+=("${system_packages[@]}")
[[ " $* " != *' guest '* ]] || packages+=(qemu-system-x86 qemu-utils e2fsprogs)
[[ " $* " != *' vm '* && $* != *faults* ]] || packages+=(e2fsprogs)
bash add-packages.sh "${packages[@]}"
[ $# -gt 0 ] || exit 0

DEBIAN_MIRROR=$(bash mirror.sh)
export DEBIAN_MIRROR
# Each job uses at most one core, and often waits for the network or the disk.
for area in "$@"; do newer_releases_of "$area"; done | tr ' ' '\n' | sort -u |
  xargs -r -n 1 -P 3 bash -c 'case $0 in trixie | sid) bash newest.sh "$0" ;; *) bash newer/tree.sh "$0" ;; esac'
