/// Runs the product's `stopKeepsQuorum` and `permanentServers` in simulated ensembles, under faults and under a
/// supervisor that only starts and stops processes.
@NullMarked
package io.quorate.simulation.supervisor;

import org.jspecify.annotations.NullMarked;
