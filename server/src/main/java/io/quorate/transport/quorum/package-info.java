/// Both sides of the port between a leader and its learners, including the transfer of snapshots. A follower
/// serves observers in the same way.
@NullMarked
package io.quorate.transport.quorum;

import org.jspecify.annotations.NullMarked;
