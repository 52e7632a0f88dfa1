/// Processes client requests: the handshake, authentication, and then {@link RequestPipeline}, which answers
/// reads and passes writes to {@link Upstream}.
///
/// The requests of a session are answered in order. A write is answered when its txn has been applied on this
/// server, not when the leader has accepted it. Between two leaders, `Hold` keeps the connections.
@NullMarked
package io.quorate.replica.clients;

import org.jspecify.annotations.NullMarked;
