#!/bin/bash
# download-node.sh URL FOLDER: downloads the archives of a release of Node for amd64 and arm64, such as
# https://nodejs.org/dist/v$(cat .nvmrc). They only reach FOLDER if both match the checksums of the release.
set -euo pipefail
url=${1%/} out=$(realpath -m "$2")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
download() { curl --fail --silent --show-error --retry 3 --remote-name "$url/$1"; }

download SHASUMS256.txt
for archive in "node-${url##*/}"-linux-{x64,arm64}.tar.xz; do
  download "$archive"
  awk -v name="$archive" '$2 == name' SHASUMS256.txt | sha256sum --check --strict
done
mkdir -p "$out"
mv ./*.tar.xz "$out"
