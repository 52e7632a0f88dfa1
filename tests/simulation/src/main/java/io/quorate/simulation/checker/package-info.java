/// The invariant checkers. They record all proposals, commits, disk writes and messages outside of the servers,
/// and check the invariants after every step.
///
/// A checker is a {@link io.quorate.simulation.world.SimulationListener}, and throws a
/// {@link io.quorate.simulation.report.InvariantViolation} at the first step that breaks an invariant. It never
/// trusts a server's own report if it can derive the fact itself.
@NullMarked
package io.quorate.simulation.checker;

import org.jspecify.annotations.NullMarked;
