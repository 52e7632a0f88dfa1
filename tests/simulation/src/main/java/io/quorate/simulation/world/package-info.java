/// The simulated world: virtual time, randomness, a network and machines, with injected faults.
///
/// It runs the unmodified core and storage code, and reports every step to its listeners. Each server's own
/// clock drifts; only {@link io.quorate.simulation.world.Scheduler} has the exact simulation time.
@NullMarked
package io.quorate.simulation.world;

import org.jspecify.annotations.NullMarked;
