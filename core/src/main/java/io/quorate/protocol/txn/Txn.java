package io.quorate.protocol.txn;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A prepared change. Time, sequence number and ACL are already resolved, so applying it needs no further input
/// and cannot fail.
public sealed interface Txn {
    OpCode type();

    /// A txn with exactly one path.
    sealed interface ZnodeTxn extends Txn {
        String path();
    }

    /// create, create2 (`ttlMillis` 0), createTTL, createContainer. `parentCversion` is the parent's stored
    /// cversion after this creation, or -1 in logs of ZooKeeper 3.2 and older.
    record Create(
            OpCode type,
            String path,
            byte @Nullable [] data,
            List<Acl> acl,
            boolean ephemeral,
            int parentCversion,
            long ttlMillis)
            implements ZnodeTxn {}

    /// delete and deleteContainer.
    record Delete(OpCode type, String path) implements ZnodeTxn {}

    /// setData and reconfig; `version` is the new one.
    record SetData(OpCode type, String path, byte @Nullable [] data, int version) implements ZnodeTxn {}

    /// `version` is the new aversion.
    record SetAcl(String path, List<Acl> acl, int version) implements ZnodeTxn {
        @Override
        public OpCode type() {
            return OpCode.SET_ACL;
        }
    }

    /// Only inside a multi; verified when it was prepared, so applying it does nothing.
    record Check(String path, int version) implements ZnodeTxn {
        @Override
        public OpCode type() {
            return OpCode.CHECK;
        }
    }

    /// Atomic: if any member is {@link Failed}, none is applied.
    record Multi(List<Txn> txns) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.MULTI;
        }
    }

    record CreateSession(int timeoutMillis) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.CREATE_SESSION;
        }
    }

    /// Closes the session named in the header. `ephemerals` is null in logs older than ZooKeeper 3.6; all
    /// ephemeral znodes of the session are then deleted.
    record CloseSession(@Nullable List<String> ephemerals) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.CLOSE_SESSION;
        }
    }

    /// A failed request. It has a zxid like any other txn.
    record Failed(ErrorCode error) implements Txn {
        @Override
        public OpCode type() {
            return OpCode.ERROR;
        }
    }

    /// The `ephemeralOwner` value of containers.
    long CONTAINER_OWNER = Long.MIN_VALUE;

    /// The largest TTL that fits into `ephemeralOwner`: about 34 years.
    long MAX_TTL_MILLIS = (1L << 40) - 1;

    /// Returns the `ephemeralOwner` value of a TTL znode: the top byte is 0xFF, and the low 40 bits are the
    /// TTL.
    static long ttlOwner(long ttlMillis) {
        return 0xFF00_0000_0000_0000L | ttlMillis;
    }

    /// Returns the `ephemeralOwner` value to store when `session` executes `create`.
    static long ownerOf(Create create, SessionId session) {
        return switch (create.type()) {
            case CREATE_CONTAINER -> CONTAINER_OWNER;
            case CREATE_TTL -> ttlOwner(create.ttlMillis());
            default -> create.ephemeral() ? session.value() : 0;
        };
    }
}
