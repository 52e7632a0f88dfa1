package io.quorate.simulation.checker;

import io.quorate.model.ZnodePath;
import io.quorate.protocol.txn.Txn;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.reference.ZnodeVersion;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The state that each operation of a txn sees: the state before the txn, plus the earlier operations' changes.
final class StateOverlay {
    /// @param incarnation the zxid that created the znode, 0 for one that this txn creates
    record ZnodeSummary(long incarnation, int version, int aversion, int cversion, int children, boolean ephemeral) {
        private static ZnodeSummary of(ZnodeVersion entry) {
            return new ZnodeSummary(
                    entry.stat().czxid(),
                    entry.stat().version(),
                    entry.stat().aversion(),
                    entry.stat().cversion(),
                    entry.children().size(),
                    entry.isEphemeral());
        }

        private ZnodeSummary withVersion(int other) {
            return new ZnodeSummary(incarnation, other, aversion, cversion, children, ephemeral);
        }

        private ZnodeSummary withAversion(int other) {
            return new ZnodeSummary(incarnation, version, other, cversion, children, ephemeral);
        }

        private ZnodeSummary withChildren(int otherCversion, int change) {
            return new ZnodeSummary(incarnation, version, aversion, otherCversion, children + change, ephemeral);
        }
    }

    private final State state;
    // A null value marks a deleted znode.
    private final Map<String, @Nullable ZnodeSummary> changed = new HashMap<>();

    StateOverlay(State state) {
        this.state = state;
    }

    @Nullable
    ZnodeSummary find(String path) {
        if (changed.containsKey(path)) {
            return changed.get(path);
        }
        ZnodeVersion entry = state.find(path);
        return entry == null ? null : ZnodeSummary.of(entry);
    }

    /// Applies one operation without validating it.
    void apply(Txn txn) {
        switch (txn) {
            case Txn.Create create -> created(create);
            case Txn.Delete(var _, String path) -> {
                changed.put(path, null);
                ZnodeSummary parent = find(ZnodePath.parent(path));
                if (parent != null) {
                    changed.put(ZnodePath.parent(path), parent.withChildren(parent.cversion(), -1));
                }
            }
            case Txn.SetData(var _, String path, var _, int version) -> {
                ZnodeSummary znode = find(path);
                changed.put(path, znode == null ? null : znode.withVersion(version));
            }
            case Txn.SetAcl(String path, var _, int version) -> {
                ZnodeSummary znode = find(path);
                changed.put(path, znode == null ? null : znode.withAversion(version));
            }
            case Txn.Check _, Txn.Multi _, Txn.CreateSession _, Txn.CloseSession _, Txn.Failed _ -> {
                // These change no znode, or cannot be part of a multi.
            }
        }
    }

    private void created(Txn.Create create) {
        changed.put(create.path(), new ZnodeSummary(0, 0, 0, 0, 0, create.ephemeral()));
        String path = ZnodePath.parent(create.path());
        ZnodeSummary parent = find(path);
        if (parent != null) {
            changed.put(path, parent.withChildren(create.parentCversion(), 1));
        }
    }
}
