#!/bin/sh
# Usage: install-node.sh VERSION FOLDER
# Installs that Node from npm. FOLDER/bin then has the program.
set -e
package=node-linux-$(node -p process.arch)
mkdir -p "$2"
# With --prefix, npm would ignore its global configuration, such as a mirror.
cd "$2"
echo '{}' >package.json
npm install --no-audit --no-fund "$package@$1"
ln -sfn "node_modules/$package/bin" bin
