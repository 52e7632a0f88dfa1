/// Classes with the names and methods of those in `org.apache.curator.test`, so that a test changes only its imports.
/// As there, servers have data directories and ticks of one second. `zk()` gives access to the faults.
@NullMarked
package io.quorate.test.curator;

import org.jspecify.annotations.NullMarked;
