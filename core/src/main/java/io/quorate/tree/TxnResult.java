package io.quorate.tree;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.protocol.txn.Txn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of one txn.
///
/// @param error for a multi, the first error among its members
/// @param path the path of the created znode, otherwise null
/// @param stat the stat as clients see it after a create, setData or setACL, otherwise null
/// @param parts the result of each member of a multi, otherwise empty
public record TxnResult(
        OpCode type,
        ErrorCode error,
        @Nullable String path,
        @Nullable Stat stat,
        List<TxnResult> parts) {
    static TxnResult ok(OpCode type) {
        return new TxnResult(type, ErrorCode.OK, null, null, List.of());
    }

    static TxnResult ok(OpCode type, Stat stat) {
        return new TxnResult(type, ErrorCode.OK, null, stat, List.of());
    }

    /// Combines the results of the members of `multi`.
    static TxnResult of(Txn.Multi multi, List<TxnResult> parts) {
        ErrorCode error = ErrorCode.OK;
        for (TxnResult part : parts) {
            if (error == ErrorCode.OK) {
                error = part.error();
            }
        }
        return new TxnResult(multi.type(), error, null, null, List.copyOf(parts));
    }

    static TxnResult failed(OpCode type, ErrorCode error) {
        return new TxnResult(type, error, null, null, List.of());
    }
}
