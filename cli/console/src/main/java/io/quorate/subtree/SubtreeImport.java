package io.quorate.subtree;

import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.model.Acl;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Creates the znodes of an exported file: call {@link #add} for each, then {@link #finish}, then
/// {@link #raiseCounter} for each, and in any case {@link #restoreAcls}. Failures are a {@link RequestException}.
public final class SubtreeImport {
    private final Client client;
    private final String from;
    private final String to;
    private final boolean overwrites;
    private final Pipeline pipeline = new Pipeline();
    private final TemporaryAcls acls;
    private boolean begun;

    /// @param from the top of the subtree in the file
    /// @param to the path that replaces it
    public SubtreeImport(Client client, String from, String to, boolean overwrites) {
        this.client = client;
        this.acls = new TemporaryAcls(client);
        this.from = from;
        this.to = to;
        this.overwrites = overwrites;
    }

    /// May return before the znode is created. A later call then throws its failure.
    ///
    /// @param next the znode that follows in the file; null after the last
    public void add(ExportedZnode exported, @Nullable ExportedZnode next) throws InterruptedException {
        ExportedZnode znode = moved(exported);
        if (znode.path().equals("/")) {
            return;
        }
        completeOutside(znode.path());
        boolean hasChildren = next != null && ZnodePaths.isWithin(next.path(), exported.path());
        int needed = znode.counter() >= 0 ? SequenceCounter.PERMISSIONS : hasChildren ? Acl.CREATE : 0;
        Optional<ExportedZnode> wide = acls.widen(znode, needed, pipeline);
        if (wide.isPresent()) {
            // The failure of an earlier request must not hide that this one has succeeded.
            flush();
        }
        ExportedZnode sent = wide.orElse(znode);
        pipeline.send(() -> sent.create(client), sent.requestBytes(), failure -> retry(sent, failure));
        if (!begun || wide.isPresent()) {
            // Nothing else is created unless the first znode succeeds.
            begun = true;
            flush();
        }
        if (wide.isPresent()) {
            acls.onWritten(znode);
        }
    }

    private ExportedZnode moved(ExportedZnode znode) {
        return new ExportedZnode(ZnodePaths.moved(znode.path(), from, to), znode.data(), znode.acl(), znode.counter());
    }

    /// Waits until all znodes that were added are created.
    public void flush() throws InterruptedException {
        pipeline.finish();
    }

    /// Call this after the last znode.
    public void finish() throws InterruptedException {
        flush();
        completeOutside("/");
    }

    /// Removes the {@link TemporaryAcls} that a failure has left.
    public void restoreAcls() throws InterruptedException {
        acls.restoreAll();
    }

    /// A counter cannot be raised after the ACL is restored.
    private void completeOutside(String path) throws InterruptedException {
        for (ExportedZnode done = acls.latestOutside(path); done != null; done = acls.latestOutside(path)) {
            flush();
            SequenceCounter.raise(client, done.path(), done.counter());
            acls.restoreLatest();
        }
    }

    private void retry(ExportedZnode znode, RequestException failure) throws InterruptedException {
        if (failure.is(Failure.NO_NODE)) {
            createParents(znode.path());
            var unused = Client.await(znode.create(client));
        } else if (failure.is(Failure.NODE_EXISTS) && overwrites) {
            znode.overwrite(client);
        } else {
            throw failure;
        }
    }

    /// Creates the missing znodes from the top down to the parent of `path`, empty and open to everybody.
    private void createParents(String path) throws InterruptedException {
        for (int end = path.indexOf('/', to.length()); end != -1; end = path.indexOf('/', end + 1)) {
            String parent = path.substring(0, end);
            if (Client.await(client.exists(parent, false)).isEmpty()) {
                Parents.createIfAbsent(client, parent, new byte[0], Acl.OPEN);
            }
        }
    }

    /// Increases the counter of a znode, so that new sequential children do not reuse numbers.
    public void raiseCounter(ExportedZnode znode) throws InterruptedException {
        String path = moved(znode).path();
        if (znode.counter() >= 0
                && (path.equals("/")
                        || acls.widen(znode, SequenceCounter.PERMISSIONS, pipeline)
                                .isEmpty())) {
            SequenceCounter.raise(client, path, znode.counter());
        }
    }
}
