/// The locks, elections and registry of the client through their public API, on real sockets, against Quorate and
/// against ZooKeeper.
@NullMarked
package io.quorate.acceptance.coordinator;

import org.jspecify.annotations.NullMarked;
