/// The snapshot format, for files and for transfers from leader to learner.
///
/// Depends on the jute primitives. Encoding and decoding are incremental and work on byte arrays, so the caller
/// controls threads, files and back-pressure. Note that ZooKeeper's snapshots are fuzzy: they include all txns
/// up to the zxid in the file name, and parts of later ones. Quorate's snapshots are exact.
@NullMarked
package io.quorate.protocol.snapshot;

import org.jspecify.annotations.NullMarked;
