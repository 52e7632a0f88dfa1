/// Tests of the floor's replicated log.
@NullMarked
package io.quorate.benchmark.floor;

import org.jspecify.annotations.NullMarked;
