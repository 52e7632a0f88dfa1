package io.quorate.simulation.reference;

import io.quorate.model.SessionId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A state with tentative changes, so that the operations of a multi see the earlier ones.
final class TentativeState implements Znodes {
    private final State state;
    // A null value marks a deleted znode.
    private final Map<String, @Nullable ZnodeVersion> changed = new HashMap<>();

    TentativeState(State state) {
        this.state = state;
    }

    State state() {
        return state;
    }

    @Override
    public @Nullable ZnodeVersion find(String path) {
        return changed.containsKey(path) ? changed.get(path) : state.find(path);
    }

    @Override
    public void put(String path, @Nullable ZnodeVersion entry) {
        changed.put(path, entry);
    }

    @Override
    public List<String> ephemeralsOf(SessionId session) {
        return state.ephemeralsOf(session);
    }

    /// Whether the session is a live global session.
    boolean hasSession(SessionId session) {
        return state.sessions().containsKey(session);
    }

    @Override
    public void putSession(SessionId session, @Nullable Integer timeoutMillis) {}

    @Override
    public void changed(Change change) {}
}
