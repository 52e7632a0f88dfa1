package io.quorate.storage.inspection;

import io.quorate.model.Acl;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Turns txns into changes of selected znodes, with the data before and after. It keeps the current data of
/// each selected znode, starting from a snapshot.
public final class ZnodeChangeReader implements SnapshotSink {
    private final Predicate<String> filter;
    private final Consumer<ZnodeChange> consumer;
    private final Map<String, byte[]> data = new HashMap<>();

    /// @param filter selects the paths
    public ZnodeChangeReader(Predicate<String> filter, Consumer<ZnodeChange> consumer) {
        this.filter = filter;
        this.consumer = consumer;
    }

    @Override
    public void znode(ZnodeImage znode) {
        String path = znode.path().isEmpty() ? "/" : znode.path();
        if (filter.test(path)) {
            updateData(path, znode.data());
        }
    }

    public void add(LoggedTxn logged) {
        add(logged.header(), logged.txn());
    }

    private void add(TxnHeader header, Txn txn) {
        switch (txn) {
            case Txn.Create create -> created(header, create);
            case Txn.Delete(var ignored, String path) -> deleted(header, path, "");
            case Txn.SetData(var ignored, String path, byte[] after, int version) -> {
                if (filter.test(path)) {
                    emit(header, path, ZnodeChange.Kind.DATA_CHANGED, after, null, "version " + version);
                }
            }
            case Txn.SetAcl(String path, var acl, int ignored) -> {
                if (filter.test(path)) {
                    emit(header, path, ZnodeChange.Kind.ACL_CHANGED, data.get(path), acl, acl.toString());
                }
            }
            case Txn.Multi(List<Txn> members) -> {
                if (members.stream().noneMatch(Txn.Failed.class::isInstance)) {
                    members.forEach(member -> add(header, member));
                }
            }
            case Txn.CloseSession(List<String> ephemerals) -> {
                if (ephemerals != null) {
                    ephemerals.forEach(path -> deleted(header, path, "its session ended"));
                }
            }
            // These txns change no znode.
            case Txn.Check ignored -> {}
            case Txn.CreateSession ignored -> {}
            case Txn.Failed ignored -> {}
        }
    }

    private void created(TxnHeader header, Txn.Create create) {
        if (filter.test(create.path())) {
            String kind = create.ephemeral()
                    ? "ephemeral"
                    : create.ttlMillis() > 0 ? "for " + create.ttlMillis() + " ms without a change" : "";
            emit(header, create.path(), ZnodeChange.Kind.CREATED, create.data(), create.acl(), kind);
        }
    }

    private void deleted(TxnHeader header, String path, String reason) {
        if (filter.test(path)) {
            emit(header, path, ZnodeChange.Kind.DELETED, null, null, reason);
            data.remove(path);
        }
    }

    private void emit(
            TxnHeader header,
            String path,
            ZnodeChange.Kind kind,
            byte @Nullable [] after,
            @Nullable List<Acl> acl,
            String detail) {
        consumer.accept(new ZnodeChange(header, path, kind, data.get(path), after, acl, detail));
        updateData(path, after);
    }

    private void updateData(String path, byte @Nullable [] now) {
        if (now == null) {
            data.remove(path);
        } else {
            data.put(path, now);
        }
    }
}
