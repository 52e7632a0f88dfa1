package io.quorate.benchmark.load;

import io.quorate.harness.Eventually;
import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Many idle sessions, each with an ephemeral znode and perhaps with watches. Like ZooKeeper's client, a session pings,
/// and after a disconnect it moves to another server and sets its watches again.
public final class Crowd implements AutoCloseable {
    /// The parent of the ephemeral znodes. It must exist.
    public static final String PARENT = "/crowd";

    private static final int EPHEMERAL_SEQUENTIAL = 3;
    private static final int SET_WATCHES_XID = -8;
    private static final int PING_MILLIS = 10_000;

    /// As in ZooKeeper's clients: with the time until the ping, two thirds of the session timeout.
    private static final int REPLY_MILLIS = Load.SESSION_MILLIS * 2 / 3 - PING_MILLIS;

    /// ZooKeeper's client waits for up to this long before it reconnects.
    private static final int MAX_RECONNECT_MILLIS = 1000;

    /// ZooKeeper's client sets 128 KB of paths with one request.
    private static final int WATCHES_AT_ONCE = 5000;

    private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(3);

    /// @param errors the number of each error that no fault excuses
    public record Result(int disconnects, int lostSessions, Map<String, Long> errors) {}

    private final List<Endpoint> servers;
    private final int sessions;
    private final int watchesEach;
    private final int watchedZnodes;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicInteger connected = new AtomicInteger();
    private final AtomicInteger disconnects = new AtomicInteger();
    private final AtomicInteger lostSessions = new AtomicInteger();
    private final Map<String, Long> errors = new ConcurrentHashMap<>();

    /// Applications start one after another, but reconnect all at once.
    private final Semaphore starting;

    /// Starts the sessions, round-robin over the servers, and does not wait.
    ///
    /// @param watchedZnodes the size of the {@link LargeTree} whose znodes the sessions watch
    public Crowd(List<Endpoint> servers, int sessions, int watchesEach, int watchedZnodes) {
        this.servers = servers;
        this.sessions = sessions;
        starting = new Semaphore(Load.CONNECTS_AT_ONCE * servers.size());
        this.watchesEach = watchesEach;
        this.watchedZnodes = watchedZnodes;
        IntStream.range(0, sessions).forEach(number -> threads.execute(new Session(number)::run));
    }

    /// Waits until all sessions are connected and have their watches. The counts are totals since the start.
    public Result awaitConnected() {
        Eventually.holds(
                "all sessions are connected", CONNECT_TIMEOUT, () -> connected.get() == sessions || !errors.isEmpty());
        return new Result(disconnects.get(), lostSessions.get(), Map.copyOf(errors));
    }

    /// Closes the connections. The sessions expire at the servers.
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }

    private final class Session {
        private final int number;
        private SessionId id = SessionId.NONE;
        private byte[] password = new byte[16];
        private Zxid lastZxid = Zxid.ZERO;
        private boolean hasZnode;
        private boolean hasStarted;

        Session(int number) {
            this.number = number;
        }

        void run() {
            try {
                starting.acquire();
                for (int next = number;
                        ;
                        next += 1 + ThreadLocalRandom.current().nextInt(Math.max(1, servers.size() - 1))) {
                    stayWith(servers.get(next % servers.size()));
                    Thread.sleep(ThreadLocalRandom.current().nextInt(MAX_RECONNECT_MILLIS));
                }
            } catch (LoadFailure e) {
                errors.merge(String.valueOf(e.getMessage()), 1L, Long::sum);
            } catch (InterruptedException _) {
                // The crowd is closed.
            }
        }

        /// Returns when the connection has ended.
        private void stayWith(Endpoint server) throws LoadFailure {
            try (Socket socket = server.newSocket()) {
                socket.setTcpNoDelay(true);
                socket.connect(server.address(), Load.SESSION_MILLIS / servers.size());
                socket.setSoTimeout(REPLY_MILLIS);
                if (open(server, socket)) {
                    connected.incrementAndGet();
                    try {
                        idle(server, socket);
                    } finally {
                        connected.decrementAndGet();
                        disconnects.incrementAndGet();
                    }
                }
            } catch (LoadFailure e) {
                throw e;
            } catch (IOException _) {
                // The caller tries another server.
            }
        }

        /// Returns false if the session has expired.
        private boolean open(Endpoint server, Socket socket) throws IOException {
            socket.getOutputStream().write(Frames.connect(lastZxid, Load.SESSION_MILLIS, id, password));
            ConnectResponse response = ClientCodec.readConnectResponse(read(server, socket));
            if (response.timeoutMillis() <= 0) {
                lostSessions.incrementAndGet();
                id = SessionId.NONE;
                hasZnode = false;
                return false;
            }
            id = response.session();
            password = response.password();
            if (!hasZnode) {
                ask(
                        server,
                        socket,
                        1,
                        new Request.Create(
                                OpCode.CREATE,
                                PARENT + "/",
                                Znodes.content(PARENT),
                                List.copyOf(Acl.OPEN),
                                EPHEMERAL_SEQUENTIAL,
                                0));
                hasZnode = true;
            }
            for (int first = 0; first < watchesEach; first += WATCHES_AT_ONCE) {
                ask(server, socket, SET_WATCHES_XID, watchesFrom(first));
            }
            if (!hasStarted) {
                hasStarted = true;
                starting.release();
            }
            return true;
        }

        private Request watchesFrom(int first) {
            List<String> paths = IntStream.range(first, Math.min(first + WATCHES_AT_ONCE, watchesEach))
                    .mapToObj(i -> LargeTree.path((number * watchesEach + i) % watchedZnodes))
                    .toList();
            return new Request.SetWatches(
                    OpCode.SET_WATCHES, lastZxid.value(), paths, List.of(), List.of(), List.of(), List.of());
        }

        /// Nothing changes the watched znodes, so a server has nothing to send between two pings.
        private void idle(Endpoint server, Socket socket) throws IOException {
            for (int millis = 1 + ThreadLocalRandom.current().nextInt(PING_MILLIS); ; millis = PING_MILLIS) {
                socket.setSoTimeout(millis);
                try {
                    if (socket.getInputStream().read() < 0) {
                        return;
                    }
                    throw new LoadFailure(server + " sent a message to an idle session");
                } catch (SocketTimeoutException _) {
                    socket.setSoTimeout(REPLY_MILLIS);
                    ask(server, socket, ClientCodec.PING_XID, new Request.Bare(OpCode.PING));
                }
            }
        }

        private void ask(Endpoint server, Socket socket, int xid, Request request) throws IOException {
            socket.getOutputStream().write(Frames.request(xid, request));
            ClientCodec.ReplyFrame reply = ClientCodec.readReply(read(server, socket));
            ErrorCode error = ErrorCode.of(reply.errorCode());
            if (error == ErrorCode.SESSION_EXPIRED || error == ErrorCode.SESSION_MOVED) {
                throw new IOException(server + " replied " + error);
            } else if (reply.xid() != xid || error != ErrorCode.OK) {
                throw new LoadFailure(
                        "%s replied %s to %s, with xid %d".formatted(server, error, request.op(), reply.xid()));
            }
            lastZxid = Zxid.max(lastZxid, reply.zxid());
        }

        private static byte[] read(Endpoint server, Socket socket) throws IOException {
            return Frames.read(server, new DataInputStream(socket.getInputStream()));
        }
    }
}
