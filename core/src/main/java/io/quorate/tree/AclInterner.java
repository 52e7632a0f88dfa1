package io.quorate.tree;

import io.quorate.model.Acl;
import java.util.List;

/// Keeps one copy of each distinct ACL list. A value like the tree it serves.
///
/// It forgets everything when it has reached its bound: what it gave out stays valid, only later equal
/// lists are copies again. Of two lists with the same hash it keeps the later.
///
/// @param latest the last that was kept; most znodes have the same as the one before
/// @param bytes an estimate of all that were added to `byHash`
record AclInterner(OrderedMap<Integer, List<Acl>> byHash, List<Acl> latest, long bytes) {
    private static final int MOST_LISTS = 4096;
    private static final long MAX_BYTES = 4L << 20;

    /// The objects of one entry, without the characters of its id.
    private static final int ENTRY_BYTES = 128;

    /// Knows {@link Acl#OPEN}, for znodes that have it to be {@linkplain Znode#packed packed}.
    static final AclInterner FRESH =
            new AclInterner(OrderedMap.<Integer, List<Acl>>empty().with(Acl.OPEN.hashCode(), Acl.OPEN), Acl.OPEN, 0);

    /// The kept list that equals `acl`, or an immutable copy of it.
    List<Acl> intern(List<Acl> acl) {
        if (latest.equals(acl)) {
            return latest;
        }
        List<Acl> kept = byHash.get(acl.hashCode());
        return kept != null && kept.equals(acl) ? kept : List.copyOf(acl);
    }

    /// @param acl as {@link #intern} gave it
    @SuppressWarnings("ReferenceEquality") // it gives the same list for equal ones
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
        AclInterner kept = byHash.size() < MOST_LISTS && bytes + added <= MAX_BYTES ? this : FRESH;
        return new AclInterner(kept.byHash.with(hash, acl), acl, kept.bytes + added);
    }
}
