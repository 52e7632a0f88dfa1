package io.quorate.simulation.recipe;

import io.quorate.simulation.report.Guarantee;
import io.quorate.tree.Change;
import io.quorate.tree.Znode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Checks each committed write to a znode that a lock protects. Its data is a number, a blank, and the name of the
/// lease.
final class GuardChecker {
    private final Stage stage;
    private final LeaseChecker leases;

    GuardChecker(Stage stage, LeaseChecker leases) {
        this.stage = stage;
        this.leases = leases;
        stage.truth.onCommit(this::onCommit);
    }

    static byte[] data(long number, Attempt lease) {
        return (number + " " + lease).getBytes(StandardCharsets.UTF_8);
    }

    /// Zero for a znode that does not exist.
    static long number(byte @Nullable [] data) {
        String text = Truth.text(data);
        return text.isEmpty() ? 0 : Long.parseLong(text.substring(0, text.indexOf(' ')));
    }

    private void onCommit(Truth.Commit commit) {
        for (Change change : commit.changes()) {
            if (Locks.isGuarded(change.path())) {
                check(
                        change.path(),
                        dataOf(commit.before().find(change.path())),
                        dataOf(commit.after().find(change.path())));
            }
        }
    }

    private static byte @Nullable [] dataOf(@Nullable Znode znode) {
        return znode == null ? null : znode.data();
    }

    private void check(String path, byte @Nullable [] before, byte @Nullable [] after) {
        String text = Truth.text(after == null ? before : after);
        Attempt lease = leases.named(text.substring(text.indexOf(' ') + 1));
        if (lease.succeeded || !leases.hasZnode(lease)) {
            throw Guarantee.R_GUARD.violation("the former holder %s has written %s", lease, path);
        }
        if (Arrays.equals(before, after)) {
            // Only holders write here, so the znode always shows a write whose reply was lost.
            throw Guarantee.R_ONCE.violation("the write of %s to %s is applied twice", lease, path);
        }
        if (after != null && number(after) != number(before) + 1) {
            throw Guarantee.R_GUARD.violation(
                    "%s has changed %s from %d to %d", lease, path, number(before), number(after));
        }
        lease.writes++;
        lease.lostRepliesAtWrite = lease.client.lostReplies();
        stage.count(Situation.GUARDED_WRITE_COMMITTED);
    }
}
