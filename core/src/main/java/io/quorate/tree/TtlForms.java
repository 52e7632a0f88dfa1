package io.quorate.tree;

/// Which `ephemeralOwner` values in a snapshot are read as a TTL. New TTL znodes always use the marked form.
public enum TtlForms {
    /// The top byte is 0xFF, as every ZooKeeper since 3.5.4 writes it.
    MARKED,

    /// Also accepts the format of ZooKeeper 3.5.3: any negative value except the container marker, with the TTL
    /// in the low 40 bits. Requires all server ids to be below 128, since higher ids produce negative session
    /// ids.
    MARKED_OR_NEGATIVE
}
