"""Creates a znode over TLS that only its owner may read, and prints the owner's id: SERVER KEYS TRUSTED."""

import sys

from kazoo.client import KazooClient
from kazoo.security import ACL, Id, Permissions

server, keys, trusted = sys.argv[1:4]
client = KazooClient(hosts=server, use_ssl=True, certfile=keys, keyfile=keys, ca=trusted)
client.start(timeout=30)
client.create("/own", b"mine", acl=[ACL(Permissions.ALL, Id("auth", ""))])
assert client.get("/own")[0] == b"mine"
owner = client.get_acls("/own")[0][0].id
print(owner.scheme, owner.id)
client.stop()
