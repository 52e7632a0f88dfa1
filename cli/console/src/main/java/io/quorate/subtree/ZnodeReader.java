package io.quorate.subtree;

import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Response;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Reads the znodes that a walk finds, with their data. Some are requested together, up to a bound on their size.
public final class ZnodeReader {
    private static final int AHEAD = 200;
    private static final int AHEAD_BYTES = 4 * 1024 * 1024;

    /// What is read beside the data.
    public enum Scope {
        DATA,
        /// With ACLs as the server shows them, perhaps with hidden digests.
        ACLS,
        /// With ACLs, to create the znodes elsewhere. If one cannot be read, those below it are left out too.
        COPIES
    }

    private record PendingRead(
            SubtreeWalk.Found found,
            CompletableFuture<Response.Data> data,
            @Nullable CompletableFuture<Response.AclAndStat> acl) {}

    private final Client client;
    private final SubtreeWalk walk;
    private final Scope scope;
    private final int maxInFlight;
    private final Omissions omissions;
    private final Deque<ZnodeCopy> read = new ArrayDeque<>();
    private @Nullable String unreadable;

    public ZnodeReader(Client client, String top, Scope scope, Omissions omissions) throws InterruptedException {
        this(client, top, scope, AHEAD, omissions);
    }

    /// @param maxInFlight how many znodes are requested together. The size of an ACL is not known beforehand.
    public ZnodeReader(Client client, String top, Scope scope, int maxInFlight, Omissions omissions)
            throws InterruptedException {
        this.client = client;
        this.maxInFlight = maxInFlight;
        this.walk = new SubtreeWalk(client, top, SubtreeWalk.ALL, omissions);
        this.scope = scope;
        this.omissions = omissions;
    }

    /// The next znode; null at the end.
    public @Nullable ZnodeCopy next() throws InterruptedException {
        while (read.isEmpty()) {
            List<PendingRead> asked = ask();
            if (asked.isEmpty()) {
                return null;
            }
            for (PendingRead one : asked) {
                receive(one);
            }
        }
        return read.remove();
    }

    private List<PendingRead> ask() throws InterruptedException {
        List<PendingRead> asked = new ArrayList<>();
        long bytes = 0;
        while (asked.size() < maxInFlight && bytes < AHEAD_BYTES) {
            SubtreeWalk.Found found = walk.next();
            if (found == null) {
                break;
            }
            bytes += found.stat().dataLength() + found.path().length();
            asked.add(new PendingRead(
                    found,
                    client.getData(found.path(), false),
                    scope == Scope.DATA ? null : client.getAcl(found.path())));
        }
        return asked;
    }

    private void receive(PendingRead asked) throws InterruptedException {
        String path = asked.found().path();
        if (!asked.found().isReadable()) {
            // The walk has reported it.
            leaveOut(path);
            return;
        }
        if (unreadable != null && ZnodePaths.isWithin(path, unreadable)) {
            omissions.add(path, "it is below one that was left out");
            return;
        }
        try {
            Response.Data found = Client.await(asked.data());
            Response.AclAndStat shown = asked.acl() == null ? null : Client.await(asked.acl());
            if (shown != null && shown.stat().czxid() != found.stat().czxid()) {
                // The ACL is that of another znode. This one was deleted meanwhile.
                return;
            }
            List<Acl> acl = shown == null ? List.of() : shown.acl();
            ZnodeCopy copy = new ZnodeCopy(
                    new ExportedZnode(
                            path, found.data(), acl, counter(asked.found(), found.stat()), ZnodeType.PERSISTENT, false),
                    found.stat());
            if (scope == Scope.COPIES && AclEntry.hidesDigests(acl)) {
                leaveOut(path);
                omissions.add(path, "its ACL is only shown to clients that can change it; log in with addauth");
            } else {
                read.add(copy);
            }
        } catch (RequestException e) {
            if (!e.is(Failure.NO_NODE)) {
                leaveOut(path);
                omissions.add(path, e, "read it");
            }
        }
    }

    /// Negative if the znode has never had a sequential child. A counter that equals the number of children still
    /// matters otherwise, as a copy lacks the ephemeral children.
    private static int counter(SubtreeWalk.Found found, Stat stat) {
        int counter = ExportedZnode.counter(stat);
        return counter != stat.numChildren() || found.hasNumberedChild() ? counter : -1;
    }

    private void leaveOut(String path) {
        if (scope == Scope.COPIES) {
            unreadable = path;
        }
    }
}
