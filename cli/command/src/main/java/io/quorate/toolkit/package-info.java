/// `quorate log`, `quorate snapshot` and `quorate compare`: print log files and snapshots.
///
/// Promises the output of ZooKeeper's own tools, which scripts parse.
@NullMarked
package io.quorate.toolkit;

import org.jspecify.annotations.NullMarked;
