/// Workloads without the servers they are for.
@NullMarked
package io.quorate.benchmark.workload;

import org.jspecify.annotations.NullMarked;
