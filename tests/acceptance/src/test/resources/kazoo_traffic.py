"""Runs a kazoo workload while servers are replaced: python3 kazoo_traffic.py CONNECT_STRING MILLIS

MILLIS is the session timeout. Reads one command per line and replies to each with a line:

    progress  waits for some more writes and turns at the lock
    stall     prints the longest time without a success, in milliseconds
    pause     stops the workload and verifies that all acknowledged writes exist
    end       closes all sessions

The script exits at the first unexpected result.
"""
import os
import sys
import threading
import time
import traceback

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import BadVersionError, ConnectionLoss, NodeExistsError, OperationTimeoutError, SessionExpiredError
from kazoo.handlers.threading import KazooTimeoutError
from kazoo.retry import KazooRetry

PATIENCE_SECONDS = 60
PAUSE_SECONDS = 0.03
LOST_ANSWER = (ConnectionLoss, OperationTimeoutError)
ROOT = "/kazoo"


class Stalls:
    def __init__(self):
        self.lock = threading.Lock()
        self.last = time.monotonic()
        self.longest = 0.0
        self.done = 0

    def worked(self):
        with self.lock:
            now = time.monotonic()
            self.longest = max(self.longest, now - self.last)
            self.last = now
            self.done += 1

    def take(self):
        with self.lock:
            longest = max(self.longest, time.monotonic() - self.last)
            self.longest = 0.0
            return int(longest * 1000)


class Traffic:
    def __init__(self, connect_string, millis):
        self.connect_string = connect_string
        self.seconds = millis / 1000
        self.enough = False
        self.ending = False
        self.clients = []
        self.threads = []
        self.writes = Stalls()
        self.turns = Stalls()
        self.version = 0
        self.created = {}
        self.unknown = set()
        self.inside = 0
        self.seen = None

    def session(self):
        client = KazooClient(
            hosts=self.connect_string, timeout=self.seconds, randomize_hosts=True,
            connection_retry=KazooRetry(max_tries=-1, delay=0.05, max_delay=0.5))
        client.start(timeout=PATIENCE_SECONDS)
        number = client.client_id[0]

        def listen(state):
            if state == KazooState.LOST and not self.ending:
                surprised("session 0x%x is lost" % number)

        client.add_listener(listen)
        self.clients.append((client, number))
        return client

    def work(self, once):
        def run():
            try:
                while not self.enough:
                    once()
                    time.sleep(PAUSE_SECONDS)
            except BaseException:
                surprised(traceback.format_exc())

        thread = threading.Thread(target=run, daemon=True)
        self.threads.append(thread)
        thread.start()

    def start(self):
        self.writer = self.session()
        self.writer.create(ROOT, b"")
        self.writer.create(ROOT + "/counter", b"0")
        self.writer.create(ROOT + "/sequence", b"")
        self.kept = self.writer.create(ROOT + "/kept", b"", ephemeral=True)
        watcher = self.session()

        @watcher.DataWatch(ROOT + "/counter")
        def on_data(_, stat):
            self.seen = stat.version

        self.work(self.write)
        for number in range(2):
            client = self.session()
            self.work(lambda client=client, name="client-%d" % number: self.turn(client, name))

    # ---- writes

    def until(self, write):
        """Retries an idempotent operation until it gets a reply."""
        while True:
            try:
                return write()
            except LOST_ANSWER:
                await_connected(self.writer)

    def write(self):
        self.until(self.count)
        self.version += 1
        number = self.version
        try:
            name = self.writer.create(ROOT + "/sequence/n-", b"%d" % number, sequence=True)
            self.created[name.rsplit("/", 1)[1]] = number
        except LOST_ANSWER:
            self.unknown.add(number)
            await_connected(self.writer)
        self.writes.worked()

    def count(self):
        value = b"%d" % (self.version + 1)
        try:
            self.writer.set(ROOT + "/counter", value, version=self.version)
        except BadVersionError:
            # The previous attempt has succeeded.
            expect(self.writer.get(ROOT + "/counter")[0], value)

    # ---- a lock

    def turn(self, client, name):
        lock = client.Lock(ROOT + "/lock", name)
        try:
            lock.acquire()
        except LOST_ANSWER:
            # The client may already be queued for the lock, so leave the queue.
            client.retry(lock.cancel)
            client.retry(lock.release)
            await_connected(client)
            return
        self.inside += 1
        expect(self.inside, 1)
        time.sleep(0.002)
        self.inside -= 1
        client.retry(lock.release)
        self.turns.worked()

    # ---- commands

    def progress(self):
        for activity in (self.writes, self.turns):
            goal = activity.done + 5
            while activity.done < goal:
                time.sleep(PAUSE_SECONDS)
        return "done"

    def stall(self):
        return max(self.writes.take(), self.turns.take())

    def pause(self):
        self.enough = True
        for thread in self.threads:
            thread.join(PATIENCE_SECONDS)
            expect(thread.is_alive(), False)
        for client, number in self.clients:
            expect(client.client_id[0], number)
        expect(self.writer.exists(self.kept).owner_session_id, self.writer.client_id[0])
        expect(self.writer.exists(ROOT + "/counter").version, self.version)
        deadline = time.monotonic() + PATIENCE_SECONDS
        while self.seen != self.version:
            expect(time.monotonic() < deadline, True)
            time.sleep(0.05)
        left = set(self.writer.get_children(ROOT + "/sequence"))
        for name, number in self.created.items():
            left.remove(name)
            expect(self.writer.get(ROOT + "/sequence/" + name)[0], b"%d" % number)
        for name in left:
            # Any other znode must come from a create whose reply was lost, and may exist only once.
            self.unknown.remove(int(self.writer.get(ROOT + "/sequence/" + name)[0]))
        return "paused"

    def end(self):
        self.ending = True
        for client, _ in self.clients:
            client.stop()
            client.close()
        return "ended"


def await_connected(client):
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not client.connected:
        expect(time.monotonic() < deadline, True)
        time.sleep(0.01)


def expect(actual, expected):
    if actual != expected:
        raise AssertionError("%r and not %r" % (actual, expected))


def surprised(text):
    sys.stderr.write(text + "\n")
    sys.stderr.flush()
    os._exit(1)


def main(connect_string, millis):
    traffic = Traffic(connect_string, int(millis))
    traffic.start()
    for order in sys.stdin:
        print(getattr(traffic, order.strip())(), flush=True)


main(sys.argv[1], sys.argv[2])
