/// Chooses a new epoch, and checks that no learner has a more recent history than the leader.
///
/// The accepted epoch of a non-voter also raises the new epoch, but only voters count towards the quorum.
@NullMarked
package io.quorate.zab.discovery;

import org.jspecify.annotations.NullMarked;
