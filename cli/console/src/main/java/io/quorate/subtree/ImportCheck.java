package io.quorate.subtree;

import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Finds the ACLs, TTLs and sizes in a file that the server would reject, and changes nothing. Call
/// {@link #add} for each znode, and then {@link #finish}.
///
/// Only the server knows its schemes and its `jute.maxbuffer`. It is asked to create a znode below
/// one that does not exist. That always fails, but servers check size and ACL before the parent.
public final class ImportCheck {
    /// Servers are assumed to accept requests of this size.
    private static final int SMALL_BYTES = 32 * 1024;

    /// An entry of an ACL has its permissions and two lengths beside its text.
    private static final int ENTRY_BYTES = 3 * Integer.BYTES;

    private final Client client;
    private final String nowhere = "/import-check-" + UUID.randomUUID() + "/x";

    /// Identities that the server has not seen yet, each with its first line.
    private final Map<Identity, Integer> unchecked = new LinkedHashMap<>();

    private long uncheckedBytes;

    /// It is checked last, as an import to `/` leaves it out.
    private @Nullable ListedZnode highest;

    private @Nullable ListedZnode largest;
    private long largestBytes;
    private long allBytes;
    private boolean isTtlChecked;

    public ImportCheck(Client client) {
        this.client = client;
    }

    public void add(ListedZnode listed) throws InvalidFileException, InterruptedException {
        ListedZnode lower = listed;
        if (highest == null || listed.path().length() < highest.path().length()) {
            lower = highest;
            highest = listed;
        }
        if (lower != null) {
            include(lower);
        }
    }

    /// @param from the top of the subtree in the file
    /// @param to the path that replaces it
    public void finish(String from, String to) throws InvalidFileException, InterruptedException {
        if (highest != null && !ZnodePaths.moved(highest.path(), from, to).equals("/")) {
            include(highest);
        }
        checkIdentities();
        if (largest != null && largestBytes > SMALL_BYTES) {
            checkSize(largest, ZnodePaths.moved(largest.path(), from, to));
        }
    }

    /// A size of requests that the server accepts. It is asked only for a file that would need many small ones.
    public int acceptedBytes() throws InterruptedException {
        boolean isLarge = allBytes > MultiPipeline.DEFAULT_BYTES;
        return isLarge && acceptsSize(MultiPipeline.DEFAULT_BYTES, Acl.OPEN)
                ? MultiPipeline.DEFAULT_BYTES
                : SMALL_BYTES;
    }

    private void include(ListedZnode listed) throws InvalidFileException, InterruptedException {
        long bytes = (long) listed.znode().dataBytes() + bytesOf(listed.path());
        for (Acl entry : listed.znode().acl()) {
            Identity identity = entry.identity();
            long entryBytes = (long) ENTRY_BYTES + bytesOf(identity.scheme()) + bytesOf(identity.id());
            bytes += entryBytes;
            if (!identity.equals(Identity.ANYONE) && !unchecked.containsKey(identity)) {
                if (uncheckedBytes + entryBytes > SMALL_BYTES) {
                    checkIdentities();
                }
                unchecked.put(identity, listed.line());
                uncheckedBytes += entryBytes;
            }
        }
        if (listed.znode().type().ttlMillis() > 0 && !isTtlChecked) {
            checkTtl(listed);
        }
        allBytes += bytes;
        if (bytes > largestBytes) {
            largest = listed;
            largestBytes = bytes;
        }
    }

    private void checkTtl(ListedZnode listed) throws InvalidFileException, InterruptedException {
        isTtlChecked = true;
        try {
            var _ = Client.await(new ExportedZnode(
                            nowhere, null, Acl.OPEN, -1, listed.znode().type(), false)
                    .create(client));
        } catch (RequestException e) {
            if (e.is(Failure.UNIMPLEMENTED)) {
                throw new InvalidFileException(
                        listed.line(), "a znode with a TTL needs extendedTypesEnabled=true on the servers");
            }
            if (!Calls.isRejection(e)) {
                throw e;
            }
        }
    }

    private void checkIdentities() throws InvalidFileException, InterruptedException {
        if (!unchecked.isEmpty() && !accepts(List.copyOf(unchecked.keySet()))) {
            for (Map.Entry<Identity, Integer> entry : unchecked.entrySet()) {
                if (!accepts(List.of(entry.getKey()))) {
                    throw new InvalidFileException(entry.getValue(), rejection(entry.getKey()));
                }
            }
        }
        unchecked.clear();
        uncheckedBytes = 0;
    }

    private static String rejection(Identity identity) {
        String advice = switch (identity.scheme()) {
            case Identity.AUTH -> "log in first, as auth stands for your logins";
            case "world" -> "expected world:anyone";
            case "ip" -> "expected an IP address or a network";
            case "digest" -> "expected digest:USER:HASH";
            default -> "the server does not know the scheme, or the id is invalid";
        };
        // The id of a malformed digest may be a password.
        String id = identity.scheme().equals("digest") ? "..." : identity.id();
        return "the server rejects " + identity.scheme() + ":" + id + " in the ACL of this znode; " + advice;
    }

    private boolean accepts(List<Identity> identities) throws InterruptedException {
        List<Acl> acl = identities.stream().map(one -> new Acl(Acl.ALL, one)).toList();
        try {
            tryCreate(0, acl);
            return true;
        } catch (RequestException e) {
            if (!e.is(Failure.INVALID_ACL)) {
                throw e;
            }
            return false;
        }
    }

    private void checkSize(ListedZnode listed, String path) throws InvalidFileException, InterruptedException {
        int dataBytes = listed.znode().dataBytes();
        if (!acceptsSize(
                Math.max(0, dataBytes + bytesOf(path) - bytesOf(nowhere)),
                listed.znode().acl())) {
            throw new InvalidFileException(
                    listed.line(),
                    "the server did not accept a request of the size of this znode, which has " + dataBytes
                            + " bytes of data; shorten it, or raise jute.maxbuffer on the servers");
        }
    }

    /// A server closes the connection of a request that is too large.
    private boolean acceptsSize(int dataBytes, List<Acl> acl) throws InterruptedException {
        // A connection that is lost at this point has another cause.
        var _ = Client.await(client.exists(nowhere, false));
        try {
            tryCreate(dataBytes, acl);
            return true;
        } catch (RequestException e) {
            if (!e.is(Failure.CONNECTION_LOSS)) {
                throw e;
            }
            return false;
        }
    }

    private void tryCreate(int dataBytes, List<Acl> acl) throws InterruptedException {
        try {
            var _ = Client.await(new ExportedZnode(nowhere, new byte[dataBytes], acl).create(client));
        } catch (RequestException e) {
            // The second comes from a server at its memory limit, and is no fault of the file.
            if (!e.is(Failure.NO_NODE) && !e.is(Failure.BAD_ARGUMENTS)) {
                throw e;
            }
        }
    }

    private static int bytesOf(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
