/// A small model of ZooKeeper's server, written independently of the product, that elects, leads and follows in
/// the same ensemble. Without a {@link io.quorate.simulation.world.ZooKeeperBug} it follows the protocol, and mixed
/// ensembles get all the usual checks. With one it violates the protocol, and only Quorate's servers are
/// checked.
///
/// The model differs from Quorate where the protocol allows it: it commits and applies txns before they are on
/// its own disk, and follows ZooKeeper's rules for synchronization and elections. It reuses the product's tree
/// and txns, which are checked elsewhere. It serves no clients.
///
/// {@link io.quorate.simulation.zookeeper.ModelDisk} is not a file system: it stores the persistent state as
/// objects.
@NullMarked
package io.quorate.simulation.zookeeper;

import org.jspecify.annotations.NullMarked;
