package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.client.Failure;
import io.quorate.model.Acl;
import io.quorate.storage.inspection.ZnodeChange;
import io.quorate.storage.inspection.ZnodeHistory;
import io.quorate.subtree.Calls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Recent changes of a znode, also of a deleted one, from the log files of this server.
///
/// A visitor sees a value if the ACL at that time allowed them to read it. If the log does not contain that ACL, it is
/// still the current one, unless the log contains a later ACL or the deletion.
final class HistoryPage {
    private static final int MAX_CHANGES = 50;

    /// Of all values together; older ones are left out.
    private static final int MAX_BYTES = 4 << 20;

    private final Path logs;

    /// Each request reads all log files, so only one runs at a time.
    private final ReentrantLock turn = new ReentrantLock();

    HistoryPage(Path logs) {
        this.logs = logs;
    }

    Fields of(Visitor visitor, String path) throws IOException, InterruptedException {
        // Fails if the visitor may not read the znode, and so hides its history too.
        boolean exists = Calls.awaitUnless(Failure.NO_NODE, visitor.client().getData(path, false))
                .isPresent();
        List<ZnodeChange> changes;
        turn.lockInterruptibly();
        try {
            changes = ZnodeHistory.of(logs, path, MAX_CHANGES);
        } finally {
            turn.unlock();
        }
        return new Fields().with("exists", exists).with("changes", shown(changes, exists, visitor));
    }

    /// @param changes the newest first
    private static List<Fields> shown(List<ZnodeChange> changes, boolean exists, Visitor visitor) {
        List<@Nullable List<Acl>> acls = aclsAt(changes);
        List<Fields> shown = new ArrayList<>();
        int bytes = 0;
        // Whether an unknown ACL is the current one, which allows the visitor to read.
        boolean isCurrent = exists;
        for (int i = 0; i < changes.size(); i++) {
            ZnodeChange change = changes.get(i);
            List<Acl> acl = acls.get(i);
            isCurrent &= change.kind() != ZnodeChange.Kind.DELETED;
            boolean readable = acl == null ? isCurrent : visitor.may(Acl.READ, acl);
            isCurrent &= change.acl() == null;
            if (!exists && !readable) {
                continue;
            }
            Fields fields = new Fields()
                    .with("what", change.description())
                    .with("time", change.header().timeMillis())
                    .with("zxid", change.header().zxid().toString())
                    .with("session", change.header().session().toString())
                    .with("readable", readable);
            byte[] data = change.after();
            bytes += readable && data != null ? data.length : 0;
            shown.add(
                    readable && bytes <= MAX_BYTES
                            ? fields.with(ZnodePages.content(data).values())
                            : fields);
        }
        return shown;
    }

    /// The ACL after each change; null if the log does not contain it.
    private static List<@Nullable List<Acl>> aclsAt(List<ZnodeChange> changes) {
        List<@Nullable List<Acl>> acls = new ArrayList<>();
        List<Acl> acl = null;
        for (ZnodeChange change : changes.reversed()) {
            acl = change.acl() == null ? acl : change.acl();
            acls.add(acl);
            // A znode that is created again has an ACL of its own.
            acl = change.kind() == ZnodeChange.Kind.DELETED ? null : acl;
        }
        return acls.reversed();
    }
}
