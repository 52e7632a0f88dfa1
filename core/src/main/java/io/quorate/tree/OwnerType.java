package io.quorate.tree;

import io.quorate.model.SessionId;
import io.quorate.protocol.txn.Txn;

/// The meaning of a znode's `ephemeralOwner` field. The value alone is ambiguous: a session id of server 255
/// can look like a TTL, and in the layout of ZooKeeper 3.5.3 so does every session id of servers 128 and above.
/// So the type is determined once, when the znode is created or loaded, and stored with the value.
enum OwnerType {
    NONE,
    SESSION,
    CONTAINER,
    TTL;

    private static final OwnerType[] BY_CODE = values();

    /// Bits 63 to 40 of a TTL znode's `ephemeralOwner`: the extended type marker and feature number 0.
    private static final long TTL_MARKER = Txn.ttlOwner(0) >>> 40;

    /// Returns the type of the znode that `create` creates.
    static OwnerType of(Txn.Create create) {
        return switch (create.type()) {
            case CREATE_CONTAINER -> CONTAINER;
            case CREATE_TTL -> TTL;
            default -> create.ephemeral() ? SESSION : NONE;
        };
    }

    /// Infers the type of a znode in a snapshot.
    ///
    /// @param sessions the sessions of the snapshot; an owner found here is a session even if it looks like a
    ///     TTL
    static OwnerType of(long owner, TtlForms forms, OrderedMap<SessionId, Integer> sessions) {
        if (owner == 0) {
            return NONE;
        }
        if (owner == Txn.CONTAINER_OWNER) {
            return CONTAINER;
        }
        return looksLikeTtl(owner, forms) && !sessions.containsKey(new SessionId(owner)) ? TTL : SESSION;
    }

    private static boolean looksLikeTtl(long owner, TtlForms forms) {
        return switch (forms) {
            case MARKED -> owner >>> 40 == TTL_MARKER && ttlMillis(owner) != 0;
            case MARKED_OR_NEGATIVE -> owner < 0;
        };
    }

    static long ttlMillis(long owner) {
        return owner & Txn.MAX_TTL_MILLIS;
    }

    /// The byte that is stored in a {@link ZnodeRecord}.
    @SuppressWarnings("EnumOrdinal") // records exist only in memory
    byte code() {
        return (byte) ordinal();
    }

    static OwnerType ofCode(byte code) {
        return BY_CODE[code];
    }
}
