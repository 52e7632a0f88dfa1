package io.quorate.shell.commands;

import io.quorate.client.Client;
import io.quorate.client.CreateMode;
import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A znode with its data and ACL, to be created elsewhere.
record ZnodeCopy(String path, byte[] data, List<Acl> acl, Stat stat) {
    private static final String SYSTEM = "/zookeeper";

    /// Size of a request without paths and data.
    private static final int REQUEST_BYTES = 100;

    boolean isEphemeral() {
        return stat.ephemeralOwner() != 0;
    }

    /// False for ephemerals and system znodes.
    boolean isPortable() {
        return !isEphemeral() && !isSystem(path);
    }

    static boolean isSystem(String path) {
        return path.equals(SYSTEM) || path.startsWith(SYSTEM + "/");
    }

    /// The size of a request that creates it.
    int requestBytes() {
        return data.length + path.length() + REQUEST_BYTES;
    }

    CompletableFuture<Response.Created> create(Client client, String to) {
        return client.create(to, data, acl, CreateMode.PERSISTENT, 0);
    }

    Request.Create at(String to) {
        return new Request.Create(
                CreateMode.PERSISTENT.op(), to, data, new ArrayList<>(acl), CreateMode.PERSISTENT.flags(), 0);
    }

    /// The path after `from` was renamed to `to`.
    static String moved(String path, String from, String to) {
        String below = from.equals("/") ? path : path.substring(from.length());
        String top = to.equals("/") ? "" : to;
        String there = top + (below.equals("/") ? "" : below);
        return there.isEmpty() ? "/" : there;
    }

    /// Whether its ACL was not shown as a whole. Servers hide digests from clients that cannot change the ACL, and a
    /// copy with hidden digests would lock everybody out.
    boolean hidesDigests() {
        return acl.stream()
                .anyMatch(entry -> entry.identity().scheme().equals("digest")
                        && entry.identity().id().endsWith(":x"));
    }
}
