/// Connections to the other servers of the ensemble: the election port, the quorum port, their TLS and SASL
/// setup, the oracle, and the txn size limits of peers.
@NullMarked
package io.quorate.runtime.peers;

import org.jspecify.annotations.NullMarked;
