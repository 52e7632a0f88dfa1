package io.quorate.simulation.reference;

import io.quorate.model.Acl;
import io.quorate.model.EventType;
import java.util.List;

/// A change of a znode that can trigger watches.
///
/// @param type created, deleted or data changed
/// @param acl the znode's ACL after the change, or its last ACL if it was deleted
/// @param parentAcl the parent's ACL, which guards the parent's child event
public record Change(EventType type, String path, List<Acl> acl, List<Acl> parentAcl) {}
