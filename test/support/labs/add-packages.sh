#!/bin/bash
# add-packages.sh PACKAGE...: installs the Debian packages that are missing. Upgrades and removes none, starts no
# service, and disables the services that it has added.
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive LC_ALL=C PATH=$PATH:/usr/sbin:/sbin

list_installed() { dpkg-query -W -f '${db:Status-Status} ${Package} ${Version}\n' | sed -n 's/^installed //p'; }

# Two runs of the tests can start at the same time.
exec 9>/run/lock/rackwatch-add-packages
flock 9
mapfile -t missing < <(printf '%s\n' "$@" | grep -vxFf <(list_installed | cut -d ' ' -f 1))
[ ${#missing[@]} -gt 0 ] || exit 0

work=$(mktemp -d)
policy=/usr/sbin/policy-rc.d
apt=(apt-get -q -o Acquire::Retries=3 -o Dpkg::Use-Pty=0 -o Dir::Etc::Preferences="$work/pins")
install=("${apt[@]}" install -y --no-install-recommends --no-remove "${missing[@]}")

# The links by which systemd and System V start a service, socket or timer. Aliases also count as enabled.
list_enabled() { find /etc -type l \( -path '/etc/systemd/*' ! -lname /dev/null -o -path '/etc/rc?.d/S*' \) | sort; }

disable_added_services() {
  local link
  list_enabled | comm -13 "$work/enabled" - | while read -r link; do
    case $link in /etc/rc?.d/*) mv "$link" "${link%/*}/K${link##*/S}" ;; *) rm "$link" ;; esac
  done
}

finish() {
  disable_added_services
  rm -rf "$work"
}

list_enabled >"$work/enabled"
trap finish EXIT
# --no-upgrade is not enough: it still upgrades dependencies, and packages from the same source.
list_installed | xargs -n 2000 printf 'Package: %s\nPin: version %s\nPin-Priority: 1001\n\n' >"$work/pins"
[ ! -e /etc/apt/preferences ] || cat /etc/apt/preferences >>"$work/pins"
"${apt[@]}" update >/dev/null
if ! "${install[@]}" --simulate >"$work/plan" 2>&1; then
  cat "$work/plan" >&2
  echo 'Nothing was installed. If an installed package is too old for the labs, upgrade it yourself.' >&2
  exit 1
fi

# Only apt sees this policy, which forbids starting services. It needs a file to cover, here one that allows everything.
if [ ! -e "$policy" ]; then
  trap 'rm -f "$policy"; finish' EXIT
  install -m 755 <(echo '#!/bin/sh') "$policy"
fi
install -m 755 <(printf '#!/bin/sh\nexit 101\n') "$work/policy"
unshare --mount bash -ec 'mount --bind "$1" "$2"; exec "${@:3}"' bash "$work/policy" "$policy" \
  "${install[@]}" >"$work/log" 2>&1 9>&- || { tail -n 30 "$work/log" >&2; exit 1; }
