package io.quorate.tree;

import io.quorate.model.Acl;
import io.quorate.model.EventType;
import java.util.List;

/// The creation, deletion or data change of one znode. A watcher is notified only if it has read permission: by
/// `acl`, or by `parentAcl` for a child watch on the parent. `parentAcl` is empty for the root.
///
/// @param type CREATED, DELETED or DATA_CHANGED
public record Change(EventType type, String path, List<Acl> acl, List<Acl> parentAcl) {
    /// The ACL that guards `event`, one of the events that this change triggers.
    public List<Acl> aclFor(EventType event) {
        return event == EventType.CHILDREN_CHANGED ? parentAcl : acl;
    }
}
