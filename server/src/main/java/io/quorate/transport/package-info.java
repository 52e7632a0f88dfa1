/// The network: the client port, the election port and the quorum port.
///
/// Depends on {@link io.quorate.protocol} for the codecs and on Netty for the sockets. Guarantees:
///
/// - Each received message becomes an {@link io.quorate.replica.Event}, in the order of its connection.
/// - Messages are sent in the order in which they were given.
/// - The end of each connection is reported exactly once.
/// - No peer can make a queue, a frame or a table grow beyond its limit.
///
/// Pitfall: the replica thread's calls only add messages to a batch. The connection's event loop writes them
/// after `flush()`, so nothing is sent before its batch is complete.
@NullMarked
package io.quorate.transport;

import org.jspecify.annotations.NullMarked;
