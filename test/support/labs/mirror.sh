#!/bin/bash
# Prints the URL of the Debian mirror that apt is configured to use; DEBIAN_MIRROR overrides it.
set -eu
mirror=${DEBIAN_MIRROR:-$(apt-get indextargets --format '$(ORIGIN) $(LABEL) $(REPO_URI)' | sed -n 's/^Debian Debian //p' | head -n 1)}
[ -n "$mirror" ] || { echo 'apt has no Debian mirror, or no package lists yet: check its sources and run apt-get update' >&2; exit 1; }
echo "$mirror"
