package io.quorate.runtime.backpressure;

import io.quorate.tree.Tree;
import org.jspecify.annotations.Nullable;

/// Back-pressure for snapshots. A snapshot keeps the values that leave the tree while it is written, so writes must
/// wait if the heap has no room for more of them. Thread-safe.
public final class SnapshotMemory {
    private record Snapshot(long treeBytes, long turnover) {}

    private volatile @Nullable Snapshot running;
    private volatile long turnover;
    private volatile Runnable onRoom = () -> {};

    /// @param callback runs on the snapshot's thread when a snapshot has ended
    public void onRoom(Runnable callback) {
        onRoom = callback;
    }

    public void begin(Tree tree) {
        running = new Snapshot(tree.memoryBytes(), turnover);
    }

    public void end() {
        running = null;
        onRoom.run();
    }

    /// This much may have left the tree. Only the replica's thread calls it.
    @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
    public void addTurnover(long bytes) {
        turnover += bytes;
    }

    /// An upper bound of what only the snapshot keeps in memory.
    public long retainedBytes() {
        Snapshot snapshot = running;
        return snapshot == null ? 0 : Math.min(snapshot.treeBytes, turnover - snapshot.turnover);
    }
}
