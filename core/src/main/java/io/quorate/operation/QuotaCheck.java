package io.quorate.operation;

import io.quorate.model.ErrorCode;
import io.quorate.tree.Quota;
import io.quorate.tree.QuotaText;
import org.jspecify.annotations.Nullable;

/// Checks a write against the quota of its subtree. Exceeding a limit logs a warning. The write is rejected
/// only if the limit is hard and quotas are enforced. A hard limit takes precedence over a soft one.
///
/// The usage includes all proposed txns. ZooKeeper counts only applied txns, so concurrent writes can exceed
/// its limits. The operations of one multi can exceed a limit together: each is rejected only if it would also
/// exceed the limit without the earlier ones.
final class QuotaCheck {
    private static final long NONE = -1;

    private QuotaCheck() {}

    static ErrorCode checkCreate(String path, byte @Nullable [] data, WriteContext context) {
        return check(path, 1, length(data), context);
    }

    /// A write that keeps the data length always passes. One that shortens the data is rejected if the usage
    /// would still exceed the limit.
    static ErrorCode checkSetData(String path, int bytesBefore, byte @Nullable [] data, WriteContext context) {
        return check(path, 0, length(data) - bytesBefore, context);
    }

    private static int length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }

    private static ErrorCode check(String path, int countDelta, long bytesDelta, WriteContext context) {
        boolean rejected = isRejected(context.tree().quotaOf(path), countDelta, bytesDelta, context)
                && (context.before() == context.tree()
                        || isRejected(context.before().quotaOf(path), countDelta, bytesDelta, context));
        if (!rejected) {
            return ErrorCode.OK;
        }
        context.warnings().quotaRejected(path);
        return ErrorCode.QUOTA_EXCEEDED;
    }

    private static boolean isRejected(@Nullable Quota quota, int countDelta, long bytesDelta, WriteContext context) {
        if (quota == null) {
            return false;
        }
        QuotaText limits = quota.limits();
        boolean rejected = countDelta != 0
                && checkLimit(
                        new Dimension("count", "Count", limits.count(), limits.countHardLimit()),
                        quota.usage().count() + countDelta,
                        quota,
                        context);
        return rejected
                || (bytesDelta != 0
                        && checkLimit(
                                new Dimension("bytes", "Byte", limits.bytes(), limits.byteHardLimit()),
                                quota.usage().bytes() + bytesDelta,
                                quota,
                                context));
    }

    /// @param name the label of the usage in the warning
    /// @param limitName the label of the limit in the warning
    private record Dimension(String name, String limitName, long soft, long hard) {}

    /// Warns if `newUsage` exceeds the limit, and returns whether the write must be rejected.
    private static boolean checkLimit(Dimension dimension, long newUsage, Quota quota, WriteContext context) {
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
        return hard && context.writes().enforceQuota();
    }
}
