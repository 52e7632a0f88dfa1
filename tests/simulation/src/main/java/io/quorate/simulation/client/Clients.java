package io.quorate.simulation.client;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.simulation.world.RandomStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// All clients of a run, numbered from 1. They connect, reconnect and keep their sessions by themselves. The
/// caller triggers their operations.
public final class Clients {
    private static final String RACE_PATH = "/race";
    private static final int EPHEMERAL = 1;

    private final List<SimulatedClient> clients = new ArrayList<>();

    public Clients(int count, ClientEnvironment world, RandomStreams randomStreams) {
        for (int i = 1; i <= count; i++) {
            clients.add(new SimulatedClient(i, world, randomStreams.stream("client " + i)));
        }
    }

    public void start() {
        clients.forEach(SimulatedClient::start);
    }

    public int size() {
        return clients.size();
    }

    /// Whether every client is connected with a session and has no outstanding requests.
    public boolean areIdle() {
        return clients.stream().allMatch(SimulatedClient::isIdle);
    }

    /// Makes one client sync and read, if it is connected.
    public void sync(int client) {
        clients.get(client - 1).sync();
    }

    /// Makes all clients reconnect quickly from now on.
    public void reconnectQuickly() {
        clients.forEach(SimulatedClient::reconnectQuickly);
    }

    /// Restarts the clients that have used a history which the operator has given up for one that ends at `last`.
    public void restartThoseAfter(Zxid last) {
        clients.forEach(client -> client.restartIfAfter(last));
    }

    /// Makes every client sync and read, which exposes any missing watch events.
    public void syncAll() {
        clients.forEach(SimulatedClient::syncRoot);
    }

    /// Makes one client perform an operation, chosen by `choice` and the client's state. A client that is
    /// disconnected or busy queues a few operations and drops the rest.
    public void operate(int client, long choice) {
        clients.get(client - 1).operate(choice);
    }

    /// Makes one client send several requests without waiting, if it is connected.
    public void pipeline(int client, long choice) {
        clients.get(client - 1).pipeline(choice);
    }

    /// Makes one client send a write that is likely to grow the tree, if it is connected.
    public void grow(int client, long choice) {
        clients.get(client - 1).sendAll(GrowthRequests.next(new SplittableRandom(choice)));
    }

    /// Makes one client create a certain znode, sync, and delete the znode, if it is connected.
    public void raceWrite(int client) {
        clients.get(client - 1)
                .sendAll(
                        new Request.Create(OpCode.CREATE, RACE_PATH, null, List.copyOf(Acl.OPEN), 0, 0),
                        new Request.PathOnly(OpCode.SYNC, RACE_PATH),
                        new Request.Delete(RACE_PATH, -1));
    }

    /// Makes one client read the znode of {@link #raceWrite}, if it is connected.
    public void raceRead(int client) {
        clients.get(client - 1).sendAll(new Request.Watchable(OpCode.EXISTS, RACE_PATH, false));
    }

    /// Makes one client upgrade its session, if that is local, and close it.
    public void endSession(int client) {
        clients.get(client - 1)
                .sendAll(
                        new Request.Create(OpCode.CREATE, "/ending", null, List.copyOf(Acl.OPEN), EPHEMERAL, 0),
                        new Request.Bare(OpCode.CLOSE_SESSION));
    }

    /// Makes one client leave its server unnoticed, with writes delayed on the way, and resume its session.
    public void abandon(int client, long choice) {
        clients.get(client - 1).abandon(choice);
    }

    @Override
    public String toString() {
        return clients.toString();
    }
}
