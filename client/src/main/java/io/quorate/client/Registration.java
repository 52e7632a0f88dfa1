package io.quorate.client;

import io.quorate.recipe.Presence;

/// An instance in a {@link Registry}.
public final class Registration implements AutoCloseable {
    private final RecipeCalls calls;
    private final Presence presence;

    Registration(RecipeCalls calls, Presence presence) {
        this.calls = calls;
        this.presence = presence;
    }

    /// Removes the instance, unless a later registration has replaced it. Without a connection this returns at once,
    /// and the instance is removed with the next one.
    @Override
    public void close() {
        calls.awaitRemoval(presence::leave);
    }
}
