/// The operations, one class each. A write is validated and turned into a txn; a read is answered from the
/// tree.
///
/// Depends on the tree, ACLs and watches. {@link io.quorate.operation.Operations} dispatches the requests. A
/// prepared txn can always be applied, because all checks happen here, in the same order as in ZooKeeper. A
/// failed write also becomes a txn. Session checks (expired, moved) are not done here, but earlier, by the
/// replica. Note that {@link io.quorate.operation.WriteContext#tree} is *ahead* of what clients can read: it
/// includes all proposed txns, so it already reflects the versions, sequence numbers and deletions that are in
/// flight.
@NullMarked
package io.quorate.operation;

import org.jspecify.annotations.NullMarked;
