"""Clients that hold locks, wait for locks and write: kazoo_bad_day.py WRITE_PAUSE_MILLIS

A line of input starts a client: NAME;HOSTS;SESSION_MILLIS;WRITES;LOCKS TO HOLD;LOCKS TO WAIT FOR
The reply, also to an empty line, is the new events as NANOS;NAME;KIND;DETAIL, and an empty line.
"""
import collections
import sys
import threading
import time

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException

WRITE_PAUSE = int(sys.argv[1]) / 1000
RETRY_PAUSE = 0.1

events = collections.deque()


def record(name, kind, detail=""):
    events.append(f"{time.monotonic_ns()};{name};{kind};{detail}")


def acquire(name, client, lock):
    while True:
        try:
            if client.Lock(lock).acquire():
                return record(name, "ACQUIRED", lock)
        except KazooException as error:
            record(name, "NOTE", f"queues again for {lock} after {type(error).__name__}")
        time.sleep(RETRY_PAUSE)


def write(name, client):
    if not client.connected:
        return False
    try:
        client.set("/" + name, b"x")
        return True
    except KazooException as error:
        record(name, "FAILED", type(error).__name__)
        return False


def keep_writing(name, client):
    while True:
        record(name, "WRITING")
        while not write(name, client):
            time.sleep(RETRY_PAUSE)
        record(name, "WRITTEN")
        time.sleep(WRITE_PAUSE)


def start(name, hosts, session_millis, writes, holds, awaits):
    client = KazooClient(hosts=hosts, timeout=int(session_millis) / 1000, randomize_hosts=False)
    client.add_listener(lambda state: record(name, state))
    client.start(timeout=60)
    for lock in holds.split():
        acquire(name, client, lock)
    for lock in awaits.split():
        threading.Thread(target=acquire, args=(name, client, lock), daemon=True).start()
    if writes == "true":
        client.retry(client.ensure_path, "/" + name)
        threading.Thread(target=keep_writing, args=(name, client), daemon=True).start()


for line in sys.stdin:
    if line.strip():
        start(*line.rstrip("\n").split(";"))
    while events:
        print(events.popleft())
    print(flush=True)
