#!/usr/bin/env python3
# A registry with kazoo (`pip install kazoo`). Run it in two terminals: each registers and lists both.
# Pause one for 15 seconds (Ctrl-Z, then `fg`): it disappears from the other's list, and comes back.
#
#     python3 examples/registry.py 127.0.0.1:2181 8001
#     python3 examples/registry.py 127.0.0.1:2181 8002
import json
import sys
import threading
import time

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException

SERVICE = "/examples/services/orders"

if len(sys.argv) < 3:
    sys.exit("expected two arguments: CONNECT_STRING PORT")
port = int(sys.argv[2])
# The fields of Curator's service discovery.
instance = {
    "name": "orders",
    "id": f"127.0.0.1:{port}",
    "address": "127.0.0.1",
    "port": port,
    "registrationTimeUTC": int(time.time() * 1000),
    "serviceType": "DYNAMIC",
}
instances = None
changed = threading.Event()


def wake(_):
    changed.set()


def refresh():
    znode = f"{SERVICE}/{instance['id']}"
    # The watch also reports when the znode of an earlier session expires.
    if not client.exists(znode, wake):
        client.create(znode, json.dumps(instance).encode(), ephemeral=True, makepath=True)
    ids = sorted(client.get_children(SERVICE, wake))
    return [json.loads(client.get(f"{SERVICE}/{child}", wake)[0]) for child in ids]


def follow():
    global instances
    while changed.wait():
        changed.clear()
        try:
            instances = refresh()
        except KazooException:  # keep the last list, and try again
            time.sleep(0.2)
            changed.set()


client = KazooClient(sys.argv[1])
client.add_listener(wake)  # a disconnect ends all watches
client.start()
threading.Thread(target=follow, daemon=True).start()
try:
    shown = None
    while True:
        if instances is not None:
            line = f"orders: [{', '.join(one['id'] for one in instances)}]{'' if client.connected else ' (stale)'}"
            if line != shown:
                print(line, flush=True)
                shown = line
        time.sleep(0.2)
except KeyboardInterrupt:
    pass
finally:
    client.stop()
