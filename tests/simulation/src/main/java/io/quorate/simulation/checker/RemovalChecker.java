package io.quorate.simulation.checker;

import io.quorate.model.OpCode;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.reference.ZnodeVersion;
import io.quorate.simulation.report.Guarantee;
import org.jspecify.annotations.Nullable;

/// I-REMOVAL: the leader removes a znode on its own only if it has no children and is due at the txn's time. It
/// must be an emptied or unused container that no client has changed, or a znode whose TTL has expired.
final class RemovalChecker {
    private static final long TTL_BITS = 0xFF_FFFF_FFFFL;

    /// @param before the state before the txn
    void commit(LoggedTxn txn, State before) {
        if (txn.txn() instanceof Txn.Delete(OpCode type, String path) && type == OpCode.DELETE_CONTAINER) {
            String problemWith = problemWith(before.find(path), txn.header().timeMillis());
            if (problemWith != null) {
                throw Guarantee.I_REMOVAL.violation("%s removes %s, which %s", txn, path, problemWith);
            }
        }
    }

    private static @Nullable String problemWith(@Nullable ZnodeVersion entry, long nowMillis) {
        if (entry == null) {
            return "does not exist";
        }
        if (!entry.children().isEmpty()) {
            return "has children";
        }
        long ageMillis = nowMillis - entry.stat().mtime();
        if (entry.isContainer() && entry.wasChanged()) {
            return "has data or an ACL that a client has set";
        }
        if (entry.isContainer()) {
            return entry.stat().cversion() > 0 || ageMillis > 0 ? null : "was only just created";
        }
        if (!entry.hasTtl()) {
            return "is neither a container nor a TTL znode";
        }
        long ttlMillis = entry.stat().ephemeralOwner() & TTL_BITS;
        return ageMillis > ttlMillis ? null : "expires only in %d ms".formatted(ttlMillis - ageMillis);
    }
}
