package io.quorate.acceptance.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.Application;
import io.quorate.acceptance.TreeImage;
import io.quorate.acceptance.Worker;
import io.quorate.acceptance.Workload;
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

/// All applications that use the ensemble during a migration. Each knows the addresses of all servers.
final class Traffic implements AutoCloseable {
    /// A typical session timeout.
    static final int SESSION_MILLIS = 18_000;

    private static final String EPHEMERAL = "/idle-but-there";
    private static final int PROGRESS = 10;

    private final List<Application> applications = new ArrayList<>();
    private final StockClient idle;
    private final long idleSession;

    /// @param errorDirectory the directory for the standard error of child processes
    Traffic(Ensemble ensemble, Path errorDirectory) throws Exception {
        // An idle session.
        idle = StockClient.connect(ensemble.connectString(), SESSION_MILLIS);
        idleSession = idle.zk().getSessionId();
        idle.create(EPHEMERAL, CreateMode.EPHEMERAL);
        applications.add(writers(ensemble));
        applications.add(new EphemeralLock(ensemble));
        applications.add(new Watching(ensemble));
        applications.add(new CuratorLock(ensemble));
        Kazoo kazoo = new Kazoo(ensemble, errorDirectory);
        applications.add(kazoo.writing());
        applications.add(kazoo.locking());
    }

    static Workload writers(Ensemble ensemble) throws Exception {
        return new Workload(ensemble, 2, new Workload.Pace(SESSION_MILLIS, Worker.PAUSE));
    }

    /// Blocks until every application has made progress.
    void awaitProgress() {
        Map<Application, Integer> goals = new LinkedHashMap<>();
        applications.forEach(application -> goals.put(application, application.done() + PROGRESS));
        goals.forEach((application, goal) -> {
            Eventually.holds("progress of " + application.name(), () -> {
                application.throwIfFailed();
                return application.done() >= goal;
            });
        });
    }

    int done() {
        return applications.stream().mapToInt(Application::done).sum();
    }

    /// The longest stall of each application since the previous call.
    Map<String, Duration> takeLongestStalls() {
        Map<String, Duration> stalls = new LinkedHashMap<>();
        applications.forEach(application -> stalls.put(application.name(), application.takeLongestStall()));
        return stalls;
    }

    void pause() throws Exception {
        for (Application application : applications) {
            application.pause();
        }
    }

    /// Asserts that no application has lost anything. Call {@link #pause} first.
    void verify(TreeImage image) throws Exception {
        for (Application application : applications) {
            application.verify(image);
        }
        assertThat(idle.events().states()).doesNotContain(KeeperState.Expired);
        assertThat(image.at(EPHEMERAL).stat().getEphemeralOwner()).isEqualTo(idleSession);
    }

    /// Ends all sessions.
    @Override
    public void close() {
        for (Application application : applications) {
            application.close();
        }
        idle.close();
    }
}
