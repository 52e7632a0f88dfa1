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
    private final Map<String, Reply> found;

    /// The last operation that changes each znode.
    private final Map<String, Request> last = new HashMap<>();

    /// @param zxidBefore lower than that of the txn
    /// @param found the replies to reads of all znodes of the txn, and of their ancestors, after the txn; each
    ///     ancestor was read after the znodes below it
    LostWrite(List<Request> operations, long zxidBefore, Map<String, Reply> found) {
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
            return (operation instanceof Request.SetData ? stat.mzxid() : stat.czxid()) <= zxidBefore;
        }
        // If the znode has existed since, the nearest ancestor that is left has lost a child since.
        String ancestor = znode;
        while (isMissing(ancestor)) {
            ancestor = ZnodePath.parent(ancestor);
        }
        Stat above = stat(ancestor);
        return above != null && above.pzxid() <= zxidBefore;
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
        return reply(znode).body() instanceof Response.Data read ? read.stat() : Requests.stat(reply(znode));
    }

    private Reply reply(String znode) {
        return Objects.requireNonNull(found.get(znode));
    }

    private static String pathOf(Request operation) {
        return Objects.requireNonNull(operation.path());
    }
}
