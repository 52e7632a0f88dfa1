"""Tests of examples/quorate_pytest.py, which lies beside this file as conftest.py. They run in order."""

import datetime
import inspect
import os
import re
import subprocess

import pytest
from kazoo.client import KazooClient

from conftest import Zk


@pytest.fixture(scope="session")
def session_zk_options():
    return {"servers": 3, "settings": {"maxSessionTimeout": 33000}, "seed": 7}


@pytest.fixture
def client(shared_zk):
    connected = KazooClient(shared_zk.connect_string(2), timeout=30)
    connected.start(timeout=60)
    yield connected
    connected.stop()
    connected.close()


def test_options_and_results(shared_zk, client):
    client.create("/left-over")
    assert "maxSessionTimeout=33000" in client.command(b"conf")
    assert shared_zk.server_of(client) == 2
    assert shared_zk.leader() in (1, 2, 3)
    assert len(shared_zk.connect_string().split(",")) == 3
    shared_zk.reorder(datetime.timedelta(milliseconds=1))
    assert shared_zk.seed() == 7


def test_the_next_test_gets_an_empty_tree(client):
    assert not client.exists("/left-over")


def test_each_command_is_a_method(shared_zk, monkeypatch):
    usage = subprocess.check_output([os.environ["QUORATE"], "test-server", "--help"], text=True)
    names = set(re.findall(r"(?m)^  ([a-z][a-z-]*) ", usage))
    assert "lose-next-write-reply" in names
    values = {"server": 1, "servers": 1, "session": 0x12, "time": 0.25, "probability": 0.5}
    sent = []
    send = shared_zk.command
    monkeypatch.setattr(shared_zk, "command", lambda *words: sent.append(words[0]) or send(*words))
    for name in sorted(names):
        method = getattr(shared_zk, name.replace("-", "_"))
        try:
            method(*(values[parameter] for parameter in inspect.signature(method).parameters))
        except (ValueError, RuntimeError) as error:
            assert re.search("session 0x12|TLS is not configured|is the leader", str(error))
        send("heal")
        send("restart")
    assert set(sent) == names


def test_mistakes_are_explained(shared_zk, monkeypatch):
    with pytest.raises(ValueError, match="there is no server 4"):
        shared_zk.kill(4)
    with pytest.raises(ValueError, match="expected a number of seconds"):
        shared_zk.advance("30s")
    with pytest.raises(ValueError, match="expected a connected KazooClient"):
        shared_zk.expire(KazooClient(shared_zk.connect_string()))
    with pytest.raises(ValueError, match="expected 1 to 7"):
        Zk(servers=9)
    monkeypatch.setenv("QUORATE", "/nowhere/quorate")
    with pytest.raises(RuntimeError, match="set QUORATE"):
        Zk()
