/// The parts of a follower or observer: they watch the leader, check its txns and forward client requests. The phases
/// in `roles.follower` drive them.
@NullMarked
package io.quorate.replica.learner;

import org.jspecify.annotations.NullMarked;
