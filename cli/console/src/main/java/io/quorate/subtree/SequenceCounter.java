package io.quorate.subtree;

import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/// Raises the number of a znode's next sequential child. The only way is to create children, and to delete them again.

public final class SequenceCounter {
    /// Creations per request when a counter is increased, and their size.
    private static final int COUNTED_AT_ONCE = 500;

    private static final int COUNTED_BYTES = 256 * 1024;

    /// The permissions for that.
    public static final int PERMISSIONS = Acl.READ | Acl.CREATE | Acl.DELETE;

    private static final String GUEST = "counting-";
    private static final Pattern GUEST_PATH = Pattern.compile(".*/" + GUEST + "[-0-9a-f]{36}");

    private SequenceCounter() {}

    /// Whether this is one of those children.
    public static boolean isGuest(String path) {
        return path.contains(GUEST) && GUEST_PATH.matcher(path).matches();
    }

    /// Does nothing if the counter is as high, or if the znode is missing.
    public static void raise(Client client, String path, int counter) throws InterruptedException {
        Optional<Stat> stat = counter < 0 ? Optional.empty() : Client.await(client.exists(path, false));
        if (stat.isEmpty()) {
            return;
        }
        // A name that no imported child has.
        String guest = ZnodePath.child(path, GUEST + UUID.randomUUID());
        // Two requests for each, and up to three bytes for a character.
        int atOnce = Math.clamp(COUNTED_BYTES / (6L * guest.length()), 1, COUNTED_AT_ONCE);
        Request create = new ExportedZnode(guest, new byte[0], Acl.OPEN, -1).createRequest();
        for (long left = (long) counter - ExportedZnode.counter(stat.get()); left > 0; left -= atOnce) {
            List<Request> requests = new ArrayList<>();
            for (int i = 0; i < Math.min(left, atOnce); i++) {
                requests.add(create);
                requests.add(new Request.Delete(guest, Client.ANY_VERSION));
            }
            if (Calls.awaitUnless(Failure.NO_NODE, client.multi(requests)).isEmpty()) {
                // The server has deleted an empty container.
                return;
            }
        }
    }
}
