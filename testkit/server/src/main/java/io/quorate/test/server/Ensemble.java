package io.quorate.test.server;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import java.io.IOException;
import java.nio.channels.Selector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An ensemble in this process, for tests: real servers as far as clients can tell, but without ports between them,
/// and with a clock of their own. Servers are numbered from 1.
///
/// It may be used from any thread. Every method returns when what it says is done.
final class Ensemble implements AutoCloseable {
    /// In the servers' time, of which this takes nothing of the caller's.
    private static final long PATIENCE_NANOS = Duration.ofMinutes(10).toNanos();

    /// Of a connection that there is not.
    private static final ConnectionId NOBODY = new ConnectionId(0);

    private final Timeline timeline = new Timeline(System.currentTimeMillis());
    private final PeerNetwork peers = new PeerNetwork(timeline);
    private final Faults faults;
    private final List<ServerProcess> servers = new ArrayList<>();
    private final EnsembleThread thread;

    private Ensemble(EnsembleOptions options, Selector selector) {
        faults = new Faults(options.seed());
        List<Path> directories = options.directories();
        for (int id = 1; id <= options.servers(); id++) {
            ServerDisk disk = directories.isEmpty() ? new MemoryDisk() : new FileDisk(directories.get(id - 1));
            servers.add(
                    new ServerProcess(new ServerId(id), options.seed() + id, disk, timeline, peers, faults, selector));
        }
        servers.forEach(peers::add);
        thread = new EnsembleThread(timeline, selector, this::release);
    }

    /// Leaves nothing behind if it fails.
    static Ensemble start(EnsembleOptions options) {
        Ensemble ensemble;
        try {
            ensemble = new Ensemble(options, Selector.open());
        } catch (IOException e) {
            throw new IllegalStateException("cannot open a selector: " + e.getMessage(), e);
        }
        ensemble.thread.start();
        try {
            ensemble.thread.run(() -> ensemble.setUp(options));
        } catch (RuntimeException e) {
            ensemble.close();
            throw e;
        }
        return ensemble;
    }

    private void setUp(EnsembleOptions options) {
        try {
            for (int i = 0; i < servers.size(); i++) {
                servers.get(i).clients().reserve(options.ports().get(i), options.hasSecurePorts());
            }
        } catch (IOException e) {
            throw new IllegalStateException("no free port at " + ReservedPort.HOST + ": " + e.getMessage(), e);
        }
        servers.forEach(server -> server.configure(ServerConfigs.of(server, servers, options)));
        if (!options.stopped()) {
            startAll();
        }
    }

    // ---- where clients connect

    /// Of all servers, as clients take it.
    String connectString() {
        return addresses(ClientPort::number);
    }

    /// Of one server.
    String connectString(int server) {
        return ReservedPort.address(server(server).clients().number());
    }

    /// For clients with TLS.
    String secureConnectString() {
        if (servers.getFirst().clients().secureNumber() < 0) {
            throw new IllegalStateException(
                    "there is no port for TLS; set secureClientPort=0 and ssl.keyStore.location");
        }
        return addresses(ClientPort::secureNumber);
    }

    private String addresses(ToIntFunction<ClientPort> port) {
        return servers.stream()
                .map(server -> ReservedPort.address(port.applyAsInt(server.clients())))
                .collect(Collectors.joining(","));
    }

    // ---- sessions

    /// Ends a session as if its time had passed. Its client hears of it when it connects again.
    void expire(long session) {
        thread.run(() -> expire(new SessionId(session)));
    }

    private void expire(SessionId session) {
        ServerProcess leader = leading();
        if (leader == null) {
            throw new IllegalStateException("session " + session + " cannot expire: no server leads");
        }
        Integer timeoutMillis = leader.replica().tree().sessions().get(session);
        ServerProcess connected = serverOf(session);
        if (connected == null) {
            if (timeoutMillis == null) {
                throw new IllegalArgumentException("there is no session " + session);
            }
            connected = leader;
            // Nobody can end a session but the server of its client.
            byte[] password = session.password();
            ConnectRequest resumed = new ConnectRequest(0, Zxid.ZERO, timeoutMillis, session, password, false, false);
            connected.post(new Event.ClientHandshake(NOBODY, resumed, ReservedPort.HOST));
        }
        connected.post(new Event.SessionTerminated(session));
        awaitThat("session " + session + " ends", () -> !isKnown(session) && serverOf(session) == null);
    }

    private boolean isKnown(SessionId session) {
        return servers.stream()
                .anyMatch(server ->
                        server.isServing() && server.replica().tree().sessions().get(session) != null);
    }

    /// The number of the server to which a session's client is connected; 0 if there is none.
    int serverOf(long session) {
        return thread.get(() -> number(serverOf(new SessionId(session))));
    }

    private @Nullable ServerProcess serverOf(SessionId session) {
        return servers.stream()
                .filter(server -> server.clients().connection(session) != null)
                .findFirst()
                .orElse(null);
    }

