#!/bin/bash
# deb.sh TARBALL: writes the Debian package beside a tarball of tarball.sh, and prints its path. Needs debhelper.
. "$(dirname "$0")/lib.sh"
out=$(dirname "$(realpath "$1")")
tree=$work/rackwatch
mkdir -p "$tree"/made/{bash-completion/completions,zsh/vendor-completions,fish/vendor_completions.d}
tar xzf "$1" --strip-components=1 -C "$tree"
architecture=$(architecture_of "$tree/node/node")
libraries=$(dependencies_of "$tree/node/node")
cd "$checkout"

program=$tree/dist/main.js
node "$program" completion bash >"$tree/made/bash-completion/completions/rackwatch"
node "$program" completion zsh >"$tree/made/zsh/vendor-completions/_rackwatch"
node "$program" completion fish >"$tree/made/fish/vendor_completions.d/rackwatch.fish"
node "$program" manual >"$tree/rackwatch.1"

cp -r packaging/debian "$tree/debian"
for file in "$tree"/systemd/*; do
  sed -e 's|/opt/rackwatch/bin/|/usr/bin/|' -e 's|/opt/|/usr/share/|' "$file" >"$tree/debian/${file##*/}"
done
for unit in rackwatch-health.{service,timer}; do mv "$tree"/debian/{,rackwatch.}"$unit"; done
sed -i "s/@LIBRARIES@/$libraries/" "$tree/debian/control"

name=${DEBFULLNAME:-$(git config user.name || echo rackwatch)}
email=${DEBEMAIL:-$(git config user.email || echo "rackwatch@$(hostname -f 2>/dev/null || uname -n)")}
author="$name <$email>"
sed -i "s|@AUTHOR@|$(sed 's/[&|\\]/\\&/g' <<<"$author")|" "$tree/debian/control"
cat >"$tree/debian/changelog" <<END
rackwatch ($version) unstable; urgency=medium

  * See CHANGELOG.md.

 -- $author  $(date -uRd "@$SOURCE_DATE_EPOCH")
END
(cd "$tree" && dpkg-buildpackage --build=binary --host-arch "$architecture" --no-sign --no-check-builddeps >"$work/log" 2>&1) ||
  { cat "$work/log" >&2; exit 1; }
mv "$work"/*.deb "$out"
echo "$out/rackwatch_${version}_$architecture.deb"
