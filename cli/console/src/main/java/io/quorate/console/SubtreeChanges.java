package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.RequestException;
import io.quorate.client.ZnodePath;
import io.quorate.subtree.MultiPipeline;
import io.quorate.subtree.NotKept;
import io.quorate.subtree.Omissions;
import io.quorate.subtree.SubtreeCopy;
import io.quorate.subtree.SubtreeDeletion;
import io.quorate.subtree.SubtreeMove;
import io.quorate.subtree.ZnodeCopy;
import io.quorate.subtree.ZnodePaths;
import io.quorate.tree.Tree;
import java.util.List;
import java.util.function.Supplier;

/// Copies, moves and deletes subtrees. A change that fits into one request is atomic.
record SubtreeChanges(Client client, Supplier<Tree> tree, int maxRequestBytes, Progress progress) {
    /// Rejects the root and system znodes up front: the server would reject them only after most znodes are deleted.
    Fields delete(String top, SeenZnodes seen, Omissions omissions) throws InterruptedException, HttpErrorException {
        if (top.equals("/") || ZnodePaths.isSystem(top)) {
            throw new HttpErrorException(400, "SYSTEM", top + " cannot be deleted.").with("path", top);
        }
        Omissions unreadable = omissions.areForbidden() ? omissions : new Omissions();
        List<String> paths = new Subtree(client, top, unreadable).paths();
        String added = seen.firstNew(paths);
        if (added != null) {
            throw new HttpErrorException(
                            409,
                            "ADDED",
                            added + " was created after the znodes were counted, so " + top + " is not deleted.")
                    .with("path", top)
                    .with("added", added);
        }
        if (unreadable.count() > 0) {
            return outcome(top, SubtreeDeletion.delete(client, paths, maxRequestBytes, omissions), omissions);
        }
        MultiPipeline multis = multis(paths.size());
        try {
            multis.finish(SubtreeDeletion.requests(paths));
        } catch (RequestException e) {
            throw partly(top, (int) multis.applied(), paths.size(), e);
        }
        return outcome(top, paths.size(), omissions);
    }

    Fields copy(String from, String to, Omissions omissions) throws InterruptedException, HttpErrorException {
        List<ZnodeCopy> copies = copies(from, to, omissions);
        MultiPipeline multis = multis(copies.size());
        try {
            NotKept notKept = new SubtreeCopy(client, copies, from, to).run(multis);
            return with(notKept, outcome(to, copies.size(), omissions));
        } catch (RequestException e) {
            throw partly(to, (int) multis.applied(), copies.size(), e);
        }
    }

    /// Fails if a znode has changed meanwhile.
    Fields move(String from, String to) throws InterruptedException, HttpErrorException {
        List<ZnodeCopy> copies = copies(from, to, Omissions.forbidden());
        SubtreeMove move = new SubtreeMove(client, copies, from, to, maxRequestBytes);
        if (!move.fits()) {
            throw new HttpErrorException(
                            413,
                            "TOO_LARGE_TO_MOVE",
                            from + " and the znodes below it are too large to be moved at once. Copy them, then delete "
                                    + from + ".")
                    .with("path", from);
        }
        move.run(true);
        return new Fields().with("path", to).with("count", copies.size());
    }

    private List<ZnodeCopy> copies(String from, String to, Omissions omissions)
            throws InterruptedException, HttpErrorException {
        ZnodePath.check(to);
        if (ZnodePaths.isWithin(to, from)) {
            throw new HttpErrorException(400, "INTO_ITSELF", to + " is " + from + " itself or below it.")
                    .with("path", from)
                    .with("to", to);
        }
        Subtree subtree = new Subtree(client, from, omissions);
        List<ZnodeCopy> copies = subtree.copies(tree);
        for (ZnodeCopy copy : copies) {
            // For the request that creates it.
            subtree.budget().addPath(ZnodePaths.moved(copy.path(), from, to));
            if (copy.isEphemeral()) {
                throw new HttpErrorException(
                                400, "EPHEMERAL", copy.path() + " is ephemeral and cannot be copied or moved.")
                        .with("path", copy.path());
            }
        }
        return copies;
    }

    /// Sends as few requests as possible. If one fails, the earlier ones have been applied.
    private MultiPipeline multis(int operations) {
        var multis = new MultiPipeline(
                client, 1, MultiPipeline.DEFAULT_OPERATIONS, maxRequestBytes, MultiPipeline.Handler.FAIL);
        progress.count(operations, multis::applied);
        return multis;
    }

    static Fields outcome(String path, long count, Omissions omissions) {
        return with(omissions, new Fields().with("path", path).with("count", count));
    }

    static Fields with(Omissions omissions, Fields fields) {
        return omissions.count() == 0
                ? fields
                : fields.with("omitted", omissions.count()).with("omittedPaths", omissions.paths());
    }

    static Fields with(NotKept notKept, Fields outcome) {
        return notKept.sentences().isEmpty() ? outcome : outcome.with("notKept", notKept.sentences());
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
                .with("reason", cause.getMessage())
                .with("cause", new Fields().with("failure", cause.failure()).with("path", cause.path()));
    }
}
