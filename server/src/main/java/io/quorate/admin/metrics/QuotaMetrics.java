package io.quorate.admin.metrics;

import io.quorate.tree.Quota;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/// Quota limits and usage, summed per namespace. A namespace is the first element of a path, as in ZooKeeper.
final class QuotaMetrics {
    private static final long NO_LIMIT = -1;

    private QuotaMetrics() {}

    static void emit(List<Quota> quotas, BiConsumer<String, Object> sink) {
        sink.accept("quota_count_limit_per_namespace", sums(quotas, Quota::countLimit));
        sink.accept("quota_bytes_limit_per_namespace", sums(quotas, Quota::bytesLimit));
        sink.accept(
                "quota_count_usage_per_namespace",
                sums(quotas, quota -> quota.usage().count()));
        sink.accept(
                "quota_bytes_usage_per_namespace",
                sums(quotas, quota -> quota.usage().bytes()));
    }

    /// A namespace without any limit has -1.
    private static NumberSet sums(List<Quota> quotas, ToLongFunction<Quota> number) {
        SortedMap<String, Long> sums = new TreeMap<>();
        for (Quota quota : quotas) {
            String namespace = quota.prefix().split("/", 3)[1];
            sums.merge(namespace, number.applyAsLong(quota), (one, other) -> {
                boolean bothCount = one > NO_LIMIT && other > NO_LIMIT;
                return bothCount ? one + other : Math.max(one, other);
            });
        }
        return new NumberSet(sums, false);
    }
}
