package io.quorate.replica.history;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Holding;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.tree.NewestChange;
import io.quorate.tree.Tree;
import java.util.List;

/// Finds the last txn of a history in which a client has changed a znode.
public final class LastWrite {
    /// The first txn of a hardened tree.
    public static final Txn CLOSE_ROOT = new Txn.SetAcl("/", Acl.READ_ONLY, 1);

    private Zxid zxid = Zxid.ZERO;
    private long millis;

    /// Whether no known txn is a write, so that `zxid` is only an upper bound.
    private boolean isBound;

    /// Sessions, and the server's own deletions and ACL, happen without any application.
    public static boolean isWrite(Txn txn) {
        if (txn instanceof Txn.Multi multi) {
            for (Txn part : multi.txns()) {
                if (isWrite(part)) {
                    return true;
                }
            }
        }
        return txn instanceof Txn.ZnodeTxn
                && !(txn instanceof Txn.Check)
                && txn.type() != OpCode.DELETE_CONTAINER
                && !txn.equals(CLOSE_ROOT);
    }

    /// @param recent the last txns of `tree`, oldest first
    void reset(Tree tree, List<LoggedTxn> recent) {
        zxid = recent.isEmpty()
                ? tree.zxid()
                : new Zxid(recent.getFirst().zxid().value() - 1);
        isBound = true;
        recent.forEach(this::onLogged);
    }

    void onLogged(LoggedTxn logged) {
        if (isWrite(logged.txn())) {
            zxid = logged.zxid();
            millis = logged.header().timeMillis();
            isBound = false;
        }
    }

    /// The first call may visit every znode. The end of a session that had ephemerals then counts as a write, and
    /// a changed ACL does not.
    Holding in(Tree tree) {
        if (isBound) {
            zxid = Zxid.min(zxid, NewestChange.in(tree.seal()));
            millis = NewestChange.millisIn(tree);
            isBound = false;
        }
        return new Holding(zxid, millis, tree.znodeCount());
    }
}
