package io.quorate.tree;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.model.StoredStat;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Applies one txn to a tree.
///
/// ZooKeeper writes fuzzy snapshots, so a replayed txn may already be included in the tree. Applying is
/// therefore idempotent: versions are taken from the txn rather than incremented, and a parent's cversion and
/// pzxid never decrease. Creating an existing znode or deleting a missing one gives an error result, which
/// replay ignores.
final class TxnApplier {
    private final TxnHeader header;
    private final TreeEdit edit;
    private final QuotaUsage quotas;
    private final List<Change> changes = new ArrayList<>();

    TxnApplier(TxnHeader header, TreeEdit edit) {
        this.header = header;
        this.edit = edit;
        this.quotas = new QuotaUsage(edit);
    }

    List<Change> changes() {
        return List.copyOf(changes);
    }

    TxnResult apply(Txn txn) {
        return switch (txn) {
            case Txn.Create create -> create(create);
            case Txn.Delete delete -> new TxnResult(delete.type(), delete(delete.path()), null, null, List.of());
            case Txn.SetData setData -> setData(setData);
            case Txn.SetAcl setAcl -> setAcl(setAcl);
            case Txn.Check check -> TxnResult.ok(check.type());
            case Txn.Multi multi -> multi(multi);
            case Txn.CreateSession createSession -> createSession(createSession);
            case Txn.CloseSession closeSession -> closeSession(closeSession);
            case Txn.Failed failed -> TxnResult.failed(failed.type(), failed.error());
        };
    }

    private TxnResult create(Txn.Create create) {
        ChildPath path = ChildPath.of(create.path());
        ZnodeTrail toParent = path == null ? null : edit.trailTo(path.parent());
        if (path == null || toParent == null) {
            return TxnResult.failed(create.type(), ErrorCode.NO_NODE);
        }
        List<Acl> acl = edit.intern(create.acl());
        if (toParent.child(path) != null) {
            return repairExisting(create, path, acl);
        }
        StoredStat stat = initialStat(Txn.ownerOf(create, header.session()));
        Znode znode = Znode.at(path.full(), new ZnodeContent(create.data(), acl, stat), OwnerType.of(create));
        edit.insert(toParent, path, znode, afterCreation(toParent.last(), create.parentCversion()));
        quotas.onCreated(path.full(), znode);
        changes.add(
                new Change(EventType.CREATED, path.full(), acl, toParent.last().acl()));
        return new TxnResult(create.type(), ErrorCode.OK, path.full(), znode.stat(), List.of());
    }

    private StoredStat initialStat(long owner) {
        long zxid = header.zxid().value();
        long time = header.timeMillis();
        return new StoredStat(zxid, zxid, time, time, 0, 0, 0, owner, zxid);
    }

    /// Keeps the existing znode, which may be a newer one with the same path. Repairs its ACL and its parent's
    /// stat, which may be outdated in a fuzzy snapshot. As in ZooKeeper, only a plain create repairs the
    /// parent; otherwise the digests would differ.
    private TxnResult repairExisting(Txn.Create create, ChildPath path, List<Acl> acl) {
        if (create.type() == OpCode.CREATE) {
            update(
                    path.parent(),
                    parent -> parent.content().withChildHistory(afterCreation(parent, create.parentCversion())));
        }
        update(path.full(), znode -> znode.content().withAcl(acl));
        return TxnResult.failed(create.type(), ErrorCode.NODE_EXISTS);
    }

    /// @param cversion the parent's cversion after the creation, or -1 if the txn has none
    private ChildHistory afterCreation(Znode parent, int cversion) {
        ChildHistory before = parent.childHistory();
        int counter = cversion == -1 ? before.cversion() + 1 : cversion;
        return counter > before.cversion() ? withPzxid(before, counter) : before;
    }

    private ChildHistory withPzxid(ChildHistory before, int cversion) {
        return new ChildHistory(cversion, Math.max(before.pzxid(), header.zxid().value()));
    }

