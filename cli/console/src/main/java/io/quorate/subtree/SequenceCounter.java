package io.quorate.subtree;

import io.quorate.client.Client;
import io.quorate.client.CreateMode;
import io.quorate.client.Failure;
import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/// Raises the number of a znode's next sequential child. The only way is to create children, and to delete them again.
public final class SequenceCounter {
    /// Creations per request when a counter is increased, and their size.
    private static final int COUNTED_AT_ONCE = 500;

    private static final int COUNTED_BYTES = 256 * 1024;

    private static final String GUEST = "counting-";
    private static final Pattern GUEST_PATH = Pattern.compile(".*/" + GUEST + "[-0-9a-f]{36}\\d*");

    private SequenceCounter() {}

    /// Whether this is one of those children.
    public static boolean isGuest(String path) {
        return path.contains(GUEST) && GUEST_PATH.matcher(path).matches();
    }

    /// Does nothing if the counter is as high, or if the znode is missing.
    public static void raise(Client client, String path, int counter) throws InterruptedException {
        // Two requests for each, and up to three bytes for a character.
        int atOnce = Math.clamp(COUNTED_BYTES / (6L * guestOf(path).length()), 1, COUNTED_AT_ONCE);
        for (int left = missing(client, path, counter); left > 0; left -= atOnce) {
            List<Request> requests = increments(path, Math.min(left, atOnce));
            if (Calls.awaitUnless(Failure.NO_NODE, client.multi(requests)).isEmpty()) {
                // The server has deleted an empty container.
                return;
            }
        }
    }

    /// How far the znode's counter is below `counter`; 0 if the znode is missing.
    static int missing(Client client, String path, int counter) throws InterruptedException {
        Optional<Stat> stat = counter < 0 ? Optional.empty() : Client.await(client.exists(path, false));
        return stat.map(found -> counter - ExportedZnode.counter(found)).orElse(0);
    }

    /// Operations of a multi that raise the counter by `count`.
    static List<Request> increments(String path, int count) {
        String guest = guestOf(path);
        List<Request> pair = List.of(
                new ExportedZnode(guest, new byte[0], Acl.OPEN).createRequest(),
                new Request.Delete(guest, Client.ANY_VERSION));
        return Collections.nCopies(count, pair).stream().flatMap(List::stream).toList();
    }

    /// Operations that fail a multi with `NO_NODE` if the znode has got a child since it had this stat. No version
    /// shows that a child was deleted and created again, but the name of a new sequential child does.
    static List<Request> check(String path, Stat stat) {
        String guest = guestOf(path);
        int counter = ExportedZnode.counter(stat);
        ZnodeType sequential = new ZnodeType(CreateMode.PERSISTENT_SEQUENTIAL, 0);
        // At its maximum, a counter stops.
        return counter == Integer.MAX_VALUE
                ? List.of()
                : List.of(
                        new ExportedZnode(guest, new byte[0], Acl.OPEN, -1, sequential, false).createRequest(),
                        new Request.Delete(guest + String.format(Locale.ROOT, "%010d", counter), Client.ANY_VERSION));
    }

    /// A name that no other child has.
    private static String guestOf(String path) {
        return ZnodePath.child(path, GUEST + UUID.randomUUID());
    }
}
