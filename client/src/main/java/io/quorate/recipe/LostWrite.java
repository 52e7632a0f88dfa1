package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What the znodes show of a txn whose reply was lost. A txn is atomic, so one untouched znode proves that it was not
/// applied.
final class LostWrite {
    private final List<Request> operations;
    private final long zxidBefore;
    private final Map<String, Reply> before;
    private final Map<String, Reply> found;

    /// The last operation that changes each znode.
    private final Map<String, Request> last = new HashMap<>();

    /// @param zxidBefore lower than that of the txn
    /// @param before the replies to reads before the txn, if there were any
    /// @param found the replies to reads of all znodes of the txn, and of their ancestors, after the txn; each
    ///     ancestor was read after the znodes below it
    LostWrite(List<Request> operations, long zxidBefore, Map<String, Reply> before, Map<String, Reply> found) {
        this.before = before;
        this.operations = operations;
        this.zxidBefore = zxidBefore;
        this.found = found;
        for (Request operation : operations) {
            if (!(operation instanceof Request.Check)) {
                last.put(pathOf(operation), operation);
            }
        }
    }

    /// Also true for a txn that changes nothing.
    boolean wasNotApplied() {
        return last.isEmpty() || operations.stream().anyMatch(this::hasLeftNoTrace);
    }

    private boolean hasLeftNoTrace(Request operation) {
        if (operation instanceof Request.Check) {
            return false;
        }
        String znode = pathOf(operation);
        Stat stat = stat(znode);
        if (stat != null) {
            return (operation instanceof Request.SetData ? stat.mzxid() : stat.czxid()) <= zxidBefore
                    || isCreatedByAnother(operation, stat);
        }
        // If the znode has existed since, the nearest ancestor that is left has lost a child since.
        String ancestor = znode;
        while (isMissing(ancestor)) {
            ancestor = ZnodePath.parent(ancestor);
        }
        return hasLostNoChild(ancestor);
    }

    /// Whether the znode still has the data of its create, which is not this one, and has replaced no other znode.
    private boolean isCreatedByAnother(Request operation, Stat stat) {
        return operation instanceof Request.Create create
                && stat.version() == 0
                && !hasData(pathOf(create), create.data())
                && hasLostNoChild(ZnodePath.parent(pathOf(create)));
    }

    private boolean hasLostNoChild(String znode) {
        Stat now = stat(znode);
        if (now == null) {
            return false;
        }
        Stat earlier = before.containsKey(znode) ? statOf(before.get(znode)) : null;
        if (now.pzxid() <= zxidBefore) {
            return true;
        }
        // Each create and each delete of a child raises `cversion`.
        if (earlier != null && earlier.czxid() == now.czxid()) {
            return now.cversion() - earlier.cversion() == now.numChildren() - earlier.numChildren();
        }
        // A new znode may have replaced one that has had the child.
        return now.cversion() == now.numChildren()
                && (now.czxid() <= zxidBefore || hasLostNoChild(ZnodePath.parent(znode)));
    }

    /// Whether all znodes are as the txn would have left them. Another client may have written the same.
    boolean matches() {
        return last.values().stream().allMatch(operation -> switch (operation) {
            case Request.Create create -> hasData(pathOf(create), create.data());
            case Request.SetData set -> hasData(pathOf(set), set.data());
            default -> isMissing(pathOf(operation));
        });
    }

    private boolean hasData(String znode, byte @Nullable [] data) {
        // Of a parent, only the stat is read.
        return reply(znode).body() instanceof Response.Data read
                ? Arrays.equals(Objects.requireNonNullElse(read.data(), new byte[0]), data)
                : reply(znode).isOk();
    }

    private boolean isMissing(String znode) {
        return reply(znode).is(ErrorCode.NO_NODE);
    }

    /// Null if the znode is missing, or must not be read.
    private @Nullable Stat stat(String znode) {
        return statOf(reply(znode));
    }

    private static @Nullable Stat statOf(Reply reply) {
        return reply.body() instanceof Response.Data read ? read.stat() : Requests.stat(reply);
    }

    private Reply reply(String znode) {
        return Objects.requireNonNull(found.get(znode));
    }

    private static String pathOf(Request operation) {
        return Objects.requireNonNull(operation.path());
    }
}
