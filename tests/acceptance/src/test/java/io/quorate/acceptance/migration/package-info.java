/// Rolling migrations under load, from ZooKeeper to Quorate and back.
///
/// {@link io.quorate.acceptance.load.Load} and kazoo use the ensemble meanwhile, and each client checks
/// its own guarantees. A lost connection is expected whenever a server is replaced. Acknowledged writes, sessions,
/// locks and watch events must not be lost.
@NullMarked
package io.quorate.acceptance.migration;

import org.jspecify.annotations.NullMarked;
