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

    static ErrorCode creation(String path, byte @Nullable [] data, WriteContext context) {
        return check(path, 1, length(data), context);
    }

    /// A write that keeps the data length always passes. One that shortens the data is rejected if the usage
    /// would still exceed the limit.
    static ErrorCode change(String path, int bytesBefore, byte @Nullable [] data, WriteContext context) {
        return check(path, 0, length(data) - bytesBefore, context);
    }

    private static int length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }

    private static ErrorCode check(String path, int moreCount, long moreBytes, WriteContext context) {
        boolean refused = isRefused(context.tree().quotaOf(path), moreCount, moreBytes, context)
                && (context.before() == context.tree()
                        || isRefused(context.before().quotaOf(path), moreCount, moreBytes, context));
        if (!refused) {
            return ErrorCode.OK;
        }
        context.remarks().quotaRefuses(path);
        return ErrorCode.QUOTA_EXCEEDED;
    }

    private static boolean isRefused(@Nullable Quota quota, int moreCount, long moreBytes, WriteContext context) {
        if (quota == null) {
            return false;
        }
        QuotaText limits = quota.limits();
        boolean refused = moreCount != 0
                && isBeyond(
                        new Dimension("count", "Count", limits.count(), limits.countHardLimit()),
                        quota.usage().count() + moreCount,
                        quota,
                        context);
        return refused
                || (moreBytes != 0
                        && isBeyond(
                                new Dimension("bytes", "Byte", limits.bytes(), limits.byteHardLimit()),
                                quota.usage().bytes() + moreBytes,
                                quota,
                                context));
    }

    /// @param name the label of the usage in the warning
    /// @param limitName the label of the limit in the warning
    private record Dimension(String name, String limitName, long soft, long hard) {}

    /// Warns if `newUsage` exceeds the limit, and returns whether the write must be rejected.
    private static boolean isBeyond(Dimension of, long wanted, Quota quota, WriteContext context) {
        boolean hard = of.hard > NONE;
        long limit = hard ? of.hard : of.soft;
        if (limit <= NONE || wanted <= limit) {
            return false;
        }
        context.remarks()
                .quotaExceeded("Quota exceeded: %s [current %s=%d, %s%sLimit=%d]"
                        .formatted(quota.prefix(), of.name, wanted, hard ? "hard" : "soft", of.limitName, limit));
        return hard && context.writes().enforceQuota();
    }
}
