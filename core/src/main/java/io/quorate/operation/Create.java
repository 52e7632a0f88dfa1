package io.quorate.operation;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.Txn;
import io.quorate.tree.Znode;
import java.util.List;

/// create, create2, createContainer, createTTL.
///
/// The path is validated twice: partly before the parent is looked up, and fully once the final name is known.
/// So `/a/../b` fails with NO_NODE rather than BAD_ARGUMENTS, and `/` fails with NODE_EXISTS.
///
/// Some clients send flags that do not match the operation. As in ZooKeeper, createContainer always creates a
/// container (sequential if the flags say so), and create and create2 ignore the container flag.
final class Create {
    private static final int SEQUENCE_DIGITS = 10;

    private Create() {}

    static Txn prepare(Request.Create request, Caller caller, WriteContext context) {
        CreateFlags mode = CreateFlags.of(request.flags());
        if (mode != null && mode.hasTtl() && !context.writes().extendedTypes()) {
            // This check comes first, for every operation with a TTL flag.
            return new Txn.Failed(ErrorCode.UNIMPLEMENTED);
        }
        if (mode == null || !mode.isValidFor(request.op()) || (mode.hasTtl() && !isValidTtl(request.ttlMillis()))) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        boolean ephemeral = isEphemeral(request);
        if (ephemeral && context.tree().sessions().get(caller.session()) == null) {
            // A replicated znode can only be owned by a global session.
            return new Txn.Failed(ErrorCode.EPHEMERAL_ON_LOCAL_SESSION);
        }
        String requestedPath = request.path();
        if (requestedPath == null) {
            return new Txn.Failed(ErrorCode.MARSHALLING_ERROR);
        }
        if (requestedPath.indexOf('/') < 0 || requestedPath.indexOf('\0') >= 0) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        List<Acl> acl = context.settings().resolve(request.acl(), caller.identities());
        if (acl == null) {
            return new Txn.Failed(ErrorCode.INVALID_ACL);
        }
        Znode parent = context.tree().findForUpdate(ZnodePath.parent(requestedPath));
        if (parent == null) {
            return new Txn.Failed(ErrorCode.NO_NODE);
        }
        int counter = parent.createdChildren();
        String path = mode.isSequential() ? requestedPath + sequence(counter) : requestedPath;
        ErrorCode error = validate(path, mode.isSequential(), parent, caller, context);
        if (error == ErrorCode.OK) {
            error = ZooKeeperLimits.isMalformedQuota(path, request.data())
                    ? ErrorCode.BAD_ARGUMENTS
                    : QuotaCheck.checkCreate(
                            path, request.data(), ephemeral || request.op() == OpCode.CREATE_CONTAINER, context);
        }
        long ttl = mode.hasTtl() ? request.ttlMillis() : 0;
        // The counter counts only creations, so a sequence number is never reused.
        return error == ErrorCode.OK
                ? new Txn.Create(request.op(), path, request.data(), acl, ephemeral, counter + 1, ttl)
                : new Txn.Failed(error);
    }

    static boolean isEphemeral(Request.Create request) {
        CreateFlags mode = CreateFlags.of(request.flags());
        return mode != null
                && mode.isEphemeral()
                && mode.isValidFor(request.op())
                && request.op() != OpCode.CREATE_CONTAINER;
    }

    /// Adjusts the operation of a create inside a multi. There the flags take precedence over the operation,
    /// except that createContainer stays createContainer.
    static Request.Create forMulti(Request.Create request) {
        CreateFlags mode = CreateFlags.of(request.flags());
        OpCode op = request.op();
        if (mode == null || mode.hasTtl() || op == OpCode.CREATE_IF_NOT_EXISTS) {
            return request;
        }
        OpCode effectiveOp =
                mode == CreateFlags.CONTAINER ? OpCode.CREATE_CONTAINER : op == OpCode.CREATE_TTL ? OpCode.CREATE : op;
        return effectiveOp == op
                ? request
                : new Request.Create(effectiveOp, request.path(), request.data(), request.acl(), request.flags(), 0);
    }

    private static boolean isValidTtl(long millis) {
        return millis > 0 && millis <= Txn.MAX_TTL_MILLIS;
    }

    private static ErrorCode validate(
            String path, boolean isSequential, Znode parent, Caller caller, WriteContext context) {
        // A sequential name may be outside the grant that its prefix is in.
        if (!context.allowsChild(parent, path, Acl.CREATE, caller)
                || (isSequential && context.tree().policy().refuses(path, true, caller.identities()))) {
            return ErrorCode.NO_AUTH;
        }
        if (!ZnodePath.isValid(path) || ZooKeeperLimits.isInvalidLimitsPath(path)) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        if (path.equals(ZnodePath.ROOT) || context.tree().findForCreation(path) != null) {
            return ErrorCode.NODE_EXISTS;
        }
        return parent.isEphemeral() ? ErrorCode.NO_CHILDREN_FOR_EPHEMERALS : ErrorCode.OK;
    }

    /// Formats the sequence number, zero-padded to ten characters. Uses ASCII digits in every locale, because
    /// the name must be the same on all servers.
    private static String sequence(int counter) {
        String sign = counter < 0 ? "-" : "";
        String digits = Long.toString(Math.abs((long) counter));
        return sign + "0".repeat(Math.max(0, SEQUENCE_DIGITS - sign.length() - digits.length())) + digits;
    }
}
