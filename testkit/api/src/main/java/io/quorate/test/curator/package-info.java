/// Replacements for the classes of `org.apache.curator.test`, with the same names and methods: a test only
/// changes its imports. As in Curator, servers have data directories and a tick time of one second. Use `zk()`
/// to inject faults.
@NullMarked
package io.quorate.test.curator;

import org.jspecify.annotations.NullMarked;
