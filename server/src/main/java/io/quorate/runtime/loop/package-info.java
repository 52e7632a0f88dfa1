/// The event loop that drives the replica. Events queue up in the inbox, the loop passes them to the replica,
/// and its effects are executed in order.
///
/// {@link io.quorate.replica} makes all decisions. Only one thread ever accesses the replica. Code in this
/// package must not block, because that thread also serves sockets.
@NullMarked
package io.quorate.runtime.loop;

import org.jspecify.annotations.NullMarked;
