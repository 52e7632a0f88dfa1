/// The parts that a server has in every role: its history, the membership, the clock and the outbox for effects.
/// `ServerContext` creates them. Nothing here depends on clients or roles.
@NullMarked
package io.quorate.replica.state;

import org.jspecify.annotations.NullMarked;
