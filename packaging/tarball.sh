#!/bin/bash
# tarball.sh FOLDER NODE: packs the built checkout with NODE (see build.sh), and prints the path. Needs binutils.
. "$(dirname "$0")/lib.sh"
out=$(realpath -m "$1")
node=$(realpath -e "$2")
case $node in
  *.tar.* | *.tgz)
    mkdir "$work/node"
    tar xof "$node" --strip-components=1 -C "$work/node"
    node=$work/node/bin/node
    ;;
esac
[ ! -d "$node" ] || node+=/bin/node
architecture=$(architecture_of "$node")
dependencies_of "$node" >/dev/null
licence=${node%/*/*}/LICENSE
# The packages of NodeSource.
[ -s "$licence" ] || licence=${node%/*/*}/share/doc/nodejs/copyright
[ -s "$licence" ] || refuse_node 'it has no LICENSE beside its folder bin'
check_node_version "$node"

name=rackwatch-$version-linux-$architecture
tree=$work/$name
mkdir -p "$tree" "$out"
cd "$checkout"
npm pack --silent --ignore-scripts --pack-destination "$work" >/dev/null
tar xzof "$work"/*.tgz --strip-components=1 -C "$tree"
# Removes files of dependencies that are not needed at run time: types, sources, tests, documentation, and a module that
# needs a compiler.
find "$tree" \( -name '*.ts' -o -name '*.[mc]ts' -o -name '.?*' \) -type f -delete
rm -rf "$tree"/node_modules/{*,@*/*}/{test,docs,examples,integration,benchmark*} "$tree"/node_modules/{cpu-features,buildcheck,nan}
# ssh2 works without its optional native module, which would be specific to this machine.
rm -rf "$tree/node_modules/ssh2/lib/protocol/crypto/build"
# Their scripts would need a Node in the PATH.
find "$tree/node_modules" -type f -executable -exec chmod -x {} +

install -D "$node" "$tree/node/node"
install -m 644 "$licence" "$tree/node/LICENSE"
for program in bin/rackwatch bin/rackwatch-reboot libexec/{healthy,can-serve}; do install -D packaging/launcher.sh "$tree/$program"; done
cp -r packaging/systemd "$tree/"
# Fails if that Node is too old.
[ "$architecture" != "$(architecture_of "$BASH")" ] || "$tree/bin/rackwatch" version >/dev/null

tar c --sort=name --owner=0 --group=0 --numeric-owner --mode=go=rX --mtime="@$SOURCE_DATE_EPOCH" -C "$work" "$name" |
  gzip "-$GZIP_LEVEL" >"$work/tarball"
mv "$work/tarball" "$out/$name.tar.gz"
echo "$out/$name.tar.gz"
