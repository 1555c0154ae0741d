#!/bin/bash
# newest.sh SUITE: downloads Prometheus, Alertmanager, VictoriaMetrics, ntfy, Compose and OVN of trixie or sid, and the
# exporters of sid, to ${TMPDIR:-/tmp}/rackwatch-lab/SUITE: `bin` contains the programs, `root` all packages (used for the schemas of OVN),
# and `versions` the versions. The programs need at most the C library of Debian 12. Does not install anything or change
# apt's lists and caches. Remove the folder to download them again.
set -euo pipefail
suite=${1:-}
[[ $suite =~ ^(trixie|sid)$ ]] || { echo 'usage: newest.sh trixie|sid' >&2; exit 2; }
newest=${TMPDIR:-/tmp}/rackwatch-lab/$suite
packages=(prometheus promtool prometheus-alertmanager victoria-metrics ntfy docker-compose ovn-central)
programs=(usr/bin/{prometheus,promtool,prometheus-alertmanager,amtool,victoria-metrics,vmalert,ntfy} usr/libexec/docker/cli-plugins/docker-compose)
if [ "$suite" = sid ]; then
  packages+=(prometheus-{blackbox,frr,ipmi,snmp}-exporter)
  programs+=(usr/bin/prometheus-{blackbox,frr,ipmi,snmp}-exporter)
fi

mkdir -p "${newest%/*}"
exec 9>"$newest.lock"
flock 9
if (cd "$newest/bin" && ls "${programs[@]##*/}") &>/dev/null; then
  cat "$newest/versions"
  exit 0
fi
work=$(mktemp -d "$newest.XXXXXX")
trap 'rm -rf "$work"' EXIT

mirror=$(bash "$(dirname "$0")/mirror.sh")
mkdir -p "$work"/{etc/apt/{apt.conf.d,preferences.d,trusted.gpg.d},lists/partial,archives/partial,dpkg,debs,new/bin}
touch "$work/dpkg/status"
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $suite main" \
  >"$work/etc/apt/sources.list"
apt=(
  apt-get -qq -o Dir::Etc="$work/etc/apt" -o Dir::State::Lists="$work/lists" -o Dir::State::status="$work/dpkg/status"
  -o Dir::Cache="$work" -o Dir::Cache::archives="$work/archives" -o Acquire::Languages=none
  -o APT::Sandbox::User=root -o APT::Update::Error-Mode=any
)
for attempt in 1 2 3; do
  { "${apt[@]}" update && (cd "$work/debs" && "${apt[@]}" download "${packages[@]}"); } && break
  [ $attempt -lt 3 ] || { echo "could not fetch the packages of $suite" >&2; exit 1; }
  sleep $((attempt * 5))
done

for package in "$work"/debs/*.deb; do
  dpkg-deb -x "$package" "$work/new/root"
  dpkg-deb -W "$package" >>"$work/new/versions.tmp"
done
for program in "${programs[@]}"; do
  # Checks that the programs run on this machine.
  case $program in */docker-compose) version=(version) ;; */ntfy) version=(--help) ;; *) version=(--version) ;; esac
  "$work/new/root/$program" "${version[@]}" >/dev/null
  ln -s "../root/$program" "$work/new/bin/${program##*/}"
done
mv "$work/new/versions.tmp" "$work/new/versions"
rm -rf "$newest"
mv "$work/new" "$newest"
cat "$newest/versions"
