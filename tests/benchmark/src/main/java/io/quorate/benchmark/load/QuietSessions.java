package io.quorate.benchmark.load;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Sessions that each own an ephemeral znode, ping as ZooKeeper's client does, and seldom write. The thread sleeps
/// between requests: a processor that is kept awake would make the servers' wake-ups cheaper.
public final class QuietSessions implements AutoCloseable {
    /// The longest pause of ZooKeeper's client.
    private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int EPHEMERAL = 1;

    private final List<Load> sessions = new ArrayList<>();

    /// Opens sessions, round-robin over the servers.
    public void open(List<Endpoint> servers, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            sessions.add(Load.connect(List.of(servers.get(i % servers.size())), 1));
            send(i, new Request.Create(OpCode.CREATE, path(i), new byte[0], List.copyOf(Acl.OPEN), EPHEMERAL, 0));
        }
    }

    /// Writes come at random times, which are the same in each run.
    public void run(int writesPerSecond, Duration duration) throws IOException {
        var requests = new TreeMap<Long, OpCode>();
        for (long at = 0; at < duration.toNanos(); at += PING_NANOS / sessions.size()) {
            requests.put(at, OpCode.PING);
        }
        new SplittableRandom(1)
                .longs(writesPerSecond * duration.toMillis() / 1000, 0, duration.toNanos())
                .forEach(at -> requests.put(at, OpCode.SET_DATA));
        long begin = System.nanoTime();
        int pings = 0;
        int writes = 0;
        for (Map.Entry<Long, OpCode> request : requests.entrySet()) {
            LockSupport.parkNanos(begin + request.getKey() - System.nanoTime());
            if (request.getValue() == OpCode.PING) {
                send(pings++ % sessions.size(), new Request.Bare(OpCode.PING));
            } else {
                int session = writes++ % sessions.size();
                send(session, Znodes.set(path(session), Znodes.CONTENT_BYTES).request());
            }
        }
    }

    private static String path(int session) {
        return "/quiet-" + session;
    }

    private void send(int session, Request request) throws IOException {
        sessions.get(session)
                .run(List.of(Script.of(request)), 1, Load.UNTIL_EXHAUSTED)
                .requireNoErrors("errors of a quiet session");
    }

    public void closeSessions() throws IOException {
        for (Load session : sessions) {
            session.sendToAll(Load.CLOSE_SESSION);
        }
    }

    @Override
    public void close() throws IOException {
        for (Load session : sessions) {
            session.close();
        }
    }
}
