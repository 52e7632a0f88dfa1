package io.quorate.subtree;

import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.protocol.client.Request;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Deletes a subtree of any size, children before their parents. A znode that cannot be deleted stays, with its
/// parents.
public final class SubtreeDeletion {
    private static final int MAX_IN_FLIGHT = 10;

    private final Client client;
    private final Omissions omissions;
    private long deletedSingly;

    private SubtreeDeletion(Client client, Omissions omissions) {
        this.client = client;
        this.omissions = omissions;
    }

    /// @param batch znodes per request
    /// @return the number of deleted znodes
    public static long delete(Client client, String top, int batch, Omissions omissions) throws InterruptedException {
        SubtreeDeletion deletion = new SubtreeDeletion(client, omissions);
        MultiPipeline multis = deletion.multis(MAX_IN_FLIGHT, batch, MultiPipeline.DEFAULT_BYTES);
        // A znode that cannot be read can be deleted if it has no children.
        SubtreeWalk walk = new SubtreeWalk(client, top, SubtreeWalk.ALL, new Omissions());
        Deque<Request> parents = new ArrayDeque<>();
        for (SubtreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
            while (parents.size() > found.depth()) {
                multis.add(parents.pop());
            }
            parents.push(new Request.Delete(found.path(), Client.ANY_VERSION));
        }
        multis.finish(parents);
        return multis.applied() + deletion.deletedSingly;
    }

    /// Deletes only these znodes.
    ///
    /// @param paths parents before their children
    /// @return the number of deleted znodes
    public static long delete(Client client, List<String> paths, int maxRequestBytes, Omissions omissions)
            throws InterruptedException {
        SubtreeDeletion deletion = new SubtreeDeletion(client, omissions);
        // With more in flight, a failed multi would fail those with the parents of its znodes.
        MultiPipeline multis = deletion.multis(1, MultiPipeline.DEFAULT_OPERATIONS, maxRequestBytes);
        multis.finish(requests(paths));
        return multis.applied() + deletion.deletedSingly;
    }

    private MultiPipeline multis(int maxInFlight, int batch, int maxBytes) {
        return new MultiPipeline(client, maxInFlight, batch, maxBytes, (deletes, ignored) -> deleteSingly(deletes));
    }

    /// @param paths parents before their children
    public static List<Request> requests(List<String> paths) {
        return paths.reversed().stream()
                .<Request>map(path -> new Request.Delete(path, Client.ANY_VERSION))
                .toList();
    }

    /// One failure fails a whole multi.
    private void deleteSingly(List<Request> deletes) throws InterruptedException {
        // If the first failure ends the deletion, no request may follow it.
        Pipeline pipeline = omissions.areForbidden() ? new Pipeline(1) : new Pipeline();
        for (Request delete : deletes) {
            String path = String.valueOf(delete.path());
            deletedSingly++;
            pipeline.send(() -> client.delete(path, Client.ANY_VERSION), path.length(), e -> {
                deletedSingly--;
                if (e.is(Failure.NOT_EMPTY)) {
                    omissions.add(path, "it still has children");
                } else if (!e.is(Failure.NO_NODE)) {
                    omissions.add(path, e, "delete it");
                }
            });
        }
        pipeline.finish();
    }
}
