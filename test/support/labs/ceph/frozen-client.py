"""Mounts CephFS as the host abydos, and stops answering until the MDS has evicted it."""
import os
import signal
import subprocess
import time

child = os.fork()
if child == 0:
    import cephfs

    filesystem = cephfs.LibCephFS(conffile=os.environ["CEPH_CONF"], conf={"client_metadata": "hostname=abydos"})
    filesystem.mount()
    filesystem.write(filesystem.open("/frozen", "w", 0o644), b"x", 0)
    os.kill(os.getpid(), signal.SIGSTOP)

assert os.WIFSTOPPED(os.waitpid(child, os.WUNTRACED)[1]), "the client could not mount"
try:
    deadline = time.monotonic() + 90
    while b"unresponsive client abydos " not in subprocess.check_output(["ceph", "log", "last", "200", "warn"]):
        assert time.monotonic() < deadline, "the client was not evicted"
        time.sleep(5)
finally:
    os.kill(child, signal.SIGKILL)
