#!/bin/bash
# down.sh [incus|lxd]: ends every process of this lab, or of both, and deletes the state. Keeps the tree.
for daemon in ${1:-incus lxd}; do
  . "$(dirname "$0")/lib.sh" "$daemon"
  delete_lab "$NAMESPACE"
done
