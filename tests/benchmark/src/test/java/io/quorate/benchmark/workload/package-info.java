/// Tests of the workloads, without real servers.
@NullMarked
package io.quorate.benchmark.workload;

import org.jspecify.annotations.NullMarked;
