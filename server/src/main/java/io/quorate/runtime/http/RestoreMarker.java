package io.quorate.runtime.http;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Keeps a second upload of a snapshot from erasing the writes since the first. A restored state has a znode that names
/// the snapshot and the server that has restored it. As a part of that state, it reaches all members and survives
/// restarts.
///
/// @param checksum of the uploaded file
/// @param server that has received this upload
record RestoreMarker(String checksum, ServerId server, long nowMillis) {
    static final String PATH = "/zookeeper/quorate-restore";

    /// How long an upload to another member counts as a step of ZooKeeper's procedure, which sends the snapshot to
    /// each.
    private static final Duration PROCEDURE = Duration.ofHours(1);

    /// Returns the snapshot with this marker in place of any earlier one, and with the same zxid.
    Tree addTo(Tree snapshot) {
        TxnHeader header = new TxnHeader(SessionId.NONE, 0, snapshot.zxid(), nowMillis);
        Tree tree = snapshot.find(PATH) == null
                ? snapshot
                : snapshot.apply(header, new Txn.Delete(OpCode.DELETE, PATH)).tree();
        byte[] data = text().getBytes(StandardCharsets.UTF_8);
        return tree.apply(header, new Txn.Create(OpCode.CREATE, PATH, data, Acl.READ_ONLY, false, -1, 0))
                .tree()
                .withoutPastDigests();
    }

    /// Whether another member has just restored this snapshot.
    boolean isFollowUp(Tree current) {
        Znode earlier = earlier(current);
        return earlier != null
                && !textOf(earlier).equals(text())
                && nowMillis - earlier.stat().ctime() < PROCEDURE.toMillis();
    }

    /// Whether the last restore was of this snapshot, so that nothing is left to do.
    ///
    /// @throws CommandRejectedException if it was, but the operator may mean to undo the writes since
    boolean isRepeat(Tree current, Tree snapshot) throws CommandRejectedException {
        Znode earlier = earlier(current);
        if (earlier != null && !isFollowUp(current) && !RestoredZnodes.areIn(current, snapshot)) {
            throw new CommandRejectedException(
                    409,
                    "This snapshot was already restored at "
                            + Instant.ofEpochMilli(earlier.stat().ctime())
                            + ", and clients have written since. Nothing was changed. To erase their writes, add"
                            + " ?force=true to the URL.");
        }
        return earlier != null;
    }

    private @Nullable Znode earlier(Tree current) {
        Znode znode = current.find(PATH);
        return znode != null && textOf(znode).startsWith("sha256=" + checksum + "\n") ? znode : null;
    }

    private String text() {
        return "sha256=" + checksum + "\nserver=" + server + "\n";
    }

    private static String textOf(Znode znode) {
        byte[] data = znode.data();
        return data == null ? "" : new String(data, StandardCharsets.UTF_8);
    }
}
