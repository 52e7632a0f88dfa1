package io.quorate.subtree;

import io.quorate.client.Client;
import io.quorate.client.RequestException;
import io.quorate.model.Acl;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Creates the znodes of an exported file: call {@link #check} for each, then {@link #add} for each, then
/// {@link #flush} and {@link #finish}. Each znode comes directly before its descendants. Failures are a
/// {@link RequestException}.
public final class SubtreeImport {
    private final Client client;
    private final String from;
    private final String to;
    private final ZnodeWriter writer;
    private final PermissionProbe probe;
    private final CounterGaps gaps = new CounterGaps();
    private final NotKept notKept = new NotKept();
    private final AtomicLong skipped = new AtomicLong();

    /// @param from the top of the subtree in the file
    /// @param to the path that replaces it
    /// @param maxRequestBytes a size that the server accepts
    public SubtreeImport(Client client, String from, String to, boolean overwrites, int maxRequestBytes) {
        this.client = client;
        this.probe = new PermissionProbe(client, to);
        this.from = from;
        this.to = to;
        // The txn is larger than the request, as `auth` in an ACL is replaced by the client's logins.
        int maxBytes = Math.min(maxRequestBytes, MultiPipeline.DEFAULT_BYTES) / 2;
        this.writer = new ZnodeWriter(client, to, overwrites, maxBytes, notKept);
    }

    /// Changes nothing.
    ///
    /// @param next the znode that follows in the file; null after the last
    /// @throws RefusedException if this client could not create the znode's children
    public void check(ExportedZnode exported, @Nullable ExportedZnode next) throws InterruptedException {
        String path = ZnodePaths.moved(exported.path(), from, to);
        if (next != null
                && ZnodePaths.isWithin(next.path(), exported.path())
                && !path.equals("/")
                && !(exported.ifMissing() && Calls.exists(client, path))) {
            probe.requireCreate(path, exported.aclOfNewZnode());
        }
    }

    /// May return before the znode is created. A later call then throws its failure.
    public void add(ExportedZnode exported) throws InterruptedException {
        ExportedZnode znode = exported.at(ZnodePaths.moved(exported.path(), from, to));
        gaps.add(znode);
        if (znode.path().equals("/")) {
            if (!znode.ifMissing()
                    && (znode.dataBytes() > 0 || !znode.aclOfNewZnode().equals(Acl.OPEN))) {
                notKept.add(NotKept.Kind.ROOT, "/");
            }
            skip();
        } else if (znode.ifMissing() && Calls.exists(client, znode.path())) {
            skip();
        } else {
            writer.add(znode);
        }
    }

    private void skip() throws InterruptedException {
        // It counts as done only after those before it.
        flush();
        skipped.incrementAndGet();
    }

    /// How many of the added znodes are done. After a failure, the next one has caused it, and no later one is written.
    /// Any thread may call this.
    public long done() {
        return skipped.get() + writer.written();
    }

    /// Waits until all znodes that were added are created.
    public void flush() throws InterruptedException {
        writer.flush();
    }

    /// Raises the counters, so that new sequential children do not reuse numbers.
    public NotKept finish() throws InterruptedException {
        gaps.close(client, Long.MAX_VALUE, notKept);
        return notKept;
    }
}
