package io.quorate.simulation.reference;

import io.quorate.model.SessionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A mutable state that txns can be applied to.
sealed interface Znodes permits VersionStore, TentativeState {
    @Nullable
    ZnodeVersion find(String path);

    /// Replaces the znode at `path`; null deletes it.
    void put(String path, @Nullable ZnodeVersion entry);

    /// The paths a session owns, sorted.
    List<String> ephemeralsOf(SessionId session);

    /// A null timeout closes the session.
    void putSession(SessionId session, @Nullable Integer timeoutMillis);

    /// Records a change that can trigger watches.
    void changed(Change change);
}
