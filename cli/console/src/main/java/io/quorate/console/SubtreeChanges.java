package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.RequestException;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.subtree.MultiPipeline;
import io.quorate.subtree.SubtreeDeletion;
import io.quorate.subtree.ZnodeCopy;
import io.quorate.subtree.ZnodePaths;
import java.util.List;

/// Copies, moves and deletes subtrees. A change that fits into one request is atomic.
record SubtreeChanges(Client client, int maxRequestBytes) {
    /// Rejects the root and system znodes up front: the server would reject them only after most znodes are deleted.
    Fields delete(String top) throws InterruptedException, HttpErrorException {
        if (top.equals("/") || ZnodePaths.isSystem(top)) {
            throw new HttpErrorException(400, "SYSTEM", top + " cannot be deleted.").with("path", top);
        }
        return apply(top, SubtreeDeletion.requests(new Subtree(client, top).paths()));
    }

    Fields copy(String from, String to) throws InterruptedException, HttpErrorException {
        return apply(to, ZnodeCopy.copyRequests(copies(from, to), from, to));
    }

    /// Fails if a znode has changed meanwhile.
    Fields move(String from, String to) throws InterruptedException, HttpErrorException {
        List<ZnodeCopy> copies = copies(from, to);
        List<Request> requests = ZnodeCopy.moveRequests(copies, from, to);
        if (requests.stream().mapToLong(MultiPipeline::sizeBytes).sum() > maxRequestBytes) {
            throw new HttpErrorException(
                            413,
                            "TOO_LARGE_TO_MOVE",
                            from + " and the znodes below it are too large to be moved at once. Copy them, then delete "
                                    + from + ".")
                    .with("path", from);
        }
        List<Response.Result> unused = Client.await(client.multi(requests));
        return new Fields().with("path", to).with("count", copies.size());
    }

    private List<ZnodeCopy> copies(String from, String to) throws InterruptedException, HttpErrorException {
        if (ZnodePaths.isWithin(to, from)) {
            throw new HttpErrorException(400, "INTO_ITSELF", to + " is " + from + " itself or below it.")
                    .with("path", from)
                    .with("to", to);
        }
        Subtree subtree = new Subtree(client, from);
        List<ZnodeCopy> copies = subtree.copies();
        for (ZnodeCopy copy : copies) {
            // For the request that creates it.
            subtree.budget().addPath(ZnodePaths.moved(copy.path(), from, to));
            if (copy.isEphemeral()) {
                throw new HttpErrorException(400, "EPHEMERAL", copy.path() + " is ephemeral and cannot be copied.")
                        .with("path", copy.path());
            }
        }
        return copies;
    }

    /// Sends as few requests as possible. If one fails, the earlier ones have been applied, and the error says so.
    private Fields apply(String path, List<Request> requests) throws InterruptedException, HttpErrorException {
        MultiPipeline multis = new MultiPipeline(
                client, 1, MultiPipeline.DEFAULT_OPERATIONS, maxRequestBytes, MultiPipeline.Handler.FAIL);
        try {
            multis.finish(requests);
        } catch (RequestException e) {
            throw partly(path, (int) multis.applied(), requests.size(), e);
        }
        return new Fields().with("path", path).with("count", requests.size());
    }

    /// @throws RequestException `cause` itself if nothing is done
    static HttpErrorException partly(String path, int done, int total, RequestException cause) {
        if (done == 0) {
            throw cause;
        }
        return new HttpErrorException(
                        502, "PARTLY", "Only " + done + " of " + total + " znodes are done: " + cause.getMessage())
                .with("path", path)
                .with("count", done)
                .with("total", total)
                .with("reason", cause.getMessage());
    }
}
