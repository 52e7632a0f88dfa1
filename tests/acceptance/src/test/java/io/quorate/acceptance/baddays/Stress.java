package io.quorate.acceptance.baddays;

import io.quorate.acceptance.baddays.Journal.Kind;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.load.Parallel;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/// The tools of an {@link Overload}. Failures of its own clients count like those of the others.
final class Stress implements AutoCloseable {

    private static final Duration LENGTH = Duration.ofSeconds(25);
    private static final long THIN_BYTES_PER_SECOND = 200_000;
    private static final int IN_FLIGHT = 60;
    private static final int SESSION_MILLIS = 40_000;
    private static final int BATCH = 1000;

    private final Ensemble ensemble;
    private final Journal journal;
    private final List<StockClient> clients = new ArrayList<>();
    private final Queue<RawSession> sessions = new ConcurrentLinkedQueue<>();

    Stress(Ensemble ensemble, Journal journal) {
        this.ensemble = ensemble;
        this.journal = journal;
    }

    private StockClient connect(Member server) {
        clients.add(StockClient.connect(server.address(), SESSION_MILLIS));
        return clients.getLast();
    }

    void thinOut(Member one, Member other) {
        ensemble.proxies().throttle(one, other, THIN_BYTES_PER_SECOND);
    }

    void importAt(Member server, int valueBytes, Duration pause) throws Exception {
        StockClient importer = connect(server);
        String path = importer.create("/import");
        var slots = new Semaphore(IN_FLIGHT);
        for (long end = System.nanoTime() + LENGTH.toNanos(); end - System.nanoTime() > 0; ) {
            slots.acquire();
            importer.zk()
                    .setData(
                            path,
                            new byte[valueBytes],
                            -1,
                            (code, _, _, _) -> {
                                if (code != 0) {
                                    journal.add("importer", Kind.FAILED, "error " + code);
                                }
                                slots.release();
                            },
                            null);
            Thread.sleep(pause);
        }
        slots.acquire(IN_FLIGHT);
    }

    /// As a container's CPU limit does, in periods of 100 ms.
    void throttleProcesses() {
        String pids = ensemble.members().stream()
                .map(member -> Long.toString(member.process().pid()))
                .collect(Collectors.joining(" "));
        String script = "while ((SECONDS < $0)); do kill -STOP $1; sleep 0.08; kill -CONT $1; sleep 0.02; done";
        String _ = Command.of("bash", "-c", script, Long.toString(LENGTH.toSeconds()), pids)
                .run()
                .succeeded();
    }

    /// The paths are short, as ZooKeeper cannot end a session whose paths exceed `jute.maxbuffer` together.
    private static String path(int number) {
        return "/" + Integer.toString(number, Character.MAX_RADIX);
    }

    /// Returns the client that has created the znodes.
    StockClient create(Member server, int count, int valueBytes, CreateMode mode) throws Exception {
        StockClient creator = connect(server);
        for (int from = 0; from < count; from += BATCH) {
            creator.zk()
                    .multi(IntStream.range(from, from + BATCH)
                            .mapToObj(i -> Op.create(path(i), new byte[valueBytes], Ids.OPEN_ACL_UNSAFE, mode))
                            .toList());
        }
        return creator;
    }

    /// Clients of all servers watch the same znodes, which one txn deletes.
    Overload.Load watches(int count) throws Exception {
        StockClient writer = create(ensemble.leader(), BATCH, 0, CreateMode.EPHEMERAL);
        var fired = new CountDownLatch(count);
        Watcher watcher = event -> {
            if (event.getType() == Watcher.Event.EventType.NodeDeleted) {
                fired.countDown();
            }
        };
        for (int i = 0; i < count / BATCH; i++) {
            ZooKeeper zk = connect(ensemble.member(1 + i % 3)).zk();
            IntStream.range(0, BATCH).forEach(number -> zk.exists(path(number), watcher, (_, _, _, _) -> {}, null));
            zk.exists("/", false);
        }
        return () -> {
            writer.close();
            Eventually.holds("all watches fire", () -> fired.getCount() == 0);
        };
    }

    /// Each client resumes its session at some server. The sessions do not ping, so they are created last.
    Overload.Load reconnects(int count) {
        return () -> {
            List<RawSession> before = new CopyOnWriteArrayList<>();
            Parallel.forEach(IntStream.range(0, IN_FLIGHT).boxed().toList(), first -> {
                for (int i = first; i < count; i += IN_FLIGHT) {
                    before.add(keep(new RawSession(ensemble.member(1 + i % 3), SESSION_MILLIS)));
                }
            });
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int i = 0; i < count; i++) {
                    RawSession session = before.get(i);
                    Member next = ensemble.member(1 + i % 3);
                    threads.execute(() -> resume(session, next));
                }
            }
        };
    }

    private void resume(RawSession session, Member server) {
        try {
            session.close();
            if (keep(session.resumeAt(server)).timeoutMillis() == 0) {
                journal.add("session " + session.id(), Kind.LOST, "");
            }
        } catch (IOException e) {
            journal.add("session " + session.id(), Kind.FAILED, e.toString());
        }
    }

    private RawSession keep(RawSession session) {
        sessions.add(session);
        return session;
    }

    @Override
    public void close() throws IOException {
        clients.parallelStream().forEach(StockClient::close);
        for (RawSession session : sessions) {
            session.close();
        }
    }
}
