/// Processes, ports and proxies for real ensembles, shared by tests and the benchmark.
@NullMarked
package io.quorate.harness;

import org.jspecify.annotations.NullMarked;
