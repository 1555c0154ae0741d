#!/bin/bash
# publish.sh ZONE SERIAL: changes the serial of a zone on the hidden primary, and notifies its secondaries.
. "$(dirname "$0")/common.sh"
write_zone "$1" "$2"
nsd-control -c "$LAB/nsd0.conf" -s "$LAB/nsd0.ctl" reload "$1"
