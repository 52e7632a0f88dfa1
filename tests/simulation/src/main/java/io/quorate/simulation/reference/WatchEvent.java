package io.quorate.simulation.reference;

import io.quorate.model.Acl;
import io.quorate.model.EventType;
import io.quorate.model.Identity;
import java.util.List;

/// A triggered watch event, before the ACL check.
///
/// @param acl the ACL that decides whether a client may receive the event
public record WatchEvent(EventType type, String path, List<Acl> acl) {
    /// Whether a client with these identities receives the event. If not, its one-shot watch is consumed
    /// anyway.
    public boolean reaches(List<Identity> identities) {
        return Permissions.allow(acl, Acl.READ, identities);
    }
}
