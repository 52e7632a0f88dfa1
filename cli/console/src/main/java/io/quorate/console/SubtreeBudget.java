package io.quorate.console;

import io.quorate.model.Acl;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Counts the memory that one request needs for a subtree. It is the server's heap, so the request fails before
/// the server does. Export and import count alike: the console imports what it has exported.
final class SubtreeBudget {
    static final int MAX_ZNODES = 200_000;

    /// An import or a copy needs the same amount again in the server's tree.
    static final long MAX_BYTES = Math.min(64L << 20, Runtime.getRuntime().maxMemory() / 8);

    /// The objects for a znode or an entry of an ACL, without their text and data.
    private static final int OBJECT_BYTES = 100;

    private static final int REFERENCE_BYTES = 8;

    private final Supplier<HttpErrorException> exceeded;
    private final Map<List<Acl>, List<Acl>> acls = new HashMap<>();
    private long bytes;

    SubtreeBudget(Supplier<HttpErrorException> exceeded) {
        this.exceeded = exceeded;
    }

    /// For reading `top` and the znodes below it.
    static SubtreeBudget of(String top) {
        return new SubtreeBudget(() -> new HttpErrorException(
                        413,
                        "TOO_LARGE",
                        top + " and the znodes below it have more than " + MAX_BYTES + " bytes. Use quorate shell.")
                .with("path", top)
                .with("limit", MAX_BYTES));
    }

    void add(long moreBytes) throws HttpErrorException {
        bytes += moreBytes;
        if (bytes > MAX_BYTES) {
            throw exceeded.get();
        }
    }

    void addPath(String path) throws HttpErrorException {
        add(OBJECT_BYTES + (long) Character.BYTES * path.length());
    }

    /// @return an equal list, which all znodes with this ACL share
    List<Acl> addAcl(List<Acl> acl) throws HttpErrorException {
        add((long) REFERENCE_BYTES * acl.size());
        List<Acl> shared = acls.putIfAbsent(acl, acl);
        if (shared != null) {
            return shared;
        }
        for (Acl entry : acl) {
            addPath(entry.identity().scheme() + entry.identity().id());
        }
        return acl;
    }
}
