package io.quorate.operation;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.protocol.txn.TxnHeader;

/// Computes the size of a txn in the log and in proposals. An oversized txn must never be proposed: it stops
/// any server that cannot read it, and the whole ensemble once a quorum has logged it.
final class TxnSize {
    private static final int OVERHEAD_BYTES = 64;
    private static final int MEMBER_BYTES = 64;
    private static final int MAX_BYTES_PER_CHAR = 3;
    private static final TxnHeader HEADER = new TxnHeader(SessionId.NONE, 0, Zxid.ZERO, 0);

    private TxnSize() {}

    static boolean isWithin(int limitBytes, Txn txn) {
        return OVERHEAD_BYTES + upperBound(txn) <= limitBytes || of(txn) <= limitBytes;
    }

    /// Returns the exact size of `txn` by encoding it.
    static int of(Txn txn) {
        return TxnCodec.encode(HEADER, txn, new TxnDigest(TxnDigest.VERSION, 0)).length;
    }

    /// The exact size of a path.
    static int of(String path) {
        int bytes = Integer.BYTES;
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            // Valid paths contain no surrogates.
            bytes += c < 0x80 ? 1 : c < 0x800 ? 2 : MAX_BYTES_PER_CHAR;
        }
        return bytes;
    }

    /// Returns an upper bound for the size of the body, much faster than encoding. It suffices for almost all
    /// txns.
    private static long upperBound(Txn txn) {
        return MEMBER_BYTES
                + switch (txn) {
                    case Txn.Create create ->
                        RequestSize.upperBound(create.path())
                                + RequestSize.upperBound(create.data())
                                + RequestSize.upperBound(create.acl());
                    case Txn.Delete delete -> RequestSize.upperBound(delete.path());
                    case Txn.SetData setData ->
                        RequestSize.upperBound(setData.path()) + RequestSize.upperBound(setData.data());
                    case Txn.SetAcl setAcl ->
                        RequestSize.upperBound(setAcl.path()) + RequestSize.upperBound(setAcl.acl());
                    case Txn.Check check -> RequestSize.upperBound(check.path());
                    case Txn.Multi multi -> {
                        long bytes = 0;
                        for (Txn member : multi.txns()) {
                            bytes += upperBound(member);
                        }
                        yield bytes;
                    }
                    // Its size was already limited when it was prepared.
                    case Txn.CloseSession ignored -> 0;
                    case Txn.CreateSession ignored -> 0;
                    case Txn.Failed ignored -> 0;
                };
    }
}
