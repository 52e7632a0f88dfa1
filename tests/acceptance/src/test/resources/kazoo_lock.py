"""Prints whether a lock is free: kazoo_lock.py CONNECT_STRING PATH MARK"""
import sys

from kazoo.client import KazooClient

client = KazooClient(hosts=sys.argv[1])
client.start(timeout=90)
print("free" if client.Lock(sys.argv[2]).acquire(blocking=False) else "taken")
client.stop()
