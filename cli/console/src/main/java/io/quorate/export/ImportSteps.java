package io.quorate.export;

import io.quorate.client.Client;
import io.quorate.client.CreateMode;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// What an import does beside creating the znodes of the file. Failures are a {@link RequestException}.
public record ImportSteps(Client client) {
    /// Creations per request when a counter is increased, and their size.
    private static final int COUNTED_AT_ONCE = 500;

    private static final int COUNTED_BYTES = 256 * 1024;

    /// Creates what is missing from `top` down to the parent of `path`, empty and open to everybody.
    public void createParents(String top, String path) throws InterruptedException {
        for (int end = path.indexOf('/', Math.max(1, top.length())); end != -1; end = path.indexOf('/', end + 1)) {
            String parent = path.substring(0, end);
            try {
                if (Client.await(client.exists(parent, false)).isEmpty()) {
                    var unused = Client.await(client.create(parent, new byte[0], Acl.OPEN, CreateMode.PERSISTENT, 0));
                }
            } catch (RequestException e) {
                if (!e.is(Failure.NODE_EXISTS)) {
                    throw e;
                }
            }
        }
    }

    /// Increases the counter of a znode, so that new sequential children do not reuse numbers. The only way is to
    /// create children. Call it after all others were created.
    ///
    /// @param counter nothing is done if it is negative
    public void raiseCounter(String path, int counter) throws InterruptedException {
        Optional<Stat> stat = counter < 0 ? Optional.empty() : Client.await(client.exists(path, false));
        if (stat.isEmpty()) {
            return;
        }
        // A name that no imported child has.
        String guest = (path.equals("/") ? "" : path) + "/counting-" + UUID.randomUUID();
        // Two requests for each, and up to three bytes for a character.
        int atOnce = Math.clamp(COUNTED_BYTES / (6L * guest.length()), 1, COUNTED_AT_ONCE);
        CreateMode mode = CreateMode.PERSISTENT;
        for (long left = (long) counter - ExportedZnode.counter(stat.get()); left > 0; left -= atOnce) {
            List<Request> requests = new ArrayList<>();
            for (int i = 0; i < Math.min(left, atOnce); i++) {
                requests.add(
                        new Request.Create(mode.op(), guest, new byte[0], new ArrayList<>(Acl.OPEN), mode.flags(), 0));
                requests.add(new Request.Delete(guest, Client.ANY_VERSION));
            }
            var unused = Client.await(client.multi(requests));
        }
    }
}
