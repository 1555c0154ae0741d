#!/bin/bash
# run.sh PROGRAM.ts OPTION...: downloads Grafana's packages if the options need them, and runs the program in isolation.
set -eu
here=$(dirname "$0")
options=" ${*//=/ } "
set -- --import "$(realpath "$here/compile-jsx.ts")" "$@"
[[ $options != *' --help '* && $options != *' -h '* ]] || exec node "$@"
if [[ $options != *' --only pages '* && ! -d $here/node_modules/@grafana/prometheus ]]; then
  echo 'installing the components of Grafana, only before the first use: about 600 MB in tools/preview/node_modules'
  (cd "$here" && npm ci)
fi
# With a Prometheus of the user, the preview needs the network, and starts no simulated rack.
[[ $options != *' --prometheus '* ]] || exec node "$@"
exec "$here/../../test/support/labs/isolate.sh" node "$@"
