"""Creates a znode that only its owner may read, and prints the owner's id: SERVER NAME PASSWORD."""

import sys

from kazoo.client import KazooClient
from kazoo.security import ACL, Id, Permissions

server, name, password = sys.argv[1:4]
client = KazooClient(
    hosts=server, sasl_options={"mechanism": "DIGEST-MD5", "username": name, "password": password}
)
client.start(timeout=10)
client.create("/own", b"mine", acl=[ACL(Permissions.ALL, Id("auth", ""))])
assert client.get("/own")[0] == b"mine"
owner = client.get_acls("/own")[0][0].id
print(owner.scheme, owner.id)
client.stop()
