package io.quorate.operation;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.Txn;
import io.quorate.tree.Znode;
import org.jspecify.annotations.Nullable;

/// checkStat: makes a multi conditional on any fields of a znode's stat. Outside a multi it is a read.
final class CheckStat {
    private static final int ANY = -1;

    private CheckStat() {}

    static Txn prepare(Request.CheckStat request, Caller caller, WriteContext context) {
        String path = request.path();
        if (path == null || !ZnodePath.isValid(path)) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        Znode znode = context.tree().find(path);
        boolean readable = znode != null && context.allows(znode, Acl.READ, caller);
        ErrorCode error = evaluate(request, znode, readable);
        return error == ErrorCode.OK ? NoOp.at(path) : new Txn.Failed(error);
    }

    static OperationResult read(Request.CheckStat request, Caller caller, ReadContext context) {
        String path = request.path();
        if (path == null || !ZnodePath.isValid(path)) {
            return OperationResult.failed(ErrorCode.BAD_ARGUMENTS);
        }
        Znode znode = context.find(path);
        boolean readable = znode != null && context.allows(znode, Acl.READ, caller);
        ErrorCode error = evaluate(request, znode, readable);
        return error == ErrorCode.OK ? OperationResult.empty() : OperationResult.failed(error);
    }

    private static ErrorCode evaluate(Request.CheckStat request, @Nullable Znode znode, boolean readable) {
        if (znode == null) {
            return ErrorCode.NO_NODE;
        }
        if (!readable) {
            return ErrorCode.NO_AUTH;
        }
        Stat stat = znode.stat();
        return Operations.versionMatches(request.version(), stat.version()) && matches(request.stat(), stat)
                ? ErrorCode.OK
                : ErrorCode.BAD_VERSION;
    }

    private static boolean matches(Stat expected, Stat stat) {
        return matches(expected.czxid(), stat.czxid())
                && matches(expected.mzxid(), stat.mzxid())
                && matches(expected.ctime(), stat.ctime())
                && matches(expected.mtime(), stat.mtime())
                && matches(expected.version(), stat.version())
                && matches(expected.cversion(), stat.cversion())
                && matches(expected.aversion(), stat.aversion())
                && matches(expected.ephemeralOwner(), stat.ephemeralOwner())
                && matches(expected.dataLength(), stat.dataLength())
                && matches(expected.numChildren(), stat.numChildren())
                && matches(expected.pzxid(), stat.pzxid());
    }

    private static boolean matches(long expected, long actual) {
        return expected == ANY || expected == actual;
    }
}
