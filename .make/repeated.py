# SPDX-License-Identifier: MIT
"""For bench_real.sh: `repeated.py WORK COUNT` repeats a step whose cost must not grow with the earlier ones."""

import ctypes
import os
import socket
import sys
import time


def spool(count: int) -> None:
    """Pass jobs through a folder that never has more than one."""
    for i in range(count):
        os.close(os.open(f"inbox/job-{i}", os.O_CREAT))
        for name in os.listdir("inbox"):
            os.unlink(f"inbox/{name}")
        time.sleep(0.01)


def datagrams(count: int) -> None:
    """Send all at one instant, so that all are in flight together."""
    address = (socket.gethostbyname("sink"), 9000)
    with socket.socket(type=socket.SOCK_DGRAM) as sender:
        for _ in range(count):
            sender.sendto(b"metric:1|c", address)


def ports(count: int) -> None:
    """Take and release a port, as a program does that uses one as a lock."""
    for _ in range(count):
        with socket.socket() as lock:
            lock.bind(("127.0.0.1", 7000))


def timers(count: int) -> None:
    """Make a timerfd for each wait."""
    libc = ctypes.CDLL(None)
    for _ in range(count):
        os.close(libc.timerfd_create(time.CLOCK_MONOTONIC, 0))
        time.sleep(0.01)


def children(count: int) -> None:
    """List the processes after each child, as pgrep does."""
    for _ in range(count):
        if os.fork() == 0:
            os._exit(0)
        os.wait()
        os.listdir("/proc")


{work.__name__: work for work in (spool, datagrams, ports, timers, children)}[sys.argv[1]](int(sys.argv[2]))
print("done")
