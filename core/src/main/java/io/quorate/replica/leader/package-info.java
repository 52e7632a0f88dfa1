/// The parts of a leader: they synchronize learners, propose and commit txns, track sessions and confirm syncs.
/// An observer master uses some of them too.
///
/// `roles.Leading` runs the phases before the epoch is established. The package `learner` describes the
/// synchronization step by step.
@NullMarked
package io.quorate.replica.leader;

import org.jspecify.annotations.NullMarked;
