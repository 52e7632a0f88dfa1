package io.quorate.test;

import java.time.Duration;

/// A running ensemble. Servers are numbered from 1.
///
/// Every method may be called from any thread and returns when what it says is done. Nothing but these methods ends a
/// session whose client is connected, however busy the machine is.
public interface Zk extends AutoCloseable {
    /// Starts one server. It serves when this returns.
    static Zk start() {
        return start(1);
    }

    /// Starts an ensemble of 1 to 7 servers.
    static Zk start(int servers) {
        return builder().servers(servers).start();
    }

    /// Starts an ensemble whose random faults are those of an earlier one with the same {@link #seed}.
    static Zk start(int servers, long seed) {
        return builder().servers(servers).seed(seed).start();
    }

    /// For an ensemble with keys of `zoo.cfg`, TLS, fixed ports or data directories.
    static ZkBuilder builder() {
        return new ZkBuilder();
    }

    /// The addresses of all servers, for a client: ports of loopback that were free.
    String connectString();

    /// The address of one server.
    String connectString(int server);

    /// The addresses of all servers for clients with TLS. Needs the setting `secureClientPort=0` and a key store.
    String secureConnectString();

    // ---- sessions

    /// Ends a session as if its timeout had passed: its ephemeral znodes are gone when this returns. Its client learns
    /// of it when it connects again.
    void expire(long sessionId);

    /// Closes the connection of a session's client. The client may go on with the session over another one.
    void drop(long sessionId);

    /// The number of the server to which a session's client is connected; 0 if it is not connected.
    int serverOf(long sessionId);

    // ---- the network between clients and servers, and the disks

    /// Clients hear everything so much later: replies and watch events.
    void delay(Duration delay);

    /// A client's connection is closed instead of a reply, with this probability from 0 to 1. What was asked has
    /// happened nevertheless.
    void lose(double probability);

    /// A client's connection is closed before its request arrives, with this probability from 0 to 1.
    void loseRequests(double probability);

    /// The next write that succeeds gets no reply: its connection is closed instead.
    void loseNextWriteReply();

    /// Each request arrives a random time late, at most `most`. Clients overtake each other; each keeps its own order.
    void reorder(Duration most);

    /// Each flush takes this long. Writes wait for it, and a server that is killed meanwhile loses them.
    void slowDisk(Duration flush);

    /// Nothing passes between clients and servers, though connections stay open.
    void cut();

    /// Ends the faults above, {@link #partition} and {@link #freeze}. Returns when the servers serve.
    void heal();

    // ---- servers

    /// The number of the leader; 0 if there is none.
    int leader();

    /// Ends a server as a crash does. Returns when the others serve, if they are a majority.
    void kill(int server);

    /// Starts a server again with its data, at the same port, whether it runs or was killed.
    void restart(int server);

    /// Restarts all servers at once.
    void restart();

    /// Separates these servers from the others. Clients still reach all of them. Returns when a majority serves, if
    /// there is one on either side.
    void partition(int... servers);

    /// Ends all sessions and faults, deletes all znodes and starts servers that were killed. The ports stay.
    void reset();

    // ---- time

    /// Lets time pass for the servers at once: znodes with a TTL, empty containers and sessions of clients that are not
    /// connected end in it as they would.
    void advance(Duration time);

    /// Stops the servers' clock, which {@link #advance} alone moves from now on. Otherwise it follows the real one.
    void freeze();

    /// What random faults are made from; 0 if there were none.
    long seed();

    /// Ends everything. When this returns, threads, ports and processes are gone.
    @Override
    void close();
}
