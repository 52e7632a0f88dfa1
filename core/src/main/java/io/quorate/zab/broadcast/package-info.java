/// Counts acknowledgements to determine which txns are committed.
///
/// The leader's own log counts like a follower's: only after it is flushed.
@NullMarked
package io.quorate.zab.broadcast;

import org.jspecify.annotations.NullMarked;
