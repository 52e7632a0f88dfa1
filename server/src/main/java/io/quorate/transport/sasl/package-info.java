/// SASL between the servers of an ensemble: the dialing server authenticates before any of its messages is
/// handled. Like {@link io.quorate.transport.tls}, the handlers come before the protocol handlers in a
/// channel's pipeline. They remove themselves when they are done. {@link io.quorate.sasl} implements the
/// exchanges, which run outside the event loop.
///
/// Clients do not use this package: their SASL tokens are ordinary requests.
@NullMarked
package io.quorate.transport.sasl;

import org.jspecify.annotations.NullMarked;
