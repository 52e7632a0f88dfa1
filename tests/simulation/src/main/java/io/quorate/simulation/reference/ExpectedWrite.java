package io.quorate.simulation.reference;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.txn.Txn;

/// The expected result of a write.
///
/// @param error the error code in the reply header; OK for a failed multi, whose results carry the errors
/// @param txn the txn to commit: {@link Txn.Failed} or a multi with errors if the write fails. The order of the
///     paths in a closeSession txn is unspecified.
public record ExpectedWrite(ErrorCode error, Txn txn) {
    static ExpectedWrite of(Txn txn) {
        return new ExpectedWrite(txn instanceof Txn.Failed(ErrorCode error) ? error : ErrorCode.OK, txn);
    }
}
