package io.quorate.operation;

import io.quorate.model.Acl;
import io.quorate.model.EventType;
import io.quorate.tree.Change;
import io.quorate.watch.Watches;
import java.util.List;

/// Fires the watches that a change triggers.
public final class Announcement {
    private Announcement() {}

    /// Receives each event for each watcher.
    public interface Hearer {
        /// @param acl the watcher may be notified only if this ACL grants it read permission
        void hear(long watcher, EventType type, String path, List<Acl> acl);
    }

    /// Reports `change` to `listener` for each matching watcher, and removes the one-shot watches that fired.
    public static void announce(Change change, Watches watches, Hearer hearer) {
        Watches.Delivery delivery = (watcher, type, path) -> hearer.hear(
                watcher, type, path, type == EventType.CHILDREN_CHANGED ? change.parentAcl() : change.acl());
        switch (change.type()) {
            case CREATED -> watches.created(change.path(), delivery);
            case DELETED -> watches.deleted(change.path(), delivery);
            case DATA_CHANGED -> watches.dataChanged(change.path(), delivery);
            case CHILDREN_CHANGED -> {
                // Never recorded as a change: it is derived from a creation or deletion.
            }
        }
    }
}
