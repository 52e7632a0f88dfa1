/// The data tree and how txns change it: znodes, stats, sessions, ephemerals, containers, TTLs and the digest.
///
/// Depends on the model, txns, and the snapshot source and sink. A {@link io.quorate.tree.Tree} is immutable:
/// applying a txn returns a new tree that shares all unchanged parts. So a snapshot needs only a reference, a
/// leader can keep the proposed state next to the committed state, and two replicas can be compared. A {@link
/// io.quorate.tree.TreeDraft} lets the txns of a batch share the pages that they copy. Applying a txn never
/// throws and is idempotent, even if only a part of its effect is already present. Note that the root's path is
/// `/` for clients, but empty in snapshots and in the digest.
@NullMarked
package io.quorate.tree;

import org.jspecify.annotations.NullMarked;
