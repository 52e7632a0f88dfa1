package io.quorate.backup;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRun;
import io.quorate.command.ThreeServers;
import io.quorate.model.Zxid;
import io.quorate.tree.Tree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// An ensemble lives through random writes, elections, purges, backups and restores. A model notes each state with its
/// zxid and time. Then every moment is restored as the model has it, or is refused if it is in a gap; and there is no
/// gap unless a purge or a restore has made one.
@Timeout(600)
final class RandomHistoryTest {
    private static final int STEPS = Boolean.getBoolean("tests.long") ? 30 : 10;

    /// The znodes below `/app`, each with the hash of its data.
    private record State(Zxid zxid, long millis, Map<String, Integer> znodes) {}

    private record Window(long fromMillis, long untilMillis) {
        boolean has(long millis) {
            return fromMillis <= millis && millis <= untilMillis;
        }
    }

    @TempDir
    Path directory;

    /// In the order of time, over all restores.
    private final List<State> states = new ArrayList<>();

    /// The times that must be restorable.
    private final List<Window> owed = new ArrayList<>();

    private final Random random = new Random();
    private Map<String, Integer> znodes = new TreeMap<>();

    /// When the last backup ended, if no txn since then has been purged or given up; otherwise 0.
    private long unbrokenSinceMillis;

    /// A restored ensemble without a txn has nothing by which a backup could prove that it is still the same.
    private boolean idleSinceRestore;

