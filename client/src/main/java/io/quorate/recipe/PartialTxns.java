package io.quorate.recipe;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The txns of which a {@link Mirror} has copied some znodes, but not all.
///
/// The events of a txn arrive together, before any reply that shows it. ZooKeeper before 3.9 gives them no zxid. Then
/// all events between two replies count as one txn.
final class PartialTxns {
    private static final class Txn {
        final long zxid;
        final Set<String> missing = new HashSet<>();

        Txn(long zxid) {
            this.zxid = zxid;
        }
    }

    private final Map<String, List<Txn>> byMissingZnode = new HashMap<>();
    private final Set<Txn> partial = new HashSet<>();
    private @Nullable Txn last;

    /// @param isListing whether the copy may show the change without a read of this znode, by not finding it
    void onEvent(String znode, long zxid, boolean isListing) {
        Txn txn = last != null && last.zxid == zxid ? last : new Txn(zxid);
        last = txn;
        if (!txn.missing.add(znode) || txn.missing.size() == 1) {
            return;
        }
        for (String added : txn.missing.size() == 2 ? txn.missing : Set.of(znode)) {
            byMissingZnode.computeIfAbsent(added, ignored -> new ArrayList<>(1)).add(txn);
        }
        if (isListing) {
            partial.add(txn);
        }
    }

    /// The copy of this znode includes all its events so far.
    void onCopied(String znode) {
        last = null;
        for (Txn txn : Objects.requireNonNullElse(byMissingZnode.remove(znode), List.<Txn>of())) {
            txn.missing.remove(znode);
            if (txn.missing.isEmpty()) {
                partial.remove(txn);
            } else {
                partial.add(txn);
            }
        }
    }

    boolean isEmpty() {
        return partial.isEmpty();
    }
}
