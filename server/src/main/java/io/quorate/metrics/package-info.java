/// Counters and histograms.
///
/// This package depends on no other Quorate package. Recording a value never waits for a reader. Times are
/// recorded in microseconds and, as in ZooKeeper, shown in milliseconds.
@NullMarked
package io.quorate.metrics;

import org.jspecify.annotations.NullMarked;
