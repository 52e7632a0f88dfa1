"""Does what its input says, and prints one line for each command: kazoo_contender.py CONNECT_STRING

take PATH PATTERN...   tries to take a lock, and keeps it: "true" or "false"
reuse PATH PATTERN...  tries to take a lock and releases it, always with the same object: also "NoNodeError"
watch PATH             the children that one lasting ChildrenWatch has seen last
"""
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import NoNodeError

locks = {}
children = {}


def take(path, *patterns):
    return str(client.Lock(path, extra_lock_patterns=patterns).acquire(blocking=False)).lower()


def reuse(path, *patterns):
    lock = locks.setdefault(path, client.Lock(path, extra_lock_patterns=patterns))
    try:
        return str(lock.acquire(blocking=False) and lock.release()).lower()
    except NoNodeError:
        return "NoNodeError"


def watch(path):
    if path not in children:
        client.ChildrenWatch(path, lambda names: children.update({path: names}))
    return ",".join(children[path]) or "none"


client = KazooClient(hosts=sys.argv[1])
client.start(timeout=90)
for line in sys.stdin:
    command, *arguments = line.split()
    print({"take": take, "reuse": reuse, "watch": watch}[command](*arguments), flush=True)
client.stop()
