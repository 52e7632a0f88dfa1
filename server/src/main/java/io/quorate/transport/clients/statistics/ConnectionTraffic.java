package io.quorate.transport.clients.statistics;

import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The statistics of one connection, and its outstanding requests. Owned by the connection's event loop. Other
/// threads may read it, and may see slightly stale values.
public final class ConnectionTraffic {
    /// A larger ring is shrunk when no request is outstanding.
    private static final int KEPT_REQUESTS = 64;

    /// A ring with the decode time of each outstanding request, oldest first. It starts with one
    /// slot, as most connections are idle.
    private long[] startedNanos = new long[1];

    /// The size of each request, at the same ring index.
    private int[] sizes = new int[1];

    private int[] xids = new int[1];

    /// The requests, at the same ring index.
    private @Nullable Request[] requests = new Request[1];

    private final long establishedMillis = System.currentTimeMillis();
    private int oldest;
    private int outstanding;

    private long received;
    private long sent;
    private LatencyStats latencies = new LatencyStats();
    private @Nullable OpCode lastOp;
    private int lastXid;
    private long lastZxid;
    private long lastAnsweredNanos;
    private long lastLatencyNanos;

    /// Records a decoded request as outstanding.
    public void onRequest(Request request, OpCode op, int xid, int bytes, long nowNanos) {
        received++;
        if (lastOp != op) {
            // The comparison is cheaper than the collector's write barrier.
            lastOp = op;
        }
        // Pings and the like have fixed negative xids, which ZooKeeper does not show.
        lastXid = xid < 0 ? lastXid : xid;
        if (outstanding == startedNanos.length) {
            grow();
        }
        put(slot(outstanding), request, xid, bytes, nowNanos);
        outstanding++;
    }

    /// The ring index of the request at this distance from the oldest. The ring's size is a power of two.
    private int slot(int distance) {
        return (oldest + distance) & (startedNanos.length - 1);
    }

    public void onNotifications(int count) {
        sent += count;
    }

    /// Makes the request with this xid the oldest. The reply to credentials or to a ping can overtake others.
    public void moveToFront(int xid) {
        int distance = 0;
        while (distance < outstanding && xids[slot(distance)] != xid) {
            distance++;
        }
        for (int i = distance < outstanding ? distance : 0; i > 0; i--) {
            swap(slot(i), slot(i - 1));
        }
    }

    private void swap(int a, int b) {
        long nanos = startedNanos[a];
        int size = sizes[a];
        int xid = xids[a];
        Request request = requests[a];
        put(a, requests[b], xids[b], sizes[b], startedNanos[b]);
        put(b, request, xid, size, nanos);
    }

    private void put(int slot, @Nullable Request request, int xid, int bytes, long nanos) {
        startedNanos[slot] = nanos;
        sizes[slot] = bytes;
        xids[slot] = xid;
        requests[slot] = request;
    }

    /// Records the reply to the oldest outstanding request, and returns its latency in nanoseconds.
    public long onReply(Zxid zxid, long nowNanos) {
        sent++;
        lastZxid = zxid.value();
        lastAnsweredNanos = nowNanos;
        if (outstanding == 0) {
            return 0;
        }
        lastLatencyNanos = Math.max(0, nowNanos - startedNanos[oldest]);
        requests[oldest] = null;
        oldest = slot(1);
        outstanding--;
        if (outstanding == 0 && startedNanos.length > KEPT_REQUESTS) {
            startedNanos = new long[1];
            sizes = new int[1];
            xids = new int[1];
            requests = new Request[1];
            oldest = 0;
        }
        latencies.add(lastLatencyNanos);
        return lastLatencyNanos;
    }

    /// The oldest outstanding request; null if there is none.
    @Nullable
    public Request oldest() {
        return outstanding == 0 ? null : requests[oldest];
    }

    /// The size of the oldest outstanding request; 0 if there is none.
    public int oldestBytes() {
        return outstanding == 0 ? 0 : sizes[oldest];
    }

    /// The size of each outstanding request.
    public int[] outstandingBytes() {
        int[] each = new int[outstanding];
        for (int i = 0; i < outstanding; i++) {
            each[i] = sizes[slot(i)];
        }
        return each;
    }

    public int outstanding() {
        return outstanding;
    }

    public Zxid lastZxid() {
        return new Zxid(lastZxid);
    }

    public Connections.Row row(
            InetSocketAddress remote, SessionId session, int timeoutMillis, boolean reading, boolean encrypted) {
        long answeredNanos = lastAnsweredNanos;
        long lastActiveMillis = answeredNanos == 0
                ? establishedMillis
                : System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - answeredNanos);
        return new Connections.Row(
                remote,
                session,
                timeoutMillis,
                reading,
                outstanding,
                received,
                sent,
                establishedMillis,
                lastActiveMillis + timeoutMillis,
                lastOp,
                lastXid,
                lastZxid(),
                TimeUnit.NANOSECONDS.toMillis(answeredNanos),
                TimeUnit.NANOSECONDS.toMillis(lastLatencyNanos),
                latencies.latency(),
                encrypted);
    }

    /// Resets the statistics, but keeps the outstanding requests.
    public void reset() {
        received = 0;
        sent = 0;
        latencies = new LatencyStats();
        lastOp = null;
        lastXid = 0;
        lastZxid = 0;
        lastAnsweredNanos = 0;
        lastLatencyNanos = 0;
    }

    private void grow() {
        int[] largerSizes = Arrays.copyOf(outstandingBytes(), sizes.length * 2);
        int[] largerXids = new int[xids.length * 2];
        long[] larger = new long[startedNanos.length * 2];
        @Nullable Request[] largerRequests = new Request[requests.length * 2];
        for (int i = 0; i < outstanding; i++) {
            largerXids[i] = xids[slot(i)];
            larger[i] = startedNanos[slot(i)];
            largerRequests[i] = requests[slot(i)];
        }
        startedNanos = larger;
        requests = largerRequests;
        sizes = largerSizes;
        xids = largerXids;
        oldest = 0;
    }
}
