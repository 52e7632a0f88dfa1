"""Python tests that use `quorate test-server`: python3 examples/test_session.py (needs pytest and kazoo)."""

import sys

import pytest
from kazoo.client import KazooClient

pytest_plugins = ["quorate_pytest"]


@pytest.fixture
def connect(zk):
    """Returns a function that connects a client. The clients are closed before the ensemble."""
    clients = []

    def connect_client():
        clients.append(KazooClient(zk.connect_string(), timeout=30))
        clients[-1].start(timeout=60)
        return clients[-1]

    yield connect_client
    for client in clients:
        client.stop()
        client.close()


@pytest.mark.zk(servers=3)
def test_an_ephemeral_znode_survives_the_leader_and_ends_with_its_session(zk, connect):
    owner = connect()
    owner.create("/worker", ephemeral=True)
    session = owner.client_id[0]

    zk.kill(zk.leader())
    other = connect()
    assert other.exists("/worker")

    zk.expire(session)
    assert not other.exists("/worker")


if __name__ == "__main__":
    sys.exit(pytest.main([__file__, *sys.argv[1:]]))
