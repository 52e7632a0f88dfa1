package io.quorate.simulation.fuzz;

import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.tree.Tree;
import org.jspecify.annotations.Nullable;

/// Fuzz targets for txns from a log or from a leader.
final class TxnTargets {
    private TxnTargets() {}

    static void txn(byte[] entry) throws Exception {
        LoggedTxn read = GuardedDecoder.decodeOrNull(entry, () -> TxnCodec.decode(entry));
        if (read != null) {
            DeepEquality.check(entry, read.encoded());
            checkWritten(read);
            Tree tree = Tree.initial().apply(read.header(), read.txn()).tree();
            SnapshotTargets.checkWritten(tree);
        }
    }

    private static void checkWritten(LoggedTxn read) {
        TxnDigest digest = read.digest();
        if (isAmbiguous(read.txn(), digest)) {
            return;
        }
        LoggedTxn again = TxnCodec.decode(TxnCodec.encode(read.header(), read.txn(), digest));
        DeepEquality.check(read.header(), again.header());
        DeepEquality.check(read.txn(), again.txn());
        if (!(read.txn() instanceof Txn.Failed)) {
            DeepEquality.check(digest, again.digest());
        }
    }

    /// After a closeSession without a list of ephemerals, a digest is recognized only by its version. All of
    /// Quorate's txns use that version.
    private static boolean isAmbiguous(Txn txn, @Nullable TxnDigest digest) {
        return txn instanceof Txn.CloseSession(var ephemerals)
                && ephemerals == null
                && digest != null
                && digest.version() != TxnDigest.VERSION;
    }

    /// An input is a sequence of txns, each a jute buffer. Applying any txn to any tree must succeed, and the
    /// result must survive a snapshot.
    static void history(byte[] entries) {
        Tree tree = Tree.initial();
        JuteReader in = new JuteReader(entries);
        try {
            for (byte[] entry = in.readBuffer(); entry != null; entry = in.readBuffer()) {
                LoggedTxn txn = TxnCodec.decode(entry);
                tree = tree.apply(txn.header(), txn.txn()).tree();
            }
        } catch (MalformedException e) {
            // Keep the txns that were applied so far.
        }
        if (tree.zxid().isAfter(Zxid.ZERO)) {
            SnapshotTargets.checkWritten(tree);
        }
    }
}
