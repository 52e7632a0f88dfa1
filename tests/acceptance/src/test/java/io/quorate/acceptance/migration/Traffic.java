package io.quorate.acceptance.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.TreeImage;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;

/// All applications that use the ensemble during a migration. Each knows the addresses of all servers.
final class Traffic implements AutoCloseable {
    /// A typical session timeout.
    static final int SESSION_MILLIS = 18_000;

    private static final String EPHEMERAL = "/idle-but-there";
    private static final int PROGRESS = 10;

    private final List<Occupation> occupations = new ArrayList<>();
    private final StockClient idle;
    private final long idleSession;

    /// @param complaints the directory for the standard error of child processes
    Traffic(Ensemble ensemble, Path complaints) throws Exception {
        // An idle session.
        idle = StockClient.connect(ensemble.connectString(), SESSION_MILLIS);
        idleSession = idle.zk().getSessionId();
        String _ = idle.zk().create(EPHEMERAL, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        occupations.add(new Writing(ensemble));
        occupations.add(new EphemeralLock(ensemble));
        occupations.add(new Watching(ensemble));
        occupations.add(new CuratorsLock(ensemble));
        Kazoo kazoo = new Kazoo(ensemble, complaints);
        occupations.add(kazoo.writing());
        occupations.add(kazoo.locking());
    }

    /// Blocks until every application has made progress.
    void awaitProgress() {
        Map<Occupation, Integer> goals = new LinkedHashMap<>();
        occupations.forEach(occupation -> goals.put(occupation, occupation.done() + PROGRESS));
        goals.forEach((occupation, goal) -> {
            Eventually.holds("progress of " + occupation.name(), () -> {
                occupation.failIfSurprised();
                return occupation.done() >= goal;
            });
        });
    }

    int done() {
        return occupations.stream().mapToInt(Occupation::done).sum();
    }

    /// The longest stall of each application since the previous call.
    Map<String, Duration> takeLongestStalls() {
        Map<String, Duration> stalls = new LinkedHashMap<>();
        occupations.forEach(occupation -> stalls.put(occupation.name(), occupation.takeLongestStall()));
        return stalls;
    }

    void pause() throws Exception {
        for (Occupation occupation : occupations) {
            occupation.pause();
        }
    }

    /// Asserts that no application has lost anything. Call {@link #pause} first.
    void verify(TreeImage image) throws Exception {
        for (Occupation occupation : occupations) {
            occupation.verify(image);
        }
        assertThat(idle.events().states()).doesNotContain(KeeperState.Expired);
        assertThat(image.at(EPHEMERAL).stat().getEphemeralOwner()).isEqualTo(idleSession);
    }

    /// Ends all sessions.
    @Override
    public void close() {
        for (Occupation occupation : occupations) {
            occupation.close();
        }
        idle.close();
    }
}
