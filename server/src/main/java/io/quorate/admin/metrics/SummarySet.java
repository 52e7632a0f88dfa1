package io.quorate.admin.metrics;

import io.quorate.metrics.Distribution;
import io.quorate.metrics.Metric;
import java.util.Map;
import java.util.TreeMap;

/// A metric with one {@link Summary} per key.
///
/// @param alsoWithoutKey whether the metric also exists without a key, as in release 0.1.0
record SummarySet(Map<String, Summary> members, boolean alsoWithoutKey) {
    static SummarySet ofSizes(Map<String, Distribution> sizes) {
        return of(sizes, Metric.Kind.SIZES);
    }

    static SummarySet of(Map<String, Distribution> distributions, Metric.Kind kind) {
        Map<String, Summary> members = new TreeMap<>();
        distributions.forEach((key, distribution) -> members.put(key, new Summary(distribution, kind)));
        return new SummarySet(members, false);
    }

    SummarySet andWithoutKey() {
        return new SummarySet(members, true);
    }

    /// Merges all members, which must be sizes.
    Summary total() {
        return new Summary(
                Distribution.of(
                        members.values().stream().map(Summary::distribution).toList()),
                Metric.Kind.SIZES);
    }
}
