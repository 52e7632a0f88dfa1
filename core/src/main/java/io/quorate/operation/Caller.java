package io.quorate.operation;

import io.quorate.model.Identity;
import io.quorate.model.SessionId;
import java.util.List;

/// The client that sent a request.
///
/// @param watcher the number of the connection for which watches are registered
/// @param identities all identities of the connection, including `ip`, in the order in which they were added
/// @param knowsFeatures whether the connection has read the feature znodes, and so is treated as a ClickHouse
///     Keeper client
public record Caller(SessionId session, long watcher, List<Identity> identities, boolean knowsFeatures) {
    public Caller(SessionId session, long watcher, List<Identity> identities) {
        this(session, watcher, identities, false);
    }
}
