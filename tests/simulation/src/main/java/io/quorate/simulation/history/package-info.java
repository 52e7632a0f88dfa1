/// Records the clients' requests and replies, and checks that one committed history explains all of them.
///
/// Depends on {@code reference} but not on the simulated world, so it also checks histories of real servers. An
/// operation whose reply was lost may have taken effect once or not at all.
@NullMarked
package io.quorate.simulation.history;

import org.jspecify.annotations.NullMarked;
