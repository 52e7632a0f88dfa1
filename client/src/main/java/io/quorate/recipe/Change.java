package io.quorate.recipe;

/// One step of a {@link ZnodeTransaction}.
///
/// @param data empty for a delete and a check
/// @param version that the znode must have; -1 for any
public record Change(Kind kind, String path, byte[] data, int version) {
    public enum Kind {
        CREATE,
        /// Without a version, this creates a missing znode.
        SET,
        DELETE,
        CHECK
    }

    public boolean hasVersion() {
        return version != Requests.ANY_VERSION;
    }

    boolean mayCreate() {
        return kind == Kind.CREATE || (kind == Kind.SET && !hasVersion());
    }
}
