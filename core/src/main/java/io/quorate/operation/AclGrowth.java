package io.quorate.operation;

import io.quorate.auth.AuthSettings;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.protocol.client.Request;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Computes how much larger than its request a txn becomes, without building the txn. Each `auth` entry of an ACL is
/// replaced by all logins of the client, so a request of 1 MB can grow into gigabytes.
public final class AclGrowth {
    private final List<Identity> identities;
    private final AuthSettings auth;

    /// The size of the entries that replace one `auth` entry; -1 until it is needed.
    private long loginBytes = -1;

    private AclGrowth(List<Identity> identities, AuthSettings auth) {
        this.identities = identities;
        this.auth = auth;
    }

    /// The additional bytes, if all operations of `request` succeed. Never negative.
    public static long bytesOf(Request request, List<Identity> identities, AuthSettings auth) {
        return new AclGrowth(identities, auth).of(request);
    }

    private long of(Request request) {
        return switch (request) {
            case Request.Create create -> of(create.acl());
            case Request.SetAcl setAcl -> of(setAcl.acl());
            case Request.Multi multi -> {
                long bytes = 0;
                for (int i = 0; i < multi.operations().size(); i++) {
                    bytes += of(multi.operations().get(i));
                }
                yield bytes;
            }
            default -> 0;
        };
    }

    private long of(@Nullable List<? extends @Nullable Acl> acl) {
        long bytes = 0;
        Set<Acl> counted = null;
        for (int i = 0; acl != null && i < acl.size(); i++) {
            Acl entry = acl.get(i);
            if (entry != null && entry.identity().scheme().equals(Identity.AUTH)) {
                counted = counted == null ? new HashSet<>() : counted;
                // Equal entries are stored once.
                bytes += counted.add(entry) ? Math.max(0, loginBytes(entry) - sizeOf(entry)) : 0;
            }
        }
        return bytes;
    }

    private long loginBytes(Acl authEntry) {
        if (loginBytes < 0) {
            List<Acl> logins = auth.resolve(List.of(authEntry), identities);
            loginBytes = logins == null
                    ? 0
                    : logins.stream().mapToLong(AclGrowth::sizeOf).sum();
        }
        return loginBytes;
    }

    private static long sizeOf(Acl entry) {
        return (long) Integer.BYTES
                + TxnSize.of(entry.identity().scheme())
                + TxnSize.of(entry.identity().id());
    }
}
