package io.quorate.replica.leader;

import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The snapshots that learners have not acknowledged yet, kept so that a transfer can resume on a new link. Each
/// tree retains old versions of znodes in memory, so their number and lifetime are limited.
final class UnfinishedSnapshots {
    /// How long a tree is kept after the link has closed.
    private static final long RETENTION_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final int MAX_TRANSFERS = 16;

    private record Transfer(Learner learner, Tree tree, long connectedAtNanos) {
        boolean isTo(Learner other) {
            return Objects.equals(learner.server(), other.server());
        }
    }

    private final List<Transfer> transfers = new ArrayList<>();

    void add(Learner learner, Tree tree, long nowNanos) {
        transfers.removeIf(transfer -> transfer.isTo(learner));
        if (transfers.size() < MAX_TRANSFERS) {
            transfers.add(new Transfer(learner, tree, nowNanos));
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
                ? new Transfer(transfer.learner, transfer.tree, nowNanos)
                : transfer);
        transfers.removeIf(transfer -> transfer.learner.isAtLeast(Learner.Stage.SYNCHRONIZED)
                || nowNanos - transfer.connectedAtNanos > RETENTION_NANOS);
    }
}
