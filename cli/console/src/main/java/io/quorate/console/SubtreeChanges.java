package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.RequestException;
import io.quorate.subtree.MultiPipeline;
import io.quorate.subtree.Omissions;
import io.quorate.subtree.SubtreeCopy;
import io.quorate.subtree.SubtreeDeletion;
import io.quorate.subtree.ZnodeCopy;
import io.quorate.subtree.ZnodePaths;
import java.util.List;

/// Copies, moves and deletes subtrees. A change that fits into one request is atomic.
record SubtreeChanges(Client client, int maxRequestBytes) {
    /// Rejects the root and system znodes up front: the server would reject them only after most znodes are deleted.
    Fields delete(String top, Omissions omissions) throws InterruptedException, HttpErrorException {
        if (top.equals("/") || ZnodePaths.isSystem(top)) {
            throw new HttpErrorException(400, "SYSTEM", top + " cannot be deleted.").with("path", top);
        }
        Omissions unreadable = omissions.areForbidden() ? omissions : new Omissions();
        List<String> paths = new Subtree(client, top, unreadable).paths();
        if (unreadable.count() > 0) {
            // One at a time, as this server may have a low size limit for requests.
            return outcome(top, SubtreeDeletion.delete(client, top, 1, omissions), omissions);
        }
        MultiPipeline multis = multis();
        try {
            multis.finish(SubtreeDeletion.requests(paths));
        } catch (RequestException e) {
            throw partly(top, (int) multis.applied(), paths.size(), e);
        }
        return outcome(top, paths.size(), omissions);
    }

    Fields copy(String from, String to, Omissions omissions) throws InterruptedException, HttpErrorException {
        List<ZnodeCopy> copies = copies(from, to, omissions);
        MultiPipeline multis = multis();
        try {
            new SubtreeCopy(client, copies, from, to).copy(multis);
        } catch (RequestException e) {
            throw partly(to, (int) multis.applied(), copies.size(), e);
        }
        return outcome(to, copies.size(), omissions);
    }

    /// Fails if a znode has changed meanwhile.
    Fields move(String from, String to) throws InterruptedException, HttpErrorException {
        List<ZnodeCopy> copies = copies(from, to, Omissions.forbidden());
        SubtreeCopy copy = new SubtreeCopy(client, copies, from, to);
        if (copy.moveRequests().stream().mapToLong(MultiPipeline::sizeBytes).sum() > maxRequestBytes) {
            throw new HttpErrorException(
                            413,
                            "TOO_LARGE_TO_MOVE",
                            from + " and the znodes below it are too large to be moved at once. Copy them, then delete "
                                    + from + ".")
                    .with("path", from);
        }
        copy.move();
        return new Fields().with("path", to).with("count", copies.size());
    }

    private List<ZnodeCopy> copies(String from, String to, Omissions omissions)
            throws InterruptedException, HttpErrorException {
        if (ZnodePaths.isWithin(to, from)) {
            throw new HttpErrorException(400, "INTO_ITSELF", to + " is " + from + " itself or below it.")
                    .with("path", from)
                    .with("to", to);
        }
        Subtree subtree = new Subtree(client, from, omissions);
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

    /// Sends as few requests as possible. If one fails, the earlier ones have been applied.
    private MultiPipeline multis() {
        return new MultiPipeline(
                client, 1, MultiPipeline.DEFAULT_OPERATIONS, maxRequestBytes, MultiPipeline.Handler.FAIL);
    }

    static Fields outcome(String path, long count, Omissions omissions) {
        Fields fields = new Fields().with("path", path).with("count", count);
        return omissions.count() == 0
                ? fields
                : fields.with("omitted", omissions.count()).with("omittedPaths", omissions.paths());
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
