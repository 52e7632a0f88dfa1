package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.model.users.ProtectedSubtree;
import io.quorate.tree.Quota;
import io.quorate.tree.QuotaText;
import org.jspecify.annotations.Nullable;

/// Checks a write against the quota of its subtree. Exceeding a limit logs a warning. The write is rejected
/// only if the limit is hard and quotas are enforced, as in an enforced subtree. A hard limit takes precedence over a
/// soft one.
///
/// The usage includes all proposed txns. ZooKeeper counts only applied txns, so concurrent writes can exceed
/// its limits. Except in a team's subtree, the operations of one multi can exceed a limit together: each is rejected
/// only if it would also exceed the limit without the earlier ones.
final class QuotaCheck {
    private static final long NONE = -1;

    /// How far a team may exceed a limit, so that it can still fail over. Updates cannot use all of it.
    private static final int RESERVE_PERCENT = 10;

    private QuotaCheck() {}

    /// @param isTemporary whether the znode is ephemeral or a container, which is what locks and elections create
    static ErrorCode checkCreate(String path, byte @Nullable [] data, boolean isTemporary, WriteContext context) {
        return check(path, 1, length(data), isTemporary ? RESERVE_PERCENT : 0, context);
    }

    /// A write that keeps the data length always passes. One that shortens the data is rejected if the usage
    /// would still exceed the limit.
    static ErrorCode checkSetData(String path, int bytesBefore, byte @Nullable [] data, WriteContext context) {
        return check(path, 0, length(data) - bytesBefore, RESERVE_PERCENT / 2, context);
    }

    private static int length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }

    private static ErrorCode check(
            String path, int countDelta, long bytesDelta, int reservePercent, WriteContext context) {
        Quota quota = context.tree().quotaOf(path);
        if (quota == null) {
            return ErrorCode.OK;
        }
        ProtectedSubtree team = context.tree().policy().subtreeOf(path);
        var write = new Write(
                countDelta, team != null && bytesDelta < 0 ? 0 : bytesDelta, team != null ? reservePercent : 0);
        boolean rejected = exceeds(quota, write, context)
                && (context.writes().enforceQuota() || (team != null && team.isEnforced()))
                && (team != null
                        || context.before() == context.tree()
                        || exceeds(context.before().quotaOf(path), write, context));
        if (!rejected) {
            return ErrorCode.OK;
        }
        context.warnings().quotaRejected(path);
        // kazoo's connection thread dies of QUOTA_EXCEEDED.
        return team == null ? ErrorCode.QUOTA_EXCEEDED : Growth.ERROR;
    }

    private record Write(int countDelta, long bytesDelta, int reservePercent) {}

    private static boolean exceeds(@Nullable Quota quota, Write write, WriteContext context) {
        if (quota == null) {
            return false;
        }
        QuotaText limits = quota.limits();
        boolean exceeds = write.countDelta != 0
                && checkLimit(
                        new Dimension("count", "Count", limits.count(), limits.countHardLimit()),
                        quota.usage().count() + write.countDelta,
                        write,
                        quota,
                        context);
        return exceeds
                || (write.bytesDelta != 0
                        && checkLimit(
                                new Dimension("bytes", "Byte", limits.bytes(), limits.byteHardLimit()),
                                quota.usage().bytes() + write.bytesDelta,
                                write,
                                quota,
                                context));
    }

    /// @param name the label of the usage in the warning
    /// @param limitName the label of the limit in the warning
    private record Dimension(String name, String limitName, long soft, long hard) {}

    /// Warns if `newUsage` exceeds the limit, and returns whether that is a hard one.
    private static boolean checkLimit(
            Dimension dimension, long newUsage, Write write, Quota quota, WriteContext context) {
        boolean hard = dimension.hard > NONE;
        long limit = hard ? dimension.hard : dimension.soft;
        if (limit <= NONE || newUsage <= limit) {
            return false;
        }
        context.warnings()
                .quotaExceeded("Quota exceeded: %s [current %s=%d, %s%sLimit=%d]"
                        .formatted(
                                quota.prefix(),
                                dimension.name,
                                newUsage,
                                hard ? "hard" : "soft",
                                dimension.limitName,
                                limit));
        return hard && newUsage - limit > Math.ceil((double) limit * write.reservePercent / 100);
    }
}
