/// Txns, the changes that are proposed, logged and applied, and their codec.
///
/// Depends on {@link io.quorate.model} and the jute primitives. A txn is immutable and self-contained. Note
/// that the versions in a txn are the *new* ones, not the ones that the client expected.
@NullMarked
package io.quorate.protocol.txn;

import org.jspecify.annotations.NullMarked;
