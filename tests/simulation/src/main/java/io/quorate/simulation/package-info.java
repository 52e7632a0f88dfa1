/// Deterministic simulation of whole ensembles in one thread. The core and the storage code are real; time,
/// network, disks and clients are simulated. A run with random faults is called a storm.
///
/// `world` simulates time, network and machines, `client` the clients, and `zookeeper` ZooKeeper peers. `plan`
/// schedules the faults. `checker` checks the servers and `history` the replies to clients, both against
/// `reference`, an independent implementation of the tree. `report` has the counters and the exception that
/// they share.
///
/// The same plan gives exactly the same run. Therefore all randomness must come from a named stream of
/// {@link io.quorate.simulation.world.RandomStreams}. Never depend on hash order, a real clock or object identity.
@NullMarked
package io.quorate.simulation;

import org.jspecify.annotations.NullMarked;
