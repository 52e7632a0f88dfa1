package io.quorate.simulation.reference;

import io.quorate.model.EventType;
import io.quorate.model.SessionId;
import io.quorate.model.StoredStat;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Applies a txn. A correctly prepared txn is always valid, so an invalid txn means a bug in a leader and
/// throws.
final class TxnApplication {
    private static final int UNKNOWN_CVERSION = -1;

    private final Znodes znodes;
    private final TxnHeader header;
    private final long zxid;

    TxnApplication(Znodes znodes, TxnHeader header) {
        this.znodes = znodes;
        this.header = header;
        this.zxid = header.zxid().value();
    }

    /// @throws IllegalStateException if the txn is invalid in this state
    void apply(Txn txn) {
        switch (txn) {
            case Txn.Create create -> create(create);
            case Txn.Delete(var _, String path) -> delete(path, existing(path, txn));
            case Txn.SetData setData -> setData(setData);
            case Txn.SetAcl(String path, var acl, int version) ->
                znodes.put(path, existing(path, txn).withAcl(acl, version));
            case Txn.Multi(List<Txn> txns) -> {
                if (txns.stream().noneMatch(Txn.Failed.class::isInstance)) {
                    txns.forEach(this::apply);
                }
            }
            case Txn.CreateSession(int timeoutMillis) -> znodes.putSession(header.session(), timeoutMillis);
            case Txn.CloseSession(List<String> ephemerals) -> closeSession(header.session(), ephemerals);
            case Txn.Check _, Txn.Failed _ -> {}
        }
    }

    private void create(Txn.Create create) {
        String path = create.path();
        if (znodes.find(path) != null) {
            throw invalidTxn(create, path + " already exists");
        }
        ZnodeVersion parent = existing(ZnodePath.parent(path), create);
        long owner = Txn.ownerOf(create, header.session());
        long time = header.timeMillis();
        StoredStat stat = new StoredStat(zxid, zxid, time, time, 0, 0, 0, owner, zxid);
        znodes.put(path, new ZnodeVersion(path, create.data(), create.acl(), stat, List.of()));

        int stored = parent.stat().cversion();
        int counted = create.parentCversion() == UNKNOWN_CVERSION ? stored + 1 : create.parentCversion();
        if (counted <= stored) {
            throw invalidTxn(create, "the cversion of its parent is at " + stored + " already");
        }
        znodes.put(parent.path(), parent.withChild(ZnodePath.name(path), counted, zxid));
        Quotas.refresh(path, znodes);
        znodes.changed(new Change(EventType.CREATED, path, create.acl(), parent.acl()));
    }

    private void delete(String path, ZnodeVersion deleted) {
        if (!deleted.children().isEmpty()) {
            throw new IllegalStateException(header + " deletes " + path + ", which has children");
        }
        znodes.put(path, null);
        ZnodeVersion parent = znodes.find(ZnodePath.parent(path));
        if (parent == null) {
            throw new IllegalStateException(header + " deletes " + path + ", which has no parent");
        }
        long pzxid = Math.max(parent.stat().pzxid(), zxid);
        znodes.put(parent.path(), parent.withoutChild(ZnodePath.name(path), pzxid));
        if (!path.startsWith("/zookeeper/quota/")) {
            Quotas.refresh(path, znodes);
        }
        znodes.changed(new Change(EventType.DELETED, path, deleted.acl(), parent.acl()));
    }

    private void setData(Txn.SetData setData) {
        ZnodeVersion before = existing(setData.path(), setData);
        ZnodeVersion after = before.withData(setData.data(), setData.version(), zxid, header.timeMillis());
        znodes.put(setData.path(), after);
        Quotas.refresh(setData.path(), znodes);
        // A data change triggers no watch on the parent.
        znodes.changed(new Change(EventType.DATA_CHANGED, setData.path(), before.acl(), List.of()));
    }

    private void closeSession(SessionId session, @Nullable List<String> listed) {
        znodes.putSession(session, null);
        for (String path : listed == null ? List.<String>of() : listed) {
            ZnodeVersion owned = znodes.find(path);
            if (owned == null) {
                throw new IllegalStateException(header + " closes a session that owned " + path + ", which is gone");
            }
            delete(path, owned);
        }
        for (String path : znodes.ephemeralsOf(session)) {
            ZnodeVersion owned = znodes.find(path);
            if (owned != null) {
                delete(path, owned);
            }
        }
    }

    private ZnodeVersion existing(String path, Txn txn) {
        ZnodeVersion found = znodes.find(path);
        if (found == null) {
            throw invalidTxn(txn, path + " does not exist");
        }
        return found;
    }

    private IllegalStateException invalidTxn(Txn txn, String why) {
        return new IllegalStateException(header + " cannot apply " + DebugText.of(txn) + ": " + why);
    }
}
