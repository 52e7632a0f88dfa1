package io.quorate.replica.synchronization;

import io.quorate.model.Zxid;
import io.quorate.operation.MemoryLimit;
import io.quorate.replica.history.History;
import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The snapshots that learners have not acknowledged yet, kept so that a transfer can resume on a new link. Each
/// tree retains old versions of znodes in memory, so their number, lifetime and size are limited.
final class UnfinishedSnapshots {
    /// How long a tree is kept after the link has closed.
    private static final long RETENTION_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final int MAX_TRANSFERS = 16;

    /// @param addedBytes {@link History#addedBytes} when `tree` was current
    private record Transfer(Learner learner, Tree tree, long addedBytes, long connectedAtNanos) {
        boolean isTo(Learner other) {
            return Objects.equals(learner.server(), other.server());
        }
    }

    private final List<Transfer> transfers = new ArrayList<>();

    private final History history;
    private final MemoryLimit heap;

    UnfinishedSnapshots(History history, MemoryLimit heap) {
        this.history = history;
        this.heap = heap;
    }

    void add(Learner learner, Tree tree, long nowNanos) {
        long addedBytes = transfers.stream()
                .filter(transfer -> transfer.tree.zxid().equals(tree.zxid()))
                .mapToLong(Transfer::addedBytes)
                .min()
                .orElse(history.addedBytes());
        transfers.removeIf(transfer -> transfer.isTo(learner));
        if (transfers.size() < MAX_TRANSFERS) {
            transfers.add(new Transfer(learner, tree, addedBytes, nowNanos));
        }
    }

    /// The tree that the learner has partly received, or null if no such tree is kept.
    @Nullable
    Tree resumableTreeFor(Learner learner) {
        for (Transfer transfer : transfers) {
            if (transfer.isTo(learner)
                    && transfer.tree.zxid().equals(learner.partialSnapshot().zxid())) {
                return transfer.tree;
            }
        }
        return null;
    }

    void expire(Collection<Learner> connected, long nowNanos) {
        if (transfers.isEmpty()) {
            return;
        }
        transfers.replaceAll(transfer -> connected.contains(transfer.learner)
                ? new Transfer(transfer.learner, transfer.tree, transfer.addedBytes, nowNanos)
                : transfer);
        transfers.removeIf(transfer -> transfer.learner.isAtLeast(Learner.Stage.SYNCHRONIZED)
                || nowNanos - transfer.connectedAtNanos > RETENTION_NANOS);
    }

    /// Gives up one transfer if the trees no longer fit into memory: an interrupted one, or else the latest, with
    /// observers before voters.
    ///
    /// @return the learner whose link must be closed, or null
    @Nullable
    Learner evictIfTooLarge(Collection<Learner> connected) {
        if (transfers.isEmpty()) {
            return null;
        }
        Map<Zxid, Long> retained = new HashMap<>();
        transfers.forEach(transfer -> retained.put(transfer.tree.zxid(), retainedBytes(transfer)));
        long bytes = retained.values().stream().mapToLong(Long::longValue).sum();
        if (bytes <= heap.spareBytes(history.tree().memoryBytes())) {
            return null;
        }
        Transfer evicted = Collections.min(
                transfers.reversed(),
                Comparator.comparing((Transfer transfer) -> connected.contains(transfer.learner))
                        .thenComparing(transfer -> !transfer.learner.isObserver()));
        transfers.remove(evicted);
        return connected.contains(evicted.learner) ? evicted.learner : null;
    }

    /// An upper estimate of what the tree no longer shares with the current one. If added bytes have not made the tree
    /// larger, they have replaced something.
    private long retainedBytes(Transfer transfer) {
        long addedBytes = history.addedBytes() - transfer.addedBytes;
        long grownBytes = history.tree().memoryBytes() - transfer.tree.memoryBytes();
        return Math.clamp(addedBytes - grownBytes, 0, transfer.tree.memoryBytes());
    }
}
