package io.quorate.simulation.client;

import io.quorate.simulation.world.Chance;
import java.util.ArrayList;
import java.util.List;

/// All clients of a run, numbered from 1. They connect, reconnect and keep their sessions by themselves. The
/// caller triggers their operations.
public final class Clients {
    private final List<SimulatedClient> clients = new ArrayList<>();

    public Clients(int count, Surroundings world, Chance chance) {
        for (int i = 1; i <= count; i++) {
            clients.add(new SimulatedClient(i, world, chance.stream("client " + i)));
        }
    }

    public void start() {
        clients.forEach(SimulatedClient::start);
    }

    public int size() {
        return clients.size();
    }

    /// Whether every client is connected with a session and has no outstanding requests.
    public boolean areAtRest() {
        return clients.stream().allMatch(SimulatedClient::isAtRest);
    }

    /// Makes one client sync and read, if it is connected.
    public void sync(int client) {
        clients.get(client - 1).sync();
    }

    /// Makes all clients reconnect quickly from now on.
    public void hurry() {
        clients.forEach(SimulatedClient::hurry);
    }

    /// Makes every client sync and read, which exposes any missing watch events.
    public void askOnceMore() {
        clients.forEach(SimulatedClient::askOnceMore);
    }

    /// Makes one client perform an operation, chosen by `choice` and the client's state. A client that is
    /// disconnected or busy queues a few operations and drops the rest.
    public void operate(int client, long choice) {
        clients.get(client - 1).operate(choice);
    }

    @Override
    public String toString() {
        return clients.toString();
    }
}
