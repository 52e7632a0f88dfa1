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
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final int MOST_KEPT = 16;

    private record Transfer(Learner learner, Tree tree, long connectedAtNanos) {
        boolean isTo(Learner other) {
            return Objects.equals(learner.server(), other.server());
        }
    }

    private final List<Transfer> transfers = new ArrayList<>();

    void add(Learner learner, Tree tree, long nowNanos) {
        transfers.removeIf(transfer -> transfer.isTo(learner));
        if (transfers.size() < MOST_KEPT) {
            transfers.add(new Transfer(learner, tree, nowNanos));
        }
    }

    /// The tree that the learner has partly received, or null if no such tree is kept.
    @Nullable
    Tree begunFor(Learner learner) {
        for (Transfer transfer : transfers) {
            if (transfer.isTo(learner)
                    && transfer.tree.zxid().equals(learner.held().zxid())) {
                return transfer.tree;
            }
        }
        return null;
    }

    void expire(Collection<Learner> connected, long nowNanos) {
        if (transfers.isEmpty()) {
            return;
        }
        transfers.replaceAll(
                one -> connected.contains(one.learner) ? new Transfer(one.learner, one.tree, nowNanos) : one);
        transfers.removeIf(one ->
                one.learner.isAtLeast(Learner.Stage.SYNCHRONISED) || nowNanos - one.connectedAtNanos > KEPT_NANOS);
    }
}
