/// Exports the metrics under ZooKeeper's names, for `mntr` and Prometheus.
@NullMarked
package io.quorate.admin.metrics;

import org.jspecify.annotations.NullMarked;
