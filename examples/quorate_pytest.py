"""Fixtures for pytest that run `quorate test-server` (docs/testing.md#other-languages).

Copy this file into your tests as conftest.py, or name it: pytest_plugins = ["quorate_pytest"].

    zk          an ensemble for one test; @pytest.mark.zk(servers=3) gives it the options of Zk
    session_zk  one ensemble for all tests; override the fixture session_zk_options to give it options
    shared_zk   session_zk, reset after each test

The command is $QUORATE, or the one of the archive or checkout that this file is in, or `quorate` on the PATH.
"""

import datetime
import json
import os
import pathlib
import shutil
import socket
import subprocess

import pytest


class Zk:
    """A running ensemble. Servers are numbered from 1. Methods return once they have taken effect.

    A time is a number of seconds or a timedelta. A session is its id or a connected KazooClient.
    An invalid argument raises ValueError; a command that is not possible now raises RuntimeError.
    """

    def __init__(self, servers=1, *, settings=None, config=None, seed=None, ports=(), directories=(),
                 keep_connections=False, stopped=False):
        """Starts the servers. `settings` is a dict of zoo.cfg keys, and `config` is a zoo.cfg file."""
        options = [f"--servers={servers}"]
        options += [f"--set={key}={str(value).lower() if isinstance(value, bool) else value}"
                    for key, value in (settings or {}).items()]
        options += [f"--port={port}" for port in ports]
        options += [f"--data={directory}" for directory in directories]
        options += [] if config is None else [f"--config={config}"]
        options += [] if seed is None else [f"--seed={seed}"]
        options += ["--keep-connections"] if keep_connections else []
        options += ["--stopped"] if stopped else []
        # With --until-eof, the servers also end if this process is killed.
        self._process = subprocess.Popen([_quorate(), "test-server", "--until-eof", *options],
                                         stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        try:
            # The JVM may print warnings first.
            ready = _parse(next((line for line in self._process.stdout if line.startswith(b"{")), b""))
        except BaseException:
            self.close()
            raise
        self._control_port = ready["controlPort"]
        self._connect_string = ready["connectString"]

    def command(self, *words):
        """Sends a command of `quorate test-server --help`, and returns its result or None."""
        # Another process may use the control port by now.
        if self._process.poll() is not None:
            raise RuntimeError("the ensemble is closed, or its process has died")
        with socket.create_connection(("127.0.0.1", self._control_port)) as port, port.makefile("rb") as replies:
            port.sendall(" ".join(map(str, words)).encode() + b"\n")
            return _parse(replies.readline()).get("result")

    def connect_string(self, server=None):
        """Returns the connect string of all servers, or of one."""
        return self._connect_string if server is None else self.command("connect-string", server)

    def secure_connect_string(self):
        """Returns the connect string for TLS clients. Needs the setting secureClientPort=0 and a key store."""
        return self.command("secure-connect-string")

    # ---- sessions

    def expire(self, session):
        """Expires a session and deletes its ephemeral znodes."""
        self.command("expire", _session(session))

    def drop(self, session):
        """Closes the connection of a session. The client can reconnect."""
        self.command("drop", _session(session))

    def server_of(self, session):
        """Returns the server that a session is connected to, or 0."""
        return self.command("server-of", _session(session))

    # ---- faults of the network and of the disks

    def delay(self, time):
        """Delays replies and watch events."""
        self.command("delay", _time(time))

    def reorder(self, time):
        """Delays each request by a random time of up to `time`."""
        self.command("reorder", _time(time))

    def lose(self, probability):
        """Executes a request, then closes the connection instead of replying."""
        self.command("lose", probability)

    def lose_requests(self, probability):
        """Closes the connection before a request arrives."""
        self.command("lose-requests", probability)

    def lose_next_write_reply(self):
        """Executes the next write, then closes its connection."""
        self.command("lose-next-write-reply")

    def slow_disk(self, time):
        """Makes each disk flush take this long."""
        self.command("slow-disk", _time(time))

    def cut(self):
        """Blocks all traffic between clients and servers."""
        self.command("cut")

    def cut_off(self, session):
        """Closes the connections of one client, and refuses to resume its session."""
        self.command("cut-off", _session(session))

    def black_hole(self, session):
        """Blocks all traffic of one client. It notices when it times out."""
        self.command("black-hole", _session(session))

    def cut_off_unnoticed(self, session):
        """Like black_hole, but the client's pings are answered, so it never notices."""
        self.command("cut-off-unnoticed", _session(session))

    def partition(self, *servers):
        """Partitions these servers from the others."""
        self.command("partition", *servers)

    def heal(self):
        """Removes all faults of the network, of followers and of the disks, and unfreezes the clock."""
        self.command("heal")

    # ---- servers

    def leader(self):
        """Returns the number of the leader, or 0."""
        return self.command("leader")

    def follower(self):
        """Returns the number of a follower."""
        return self.command("follower")

    def lag(self, server):
        """Keeps a follower stale until one of its clients syncs, writes or connects."""
        self.command("lag", server)

    def kill(self, server):
        """Crashes a server."""
        self.command("kill", server)

    def stop(self, server):
        """Shuts down a server. With keep_connections, a leader hands over first."""
        self.command("stop", server)

    def restart(self, server=None):
        """Restarts one server or all, with the same data and ports."""
        self.command("restart", *([] if server is None else [server]))

    def reset(self):
        """Removes all znodes, sessions and faults."""
        self.command("reset")

    # ---- time

    def advance(self, time):
        """Advances the servers' clock without waiting."""
        self.command("advance", _time(time))

    def freeze(self):
        """Stops the servers' clock."""
        self.command("freeze")

    def seed(self):
        """Returns the seed of the random faults, or 0 if there were none."""
        return int(self.command("seed"))

    def close(self):
        """Returns when the process has ended."""
        if self._process.stdout.closed:
            return
        # Closing its input is not enough while a forked child of the test holds the pipe.
        self._process.terminate()
        self._process.communicate()

    def __enter__(self):
        return self

    def __exit__(self, *exception):
        self.close()


def _quorate():
    beside = pathlib.Path(__file__).resolve().parent.parent / "quorate"
    name = os.environ.get("QUORATE") or (str(beside) if beside.is_file() else "quorate")
    found = shutil.which(name)
    if found is None:
        raise RuntimeError(f"cannot run {name}: set QUORATE to the script `quorate` of an archive or checkout")
    return found


def _parse(line):
    if not line:
        raise RuntimeError("quorate test-server has ended without a reply; see its standard error")
    reply = json.loads(line)
    if not reply["ok"]:
        raise (ValueError if reply["kind"] == "argument" else RuntimeError)(reply["error"])
    return reply


def _time(time):
    seconds = time.total_seconds() if isinstance(time, datetime.timedelta) else time
    if not isinstance(seconds, (int, float)):
        raise ValueError(f"invalid time {time!r}; expected a number of seconds or a timedelta")
    return f"{round(seconds * 1_000_000) * 1000}ns"


def _session(session):
    if isinstance(session, int):
        return session
    client_id = getattr(session, "client_id", None)
    if client_id is None:
        raise ValueError(f"invalid session {session!r}; expected a connected KazooClient, or its client_id[0]")
    return client_id[0]


def _print_seed(ensemble):
    # pytest shows this only for a test that has failed.
    seed = ensemble.seed() if ensemble._process.poll() is None else 0
    if seed:
        print(f"This test ran with random faults; to repeat them, use @pytest.mark.zk(seed={seed})")


def pytest_configure(config):
    config.addinivalue_line("markers", "zk(servers=1, ...): the options of the ensemble of the fixture zk")


@pytest.fixture
def zk(request):
    """An ensemble for one test, with the options of the closest mark `zk`."""
    mark = request.node.get_closest_marker("zk")
    with Zk(*mark.args, **mark.kwargs) if mark else Zk() as ensemble:
        yield ensemble
        _print_seed(ensemble)


@pytest.fixture(scope="session")
def session_zk_options():
    """The options of session_zk, such as {"servers": 3}."""
    return {}


@pytest.fixture(scope="session")
def session_zk(session_zk_options):
    """One ensemble for all tests. It keeps its znodes and faults between them."""
    with Zk(**session_zk_options) as ensemble:
        yield ensemble


@pytest.fixture
def shared_zk(session_zk):
    """session_zk, reset after each test. That is much faster than starting a process."""
    yield session_zk
    session_zk.reset()
