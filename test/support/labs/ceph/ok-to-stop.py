"""ok-to-stop.py CONF HOSTS: prints whether Ceph allows to stop the OSDs and the monitor of each host.

HOSTS is JSON: {"abydos": {"osds": ["0"], "mon": "a"}}. One process asks all, because `ceph` needs 0.4 s to start.
"""
import errno
import json
import sys

import rados

with rados.Rados(conffile=sys.argv[1]) as cluster:

    def allows(prefix, ids):
        status, _, message = cluster.mon_command(json.dumps({"prefix": prefix, "ids": ids}), b"")
        if -status not in (0, errno.EBUSY, errno.EAGAIN):
            raise RuntimeError(f"{prefix}: {message}")
        return status == 0

    print(json.dumps({
        name: allows("osd ok-to-stop", host["osds"]) and allows("mon ok-to-stop", [host["mon"]])
        for name, host in json.loads(sys.argv[2]).items()
    }))
