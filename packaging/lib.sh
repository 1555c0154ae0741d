# shellcheck shell=bash disable=SC2034
# Sourced by tarball.sh and deb.sh.
set -euo pipefail
shopt -s inherit_errexit
export LC_ALL=C
umask 022
checkout=$(realpath "$(dirname "$0")/..")
version=$(cd "$checkout" && node -p 'require("./package.json").version')
export SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git -C "$checkout" log -1 --format=%ct 2>/dev/null || date +%s)}
export GZIP_LEVEL=${GZIP_LEVEL:-6}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

refuse_node() { echo "cannot include this Node: $1. Pass an archive for Linux from nodejs.org" >&2; exit 1; }

# node_version_of PROGRAM: takes the version from the address of its sources, because it may be of another architecture.
node_version_of() { { grep -aom 1 'release/v[0-9][0-9.]*/' "$1" || true; } | sed -n '1s/[^0-9.]//gp'; }

# check_node_version PROGRAM: refuses a Node that can't run rackwatch, and warns of one that is older than .nvmrc.
check_node_version() {
  local included required wanted
  included=$(node_version_of "$1")
  required=$(cd "$checkout" && node -p 'require("./package.json").engines.node.replace(">=", "")')
  printf '%s\n' "$required" "${included:-$required}" | sort -CV ||
    refuse_node "it is Node $included, and rackwatch needs $required or newer"
  wanted=$(<"$checkout/.nvmrc")
  printf '%s\n' "$wanted" "$included" | sort -CV || cat >&2 <<END
warning: the packages include Node ${included:-of an unknown version}, which may lack the security fixes of $wanted.
It runs with the keys of your cluster, and updates of the system do not replace it.
Run "nvm install" and build again, or pass an archive from nodejs.org: npm run package -- FOLDER ARCHIVE
END
}

architecture_of() { # PROGRAM
  case $(readelf --file-header "$1") in
    *X86-64*) echo amd64 ;;
    *AArch64*) echo arm64 ;;
    *) refuse_node 'it is no program for amd64 or arm64' ;;
  esac
}

# needed_version PROGRAM PREFIX MAXIMUM: the newest version of its symbols.
needed_version() {
  local needed
  needed=$(readelf --version-info "$1" | sed -n "s/.*Name: $2_\([0-9][0-9.]*\).*/\1/p" | sort -V | tail -n 1)
  printf '%s\n' "$needed" "$3" | sort -CV || refuse_node "it needs $2 $needed, and Ubuntu 22.04 has $3"
  echo "$needed"
}

# dependencies_of PROGRAM: its Debian packages. dpkg-shlibdeps would need the libraries of the other architecture, and
# would take the versions of this machine.
dependencies_of() {
  local library packages
  packages="libc6 (>= $(needed_version "$1" GLIBC 2.35))"
  needed_version "$1" GLIBCXX 3.4.30 >/dev/null
  for library in $(readelf --dynamic "$1" | sed -n 's/.*(NEEDED).*\[\(.*\)\]/\1/p'); do
    case $library in
      ld-linux-* | lib[cm].so.6 | libdl.so.2 | libpthread.so.0 | librt.so.1) ;;
      libstdc++.so.6) packages+=', libstdc++6' ;;
      libgcc_s.so.1) packages+=', libgcc-s1' ;;
      libatomic.so.1) packages+=', libatomic1' ;;
      *) refuse_node "it needs $library" ;;
    esac
  done
  echo "$packages"
}
