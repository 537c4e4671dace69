"""Raft's election, with bugs. The plainest: a candidate counts its own vote, but does not record it."""
import os
import random
import select
import socket
import time

me = os.environ["NAME"]
peers = [peer for peer in ("n1", "n2", "n3") if peer != me]
listener = socket.create_server(("", 7000))
term, voted, role = 0, None, "follower"


def send(kind, receivers):
    for peer in receivers:
        try:
            with socket.create_connection((peer, 7000), timeout=0.1) as connection:
                connection.sendall(f"{kind} {term} {me}\n".encode())
        except OSError:
            pass


def election_timeout():
    return time.monotonic() + random.uniform(2, 4)


due = election_timeout()
while True:
    if select.select([listener], [], [], max(0, due - time.monotonic()))[0]:
        try:
            with listener.accept()[0] as connection:
                connection.settimeout(0.1)
                kind, number, sender = connection.recv(99).decode().split()
        except (OSError, ValueError):
            continue
        if int(number) < term:
            continue
        if int(number) > term:
            term, voted, role = int(number), None, "follower"
        if kind == "ASK" and voted in (None, sender):
            voted, due = sender, election_timeout()
            send("VOTE", [sender])
        elif kind == "BEAT":
            due = election_timeout()
        elif kind == "VOTE" and role == "candidate":
            role, due = "leader", 0
            print("won term", term)
    elif role == "leader":
        send("BEAT", peers)
        due = time.monotonic() + 1
    else:
        term, voted, role = term + 1, None, "candidate"
        send("ASK", peers)
        due = election_timeout()
