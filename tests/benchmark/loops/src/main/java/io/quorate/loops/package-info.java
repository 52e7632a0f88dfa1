/// JMH microbenchmarks: the time and allocation of one call of each inner loop. They compare two versions of a loop;
/// the benchmark itself measures whole servers.
///
/// Benchmarks of package-private code are in the package of that code.
@NullMarked
package io.quorate.loops;

import org.jspecify.annotations.NullMarked;
