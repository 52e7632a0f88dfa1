package io.quorate.subtree;

import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.model.Acl;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// Writes the znodes of an import in order, and none after one that fails.
///
/// Many znodes share a multi, and so one flush of the servers' logs. Only one multi is in flight. A rejected multi has
/// changed nothing, so its znodes are sent again in smaller groups, until the one that needs attention is alone.
final class ZnodeWriter {
    /// How a znode is expected to be written.
    private enum Way {
        CREATE,
        /// It exists with the ACL of the file.
        SET_DATA,
        /// It exists, the file gives no ACL, and its own is not the open one.
        SET_DATA_KEEPING_ACL,
        /// It exists with another ACL, which no multi can change.
        ALONE
    }

    private record Write(ExportedZnode znode, Way way) {
        Request request() {
            return way == Way.CREATE
                    ? znode.createRequest()
                    : new Request.SetData(znode.path(), znode.data(), Client.ANY_VERSION);
        }
    }

    private final Client client;
    private final String top;
    private final boolean overwrites;
    private final int maxBytes;
    private final NotKept notKept;
    private final List<ExportedZnode> batch = new ArrayList<>();
    private int bytes;
    private final AtomicLong written = new AtomicLong();

    /// Doubles after a success. It starts small, as ZooKeeper checks a quota against the tree before the multi.
    private int groupSize = 1;

    /// @param top the highest znode that may be created as a missing parent
    /// @param maxBytes of a multi
    ZnodeWriter(Client client, String top, boolean overwrites, int maxBytes, NotKept notKept) {
        this.client = client;
        this.top = top;
        this.overwrites = overwrites;
        this.maxBytes = maxBytes;
        this.notKept = notKept;
    }

    /// May return before the znode is written. A later call then throws its failure.
    void add(ExportedZnode znode) throws InterruptedException {
        int size = znode.at(client.chroot().outward(znode.path())).requestBytes();
        if (batch.size() == MultiPipeline.DEFAULT_OPERATIONS || bytes + size > maxBytes) {
            flush();
        }
        batch.add(znode);
        bytes += size;
    }

    /// Writes all znodes that were added.
    void flush() throws InterruptedException {
        List<Write> left = plan();
        batch.clear();
        bytes = 0;
        while (!left.isEmpty()) {
            int count = writeFirst(left);
            written.addAndGet(count);
            left = left.subList(count, left.size());
        }
    }

    long written() {
        return written.get();
    }

    private List<Write> plan() throws InterruptedException {
        if (!overwrites) {
            return batch.stream().map(znode -> new Write(znode, Way.CREATE)).toList();
        }
        // The replies are not kept: each may have a megabyte.
        List<CompletableFuture<Way>> calls = batch.stream()
                .map(znode -> client.getAcl(znode.path()).thenApply(former -> wayOver(former.acl(), znode)))
                .toList();
        List<Write> writes = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            writes.add(new Write(batch.get(i), await(calls.get(i))));
        }
        return List.copyOf(writes);
    }

    private static Way wayOver(List<Acl> former, ExportedZnode znode) {
        if (former.equals(znode.aclOfNewZnode())) {
            return Way.SET_DATA;
        }
        return znode.acl().isEmpty() ? Way.SET_DATA_KEEPING_ACL : Way.ALONE;
    }

    private static Way await(CompletableFuture<Way> call) throws InterruptedException {
        try {
            return Client.await(call);
        } catch (RequestException e) {
            if (!Calls.isRejection(e)) {
                throw e;
            }
            return e.is(Failure.NO_NODE) ? Way.CREATE : Way.ALONE;
        }
    }

    /// @return how many are written; none after a rejected multi
    private int writeFirst(List<Write> writes) throws InterruptedException {
        List<Write> group = writes.stream()
                .limit(groupSize)
                .takeWhile(write -> write.way() != Way.ALONE)
                .toList();
        if (group.size() <= 1) {
            writeAlone(writes.getFirst());
            return 1;
        }
        try {
            var _ = Client.await(client.multi(group.stream().map(Write::request).toList()));
        } catch (RequestException e) {
            if (!Calls.isRejection(e)) {
                throw e;
            }
            groupSize = group.size() / 2;
            return 0;
        }
        for (Write write : group) {
            if (write.way() != Way.CREATE) {
                noteOverwritten(write.znode(), write.way() == Way.SET_DATA);
            }
        }
        grow();
        return group.size();
    }

    private void grow() {
        groupSize = Math.min(2 * groupSize, MultiPipeline.DEFAULT_OPERATIONS);
    }

    /// Another client may have created or deleted the znode since the plan was made.
    private void writeAlone(Write write) throws InterruptedException {
        ExportedZnode znode = write.znode();
        try {
            if (write.way() == Way.CREATE) {
                var _ = Client.await(znode.create(client));
            } else {
                overwrite(znode);
            }
            grow();
        } catch (RequestException e) {
            if (e.is(Failure.NO_NODE)) {
                createParents(znode.path());
                var _ = Client.await(znode.create(client));
            } else if (e.is(Failure.NODE_EXISTS) && overwrites) {
                overwrite(znode);
            } else {
                throw e;
            }
        }
    }

    private void overwrite(ExportedZnode znode) throws InterruptedException {
        noteOverwritten(znode, znode.overwrite(client).equals(znode.aclOfNewZnode()));
    }

    private void noteOverwritten(ExportedZnode znode, boolean hasAclOfNewZnode) {
        if (!hasAclOfNewZnode) {
            notKept.add(NotKept.Kind.OPEN_ACL, znode.path());
        }
        if (!znode.type().equals(ZnodeType.PERSISTENT)) {
            notKept.add(NotKept.Kind.TYPE, znode.path());
        }
    }

    /// Creates the missing znodes from the top down to the parent of `path`, as if the file listed only their paths.
    private void createParents(String path) throws InterruptedException {
        for (int end = path.indexOf('/', top.length()); end != -1; end = path.indexOf('/', end + 1)) {
            String parent = path.substring(0, end);
            if (!Calls.exists(client, parent)) {
                Parents.createIfAbsent(client, parent, new byte[0], Acl.OPEN);
                notKept.add(NotKept.Kind.PARENT, parent);
            }
        }
    }
}
