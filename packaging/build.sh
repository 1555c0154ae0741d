#!/bin/bash
# build.sh [FOLDER [NODE...]]: writes a tarball and a Debian package for each NODE, and SHA256SUMS, to FOLDER.
# NODE is an archive of Node for Linux, or the bin/node of an installation; by default, the one in the PATH.
# Needs debhelper, but no network and no root. GZIP_LEVEL=1 is faster.
set -euo pipefail
here=$(dirname "$0") out=${1:-.} nodes=("${@:2}") files=()
[[ $out != -* && ! -f $out ]] || { sed -n '2,4s/^# //p' "$0" >&2; exit 2; }
command -v dh >/dev/null || { echo 'debhelper is missing: apt install debhelper' >&2; exit 1; }
[ $# -gt 1 ] || nodes=("$(node -p process.execPath)")

(cd "$here/.." && npm run -s build)
for node in "${nodes[@]}"; do
  tarball=$("$here/tarball.sh" "$out" "$node")
  package=$("$here/deb.sh" "$tarball")
  files+=("$tarball" "$package")
done
(cd "$out" && sha256sum "${files[@]##*/}" >SHA256SUMS)
printf '%s\n' "${files[@]}"
