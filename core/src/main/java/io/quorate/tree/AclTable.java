package io.quorate.tree;

import io.quorate.model.Acl;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The distinct ACLs of a tree, each with the number of znodes that have it. Immutable. The open ACL is not
/// counted. Lists are sorted by content, so that clients cannot slow down a lookup with equal hashes.
final class AclTable {
    static final AclTable EMPTY = new AclTable(OrderedMap.empty(), null, 0);

    /// Ordered by `acl` alone.
    private record Shared(List<Acl> acl, int znodes) implements Comparable<Shared> {
        @Override
        public int compareTo(Shared other) {
            int order = Integer.compare(acl.size(), other.acl.size());
            for (int i = 0; order == 0 && i < acl.size(); i++) {
                order = compare(acl.get(i), other.acl.get(i));
            }
            return order;
        }

        private static int compare(Acl a, Acl b) {
            int order = a.identity().id().compareTo(b.identity().id());
            if (order == 0) {
                order = a.identity().scheme().compareTo(b.identity().scheme());
            }
            return order == 0 ? Integer.compare(a.permissions(), b.permissions()) : order;
        }
    }

    private final OrderedMap<Shared, Shared> others;

    /// The last changed entry. It overrides `others`, because most znodes have the ACL of the previous one.
    private final @Nullable Shared latest;

    private final long bytes;

    private AclTable(OrderedMap<Shared, Shared> others, @Nullable Shared latest, long bytes) {
        this.others = others;
        this.latest = latest;
        this.bytes = bytes;
    }

    /// Returns the shared list that equals `acl`, or else an immutable copy of `acl`.
    List<Acl> intern(List<Acl> acl) {
        if (Acl.OPEN.equals(acl)) {
            return Acl.OPEN;
        }
        Shared found = find(acl);
        return found == null ? List.copyOf(acl) : found.acl;
    }

    private @Nullable Shared find(List<Acl> acl) {
        return latest != null && latest.acl.equals(acl) ? latest : others.get(new Shared(acl, 0));
    }

    /// Returns a copy in which one more znode (`change` is 1) or one fewer (-1) has the interned `acl`.
    @SuppressWarnings("ReferenceEquality") // find returns the instance
    AclTable counting(@Nullable List<Acl> acl, int change) {
        if (acl == null || MemoryCost.isOpen(acl)) {
            return this;
        }
        Shared found = find(acl);
        OrderedMap<Shared, Shared> rest = found == latest && found != null ? others : all();
        if (found == null) {
            return new AclTable(rest, new Shared(acl, change), bytes + MemoryCost.ofAcl(acl));
        }
        return found.znodes + change == 0
                ? new AclTable(rest.without(found), null, bytes - MemoryCost.ofAcl(acl))
                : new AclTable(rest, new Shared(found.acl, found.znodes + change), bytes);
    }

    private OrderedMap<Shared, Shared> all() {
        return latest == null ? others : others.with(latest, latest);
    }

    /// The {@linkplain MemoryCost logical size} of all lists.
    long bytes() {
        return bytes;
    }

    /// The open ACL and all others.
    List<List<Acl>> lists() {
        List<List<Acl>> lists = new ArrayList<>(List.of(Acl.OPEN));
        all().keys().forEach(shared -> lists.add(shared.acl));
        return lists;
    }
}
