package io.quorate.subtree;

import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.model.ZnodePath;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/// The new znodes whose sequence counters are still too low when their children exist.
public final class CounterGaps {
    /// Each number takes two writes. A copy that is meant to be quick must not load the ensemble for minutes.
    public static final long MAX_FOR_COPY = 100_000;

    /// @param missing how far the counter has to be raised
    record Gap(String path, int counter, int missing) {}

    private final Map<String, Gap> gaps = new LinkedHashMap<>();

    /// Call this for each new znode, parents before their children.
    public void add(ExportedZnode znode) {
        gaps.computeIfPresent(
                ZnodePath.parent(znode.path()),
                (path, gap) -> gap.missing() == 1 ? null : new Gap(path, gap.counter(), gap.missing() - 1));
        if (znode.counter() > 0 && !ZnodePaths.isSystem(znode.path())) {
            gaps.put(znode.path(), new Gap(znode.path(), znode.counter(), znode.counter()));
        }
    }

    Collection<Gap> all() {
        return gaps.values();
    }

    /// @param maxNumbers by which all counters together are raised
    public void close(Client client, long maxNumbers, NotKept notKept) throws InterruptedException {
        long left = maxNumbers;
        for (Gap gap : all()) {
            try {
                // A znode that was overwritten may have its counter already.
                int missing = SequenceCounter.missing(client, gap.path(), gap.counter());
                if (missing > left) {
                    notKept.add(NotKept.Kind.LARGE_COUNTER, gap.path());
                } else if (missing > 0) {
                    SequenceCounter.raise(client, gap.path(), gap.counter());
                    left -= missing;
                }
            } catch (RequestException e) {
                if (!e.is(Failure.NO_AUTH) && !e.is(Failure.QUOTA_EXCEEDED)) {
                    throw e;
                }
                notKept.add(NotKept.Kind.DENIED_COUNTER, gap.path());
            }
        }
    }
}
