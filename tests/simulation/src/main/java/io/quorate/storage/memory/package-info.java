/// In-memory disks that fail like real ones.
///
/// Depends only on the `Disk` interface and knows no file formats. Deterministic: the same operations and
/// random numbers leave the same bytes. The tests of `server` also compile this package, so it must not use the rest
/// of the simulation.
///
/// Pitfalls: any subset of unsynced writes may survive a crash, and syncing a file does not sync its directory entry.
@NullMarked
package io.quorate.storage.memory;

import org.jspecify.annotations.NullMarked;
