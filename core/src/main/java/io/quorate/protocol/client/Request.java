package io.quorate.protocol.client;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A decoded client request, with one record per wire format. Fields are not validated, and are `null` if they
/// were null on the wire.
public sealed interface Request {
    OpCode op();

    /// The path of the request, or null if it does not have exactly one.
    default @Nullable String path() {
        return null;
    }

    /// A request that becomes a txn. The exception is multiRead, which shares the {@link Multi} record.
    sealed interface Write extends Request {}

    /// A request that the receiving server answers from its local state.
    sealed interface Read extends Request {}

    /// A request that is not executed but always answered with {@link #error()}.
    sealed interface Unserved extends Request {
        ErrorCode error();
    }

    /// create, create2, createContainer, createTTL, createIfNotExists. `ttlMillis` is 0 except for createTTL.
    /// `flags` is the raw wire value, and is validated when the operation is prepared.
    record Create(
            OpCode op,
            @Nullable String path,
            byte @Nullable [] data,
            @Nullable List<@Nullable Acl> acl,
            int flags,
            long ttlMillis)
            implements Write {}

    record Delete(@Nullable String path, int version) implements Write {
        @Override
        public OpCode op() {
            return OpCode.DELETE;
        }
    }

    /// exists, getData, getChildren, getChildren2: a path and whether to set a watch.
    record Watchable(OpCode op, @Nullable String path, boolean watch) implements Read {}

    record SetData(@Nullable String path, byte @Nullable [] data, int version) implements Write {
        @Override
        public OpCode op() {
            return OpCode.SET_DATA;
        }
    }

    /// getACL, sync, getEphemerals, getAllChildrenNumber: a path (or a prefix) and nothing else.
    record PathOnly(OpCode op, @Nullable String path) implements Read {}

    record SetAcl(@Nullable String path, @Nullable List<@Nullable Acl> acl, int version) implements Write {
        @Override
        public OpCode op() {
            return OpCode.SET_ACL;
        }
    }

    record Check(@Nullable String path, int version) implements Request {
        @Override
        public OpCode op() {
            return OpCode.CHECK;
        }
    }

    /// Valid inside a multi, or on its own as a read.
    record CheckNotExists(@Nullable String path, int version) implements Read {
        @Override
        public OpCode op() {
            return OpCode.CHECK_NOT_EXISTS;
        }
    }

    /// Valid inside a multi, or on its own as a read. Fields of `stat` that are -1 are not compared.
    record CheckStat(@Nullable String path, int version, Stat stat) implements Read {
        @Override
        public OpCode op() {
            return OpCode.CHECK_STAT;
        }
    }

    record TryRemove(@Nullable String path, int version) implements Write {
        @Override
        public OpCode op() {
            return OpCode.TRY_REMOVE;
        }
    }

    /// `limit` is unsigned.
    record RemoveRecursive(@Nullable String path, int limit) implements Write {
        @Override
        public OpCode op() {
            return OpCode.REMOVE_RECURSIVE;
        }
    }

    /// `limit` is unsigned.
    record ListRecursive(@Nullable String path, int limit) implements Read {
        @Override
        public OpCode op() {
            return OpCode.LIST_RECURSIVE;
        }
    }

    /// filteredList and listWithStatsAndData. `withStats` and `withData` are false for filteredList. `filter`
    /// is the raw wire value: 0 for all children, 1 for non-ephemeral ones, 2 for ephemeral ones.
    record FilteredList(
            OpCode op, @Nullable String path, boolean watch, int filter, boolean withStats, boolean withData)
            implements Read {}

    /// multi and multiRead.
    record Multi(OpCode op, List<Request> operations) implements Write {}

    /// ping, closeSession, whoAmI: no body at all.
    record Bare(OpCode op) implements Request {}

    record Auth(int type, @Nullable String scheme, byte @Nullable [] credentials) implements Request {
        @Override
        public OpCode op() {
            return OpCode.AUTH;
        }
    }

    record Sasl(byte @Nullable [] token) implements Request {
        @Override
        public OpCode op() {
            return OpCode.SASL;
        }
    }

    /// setWatches and setWatches2. The two persistent lists are empty for setWatches. Null lists are read as
    /// empty.
    record SetWatches(
            OpCode op,
            long relativeZxid,
            List<String> data,
            List<String> exist,
            List<String> child,
            List<String> persistent,
            List<String> persistentRecursive)
            implements Read {}

    /// addWatch (a mode: 0 persistent, 1 persistent recursive), checkWatches and removeWatches (a type:
    /// 1 children, 2 data, 3 any, 4 persistent, 5 persistent recursive).
    record WatchSelection(OpCode op, @Nullable String path, int selector) implements Read {}

    record Reconfig(
            @Nullable String joining,
            @Nullable String leaving,
            @Nullable String newMembers,
            long configVersion) implements Request {
        @Override
        public OpCode op() {
            return OpCode.RECONFIG;
        }
    }

    /// Server-internal: creates the session that a handshake requested.
    record CreateSession(int timeoutMillis) implements Write {
        @Override
        public OpCode op() {
            return OpCode.CREATE_SESSION;
        }
    }

    /// Created only by the leader: deletes an empty container or an expired TTL znode.
    record DeleteContainer(String path) implements Write {
        @Override
        public OpCode op() {
            return OpCode.DELETE_CONTAINER;
        }
    }

    /// An operation whose body could not be decoded; answered with MARSHALLING_ERROR.
    record Malformed(OpCode op, String why) implements Unserved {
        @Override
        public ErrorCode error() {
            return ErrorCode.MARSHALLING_ERROR;
        }
    }

    /// Server-internal: a request that was queued too long under load. It is not executed, and is answered with
    /// THROTTLED_OP.
    record Throttled(OpCode op) implements Unserved {
        @Override
        public ErrorCode error() {
            return ErrorCode.THROTTLED_OP;
        }
    }

    /// An operation that is unknown or not allowed for clients. The server answers with UNIMPLEMENTED and
    /// closes the connection.
    record Unknown(int code) implements Unserved {
        @Override
        public OpCode op() {
            return OpCode.ERROR;
        }

        @Override
        public ErrorCode error() {
            return ErrorCode.UNIMPLEMENTED;
        }
    }
}
