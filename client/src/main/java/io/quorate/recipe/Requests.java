package io.quorate.recipe;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The requests that the recipes send.
final class Requests {
    static final int ANY_VERSION = -1;

    /// A server closes the connection on a request beyond its limit, which is a little more than this by default.
    static final int MAX_REPEATED_BYTES = 1_000_000;

    // The flags of a create.
    static final int PERSISTENT = 0;
    static final int EPHEMERAL = 1;
    static final int EPHEMERAL_SEQUENTIAL = 3;
    static final int CONTAINER = 4;

    private static final int MODE_PERSISTENT = 0;
    private static final int MODE_PERSISTENT_RECURSIVE = 1;

    /// ZooKeeper before 3.9 has no selector for persistent watches alone.
    private static final int SELECTOR_ANY = 3;

    private Requests() {}

    static Request create(String path, byte[] data, List<Acl> acl, int flags) {
        return new Request.Create(
                flags == CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE2, path, data, List.copyOf(acl), flags, 0);
    }

    static Request delete(String path) {
        return new Request.Delete(path, ANY_VERSION);
    }

    static Request multi(Request... operations) {
        return new Request.Multi(OpCode.MULTI, List.of(operations));
    }

    static Request check(String path) {
        return new Request.Check(path, ANY_VERSION);
    }

    /// A write that changes nothing. Its reply follows all earlier writes of the session, and comes from a quorum.
    /// A `sync` is not enough: a deposed ZooKeeper leader still answers it.
    static Request emptyWrite(String path) {
        return multi(check(path));
    }

    static Request sync(String path) {
        return new Request.PathOnly(OpCode.SYNC, path);
    }

    static Request exists(String path) {
        return new Request.Watchable(OpCode.EXISTS, path, false);
    }

    static Request getData(String path) {
        return new Request.Watchable(OpCode.GET_DATA, path, false);
    }

    /// Unlike `exists`, this leaves no watch behind if the znode is gone.
    static Request getDataAndWatch(String path) {
        return new Request.Watchable(OpCode.GET_DATA, path, true);
    }

    static Request getChildren(String path) {
        return new Request.Watchable(OpCode.GET_CHILDREN, path, false);
    }

    static Request addWatch(String path, boolean recursive) {
        return new Request.WatchSelection(
                OpCode.ADD_WATCH, path, recursive ? MODE_PERSISTENT_RECURSIVE : MODE_PERSISTENT);
    }

    static Request removeWatches(String path) {
        return new Request.WatchSelection(OpCode.REMOVE_WATCHES, path, SELECTOR_ANY);
    }

    /// The names in the reply to {@link #getChildren}: none if the parent is missing, null after other errors.
    static @Nullable List<String> children(Reply reply) {
        if (reply.body() instanceof Response.Names(List<String> names)) {
            return names;
        }
        return reply.is(ErrorCode.NO_NODE) ? List.of() : null;
    }

    /// The stat in the reply to {@link #exists}; null after an error.
    static @Nullable Stat stat(Reply reply) {
        return reply.body() instanceof Response.StatOnly(Stat stat) ? stat : null;
    }

    static String mayBeTooLarge(long bytes) {
        return "the data has " + bytes + " bytes, which may exceed the servers' jute.maxbuffer";
    }
}
