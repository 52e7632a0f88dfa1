#!/usr/bin/env python3
# A lock with kazoo (`pip install kazoo`). Run it in two terminals: one counts, the other waits.
# Pause the first for 15 seconds (Ctrl-Z, then `fg`): the second takes over, and no number is counted twice.
#
#     python3 examples/lock.py 127.0.0.1:2181
import select
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, KazooException

COUNTER = "/examples/kazoo/counter"


def guarded_set(znode, path, data):
    """Writes only while the holder's znode exists."""
    if not client.connected:  # kazoo would queue the write until it reconnects
        raise ConnectionLoss()
    transaction = client.transaction()
    transaction.check(znode, -1)
    transaction.set_data(path, data)
    for result in transaction.commit():  # returns errors instead of raising them
        if isinstance(result, Exception):
            raise result


def count(znode):
    token = client.get(znode)[1].czxid
    print(f"Acquired the lock with token {token}. Press Enter to release it.", flush=True)
    client.ensure_path(COUNTER)
    number = int(client.get(COUNTER)[0] or 0)
    while True:
        number += 1
        guarded_set(znode, COUNTER, str(number).encode())
        print(f"Counted {number}.", flush=True)
        if select.select([sys.stdin], [], [], 0.5)[0]:
            return


client = KazooClient(sys.argv[1] if len(sys.argv) > 1 else "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183")
client.start()
try:
    print("Waiting for the lock.", flush=True)
    lock = client.Lock("/locks/kazoo-example")
    lock.acquire()
    try:
        count(f"{lock.path}/{lock.node}")
        lock.release()
        print("Released the lock.")
    except KazooException:  # the znode or the connection is gone
        print("Lost the lock.")
except KeyboardInterrupt:
    pass
finally:
    client.stop()
