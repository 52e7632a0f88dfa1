package io.quorate.operation;

import io.quorate.model.Acl;
import io.quorate.model.EventType;
import io.quorate.tree.Change;
import io.quorate.watch.Watches;
import java.util.List;

/// Fires the watches that a change triggers.
public final class WatchTrigger {
    private WatchTrigger() {}

    /// Receives each event for each watcher.
    public interface Listener {
        /// @param acl the watcher may be notified only if this ACL grants it read permission
        void onEvent(long watcher, EventType type, String path, List<Acl> acl);
    }

    /// Reports `change` to `listener` for each matching watcher, and removes the one-shot watches that fired.
    public static void fire(Change change, Watches watches, Listener listener) {
        Watches.Delivery delivery = (watcher, type, path) -> listener.onEvent(
                watcher, type, path, type == EventType.CHILDREN_CHANGED ? change.parentAcl() : change.acl());
        watches.fire(change.type(), change.path(), delivery);
    }
}
