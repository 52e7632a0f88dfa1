package io.quorate.simulation.checker;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.Tree;
import java.util.List;

/// Builds consecutive txns and the resulting tree.
final class Txns {
    static final SessionId SESSION = new SessionId(0x100000000000001L);

    private Tree tree = Tree.initial();
    private Zxid last = Zxid.startOf(1);

    /// The next txn, of the default session.
    LoggedTxn next(Txn txn) {
        return next(SESSION, txn);
    }

    LoggedTxn next(SessionId session, Txn txn) {
        last = last.next();
        TxnHeader header = new TxnHeader(session, 7, last, last.counter());
        tree = tree.apply(header, txn).tree();
        return TxnCodec.toLogged(header, txn, tree.digest());
    }

    /// The tree after all txns so far.
    Tree tree() {
        return tree;
    }

    static Txn.CreateSession begin() {
        return new Txn.CreateSession(CheckedServer.TIMEOUT_MILLIS);
    }

    static Txn.CloseSession end(String... paths) {
        return new Txn.CloseSession(List.of(paths));
    }

    static Txn.Create create(String path, int parentCversion) {
        return new Txn.Create(OpCode.CREATE, path, new byte[] {1}, Acl.OPEN, false, parentCversion, 0);
    }

    static Txn.Create ephemeral(String path, int parentCversion) {
        return new Txn.Create(OpCode.CREATE, path, new byte[] {1}, Acl.OPEN, true, parentCversion, 0);
    }

    static Txn.SetData setData(String path, int version) {
        return new Txn.SetData(OpCode.SET_DATA, path, new byte[] {(byte) version}, version);
    }

    static Txn.Delete delete(String path) {
        return new Txn.Delete(OpCode.DELETE, path);
    }

    /// The tree after applying these txns to that of a new server.
    static Tree replayed(LoggedTxn... txns) {
        Tree tree = Tree.initial();
        for (LoggedTxn txn : txns) {
            tree = tree.apply(txn.header(), txn.txn()).tree();
        }
        return tree;
    }
}
