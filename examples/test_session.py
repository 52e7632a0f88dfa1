"""A Python test that uses `quorate test-server`: python3 examples/test_session.py (needs kazoo)."""

import json
import pathlib
import socket
import subprocess
import unittest

from kazoo.client import KazooClient

QUORATE = pathlib.Path(__file__).resolve().parent.parent / "quorate"


class SessionTest(unittest.TestCase):
    def setUp(self):
        command = [QUORATE, "test-server", "--servers", "3", "--until-eof"]
        servers = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.addCleanup(servers.communicate)
        self.zk = json.loads(servers.stdout.readline())

    def control(self, command):
        with socket.create_connection(("127.0.0.1", self.zk["controlPort"])) as port, port.makefile() as answers:
            port.sendall(command.encode() + b"\n")
            answer = json.loads(answers.readline())
        self.assertTrue(answer["ok"], answer)
        return answer.get("result")

    def connect(self):
        client = KazooClient(self.zk["connectString"])
        client.start()
        self.addCleanup(client.close)
        self.addCleanup(client.stop)
        return client

    def test_an_ephemeral_znode_survives_the_leader_and_ends_with_its_session(self):
        owner = self.connect()
        owner.create("/worker", ephemeral=True)
        session = owner.client_id[0]

        self.control(f"kill {self.control('leader')}")
        other = self.connect()
        self.assertIsNotNone(other.exists("/worker"))

        self.control(f"expire {session}")
        self.assertIsNone(other.exists("/worker"))


if __name__ == "__main__":
    unittest.main()