    /// Ends the connection of a session's client, which may go on with the session over another one.
    void drop(long session) {
        SessionId wanted = new SessionId(session);
        thread.run(() -> servers.stream()
                .flatMap(server -> Stream.ofNullable(server.clients().connection(wanted)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no client is connected with session " + wanted))
                .drop());
    }

    // ---- faults

    void change(Consumer<Faults> change) {
        thread.run(() -> change.accept(faults));
    }

    /// From now on nothing passes between clients and servers, though their connections stand.
    void cut() {
        thread.run(() -> {
            faults.cut();
            servers.forEach(server -> server.clients().faultsChanged());
        });
    }

    /// Ends all faults and partitions, and lets the clock run. Returns when the servers serve again.
    void heal() {
        thread.run(() -> {
            endFaults();
            servers.forEach(ServerProcess::healed);
            awaitService();
        });
    }

    private void endFaults() {
        faults.heal();
        peers.heal();
        timeline.freeze(false);
    }

    // ---- servers

    /// The number of the leader; 0 if there is none.
    int leader() {
        return thread.get(() -> number(leading()));
    }

    private static int number(@Nullable ServerProcess server) {
        return server == null ? 0 : (int) server.id().value();
    }

    /// Of two that believe it, the one that was elected last.
    private @Nullable ServerProcess leading() {
        return servers.stream()
                .filter(ServerProcess::isLeading)
                .max(Comparator.comparingLong(
                        server -> server.replica().status().epoch()))
                .orElse(null);
    }

    /// Ends a server's process, as if it had crashed. Returns when the others serve, if they can.
    void kill(int server) {
        ServerProcess killed = server(server);
        thread.run(() -> {
            killed.kill();
            awaitService();
        });
    }

    /// Ends a server's process if it runs, and starts it again with what it had. Returns when it serves, if it can.
    void restart(int server) {
        ServerProcess restarted = server(server);
        thread.run(() -> {
            restarted.kill();
            restarted.start();
            awaitService();
        });
    }

    /// The same with all servers at once.
    void restart() {
        thread.run(() -> {
            servers.forEach(ServerProcess::kill);
            startAll();
        });
    }

    /// Separates these servers from all others. Clients still reach each of them. Returns when those serve that have a
    /// quorum on their side.
    void partition(int... apart) {
        List<ServerProcess> side = new ArrayList<>();
        for (int server : apart) {
            side.add(server(server));
        }
        thread.run(() -> {
            peers.partition(side);
            awaitService();
        });
    }

    /// Begins anew, at the same ports: all sessions have ended, all znodes are gone, no fault is left and every server
    /// runs.
    void reset() {
        thread.run(() -> {
            servers.forEach(ServerProcess::kill);
            endFaults();
            Zxid last = servers.stream()
                    .map(ServerProcess::lastOnDisk)
                    .max(Comparator.naturalOrder())
                    .orElse(Zxid.ZERO);
            servers.forEach(server -> server.clear(last));
            startAll();
        });
    }

    private void startAll() {
        servers.forEach(ServerProcess::start);
        awaitService();
    }

    private ServerProcess server(int number) {
        if (number < 1 || number > servers.size()) {
            throw new IllegalArgumentException("there is no server " + number + "; expected 1 to " + servers.size());
        }
        return servers.get(number - 1);
    }

    // ---- time

    /// What random faults are made from; 0 if there were none.
    long seed() {
        return thread.get(faults::seed);
    }

    /// Lets this time pass for the servers, with all that happens in it: sessions whose clients are away expire, znodes
    /// with a TTL and empty containers go. Clients that are connected go on.
    void advance(Duration time) {
        thread.run(() -> timeline.pass(time.toNanos()));
    }

    /// From now on time passes for the servers only by {@link #advance}.
    void freeze() {
        thread.run(() -> timeline.freeze(true));
    }

    /// Until every server serves that has a quorum on its side of the network, and no other.
    private void awaitService() {
        // First everybody learns what has become of the others.
        timeline.pass(0);
        awaitThat(
                "exactly those servers serve that have a quorum",
                () -> servers.stream()
                        .allMatch(server -> !server.isRunning() || server.isServing() == hasQuorum(server)));
    }

    private boolean hasQuorum(ServerProcess server) {
        return servers.size() == 1
                || server.configurations()
                        .isQuorum(servers.stream()
                                .filter(other -> other.isRunning() && peers.reach(server, other))
                                .map(ServerProcess::id)
                                .toList());
    }

    private void awaitThat(String what, BooleanSupplier done) {
        if (!timeline.skipUntil(done, PATIENCE_NANOS)) {
            throw new IllegalStateException("the ensemble did not settle; expected that " + what);
        }
    }

    /// Ends everything. When it returns, threads and ports are gone.
    @Override
    public void close() {
        thread.close();
    }

    private void release() throws IOException {
        for (ServerProcess server : servers) {
            server.kill();
            server.clients().release();
        }
    }
}
