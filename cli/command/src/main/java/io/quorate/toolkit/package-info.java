/// `quorate log`, `quorate snapshot`, `quorate compare` and `quorate cleanup`: print and purge log files and snapshots.
///
/// Promises the output of ZooKeeper's own tools, which scripts parse.
@NullMarked
package io.quorate.toolkit;

import org.jspecify.annotations.NullMarked;
