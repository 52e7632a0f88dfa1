package io.quorate.recipe;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/// What the last replies on this connection have shown, so that a {@link ZnodeTransaction} seldom has to read before it
/// writes. No result is wrong if this is out of date: a lost write is only harder to prove unapplied.
final class RecentReplies {
    private static final long RECENT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PARENT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_PARENTS = 64;

    /// After this many txns in a row have found znodes missing, the next probably does too.
    private static final int MISSING_STREAK = 2;

    private record Parent(Reply reply, long readNanos) {}

    /// Oldest first.
    private final SequencedMap<String, Parent> parents = new LinkedHashMap<>();

    private boolean hasReply;
    private long replyNanos;
    private int missingStreak;

    void clear() {
        parents.clear();
        hasReply = false;
    }

    void onReply(Reply reply, long nowNanos) {
        hasReply = !reply.isTemporary();
        replyNanos = nowNanos;
    }

    /// Whether the connection may have died unnoticed, and the last zxid be far behind the writes of other clients.
    boolean isIdle(long nowNanos) {
        return !hasReply || nowNanos - replyNanos > RECENT_NANOS;
    }

    void onParent(String znode, Reply reply, long nowNanos) {
        parents.putLast(znode, new Parent(reply, nowNanos));
        if (parents.size() > MAX_PARENTS) {
            parents.pollFirstEntry();
        }
    }

    /// Whether to read the stat of this parent again. A client that writes below many parents reads only some.
    boolean isDue(String znode, long nowNanos) {
        Parent known = parents.get(znode);
        return (known == null || nowNanos - known.readNanos() > PARENT_NANOS)
                && (parents.isEmpty()
                        || nowNanos - parents.lastEntry().getValue().readNanos() > RECENT_NANOS);
    }

    /// The last reply for this parent by its path, if there is one.
    Map<String, Reply> parent(String znode) {
        Parent known = parents.get(znode);
        return known == null ? Map.of() : Map.of(znode, known.reply());
    }

    void onWritten(boolean hasAddedMissing) {
        missingStreak = hasAddedMissing ? Math.min(missingStreak + 1, MISSING_STREAK) : 0;
    }

    /// A write that fails for a missing znode costs the servers a txn, which is more than the reads that avoid it.
    boolean expectsMissing() {
        return missingStreak == MISSING_STREAK;
    }
}
