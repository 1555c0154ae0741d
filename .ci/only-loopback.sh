#!/bin/bash
# only-loopback.sh COMMAND...: runs a command in isolation, and fails if it tries to reach an address beyond loopback.
# Contributors run `npm test` without isolation, where such a packet would take the default route.
exec "$(dirname "$0")/../test/support/labs/isolate.sh" bash -ec '
  "$@"
  counters=$(nstat -as IpOutNoRoutes Ip6OutNoRoutes)
  [[ $counters != *NoRoutes* ]] || { echo " FAIL  packets were addressed to other machines: $counters"; exit 1; }' bash "$@"
