# SPDX-License-Identifier: MIT
"""A private PostgreSQL in a temporary folder. It listens only on a unix socket there, and never runs as root."""
import ctypes
import os
import pwd
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from story import Fault

START_SECONDS = 60
PR_SET_PDEATHSIG = 1

SETTINGS = {
    "listen_addresses": "",
    "fsync": "off",
    "autovacuum": "off",
    "jit": "off",
    "shared_buffers": "16MB",
    "dynamic_shared_memory_type": "mmap",  # Its files are in the folder.
    # Rows are visited in the order of their keys.
    "enable_seqscan": "off",
    "enable_bitmapscan": "off",
    # A waiter looks for a deadlock at once, and tells its client that it has.
    "deadlock_timeout": "1ms",
    "log_lock_waits": "on",
    "client_min_messages": "log",
    "log_min_messages": "fatal",
}


def become_child() -> None:
    """Leaves root, and asks Linux to stop this process if the test dies without a chance to do so."""
    if os.geteuid() == 0:
        nobody = pwd.getpwnam("nobody")
        os.setgroups([])
        os.setgid(nobody.pw_gid)
        os.setuid(nobody.pw_uid)
    libc = ctypes.CDLL(None)
    if hasattr(libc, "prctl"):
        libc.prctl(PR_SET_PDEATHSIG, signal.SIGQUIT)


@contextmanager
def started(folder: Path, *command: str) -> Iterator["subprocess.Popen[bytes]"]:
    with open(folder / "log", "wb") as log:
        child = subprocess.Popen(command, cwd=folder, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                 start_new_session=True, preexec_fn=become_child)
    try:
        yield child
    finally:
        child.send_signal(signal.SIGQUIT)  # PostgreSQL's immediate shutdown
        child.wait()


def is_ready(folder: Path) -> bool:
    try:
        return "ready" in (folder / "data/postmaster.pid").read_text().split()
    except FileNotFoundError:
        return False


@contextmanager
def private_server(programs: Path) -> Iterator[str]:
    """Gives the folder of the socket."""
    for name in [name for name in os.environ if name.startswith("PG")]:
        del os.environ[name]  # PGHOSTADDR or PGSERVICE would lead the clients to another server.
    with tempfile.TemporaryDirectory(prefix="fencepost-") as name:
        folder = Path(name)
        if os.geteuid() == 0:
            os.chown(folder, pwd.getpwnam("nobody").pw_uid, -1)
        with started(folder, str(programs / "initdb"), "--pgdata=data", "--username=postgres", "--auth=trust",
                     "--no-locale", "--no-sync") as initdb:
            if initdb.wait() != 0:
                raise Fault("initdb failed:\n" + (folder / "log").read_text())
        settings = [f"--{setting}={value}" for setting, value in SETTINGS.items()]
        with started(folder, str(programs / "postgres"), "-D", "data", "-k", name, *settings) as server:
            deadline = time.monotonic() + START_SECONDS
            while not is_ready(folder):
                if server.poll() is not None or time.monotonic() > deadline:
                    raise Fault("PostgreSQL did not start:\n" + (folder / "log").read_text())
                time.sleep(0.02)
            yield name
