"""Uses an ensemble that is at its memory limit: kazoo_full.py CONNECT_STRING MARK"""
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import BadArgumentsError

client = KazooClient(hosts=sys.argv[1])
client.start(timeout=90)
session = client.client_id
try:
    client.create("/more", bytes(5000))
except BadArgumentsError:
    print("done: is refused")
transaction = client.transaction()
transaction.check("/", -1)
transaction.create("/more", bytes(5000))
if isinstance(transaction.commit()[1], BadArgumentsError):
    print("done: is refused in a multi")
with client.Lock("/kazoo/lock"):
    if client.client_id == session:
        print("done: goes on")
client.stop()
