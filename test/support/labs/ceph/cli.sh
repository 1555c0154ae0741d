#!/bin/bash
# cli.sh ceph status: runs a Ceph program with the configuration of the lab.
source "$(dirname "$0")/common.sh"
exec "$@"
