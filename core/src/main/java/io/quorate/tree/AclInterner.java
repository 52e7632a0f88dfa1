package io.quorate.tree;

import io.quorate.model.Acl;
import java.util.List;

/// An immutable cache that keeps one copy of each distinct ACL.
///
/// The cache is cleared when it reaches its limit. Lists returned earlier stay valid, but are no longer shared
/// with later equal lists. On a hash collision, the newer list replaces the older.
///
/// @param latest the most recently added ACL; most znodes have the same ACL as the previous one
/// @param bytes the estimated size of all lists added to `byHash`
record AclInterner(OrderedMap<Integer, List<Acl>> byHash, List<Acl> latest, long bytes) {
    private static final int MAX_LISTS = 4096;
    private static final long MAX_BYTES = 4L << 20;

    /// The overhead of one ACL entry, excluding the characters of its id.
    private static final int ENTRY_BYTES = 128;

    /// Contains only {@link Acl#OPEN}, so that znodes with that ACL can be {@linkplain Znode#packed packed}.
    static final AclInterner INITIAL =
            new AclInterner(OrderedMap.<Integer, List<Acl>>empty().with(Acl.OPEN.hashCode(), Acl.OPEN), Acl.OPEN, 0);

    /// Returns the cached list that equals `acl`, or else an immutable copy of `acl`.
    List<Acl> intern(List<Acl> acl) {
        if (latest.equals(acl)) {
            return latest;
        }
        List<Acl> kept = byHash.get(acl.hashCode());
        return kept != null && kept.equals(acl) ? kept : List.copyOf(acl);
    }

    /// @param acl a list returned by {@link #intern}
    @SuppressWarnings("ReferenceEquality") // intern returns the same instance for equal lists
    AclInterner with(List<Acl> acl) {
        if (acl == latest) {
            return this;
        }
        Integer hash = acl.hashCode();
        if (acl.equals(byHash.get(hash))) {
            return new AclInterner(byHash, acl, bytes);
        }
        long added = 0;
        for (Acl entry : acl) {
            added += ENTRY_BYTES + entry.identity().id().length();
        }
        AclInterner kept = byHash.size() < MAX_LISTS && bytes + added <= MAX_BYTES ? this : INITIAL;
        return new AclInterner(kept.byHash.with(hash, acl), acl, kept.bytes + added);
    }
}
