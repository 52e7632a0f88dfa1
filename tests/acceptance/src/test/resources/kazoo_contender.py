"""Tries to take locks, and keeps them: kazoo_contender.py CONNECT_STRING

Each line of input is a path and any number of extra lock patterns. The reply is "true" or "false".
"""
import sys

from kazoo.client import KazooClient

client = KazooClient(hosts=sys.argv[1])
client.start(timeout=90)
for line in sys.stdin:
    path, *patterns = line.split()
    print(str(client.Lock(path, extra_lock_patterns=patterns).acquire(blocking=False)).lower(), flush=True)
client.stop()
