package io.quorate.shell.commands;

import io.quorate.client.Client;
import io.quorate.client.CreateMode;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.model.Acl;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// The znodes above a path, up to the root of the ensemble, which may be above a chroot.
final class Parents {
    private Parents() {}

    /// Creates the missing ones, persistent and with an open ACL.
    static void create(String path, Client client) throws InterruptedException {
        Client unrooted = client.unrooted();
        for (String parent : missing(path, client)) {
            try {
                var unused = Client.await(unrooted.create(parent, new byte[0], Acl.OPEN, CreateMode.PERSISTENT, 0));
            } catch (RequestException e) {
                if (!e.is(Failure.NODE_EXISTS)) {
                    throw e;
                }
            }
        }
    }

    /// The highest one that does not exist; null if all exist.
    static @Nullable String firstMissing(String path, Client client) throws InterruptedException {
        String first = missing(path, client).peekFirst();
        return first == null ? null : client.chroot().inward(first);
    }

    /// From the highest down, without the chroot.
    private static Deque<String> missing(String path, Client client) throws InterruptedException {
        Client unrooted = client.unrooted();
        Deque<String> missing = new ArrayDeque<>();
        String parent = parent(client.chroot().outward(path));
        while (parent.length() > 1
                && Client.await(unrooted.exists(parent, false)).isEmpty()) {
            missing.addFirst(parent);
            parent = parent(parent);
        }
        return missing;
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }
}
