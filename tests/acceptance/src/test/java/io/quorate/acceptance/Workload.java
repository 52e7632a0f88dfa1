package io.quorate.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.TreeImage.Znode;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/// Clients that write continuously while servers stop and start, and that record which writes were acknowledged.
public final class Workload implements AutoCloseable {
    private static final String ROOT = "/workload";

    /// The maximum, so that sessions survive every outage.
    private static final int SESSION_MILLIS = 60_000;

    /// Pauses between writes, which leaves CPU time for servers that start and elect.
    private static final Pace STEADY = new Pace(SESSION_MILLIS, Duration.ofMillis(2));

    /// Always has a write in flight, so that a kill interrupts one.
    static final Pace UNTHROTTLED = new Pace(SESSION_MILLIS, Duration.ZERO);

    /// The number of successful operations per client that counts as progress.
    private static final int PROGRESS = 20;

    private final List<Writer> writers;

    Workload(Ensemble ensemble, int count) throws Exception {
        this(ensemble, count, STEADY);
    }

    /// @param pause between one write and the next
    public record Pace(int sessionMillis, Duration pause) {}

    public Workload(Ensemble ensemble, int count, Pace pace) throws Exception {
        this(ensemble, ensemble.members(), count, pace);
    }

    /// @param servers the members that the clients connect to
    public Workload(Ensemble ensemble, List<Member> servers, int count, Pace pace) throws Exception {
        this(ensemble.connectString(), Ensemble.connectString(servers), count, pace);
    }

    /// @param anywhere the addresses at which the ensemble is reachable now
    /// @param connectString the addresses for the writers, which may include future addresses of servers
    public Workload(String anywhere, String connectString, int count, Pace pace) throws Exception {
        try (StockClient client = StockClient.connect(anywhere, StockClient.SESSION_TIMEOUT_MILLIS)) {
            client.create(ROOT);
        }
        writers = IntStream.range(0, count)
                .mapToObj(number -> new Writer(connectString, ROOT + "/writer-" + number, pace))
                .toList();
    }

    /// Blocks until every client has had some more of its writes acknowledged.
    public void awaitProgress() {
        writers.forEach(writer -> writer.worker.awaitProgress(PROGRESS));
    }

    /// Stops the writes and keeps the sessions.
    public void pause() throws InterruptedException {
        for (Writer writer : writers) {
            writer.worker.pause();
        }
    }

    /// Asserts that the tree has every acknowledged write, and nothing that no client wrote.
    public void verify(TreeImage image) {
        writers.forEach(writer -> writer.verify(image));
    }

    /// Stops the writes, and verifies the tree on which the running servers must agree.
    public TreeImage pauseAndVerify(Ensemble ensemble) throws Exception {
        pause();
        TreeImage image = Agreement.assertSameTrees(ensemble);
        verify(image);
        return image;
    }

    public void endSessions() {
        writers.forEach(writer -> writer.client.close());
    }

    @Override
    public void close() {
        writers.forEach(writer -> writer.worker.close());
        endSessions();
    }

