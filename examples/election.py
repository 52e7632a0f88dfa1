#!/usr/bin/env python3
# An election with kazoo (`pip install kazoo`). Run it in two terminals: only the leader writes reports.
# Pause the leader for 15 seconds (Ctrl-Z, then `fg`): the other takes over, and the first campaigns again.
#
#     python3 examples/election.py 127.0.0.1:2181 alpha
#     python3 examples/election.py 127.0.0.1:2181 beta
import sys
import time

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, KazooException
from kazoo.retry import KazooRetry

REPORT = "/examples/kazoo/report"


def guarded_set(znode, path, data):
    """Writes only while the leader's znode exists."""
    if not client.connected:  # kazoo would queue the write until it reconnects
        raise ConnectionLoss()
    transaction = client.transaction()
    transaction.check(znode, -1)
    transaction.set_data(path, data)
    for result in transaction.commit():  # returns errors instead of raising them
        if isinstance(result, Exception):
            raise result


def lead(election):
    znode = f"{election.lock.path}/{election.lock.node}"
    try:
        print(f"Elected with token {client.get(znode)[1].czxid}.", flush=True)
        client.ensure_path(REPORT)
        while True:
            guarded_set(znode, REPORT, name.encode())
            print("Wrote a report.", flush=True)
            time.sleep(0.5)
    except KazooException:  # the znode or the connection is gone
        print("No longer the leader.", flush=True)


if len(sys.argv) < 3:
    sys.exit("expected two arguments: CONNECT_STRING NAME")
name = sys.argv[2]
# Without retries, a term could end during a disconnect and leave its znode behind.
client = KazooClient(sys.argv[1], command_retry=KazooRetry(max_tries=-1, max_delay=1))
client.start()
try:
    while True:
        print("Campaigning.", flush=True)
        election = client.Election("/elections/kazoo-example", name)
        election.run(lead, election)
except KeyboardInterrupt:
    pass
finally:
    client.stop()
