package io.quorate.tree;

import io.quorate.protocol.txn.Txn;
import java.util.ArrayList;
import java.util.List;

/// The outcome of applying a txn.
///
/// @param tree the state after the txn
/// @param result the result for the client
/// @param changes the changes that may fire watches, in order
public record Applied(Tree tree, TxnResult result, List<Change> changes) {
    /// Combines the outcomes of the members of `multi`, which were applied in order.
    static Applied combine(Txn.Multi multi, List<Applied> members) {
        List<TxnResult> results = new ArrayList<>(multi.txns().size());
        List<Change> changes = new ArrayList<>(multi.txns().size());
        for (Applied member : members) {
            if (member.result.parts().isEmpty()) {
                results.add(member.result);
            } else {
                results.addAll(member.result.parts());
            }
            changes.addAll(member.changes);
        }
        return new Applied(members.getLast().tree, TxnResult.of(multi, results), List.copyOf(changes));
    }
}
