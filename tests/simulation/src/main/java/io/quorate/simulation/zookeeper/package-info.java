/// What a server of Quorate may have for peers: a model of ZooKeeper's server, small and written
/// apart from the product, that elects, leads and follows on the same wires. Without any {@link
/// io.quorate.simulation.world.Misdeed} it keeps every promise of the protocol, and ensembles of
/// both kinds are judged like any other. With one it breaks a promise in the way that its name
/// says; then only the servers of Quorate are judged, which must keep theirs.
///
/// It goes its own ways where the protocol lets it: it commits and applies what others hold before
/// its own disk does, serves learners from its log, and elects by the letter of the original. The
/// tree and the txns are the product's: what they are is settled elsewhere. It has no clients of
/// its own.
///
/// A newcomer takes {@link io.quorate.simulation.zookeeper.ModelDisk} for a file system. It is what
/// a ZooKeeper finds again, as values.
@NullMarked
package io.quorate.simulation.zookeeper;

import org.jspecify.annotations.NullMarked;
