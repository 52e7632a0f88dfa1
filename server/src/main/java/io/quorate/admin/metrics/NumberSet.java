package io.quorate.admin.metrics;

import java.util.SortedMap;

/// A metric with one number per key.
///
/// @param totals whether the numbers are counters, like a {@link io.quorate.metrics.Total}
record NumberSet(SortedMap<String, Long> members, boolean totals) {}
