package io.quorate.replica.leader;

import io.quorate.operation.DeleteContainer;
import io.quorate.replica.CleanerSettings;
import io.quorate.replica.state.History;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.tree.OrderedMap;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import io.quorate.zab.timer.Timeout;
import io.quorate.zab.timer.Timer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/// Finds empty containers and expired TTL znodes. It scans them periodically and returns the candidates for
/// deletion at a limited rate. Each instance serves one leader for one epoch.
final class ContainerCleaner {
    private final CleanerSettings settings;
    private final History history;
    private final ReplicaClock clock;
    private final long intervalNanos;
    private final long pauseNanos;
    private final Queue<String> candidates = new ArrayDeque<>();
    private final Timer nextScan = new Timer(Timeout.CONTAINER_SCAN);
    private final Timer nextDelete = new Timer(Timeout.CONTAINER_DELETE);

    ContainerCleaner(CleanerSettings settings, History history, ReplicaClock clock) {
        this.settings = settings;
        this.history = history;
        this.clock = clock;
        intervalNanos = TimeUnit.MILLISECONDS.toNanos(settings.checkIntervalMillis());
        pauseNanos = TimeUnit.MILLISECONDS.toNanos(settings.pauseMillis());
    }

    long wakeAtNanos() {
        return candidates.isEmpty() ? nextDelete.postpone(nextScan.atNanos()) : nextDelete.atNanos();
    }

    /// The paths to delete now. The first scan runs one interval after the epoch starts.
    List<String> pollDuePaths() {
        long now = clock.nowNanos();
        if (nextScan.isStopped()) {
            nextScan.start(now, intervalNanos);
            nextDelete.start(now, 0);
        }
        if (candidates.isEmpty() && nextScan.isDue(now)) {
            scan();
            nextScan.start(nextScan.postpone(now - intervalNanos), intervalNanos);
        }
        List<String> due = new ArrayList<>();
        while (!candidates.isEmpty() && nextDelete.isDue(now)) {
            String path = candidates.remove();
            Znode znode = history.preparedTree().find(path);
            // The znode may have changed since the scan.
            if (znode != null && isDeletable(znode)) {
                due.add(path);
                nextDelete.start(now, pauseNanos);
            }
        }
        return due;
    }

    private void scan() {
        Tree tree = history.preparedTree();
        scan(tree, tree.containers());
        scan(tree, tree.ttls());
    }

    private void scan(Tree tree, OrderedMap<String, Boolean> paths) {
        for (Map.Entry<String, Boolean> entry : paths) {
            Znode znode = tree.find(entry.getKey());
            if (znode != null && isDeletable(znode)) {
                candidates.add(entry.getKey());
            }
        }
    }

    /// By the leader's wall clock.
    private boolean isDeletable(Znode znode) {
        long ageMillis = clock.wallMillis() - znode.storedStat().mtime();
        return ageMillis > DeleteContainer.maxAgeMillis(znode, settings.maxNeverUsedMillis());
    }
}
