package io.quorate.benchmark.load;

import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/// Clients that keep a fixed number of writes in flight, and repeat each write until it succeeds. Unlike a
/// {@link Load}, they continue after a failure. Each client stays with its server.
public final class RetryingWriters implements AutoCloseable {
    /// The pause after a failure. Real clients wait longer, so the figures show the servers' share of an outage.
    static final Duration RETRY_PAUSE = Duration.ofMillis(20);

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final WriteRecord record = new WriteRecord();
    private final int clients;

    /// @param cutOff the clients that lost a connection
    /// @param failed the writes that needed more than one attempt
    /// @param longestNanos the longest time from the first attempt of a write to its success
    /// @param errors the number of each error that no fault excuses
    public record Result(int cutOff, int failed, long longestNanos, Map<String, Long> errors) {}

    private RetryingWriters(int clients) {
        this.clients = clients;
    }

    /// Starts clients of ZooKeeper's protocol, distributed over the servers.
    public static RetryingWriters ofZooKeeper(List<Endpoint> servers, int clients, int inFlight) {
        var writers = new RetryingWriters(clients);
        for (int client = 0; client < clients; client++) {
            writers.start(new SessionWriter(servers.get(client % servers.size()), client, inFlight, writers.record));
        }
        return writers;
    }

    /// Starts clients of etcd, distributed over the members.
    ///
    /// @param timeout for one attempt
    public static RetryingWriters ofEtcd(
            EtcdGateway gateway, List<Endpoint> members, int clients, int inFlight, Duration timeout) {
        var writers = new RetryingWriters(clients);
        for (int client = 0; client < clients; client++) {
            Endpoint member = members.get(client % members.size());
            for (int i = 0; i < inFlight; i++) {
                writers.start(new EtcdWriter(gateway, member, client, timeout, writers.record));
            }
        }
        return writers;
    }

    private void start(Callable<Void> writer) {
        threads.execute(() -> {
            try {
                writer.call();
            } catch (Exception e) {
                record.onError(e.toString());
            }
        });
    }

    /// Waits until every client has written, and then forgets the figures so far.
    public void beginMeasurement() throws LoadFailure {
        try {
            Eventually.holds("all clients write", () -> record.clientsWithSuccess() == clients);
        } catch (AssertionError timeout) {
            throw new LoadFailure(
                    timeout.getMessage() + "; errors: " + record.result().errors());
        }
        record.reset();
    }

    /// Whether a reply has come from a later epoch or term than before the measurement.
    public boolean hasSeenNewLeader() {
        return record.hasNewEpoch();
    }

    /// Begins no more writes, and waits until those in flight have succeeded.
    public Result finish() throws LoadFailure {
        record.finish();
        threads.shutdown();
        try {
            if (!threads.awaitTermination(Eventually.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new LoadFailure("writes did not succeed within " + Eventually.TIMEOUT.toSeconds() + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LoadFailure("interrupted");
        }
        return record.result();
    }

    /// Interrupts the clients, which closes their sockets.
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
