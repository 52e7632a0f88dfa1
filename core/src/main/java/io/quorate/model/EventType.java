package io.quorate.model;

import org.jspecify.annotations.Nullable;

/// The type of a watch event.
public enum EventType {
    CREATED(1),
    DELETED(2),
    DATA_CHANGED(3),
    CHILDREN_CHANGED(4);

    private final int code;

    EventType(int code) {
        this.code = code;
    }

    /// The number on the wire.
    public int code() {
        return code;
    }

    /// Returns the type for a wire code, or null if the code is unknown.
    public static @Nullable EventType of(int code) {
        return switch (code) {
            case 1 -> CREATED;
            case 2 -> DELETED;
            case 3 -> DATA_CHANGED;
            case 4 -> CHILDREN_CHANGED;
            default -> null;
        };
    }
}