    /// The paths of the workload's ephemeral znodes.
    static List<String> ephemerals(TreeImage image) {
        return image.below(ROOT).entrySet().stream()
                .filter(entry -> entry.getValue().stat().getEphemeralOwner() != 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /// One client. It is the only writer of its subtree, so it can find out whether a write with a lost reply was
    /// applied.
    private static final class Writer {
        private final String path;
        private final StockClient client;
        private final Worker worker;

        /// Names of sequential znodes, with the number that was written into each.
        private final SortedMap<String, Integer> created = new TreeMap<>();

        /// The numbers of creates whose replies were lost.
        private final Set<Integer> unknown = new HashSet<>();

        private int iteration;
        private int version;
        private int ephemeral = -1;
        private long lastZxid;

        Writer(String connectString, String path, Pace pace) {
            this.path = path;
            client = StockClient.connect(connectString, pace.sessionMillis);
            worker = new Worker(path, new Stalls(), pace.pause, this::write);
        }

        private void write() throws Exception {
            int number = iteration++;
            if (number == 0) {
                retry(() -> create(path, CreateMode.PERSISTENT));
                retry(() -> create(path + "/counter", CreateMode.PERSISTENT));
            }
            switch (number % 4) {
                case 0 -> replaceEphemeral(number);
                case 1 -> count();
                default -> createSequential(number);
            }
        }

        private void retry(Worker.Work write) throws Exception {
            Worker.retry(client, write);
        }

        private ZooKeeper zk() {
            return client.zk();
        }

        private void create(String wanted, CreateMode mode) throws Exception {
            try {
                client.create(wanted, mode);
            } catch (KeeperException.NodeExistsException e) {
                // Created by the previous attempt.
                Stat stat = zk().exists(wanted, false);
                long owner = mode.isEphemeral() ? zk().getSessionId() : 0;
                assertThat(stat.getEphemeralOwner()).as("owner of %s", wanted).isEqualTo(owner);
            }
        }

        private void createSequential(int number) throws Exception {
            try {
                var stat = new Stat();
                String name = zk().create(
                                path + "/seq-",
                                Integer.toString(number).getBytes(UTF_8),
                                Ids.OPEN_ACL_UNSAFE,
                                CreateMode.PERSISTENT_SEQUENTIAL,
                                stat);
                assertThat(created.isEmpty() || created.lastKey().compareTo(name) < 0)
                        .as("%s comes after those before it", name)
                        .isTrue();
                assertThat(stat.getCzxid()).as("zxid of %s", name).isGreaterThan(lastZxid);
                lastZxid = stat.getCzxid();
                created.put(name, number);
            } catch (KeeperException.ConnectionLossException e) {
                unknown.add(number);
                client.awaitConnected();
            }
        }

        private void count() throws Exception {
            byte[] next = Integer.toString(version + 1).getBytes(UTF_8);
            retry(() -> {
                try {
                    Stat _ = zk().setData(path + "/counter", next, version);
                } catch (KeeperException.BadVersionException e) {
                    // The previous attempt succeeded.
                    assertThat(zk().getData(path + "/counter", false, null)).isEqualTo(next);
                }
            });
            version++;
            retry(() -> assertThat(zk().exists(path + "/counter", false).getVersion())
                    .as("own write, read again")
                    .isEqualTo(version));
        }

        private void replaceEphemeral(int number) throws Exception {
            retry(() -> create(path + "/ephemeral-" + number, CreateMode.EPHEMERAL));
            int previous = ephemeral;
            ephemeral = number;
            if (previous >= 0) {
                retry(() -> {
                    try {
                        zk().delete(path + "/ephemeral-" + previous, -1);
                    } catch (KeeperException.NoNodeException e) {
                        // Deleted by the previous attempt.
                    }
                });
            }
        }

        private static Znode take(SortedMap<String, Znode> znodes, String name, String what) {
            Znode znode = znodes.remove(name);
            if (znode == null) {
                throw new AssertionError(name + " (" + what + ") is lost");
            }
            return znode;
        }

        private void verify(TreeImage image) {
            var left = new TreeMap<>(image.below(path));
            created.forEach((name, number) -> {
                Znode znode = take(left, name, "acknowledged");
                assertThat(znode.data()).isEqualTo(Integer.toString(number));
            });
            Znode counter = take(left, path + "/counter", "the counter");
            assertThat(counter.data()).isEqualTo(version == 0 ? "" : Integer.toString(version));
            assertThat(counter.stat().getVersion()).isEqualTo(version);
            if (ephemeral >= 0) {
                Znode last = take(left, path + "/ephemeral-" + ephemeral, "the last ephemeral");
                assertThat(last.stat().getEphemeralOwner()).isEqualTo(zk().getSessionId());
            }
            var found = new HashSet<Integer>();
            left.forEach((name, znode) -> {
                int number = Integer.parseInt(znode.data());
                assertThat(unknown).as("%s, which nobody acknowledged", name).contains(number);
                assertThat(found.add(number)).as("%s has happened once", name).isTrue();
            });
        }
    }
}
