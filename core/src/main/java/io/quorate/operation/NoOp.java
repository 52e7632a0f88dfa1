package io.quorate.operation;

import io.quorate.protocol.txn.Txn;
import java.util.List;

/// The txn for a write that succeeds without changing anything. It is a check, which all servers skip when they
/// apply a txn, whatever its path.
final class NoOp {
    private NoOp() {}

    /// Returns a no-op for use inside a multi.
    static Txn at(String path) {
        return new Txn.Check(path, 0);
    }

    /// Wraps a check in a multi, because a check cannot be a txn of its own. Returns other txns unchanged.
    static Txn standalone(Txn member) {
        return member instanceof Txn.Check ? new Txn.Multi(List.of(member)) : member;
    }
}
