/// The protocols between servers, on the election port and the quorum port.
///
/// Depends on {@link io.quorate.protocol.txn} for proposals and {@link io.quorate.protocol.client} for
/// forwarded requests. Note that PING and REVALIDATE each have one type number, but a different format in each
/// direction.
@NullMarked
package io.quorate.protocol.peer;

import org.jspecify.annotations.NullMarked;
