package io.quorate.shell.commands;

import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.protocol.client.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Deletes subtrees of any size, children before their parents. What cannot be deleted is left, with its parents.
final class SubtreeDeletion {
    static final int DEFAULT_BATCH = 1000;

    /// Requests in flight.
    private static final int AHEAD = 10;

    /// Total size of the paths in one request, which stays below the limit of a server (1 MiB by default).
    private static final int BATCH_BYTES = 256 * 1024;

    private final Client client;
    private final int batch;
    private final Omissions omissions;
    private final Pipeline pipeline = new Pipeline(AHEAD);
    private List<String> paths = new ArrayList<>();
    private int bytes;
    private long deleted;

    /// @param batch znodes per request
    SubtreeDeletion(Client client, int batch, Omissions omissions) {
        this.client = client;
        this.batch = Math.max(1, batch);
        this.omissions = omissions;
    }

    /// @return the number of deleted znodes
    long delete(String top) throws InterruptedException {
        deleted = 0;
        // A znode that cannot be read can be deleted if it has no children.
        SubtreeWalk walk = new SubtreeWalk(client, top, SubtreeWalk.ALL, new Omissions());
        Deque<SubtreeWalk.Found> open = new ArrayDeque<>();
        for (SubtreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
            while (!open.isEmpty() && open.element().depth() >= found.depth()) {
                add(open.pop().path());
            }
            open.push(found);
        }
        while (!open.isEmpty()) {
            add(open.pop().path());
        }
        send();
        pipeline.finish();
        return deleted;
    }

    private void add(String path) throws InterruptedException {
        paths.add(path);
        // A character takes at most three bytes.
        bytes += path.length() * 3;
        if (paths.size() >= batch || bytes > BATCH_BYTES) {
            send();
        }
    }

    private void send() throws InterruptedException {
        if (paths.isEmpty()) {
            return;
        }
        List<String> these = paths;
        List<Request> requests = new ArrayList<>();
        for (String path : these) {
            requests.add(new Request.Delete(path, Client.ANY_VERSION));
        }
        deleted += these.size();
        pipeline.send(() -> client.multi(requests), bytes, ignored -> {
            deleted -= these.size();
            deleteOneByOne(these);
        });
        paths = new ArrayList<>();
        bytes = 0;
    }

    /// One failure fails a whole request.
    private void deleteOneByOne(List<String> these) throws InterruptedException {
        for (String path : these) {
            try {
                var unused = Client.await(client.delete(path, Client.ANY_VERSION));
                deleted++;
            } catch (RequestException e) {
                if (e.is(Failure.NOT_EMPTY)) {
                    omissions.add(path, "it still has children");
                } else if (!e.is(Failure.NO_NODE)) {
                    omissions.add(path, e, "delete it");
                }
            }
        }
    }
}