    private int restores;

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("backup.seeds", Boolean.getBoolean("tests.long") ? 60 : 1))
                .map(i -> Long.getLong("backup.seed", 4) + i);
    }

    private Path archive() {
        return directory.resolve("backup");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anyMomentIsRestoredOrRefused(long seed) throws Exception {
        random.setSeed(seed * 7919);
        try (ThreeServers servers = new ThreeServers(directory, "snapCount=8").start()) {
            write(servers, 1, 0);
            backUp(servers);
            for (int step = 0; step < STEPS; step++) {
                switch (random.nextInt(12)) {
                    case 0, 1, 2 -> write(servers, 1 + random.nextInt(25), 20);
                    // More than a leader keeps in memory.
                    case 3 -> write(servers, 14, 900_000);
                    case 4 -> servers.restartLeader();
                    case 5 -> {
                        servers.stop();
                        servers.start();
                    }
                    case 6 -> {
                        write(servers, 14, 900_000);
                        write(servers, 40, 20);
                        purge(servers);
                    }
                    case 7 -> restoreAndGoOn(servers);
                    default -> backUp(servers);
                }
            }
            backUp(servers);
            write(servers, 3, 20);
            backUp(servers);
        }
        List<Window> listed = listedSpans();
        for (Window window : owed) {
            assertThat(listed).anyMatch(span -> span.has(window.fromMillis()) && span.has(window.untilMillis()));
        }
        for (int i = 0; i < 25; i++) {
            checkMoment(states.get(random.nextInt(states.size())), listed);
        }
        for (Window span : listed) {
            LongStream.of(span.fromMillis() - 1, span.fromMillis(), span.untilMillis(), span.untilMillis() + 1)
                    .forEach(millis -> checkTime(millis, listed));
        }
    }

    private void write(ThreeServers servers, int count, int valueBytes) throws Exception {
        idleSinceRestore = false;
        ZooKeeper client = servers.connect();
        try {
            for (int i = 0; i < count; i++) {
                Op change =
                        states.isEmpty() ? Op.create("/app", null, OPEN_ACL_UNSAFE, PERSISTENT) : change(valueBytes);
                // The second operation tells the zxid and the time of the txn.
                List<OpResult> results = client.multi(List.of(change, Op.setData("/app", null, -1)));
                Stat stat = ((OpResult.SetDataResult) results.getLast()).getStat();
                if (!states.isEmpty()) {
                    assertThat(stat.getMzxid())
                            .as("zxids rise, also over a restore")
                            .isGreaterThan(states.getLast().zxid().value());
                }
                states.add(new State(new Zxid(stat.getMzxid()), stat.getMtime(), Map.copyOf(znodes)));
            }
        } finally {
            client.close();
        }
    }

    private Op change(int valueBytes) {
        String path = "/app/" + random.nextInt(6);
        if (znodes.containsKey(path) && random.nextInt(4) == 0) {
            znodes.remove(path);
            return Op.delete(path, -1);
        }
        byte[] data = new byte[valueBytes];
        Arrays.fill(data, (byte) random.nextInt());
        return znodes.put(path, Arrays.hashCode(data)) == null
                ? Op.create(path, data, OPEN_ACL_UNSAFE, PERSISTENT)
                : Op.setData(path, data, -1);
    }

    private void backUp(ThreeServers servers) {
        long began = System.currentTimeMillis();
        Path config = servers.config(1 + random.nextInt(3));
        assertThat(Tool.backup(archive(), "--config", config, "--chapter-size", 20)
                        .succeeded())
                .contains("Complete");
        if (unbrokenSinceMillis != 0 && !idleSinceRestore) {
            owed.add(new Window(
                    unbrokenSinceMillis,
                    Math.max(unbrokenSinceMillis, states.getLast().millis())));
        }
        unbrokenSinceMillis = Math.max(began, System.currentTimeMillis());
    }

    private void purge(ThreeServers servers) {
        for (int id : ThreeServers.IDS) {
            String _ = Tool.cleanup("-n", 3, "--config", servers.config(id)).succeeded();
        }
        unbrokenSinceMillis = 0;
    }

    /// Half of the time as a script for an earlier release does it: the old `dataLogDir` stays.
    private void restoreAndGoOn(ThreeServers servers) throws Exception {
        List<Window> listed = listedSpans();
        Window span = listed.get(random.nextInt(listed.size()));
        long millis = random.nextLong(span.fromMillis(), span.untilMillis() + 1);
        boolean knowsLog = random.nextBoolean();
        servers.stop();
        var arguments = new ArrayList<Object>(List.of(archive(), "--at", Instant.ofEpochMilli(millis)));
        for (int id : ThreeServers.IDS) {
            for (Path old : knowsLog ? List.of(servers.data(id), servers.log(id)) : List.of(servers.data(id))) {
                Files.move(old.resolve("version-2"), old.resolve("version-2.old" + restores));
            }
            arguments.addAll(knowsLog ? List.of("--config", servers.config(id)) : List.of("--to", servers.data(id)));
        }
        restores++;
        String _ = Tool.restore(arguments.toArray()).succeeded();
        znodes = new TreeMap<>(stateAt(millis).znodes());
        Tree restored = Tool.load(servers.data(1), servers.log(1));
        assertThat(znodesOf(restored)).isEqualTo(znodes);
        states.add(new State(restored.zxid(), System.currentTimeMillis(), Map.copyOf(znodes)));
        unbrokenSinceMillis = 0;
        idleSinceRestore = true;
        servers.start();
    }

    private State stateAt(long millis) {
        return states.reversed().stream()
                .filter(state -> state.millis() <= millis)
                .findFirst()
                .orElseThrow();
    }

    private List<Window> listedSpans() {
        return Pattern.compile("Can be restored from (\\S+) \\S+ to (\\S+)")
                .matcher(Tool.backup("verify", archive()).succeeded())
                .results()
                .map(span -> new Window(
                        Instant.parse(span.group(1)).toEpochMilli(),
                        Instant.parse(span.group(2)).toEpochMilli()))
                .toList();
    }

    private void checkMoment(State state, List<Window> listed) {
        checkTime(state.millis() + random.nextInt(-1, 2), listed);
        Path target = directory.resolve("restored" + restores++);
        CommandRun restore = Tool.restore(archive(), "--at", state.zxid(), "--to", target);
        // Only the inside of a span counts: several txns may have the time at which it begins or ends.
        if (restore.exitCode() == 0
                || listed.stream().anyMatch(span -> span.has(state.millis() - 1) && span.has(state.millis() + 1))) {
            assertThat(restore.succeeded()).contains("zxid " + state.zxid() + ".");
            assertThat(znodesOf(Tool.load(target, target))).isEqualTo(state.znodes());
        } else {
            assertThat(restore.refused()).containsAnyOf("The nearest moments are", "The backup begins after");
        }
    }

    private void checkTime(long millis, List<Window> listed) {
        Path target = directory.resolve("restored" + restores++);
        CommandRun restore = Tool.restore(archive(), "--at", Instant.ofEpochMilli(millis), "--to", target);
        if (listed.stream().anyMatch(span -> span.has(millis))
                || millis > listed.getLast().untilMillis()) {
            String _ = restore.succeeded();
            assertThat(znodesOf(Tool.load(target, target)))
                    .isEqualTo(stateAt(millis).znodes());
            return;
        }
        assertThat(target).doesNotExist();
        listed.stream()
                .filter(span -> span.fromMillis() > millis)
                .limit(1)
                .forEach(
                        next -> assertThat(restore.refused()).contains(Instant.ofEpochMilli(next.fromMillis()) + " ("));
        listed.reversed().stream()
                .filter(span -> span.untilMillis() < millis)
                .limit(1)
                .forEach(last ->
                        assertThat(restore.refused()).contains(Instant.ofEpochMilli(last.untilMillis()) + " ("));
    }

    private static Map<String, Integer> znodesOf(Tree tree) {
        Map<String, Integer> znodes = new TreeMap<>();
        tree.znodes().forEachRemaining(znode -> {
            if (znode.path().startsWith("/app/")) {
                znodes.put(znode.path(), Arrays.hashCode(znode.data()));
            }
        });
        return znodes;
    }
}
