/// Chooses how a learner gets the leader's history: DIFF, TRUNC or SNAP.
///
/// A DIFF is sent only from a sequence of txns without gaps that is known to be the leader's own history. In all
/// other cases the learner gets a snapshot.
@NullMarked
package io.quorate.zab.synchronization;

import org.jspecify.annotations.NullMarked;
