package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.CreateMode;
import io.quorate.client.RequestException;
import io.quorate.model.Acl;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.ArrayList;
import java.util.List;

/// Copies, moves and deletes a znode with all below it. What fits into one request is done at once or not at all.
record SubtreeChanges(Client client, int maxRequestBytes) {
    private static final int MOST_OPERATIONS = 1000;

    /// What an operation has beside its paths and data, with a small ACL.
    private static final int OPERATION_BYTES = 100;

    /// Refuses the root and system znodes: the server would do so after most of the others have gone.
    Fields delete(String top) throws InterruptedException, HttpErrorException {
        if (top.equals("/") || ZnodePaths.isWithin(top, ZnodePaths.SYSTEM)) {
            throw new HttpErrorException(400, "SYSTEM", top + " cannot be deleted.", new Fields().with("path", top));
        }
        List<String> paths = new Subtree(client, top).paths();
        List<Request> requests = new ArrayList<>();
        for (String path : paths.reversed()) {
            requests.add(new Request.Delete(path, Client.ANY_VERSION));
        }
        return apply(top, requests);
    }

    Fields copy(String from, String to) throws InterruptedException, HttpErrorException {
        List<Request> requests = new ArrayList<>();
        for (Subtree.Copy copy : copies(from, to)) {
            requests.add(creation(copy, ZnodePaths.moved(copy.znode().path(), from, to)));
        }
        return apply(to, requests);
    }

    /// Fails if a znode has changed meanwhile.
    Fields move(String from, String to) throws InterruptedException, HttpErrorException {
        List<Subtree.Copy> copies = copies(from, to);
        List<Request> requests = new ArrayList<>();
        for (Subtree.Copy copy : copies) {
            requests.add(creation(copy, ZnodePaths.moved(copy.znode().path(), from, to)));
        }
        for (Subtree.Copy copy : copies.reversed()) {
            requests.add(new Request.Delete(copy.znode().path(), copy.version()));
        }
        if (requests.stream().mapToLong(SubtreeChanges::size).sum() > maxRequestBytes) {
            throw new HttpErrorException(
                    413,
                    "TOO_LARGE_TO_MOVE",
                    from + " and the znodes below it are too large to be moved at once. Copy them, then delete " + from
                            + ".",
                    new Fields().with("path", from));
        }
        List<Response.Result> unused = Client.await(client.multi(requests));
        return new Fields().with("path", to).with("count", copies.size());
    }

    private List<Subtree.Copy> copies(String from, String to) throws InterruptedException, HttpErrorException {
        if (ZnodePaths.isWithin(to, from)) {
            throw new HttpErrorException(
                    400,
                    "INTO_ITSELF",
                    to + " is " + from + " itself or below it.",
                    new Fields().with("path", from).with("to", to));
        }
        Subtree subtree = new Subtree(client, from);
        List<Subtree.Copy> copies = subtree.copies();
        for (Subtree.Copy copy : copies) {
            // For the request that creates it.
            subtree.budget().addPath(ZnodePaths.moved(copy.znode().path(), from, to));
            if (copy.ephemeral()) {
                throw new HttpErrorException(
                        400,
                        "EPHEMERAL",
                        copy.znode().path() + " is ephemeral and cannot be copied.",
                        new Fields().with("path", copy.znode().path()));
            }
        }
        return copies;
    }

    /// Servers do not tell which znodes are containers or have a TTL, so copies are persistent.
    private static Request creation(Subtree.Copy copy, String to) {
        CreateMode mode = CreateMode.PERSISTENT;
        return new Request.Create(
                mode.op(), to, copy.znode().data(), new ArrayList<>(copy.znode().acl()), mode.flags(), 0);
    }

    private static long size(Request request) {
        return OPERATION_BYTES
                + switch (request) {
                    case Request.Create create -> bytes(create);
                    case Request.Delete delete ->
                        3L * String.valueOf(delete.path()).length();
                    default -> 0;
                };
    }

    private static long bytes(Request.Create create) {
        long acl = 0;
        if (create.acl() != null) {
            for (Acl entry : create.acl()) {
                acl += entry == null ? 0 : 20 + 3L * entry.identity().id().length();
            }
        }
        return acl + 3L * String.valueOf(create.path()).length() + (create.data() == null ? 0 : create.data().length);
    }

    /// Sends as few requests as possible. If one fails, the earlier ones have been applied, and the error says so.
    private Fields apply(String path, List<Request> requests) throws InterruptedException, HttpErrorException {
        int done = 0;
        while (done < requests.size()) {
            int end = done;
            long bytes = 0;
            while (end < requests.size() && end - done < MOST_OPERATIONS) {
                bytes += size(requests.get(end));
                if (end > done && bytes > maxRequestBytes) {
                    break;
                }
                end++;
            }
            try {
                List<Response.Result> unused = Client.await(client.multi(requests.subList(done, end)));
            } catch (RequestException e) {
                if (done == 0) {
                    throw e;
                }
                throw partly(path, done, requests.size(), e);
            }
            done = end;
        }
        return new Fields().with("path", path).with("count", requests.size());
    }

    static HttpErrorException partly(String path, int done, int total, RequestException cause) {
        return new HttpErrorException(
                502,
                "PARTLY",
                "Only " + done + " of " + total + " znodes are done: " + cause.getMessage(),
                new Fields()
                        .with("path", path)
                        .with("count", done)
                        .with("total", total)
                        .with("reason", cause.getMessage()));
    }
}
