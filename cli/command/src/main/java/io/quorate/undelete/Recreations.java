package io.quorate.undelete;

import io.quorate.client.CreateMode;
import io.quorate.model.OpCode;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Finds in the txns after a deletion which of its znodes were created again.
final class Recreations implements Consumer<LoggedTxn> {
    private final Map<String, PastZnode> past = new HashMap<>();
    private final Set<String> missing = new HashSet<>();
    private final SortedSet<String> ofOtherType = new TreeSet<>();

    /// @param deleted tells the paths that the deletion has taken
    Recreations(PastSubtree subtree, Predicate<String> deleted) {
        subtree.znodes().stream()
                .filter(znode -> !subtree.isAbove(znode.path()) && deleted.test(znode.path()))
                .forEach(znode -> past.put(znode.path(), znode));
        missing.addAll(past.keySet());
    }

    @Override
    public void accept(LoggedTxn logged) {
        for (Txn txn : Deletions.changesOf(logged)) {
            if (txn instanceof Txn.Delete delete) {
                ofOtherType.remove(delete.path());
            } else if (txn instanceof Txn.Create create && past.containsKey(create.path())) {
                PastZnode znode = past.get(create.path());
                missing.remove(create.path());
                boolean isSame = (create.type() == OpCode.CREATE_CONTAINER) == (znode.mode() == CreateMode.CONTAINER)
                        && (create.type() == OpCode.CREATE_TTL) == (znode.ttlMillis() > 0);
                if (!isSame && !create.ephemeral()) {
                    ofOtherType.add(create.path());
                }
            }
        }
    }

    boolean hasNoZnodes() {
        return past.isEmpty();
    }

    /// Whether each znode has been back since.
    boolean isComplete() {
        return missing.isEmpty();
    }

    /// A client cannot see the type of a znode, nor change it.
    SortedSet<String> ofOtherType() {
        return ofOtherType;
    }
}