    private ErrorCode delete(String fullPath) {
        ChildPath path = ChildPath.of(fullPath);
        ZnodeTrail toParent = path == null ? null : edit.trailTo(path.parent());
        if (path == null || toParent == null) {
            return ErrorCode.NO_NODE;
        }
        Znode parent = toParent.last();
        Znode znode = toParent.child(path);
        ChildHistory before = parent.childHistory();
        // Update the parent's pzxid even if the znode is missing: a fuzzy snapshot may have an older parent.
        edit.remove(toParent, path, znode, withPzxid(before, before.cversion()));
        if (znode == null) {
            return ErrorCode.NO_NODE;
        }
        quotas.onDeleted(fullPath, znode);
        changes.add(new Change(EventType.DELETED, fullPath, znode.acl(), parent.acl()));
        return ErrorCode.OK;
    }

    private TxnResult setData(Txn.SetData setData) {
        String path = ZnodeTrail.toInternalPath(setData.path());
        ZnodeTrail trail = edit.trailTo(path);
        if (trail == null) {
            return TxnResult.failed(setData.type(), ErrorCode.NO_NODE);
        }
        Znode before = trail.last();
        ZnodeContent content = new ZnodeContent(setData.data(), before.storedAcl(), before.storedStat())
                .modified(header.zxid().value(), header.timeMillis(), setData.version());
        Znode after = edit.replace(trail, path, content);
        quotas.onDataChanged(path, after.dataLength() - before.dataLength());
        Znode parent = trail.parent();
        changes.add(new Change(
                EventType.DATA_CHANGED, setData.path(), after.acl(), parent == null ? List.of() : parent.acl()));
        return TxnResult.ok(setData.type(), after.stat());
    }

    private TxnResult setAcl(Txn.SetAcl setAcl) {
        List<Acl> acl = edit.intern(setAcl.acl());
        Stat stat = update(
                ZnodeTrail.toInternalPath(setAcl.path()),
                znode -> znode.content().withAcl(acl).withAversion(setAcl.version()));
        return stat == null ? TxnResult.failed(setAcl.type(), ErrorCode.NO_NODE) : TxnResult.ok(setAcl.type(), stat);
    }

    /// Updates the znode at `path` and returns its new stat, or null if it does not exist.
    private @Nullable Stat update(String path, Function<Znode, ZnodeContent> contentUpdate) {
        ZnodeTrail trail = edit.trailTo(path);
        if (trail == null) {
            return null;
        }
        return edit.replace(trail, path, contentUpdate.apply(trail.last())).stat();
    }

    private TxnResult multi(Txn.Multi multi) {
        boolean failed = multi.txns().stream().anyMatch(Txn.Failed.class::isInstance);
        return TxnResult.of(multi, failed ? failedResults(multi) : applyMembers(multi));
    }

    private List<TxnResult> applyMembers(Txn.Multi multi) {
        List<TxnResult> parts = new ArrayList<>();
        for (Txn member : multi.txns()) {
            parts.add(apply(member));
        }
        return parts;
    }

    /// Applies nothing. Members before the first failed one get OK, and those after it RUNTIME_INCONSISTENCY.
    private static List<TxnResult> failedResults(Txn.Multi multi) {
        List<TxnResult> parts = new ArrayList<>();
        ErrorCode others = ErrorCode.OK;
        for (Txn member : multi.txns()) {
            if (member instanceof Txn.Failed(ErrorCode error)) {
                parts.add(TxnResult.failed(OpCode.ERROR, error));
                others = ErrorCode.RUNTIME_INCONSISTENCY;
            } else {
                parts.add(TxnResult.failed(OpCode.ERROR, others));
            }
        }
        return parts;
    }

    private TxnResult createSession(Txn.CreateSession createSession) {
        edit.addSession(header.session(), createSession.timeoutMillis());
        return TxnResult.ok(createSession.type());
    }

    /// First deletes the listed znodes, regardless of their current owner: during replay, one may be a newer
    /// znode with the same path, which a later txn recreates. Then deletes any other znodes of the session.
    private TxnResult closeSession(Txn.CloseSession closeSession) {
        SessionId session = header.session();
        List<String> listed = closeSession.ephemerals() == null ? List.of() : closeSession.ephemerals();
        Set<String> listedPaths = new HashSet<>(listed);
        // Drop the session's index at once. It may have 100,000 paths, and removing each costs more than the
        // delete.
        OrderedMap<String, Boolean> owned = edit.removeEphemeralIndex(session);
        listed.forEach(this::delete);
        for (String path : owned.keys()) {
            if (!listedPaths.contains(path)) {
                delete(path);
            }
        }
        edit.removeSession(session);
        return TxnResult.ok(closeSession.type());
    }
}
