package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.export.ExportedZnode;
import io.quorate.model.Acl;
import io.quorate.model.Stat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Reads a znode and all below it. Each is read at another time, and znodes that are deleted meanwhile are left out.
record Subtree(Client client, String top, SubtreeBudget budget) {
    /// Requests in flight. Each reply may have a megabyte before the budget counts it.
    private static final int AHEAD = 32;

    /// A znode that is to be created elsewhere.
    record Copy(ExportedZnode znode, int version, boolean ephemeral) {}

    private record Announced(List<Acl> acl, int dataBytes) {}

    private interface Reader<T> {
        void read(String path, T reply) throws HttpErrorException;
    }

    Subtree(Client client, String top) {
        this(client, top, SubtreeBudget.of(top));
    }

    /// `top` and the paths of all znodes below it, parents before their children.
    ///
    /// @throws HttpErrorException if there are too many of them, or they are too long
    List<String> paths() throws InterruptedException, HttpErrorException {
        int below = Client.await(client.getAllChildrenNumber(top));
        if (below >= SubtreeBudget.MAX_ZNODES) {
            throw tooMany(below);
        }
        budget.addPath(top);
        List<String> all = new ArrayList<>(List.of(top));
        for (int listed = 0; listed < all.size(); ) {
            List<String> level = List.copyOf(all.subList(listed, all.size()));
            listed = all.size();
            ask(level, client::getAllChildren, (path, found) -> {
                for (String name : found.names().stream().sorted().toList()) {
                    all.add(ZnodePaths.child(path, name));
                    budget.addPath(all.getLast());
                }
                if (all.size() > SubtreeBudget.MAX_ZNODES) {
                    throw tooMany(all.size());
                }
            });
        }
        return all;
    }

    private HttpErrorException tooMany(int below) {
        return new HttpErrorException(
                413,
                "TOO_MANY",
                top + " has " + below + " znodes below it; the console handles up to " + SubtreeBudget.MAX_ZNODES
                        + " in one request. Use quorate shell.",
                new Fields().with("path", top).with("count", below).with("limit", SubtreeBudget.MAX_ZNODES));
    }

    /// @throws HttpErrorException if they are too many or too large, or if the server hides a part of an ACL
    List<Copy> copies() throws InterruptedException, HttpErrorException {
        List<String> paths = paths();
        // The stat tells the size of the data, so none are read if they are too large.
        Map<String, Announced> announced = new HashMap<>();
        ask(paths, client::getAcl, (path, found) -> {
            checkAcl(path, found.acl());
            budget.add(found.stat().dataLength());
            announced.put(
                    path, new Announced(budget.addAcl(found.acl()), found.stat().dataLength()));
        });
        List<Copy> copies = new ArrayList<>();
        ask(paths, path -> client.getData(path, false), (path, found) -> {
            Announced expected = announced.remove(path);
            // Ignore znodes that were created between the two requests.
            if (expected != null) {
                byte[] data = found.data() == null ? new byte[0] : found.data();
                budget.add(data.length - expected.dataBytes());
                Stat stat = found.stat();
                copies.add(new Copy(
                        ExportedZnode.of(path, data, expected.acl(), stat),
                        stat.version(),
                        stat.ephemeralOwner() != 0));
            }
        });
        return copies;
    }

    private static void checkAcl(String path, List<Acl> acl) throws HttpErrorException {
        if (AclLines.isHidden(acl)) {
            throw new HttpErrorException(
                    403,
                    "HIDDEN_ACL",
                    "The ACL of " + path + " is only shown to users who can change it. Sign in as one.",
                    new Fields().with("path", path));
        }
    }

    private <T> void ask(List<String> paths, Function<String, CompletableFuture<T>> request, Reader<T> reader)
            throws InterruptedException, HttpErrorException {
        for (int from = 0; from < paths.size(); from += AHEAD) {
            List<String> part = paths.subList(from, Math.min(paths.size(), from + AHEAD));
            List<CompletableFuture<T>> calls = part.stream().map(request).toList();
            for (int i = 0; i < part.size(); i++) {
                try {
                    reader.read(part.get(i), Client.await(calls.get(i)));
                } catch (RequestException e) {
                    if (!e.is(Failure.NO_NODE)) {
                        throw e;
                    }
                }
            }
        }
    }
}
