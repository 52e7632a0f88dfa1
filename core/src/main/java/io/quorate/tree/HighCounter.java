package io.quorate.tree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A 32-bit counter of a znode that has passed half of its range.
///
/// @param value without a sign, so a version that has overflowed is above `Integer.MAX_VALUE`
public record HighCounter(String path, Kind kind, long value) {
    private static final long HALF = 1L << 30;
    private static final int MAX_FOUND = 3;

    public enum Kind {
        SEQUENCE,
        VERSION,
        ACL_VERSION
    }

    /// Returns the highest counters of a few znodes, highest first. Visits every znode, so it must not run on the
    /// replica's thread.
    public static List<HighCounter> search(Tree tree) {
        List<HighCounter> found = new ArrayList<>();
        long min = HALF;
        for (ZnodeWalk walk = new ZnodeWalk(tree.sealedRoot()); walk.hasNext(); ) {
            byte[] record = walk.next().record();
            // The servers write the system znodes, and an operator cannot replace them.
            if (highest(record) >= min && !walk.path().startsWith("/zookeeper/")) {
                found.add(of(walk.path(), record));
                found.sort(Comparator.comparingLong(HighCounter::value).reversed());
                if (found.size() > MAX_FOUND) {
                    found.removeLast();
                    min = found.getLast().value() + 1;
                }
            }
        }
        return List.copyOf(found);
    }

    /// The highest counter of the same znode in a later tree; empty if it has no high one there.
    public Optional<HighCounter> in(Tree tree) {
        return Optional.ofNullable(ZnodeTrail.find(tree.sealedRoot(), path))
                .map(znode -> of(path, Znode.recordOf(znode)))
                .filter(counter -> counter.value >= HALF);
    }

    private static HighCounter of(String path, byte[] record) {
        long value = highest(record);
        Kind version = value == unsigned(ZnodeRecord.version(record)) ? Kind.VERSION : Kind.ACL_VERSION;
        return new HighCounter(
                path.isEmpty() ? "/" : path,
                value == unsigned(ZnodeRecord.cversion(record)) ? Kind.SEQUENCE : version,
                value);
    }

    private static long highest(byte[] record) {
        return Math.max(
                unsigned(ZnodeRecord.cversion(record)),
                Math.max(unsigned(ZnodeRecord.version(record)), unsigned(ZnodeRecord.aversion(record))));
    }

    /// ZooKeeper stores -1 for "not set".
    private static long unsigned(int counter) {
        return counter == -1 ? 0 : Integer.toUnsignedLong(counter);
    }
}
