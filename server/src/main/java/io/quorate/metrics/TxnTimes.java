package io.quorate.metrics;

import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/// Records when txns reach each stage, for the traces of slow requests. Txns that reach a stage together share
/// one entry. Nothing is recorded until {@link #enable} is called.
public final class TxnTimes {
    /// The stages of a txn on a server.
    public enum Stage {
        /// Passed to the log and, on a leader, proposed to the followers.
        LOGGED,
        /// On this server's disk.
        FLUSHED,
        /// Committed and applied.
        COMMITTED
    }

    /// Entries per stage. At thousands of flushes per second, they cover a few seconds.
    private static final int MAX_ENTRIES = 16_384;

    /// For each stage, the time by the last zxid that reached it.
    private final Map<Stage, NavigableMap<Long, Long>> nanos = new EnumMap<>(Stage.class);

    private volatile boolean enabled;

    public void enable() {
        enabled = true;
    }

    /// Records that all txns up to `zxid` have just reached the stage.
    public void reached(Stage stage, long zxid) {
        if (enabled) {
            record(stage, zxid, System.nanoTime());
        }
    }

    private synchronized void record(Stage stage, long zxid, long now) {
        NavigableMap<Long, Long> known = of(stage);
        known.putIfAbsent(zxid, now);
        if (known.size() > MAX_ENTRIES) {
            known.pollFirstEntry();
        }
    }

    /// Returns the `System.nanoTime` at which the txn reached the stage; empty if that is not recorded.
    public synchronized OptionalLong when(Stage stage, long zxid) {
        Map.Entry<Long, Long> known = of(stage).ceilingEntry(zxid);
        return known == null ? OptionalLong.empty() : OptionalLong.of(known.getValue());
    }

    private NavigableMap<Long, Long> of(Stage stage) {
        return nanos.computeIfAbsent(stage, ignored -> new TreeMap<>());
    }
}
