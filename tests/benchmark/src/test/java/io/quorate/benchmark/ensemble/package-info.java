/// Tests of starting and measuring server processes.
@NullMarked
package io.quorate.benchmark.ensemble;

import org.jspecify.annotations.NullMarked;
