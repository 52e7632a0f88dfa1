package io.quorate.simulation.reference;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import java.util.List;

/// Judges the valid writes that a leader has refused for lack of memory. The reference does not know the limits.
public interface Refusals {
    /// @param refused the txn that the write would have become
    /// @throws io.quorate.simulation.report.InvariantViolation if there was no reason to refuse it
    void check(TxnHeader header, Txn refused);

    /// Whether `txn` has the form of a refusal, and `expected` would have succeeded.
    static boolean isRefusal(Txn txn, Txn expected) {
        List<ErrorCode> errors = errorsOf(txn);
        return errorsOf(expected).isEmpty()
                && !errors.isEmpty()
                && errors.getFirst() == ErrorCode.BAD_ARGUMENTS
                && errors.stream().skip(1).allMatch(ErrorCode.RUNTIME_INCONSISTENCY::equals);
    }

    private static List<ErrorCode> errorsOf(Txn txn) {
        List<Txn> members = txn instanceof Txn.Multi multi ? multi.txns() : List.of(txn);
        return members.stream()
                .filter(Txn.Failed.class::isInstance)
                .map(member -> ((Txn.Failed) member).error())
                .toList();
    }
}
