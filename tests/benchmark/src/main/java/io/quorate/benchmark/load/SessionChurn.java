package io.quorate.benchmark.load;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Clients that repeatedly connect, open a session, close it and disconnect. Each has a thread, as it mostly waits.
public final class SessionChurn {
    private static final byte[] CLOSE_REQUEST = Frames.request(1, Load.CLOSE_SESSION);

    private SessionChurn() {}

    /// Blocks for about `nanos`. Each client opens at least one session, and each session counts as one operation.
    public static LoadStats run(List<Endpoint> servers, int clients, long nanos) throws IOException {
        long end = System.nanoTime() + nanos;
        try (var threads = Executors.newFixedThreadPool(clients)) {
            var running = new ArrayList<Future<LoadStats>>();
            for (int i = 0; i < clients; i++) {
                Endpoint server = servers.get(i % servers.size());
                running.add(threads.submit(() -> repeatUntil(end, server)));
            }
            return Generator.sum(running);
        }
    }

    private static LoadStats repeatUntil(long end, Endpoint server) throws IOException {
        var stats = new LoadStats();
        long begin = System.nanoTime();
        long now = begin;
        do {
            server.askInNewSession(CLOSE_REQUEST, Load.REPLY_TIMEOUT_MILLIS);
            long gone = System.nanoTime();
            stats.recordSuccess(gone - now);
            now = gone;
        } while (now - end < 0);
        stats.recordTimes(now - begin, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
        return stats;
    }
}
