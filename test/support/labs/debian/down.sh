#!/bin/bash
# Removes the cgroups that boot.sh has created, unless they still have processes.
find "$(findmnt -nf -t cgroup2 -o TARGET)"/rackwatch-lab-* -depth -type d -exec rmdir {} + 2>/dev/null
exit 0
