"""Kazoo's own test harness starts servers from a class path and breaks connections: kazoo_harness.py MARK"""
import sys
import unittest

from kazoo.testing import KazooTestCase

MARK = sys.argv.pop()


class Harness(KazooTestCase):
    def setUp(self):
        # The harness gives up on servers that take long to start, as they do on a busy machine.
        for server in self.cluster:
            server.java_system_properties = [
                MARK, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx192m", *server.java_system_properties]
        self.cluster.start()
        waiting = self._get_nonchroot_client()
        waiting.start(timeout=90)
        super().setUp()

    def test_what_harnesses_do(self):
        self.client.create("/kept", b"value")
        self.expire_session(self.client.handler.event_object)
        self.lose_connection(self.client.handler.event_object)
        self.assertEqual(b"value", self.client.get("/kept")[0])


if __name__ == "__main__":
    unittest.main()
