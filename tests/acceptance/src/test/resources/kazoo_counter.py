"""Counts with kazoo and never retries: kazoo_counter.py CONNECT_STRING MILLIS

MILLIS is the session timeout. Repeats each line of its input after two more rounds, and ends after `finish`.
Exits with an error after a disconnect, and at the first unexpected result.
"""
import queue
import select
import sys

from kazoo.client import KazooClient, KazooState

PATH = "/kazoo-counter"
PAUSE_SECONDS = 0.05
TIMEOUT_SECONDS = 90

client = KazooClient(hosts=sys.argv[1], timeout=int(sys.argv[2]) / 1000)
states = []
events = queue.Queue()
rounds = 0


def expect(actual, expected):
    if actual != expected:
        sys.exit(f"round {rounds}: {actual!r} instead of {expected!r}")


def run_round():
    global rounds
    child = f"{PATH}/child-{rounds:010d}"
    before = client.get_async(PATH, watch=events.put)
    created = client.create_async(PATH + "/child-", ephemeral=True, sequence=True)
    changed = client.set_async(PATH, b"")
    deleted = client.delete_async(child)
    expect(before.get()[1].version, rounds)
    expect(created.get(), child)
    expect(changed.get().version, rounds + 1)
    expect(deleted.get(), True)
    expect(events.get(timeout=TIMEOUT_SECONDS).type, "CHANGED")
    expect(events.empty(), True)
    expect(states, [KazooState.CONNECTED])
    rounds += 1


client.add_listener(states.append)
client.start(timeout=TIMEOUT_SECONDS)
client.create(PATH)
line = None
while line not in ("finish\n", ""):
    run_round()
    if select.select([sys.stdin], [], [], PAUSE_SECONDS)[0]:
        line = sys.stdin.readline()
        run_round()
        run_round()
        print(line, end="", flush=True)
client.stop()
