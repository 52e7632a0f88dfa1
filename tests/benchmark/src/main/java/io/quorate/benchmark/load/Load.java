package io.quorate.benchmark.load;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Connections to the servers of an ensemble, driven by the caller's thread.
public final class Load implements AutoCloseable {
    /// For {@link #run}: until every work is exhausted.
    public static final long UNTIL_EXHAUSTED = Long.MAX_VALUE;

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private static final int BUFFER_BYTES = 1024 * 1024;

    /// Below ZooKeeper's accept backlog of 50. A connection beyond the backlog is retried only after a second.
    static final int CONNECTS_AT_ONCE = 32;

    private static final int SELECT_TIMEOUT_MILLIS = 100;
    private static final long POLL_NANOS = 100_000;

    /// The maximum session timeout with the benchmark's `tickTime`.
    static final int SESSION_MILLIS = 40_000;

    /// A run fails if requests are in flight and no reply arrives for this long.
    static final int REPLY_TIMEOUT_MILLIS = 15_000;

    static final Request CLOSE_SESSION = new Request.Bare(OpCode.CLOSE_SESSION);

    private final Selector selector;
    private final Connection.Buffers buffers = new Connection.Buffers(BUFFER_BYTES);
    private final List<Connection> connections = new ArrayList<>();
    private int firstBusy;
    private long nextDue;

    private Load(Selector selector) {
        this.selector = selector;
    }

    /// Opens `count` sessions, round-robin over the servers, starting with the first.
    public static Load connect(List<Endpoint> servers, int count) throws IOException {
        var load = new Load(Selector.open());
        try {
            long pingedAt = System.nanoTime();
            while (load.connections.size() < count) {
                load.openSessions(servers, Math.min(CONNECTS_AT_ONCE, count - load.connections.size()));
                // The first sessions must not expire while the last ones connect.
                if (System.nanoTime() - pingedAt > TimeUnit.MILLISECONDS.toNanos(SESSION_MILLIS / 4)) {
                    load.sendToAll(new Request.Bare(OpCode.PING));
                    pingedAt = System.nanoTime();
                }
            }
            return load;
        } catch (IOException | RuntimeException e) {
            load.close();
            throw e;
        }
    }

    /// Opens several sessions at once, so that the server needs only one flush for them.
    private void openSessions(List<Endpoint> servers, int count) throws IOException {
        var connecting = new ArrayList<Connection.Connecting>();
        try {
            for (int i = connections.size(); connecting.size() < count; i++) {
                connecting.add(Connection.connect(servers.get(i % servers.size())));
            }
            for (Connection.Connecting each : connecting) {
                connections.add(Connection.open(each, selector, buffers));
            }
        } catch (IOException e) {
            for (Connection.Connecting each : connecting) {
                each.channel().close();
            }
            throw e;
        }
    }

    void sendToAll(Request request) throws IOException {
        List<Script> once = connections.stream().map(_ -> Script.of(request)).toList();
        run(once, 1, UNTIL_EXHAUSTED);
    }

    /// Gives each connection its work and keeps `inFlight` requests in flight on each, for `sendNanos` or until all
    /// works are exhausted. Then waits for the remaining replies, which count too.
    ///
    /// @throws LoadFailure if the servers time out, close a connection, or reply out of order
    public LoadStats run(List<? extends RequestSource> works, int inFlight, long sendNanos) throws IOException {
        return run(works, inFlight, 0, sendNanos);
    }

    /// The same at a fixed rate. If a request must wait because `inFlight` requests of its connection are
    /// outstanding, the wait counts as latency.
    ///
    /// @param perSecond the rate of all connections together; 0 for no limit
    public LoadStats run(List<? extends RequestSource> works, int inFlight, double perSecond, long sendNanos)
            throws IOException {
        if (works.size() != connections.size()) {
            throw new IllegalArgumentException(works.size() + " works for " + connections.size() + " connections");
        }
        var stats = new LoadStats();
        long cpuBefore = THREADS.getCurrentThreadCpuTime();
        long begin = System.nanoTime();
        var schedule = new Schedule(begin, sendNanos, perSecond, connections.size());
        for (int i = 0; i < connections.size(); i++) {
            connections.get(i).begin(works.get(i), inFlight, schedule, i, stats);
        }
        for (Connection connection : connections) {
            connection.send(inFlight, false);
        }
        long lastReply = begin;
        firstBusy = 0;
        nextDue = 0;
        boolean moreIsDue = perSecond > 0;
        while (moreIsDue || anyBusy()) {
            boolean some = (perSecond > 0 ? selectSoon() : selector.select(SELECT_TIMEOUT_MILLIS)) > 0;
            long now = System.nanoTime();
            if (some) {
                lastReply = now;
                serve(inFlight, now - begin >= sendNanos);
            } else if (Thread.currentThread().isInterrupted()) {
                throw new LoadFailure("interrupted");
            } else if (now - lastReply > TimeUnit.MILLISECONDS.toNanos(REPLY_TIMEOUT_MILLIS)) {
                long waiting = connections.stream().filter(Connection::busy).count();
                throw new LoadFailure("no server has answered for " + REPLY_TIMEOUT_MILLIS + " ms, and " + waiting
                        + " of " + connections.size() + " clients are waiting");
            }
            if (perSecond > 0) {
                firstBusy = 0;
                sendDue(schedule, inFlight);
                moreIsDue = now - begin < sendNanos;
            }
        }
        stats.recordTimes(System.nanoTime() - begin, THREADS.getCurrentThreadCpuTime() - cpuBefore);
        return stats;
    }

    /// A selector waits for whole milliseconds, which is too coarse for the next due request.
    private int selectSoon() throws IOException {
        int ready = selector.selectNow();
        if (ready == 0) {
            LockSupport.parkNanos(POLL_NANOS);
            ready = selector.selectNow();
        }
        return ready;
    }

    /// A connection that has become idle stays idle until the next run.
    private boolean anyBusy() {
        while (firstBusy < connections.size() && !connections.get(firstBusy).busy()) {
            firstBusy++;
        }
        return firstBusy < connections.size();
    }

    /// A request whose connection is at its limit is sent when a reply arrives.
    private void sendDue(Schedule schedule, int inFlight) throws IOException {
        long now = System.nanoTime();
        while (schedule.isDue(nextDue, now, false)) {
            connections.get((int) (nextDue % connections.size())).send(inFlight, false);
            nextDue++;
        }
    }

    private void serve(int inFlight, boolean timeIsUp) throws IOException {
        for (SelectionKey key : selector.selectedKeys()) {
            if (key.attachment() instanceof Connection connection) {
                if (key.isReadable()) {
                    connection.receive();
                }
                // Even after the time is up, the bytes that did not fit into the socket must be sent.
                connection.send(inFlight, timeIsUp);
            }
        }
        selector.selectedKeys().clear();
    }

    /// Closes the connections. Sessions that are still open expire at the servers.
    @Override
    public void close() throws IOException {
        for (Connection connection : connections) {
            connection.close();
        }
        selector.close();
    }
}
