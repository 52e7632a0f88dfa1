package io.quorate.simulation.reference;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.Txn;
import java.util.List;
import java.util.Locale;

/// Prepares create, create2, createContainer and createTTL, with extended types enabled and quotas enforced.
/// The order of the checks is part of the protocol.
final class Creates {
    private static final int SEQUENTIAL = 2;
    private static final int EPHEMERAL = 1;
    private static final int CONTAINER = 4;
    private static final int TTL = 5;
    private static final int SEQUENTIAL_TTL = 6;

    private Creates() {}

    static Txn of(Request.Create create, Requester requester, TentativeState znodes) {
        boolean validTtl = create.op() != OpCode.CREATE_TTL || isTtl(create.ttlMillis());
        if (!allowsFlags(create.op(), create.flags()) || !validTtl) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        if (isEphemeral(create) && !znodes.hasSession(requester.session())) {
            return new Txn.Failed(ErrorCode.EPHEMERAL_ON_LOCAL_SESSION);
        }
        String asked = create.path();
        if (asked == null) {
            return new Txn.Failed(ErrorCode.MARSHALLING_ERROR);
        }
        if (!asked.contains("/") || asked.indexOf('\0') >= 0) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        List<Acl> acl = Permissions.toStore(create.acl(), requester.identities());
        if (acl == null) {
            return new Txn.Failed(ErrorCode.INVALID_ACL);
        }
        ZnodeVersion parent = znodes.find(ZnodePath.parent(asked));
        if (parent == null) {
            return new Txn.Failed(ErrorCode.NO_NODE);
        }
        int counter = parent.stat().cversion();
        boolean sequential = create.flags() == SEQUENTIAL
                || create.flags() == (SEQUENTIAL | EPHEMERAL)
                || create.flags() == SEQUENTIAL_TTL;
        String path = sequential ? asked + String.format(Locale.ROOT, "%010d", counter) : asked;
        if (!Permissions.allowChild(parent.acl(), path, Acl.CREATE, requester.identities())) {
            return new Txn.Failed(ErrorCode.NO_AUTH);
        }
        if (!ZnodePath.isValid(path) || Quotas.isLimitsWithoutSubtree(path)) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        if (znodes.find(path) != null) {
            return new Txn.Failed(ErrorCode.NODE_EXISTS);
        }
        if (parent.isEphemeral()) {
            return new Txn.Failed(ErrorCode.NO_CHILDREN_FOR_EPHEMERALS);
        }
        ErrorCode quota = Quotas.check(path, 1, null, create.data(), znodes);
        if (quota != ErrorCode.OK) {
            return new Txn.Failed(quota);
        }
        long ttl = create.op() == OpCode.CREATE_TTL ? create.ttlMillis() : 0;
        return new Txn.Create(create.op(), path, create.data(), acl, isEphemeral(create), counter + 1, ttl);
    }

    private static boolean isPlainCreate(Request.Create create) {
        return create.op() == OpCode.CREATE || create.op() == OpCode.CREATE2;
    }

    private static boolean isEphemeral(Request.Create create) {
        return isPlainCreate(create) && (create.flags() & EPHEMERAL) != 0;
    }

    /// In a multi, the flags determine the type. Only createContainer keeps its type regardless of the flags.
    static Request.Create inMulti(Request.Create create) {
        int flags = create.flags();
        boolean usual = 0 <= flags && flags <= (SEQUENTIAL | EPHEMERAL);
        OpCode op = create.op();
        if (flags == CONTAINER && (isPlainCreate(create) || op == OpCode.CREATE_TTL)) {
            op = OpCode.CREATE_CONTAINER;
        } else if (usual && op == OpCode.CREATE_TTL) {
            op = OpCode.CREATE;
        }
        long ttl = op == OpCode.CREATE_TTL ? create.ttlMillis() : 0;
        return new Request.Create(op, create.path(), create.data(), create.acl(), flags, ttl);
    }

    /// A TTL is positive and has at most 40 bits.
    private static boolean isTtl(long millis) {
        return millis > 0 && millis >>> 40 == 0;
    }

    private static boolean allowsFlags(OpCode op, int flags) {
        return switch (op) {
            case CREATE, CREATE2, CREATE_CONTAINER -> 0 <= flags && flags <= CONTAINER;
            case CREATE_TTL -> flags == TTL || flags == SEQUENTIAL_TTL;
            default -> false;
        };
    }
}
