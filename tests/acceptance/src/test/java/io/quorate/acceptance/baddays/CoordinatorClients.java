package io.quorate.acceptance.baddays;

import io.quorate.acceptance.baddays.Journal.Kind;
import io.quorate.client.ConnectionStatus;
import io.quorate.client.Coordinator;
import io.quorate.client.Lease;
import io.quorate.client.RequestException;
import io.quorate.client.ZnodeValue;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/// The {@link Client}s that use Quorate's {@link Coordinator} and its `Lock`. Thread-safe.
final class CoordinatorClients implements AutoCloseable {
    private static final int RETRY_MILLIS = 100;

    /// Each attempt reaches the wanted one of three servers with a chance of a third.
    private static final int MAX_ATTEMPTS = 100;

    private final Journal journal;
    private final List<Coordinator> coordinators = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final List<Runnable> waiterStarts = new CopyOnWriteArrayList<>();
    private final Map<String, Lease> lastLeaseByLock = new ConcurrentHashMap<>();
    private volatile boolean closed;

    private interface Work {
        void run() throws InterruptedException;
    }

    CoordinatorClients(Journal journal) {
        this.journal = journal;
    }

    /// Returns when the client is connected and holds its locks.
    ///
    /// @param first the one of the hosts at which it begins
    void start(Client client, String hosts, String first) throws InterruptedException {
        String name = client.name();
        Coordinator coordinator = connect(client, hosts, first);
        coordinators.add(coordinator);
        coordinator.onStatusChange(new StatusRecorder(name));
        for (String lock : client.holds()) {
            Lease lease = acquire(name, coordinator, lock);
            inBackground(name, () -> keep(name, coordinator, lock, lease));
        }
        for (String lock : client.awaits()) {
            Work waiter = () -> keep(name, coordinator, lock, acquire(name, coordinator, lock));
            waiterStarts.add(() -> inBackground(name, waiter));
        }
        if (client.writes()) {
            inBackground(name, () -> keepWriting(name, coordinator));
        }
    }

    /// Call it after the warm-up. Cold servers can cost a holder its lease, and a waiter would then
    /// keep the lock, so that no fault would meet a short lease.
    void startWaiters() {
        Eventually.holds(
                "all holders have their leases",
                () -> lastLeaseByLock.values().stream().allMatch(Lease::isValid));
        waiterStarts.forEach(Runnable::run);
    }

    /// A coordinator always shuffles its servers. A proxy could steer it, but would hide refused
    /// connections.
    private static Coordinator connect(Client client, String hosts, String first) throws InterruptedException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Coordinator coordinator = Coordinator.builder(hosts)
                    .sessionTimeout(Duration.ofMillis(client.sessionMillis()))
                    .logging(false)
                    .connect();
            if (serverOf(coordinator.status()).equals(first)) {
                return coordinator;
            }
            coordinator.close();
        }
        throw new AssertionError(client.name() + " never connects to " + first + " of " + hosts);
    }

    private static String serverOf(ConnectionStatus status) {
        return status.server().map(Object::toString).orElse("");
    }

    private void inBackground(String name, Work work) {
        threads.add(Thread.ofPlatform().daemon().start(() -> {
            try {
                work.run();
            } catch (InterruptedException | RuntimeException e) {
                // After `close`, the journal is no longer read.
                journal.add(name, Kind.FAILED, "stops after " + e);
            }
        }));
    }

    private Lease acquire(String name, Coordinator coordinator, String lock) throws InterruptedException {
        Lease lease = coordinator.lock(lock).acquire();
        journal.add(name, Kind.ACQUIRED, lock);
        lastLeaseByLock.put(lock, lease);
        return lease;
    }

    /// Queues again after a loss. So it always owns an ephemeral znode, as Curator's holder does
    /// while its session lasts: Quorate treats other sessions differently.
    private void keep(String name, Coordinator coordinator, String lock, Lease first) throws InterruptedException {
        for (Lease lease = first; !closed; lease = acquire(name, coordinator, lock)) {
            try {
                lease.awaitEnd();
                journal.add(name, Kind.LEASE_LOST, lock);
                journal.add(name, Kind.NOTE, "the reason is " + lease.loss().orElseThrow());
            } finally {
                lease.close();
            }
        }
    }

    /// Each value is new. With equal ones, `set` could take an earlier write for one whose reply
    /// was lost.
    private void keepWriting(String name, Coordinator coordinator) throws InterruptedException {
        for (long number = 0; !closed; number++) {
            journal.add(name, Kind.WRITING, "");
            while (!closed && !write(name, coordinator, ZnodeValue.of(Long.toString(number)))) {
                Thread.sleep(RETRY_MILLIS);
            }
            journal.add(name, Kind.WRITTEN, "");
            Thread.sleep(Client.WRITE_PAUSE_MILLIS);
        }
    }

    private boolean write(String name, Coordinator coordinator, ZnodeValue value) throws InterruptedException {
        try {
            coordinator.znodes().set("/" + name, value);
            return true;
        } catch (RequestException e) {
            journal.add(name, Kind.FAILED, e.toString());
            return false;
        }
    }

    /// Goes by the counters, as a listener can skip changes.
    private final class StatusRecorder implements Consumer<ConnectionStatus> {
        private final String name;
        private long disconnects;
        private long expiredSessions;
        private long failures;
        private String server = "";

        StatusRecorder(String name) {
            this.name = name;
        }

        @Override
        public void accept(ConnectionStatus status) {
            if (failures < status.failures()) {
                failures = status.failures();
                journal.add(name, Kind.NOTE, status.toString());
            }
            for (; disconnects < status.disconnects(); disconnects++) {
                journal.add(name, Kind.DISCONNECTED, "");
                server = "";
            }
            for (; expiredSessions < status.expiredSessions(); expiredSessions++) {
                journal.add(name, Kind.LOST, "");
                server = "";
            }
            if (status.state().isConnected() && !server.equals(serverOf(status))) {
                server = serverOf(status);
                journal.add(name, Kind.CONNECTED, server);
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
        try (var closers = Executors.newCachedThreadPool()) {
            coordinators.forEach(coordinator -> closers.execute(coordinator::close));
        }
    }
}
