package io.quorate.simulation.reference;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Computes the txns of writes, with extension operations enabled.
final class Writes {
    private static final int ANY_VERSION = -1;

    private final TentativeState tentative;
    private final Requester requester;
    private final long timeMillis;
    private final boolean localSessions;
    private final int maxDepth;

    /// @param timeMillis the leader's wall clock; only the expiry of TTL znodes depends on it
    /// @param localSessions whether sessions without a createSession txn may write
    /// @param maxDepth the maximum tree depth
    Writes(State before, Requester requester, long timeMillis, boolean localSessions, int maxDepth) {
        this.tentative = new TentativeState(before);
        this.requester = requester;
        this.timeMillis = timeMillis;
        this.localSessions = localSessions;
        this.maxDepth = maxDepth;
    }

    Txn prepare(Request request) {
        SessionId session = requester.session();
        boolean asksForSession = request instanceof Request.CreateSession;
        boolean byServer = request instanceof Request.DeleteContainer && session.equals(SessionId.NONE);
        if (!asksForSession && !byServer && !mayWrite(request)) {
            return new Txn.Failed(ErrorCode.SESSION_EXPIRED);
        }
        if (TxnSizeLimit.isExceededByLogins(request, requester.identities())) {
            return new Txn.Failed(ErrorCode.MARSHALLING_ERROR);
        }
        Txn txn = switch (request) {
            case Request.Multi multi -> multi(multi);
            case Request.Check _, Request.CheckNotExists _, Request.CheckStat _ ->
                new Txn.Failed(ErrorCode.UNIMPLEMENTED);
            default -> asSingleTxn(parts(request));
        };
        return TxnSizeLimit.isExceededBy(txn) ? new Txn.Failed(ErrorCode.MARSHALLING_ERROR) : txn;
    }

    /// A local session may write, but its closeSession creates no txn.
    private boolean mayWrite(Request request) {
        SessionId session = requester.session();
        boolean mayBeLocal = localSessions
                && request.op() != OpCode.CLOSE_SESSION
                && !tentative.state().hasEnded(session);
        return tentative.hasSession(session) || mayBeLocal;
    }

    /// A single check txn is wrapped in a multi.
    private static Txn asSingleTxn(List<Txn> parts) {
        boolean bare = parts.size() == 1 && !(parts.getFirst() instanceof Txn.Check);
        return bare ? parts.getFirst() : new Txn.Multi(parts);
    }

    /// The txns of one operation.
    private List<Txn> parts(Request request) {
        if (Extensions.targetsFeatureNodes(request)) {
            return List.of(new Txn.Failed(ErrorCode.BAD_ARGUMENTS));
        }
        List<Txn> parts = request.op().isExtension()
                ? new Extensions(tentative, requester).prepare(request)
                : List.of(single(request));
        return parts.stream().anyMatch(this::isTooDeep) ? List.of(new Txn.Failed(ErrorCode.BAD_ARGUMENTS)) : parts;
    }

    private boolean isTooDeep(Txn txn) {
        return txn instanceof Txn.Create create && create.path().split("/", -1).length - 1 > maxDepth;
    }

    private Txn single(Request request) {
        return switch (request) {
            case Request.Create create -> Creates.of(create, requester, tentative);
            case Request.Delete(String path, int version) -> delete(path, version);
            case Request.SetData setData -> setData(setData);
            case Request.SetAcl setAcl -> setAcl(setAcl);
            // Valid only inside a multi.
            case Request.Check(String path, int version) -> check(path, version);
            case Request.CreateSession(int timeoutMillis) -> new Txn.CreateSession(timeoutMillis);
            case Request.DeleteContainer(String path) -> deleteContainer(path);
            case Request.Bare(OpCode op)
            when op == OpCode.CLOSE_SESSION -> TxnSizeLimit.closeSession(tentative.ephemeralsOf(requester.session()));
            case Request.Malformed _ -> new Txn.Failed(ErrorCode.MARSHALLING_ERROR);
            default -> new Txn.Failed(ErrorCode.UNIMPLEMENTED);
        };
    }

    private Txn multi(Request.Multi multi) {
        if (multi.op() != OpCode.MULTI) {
            return new Txn.Failed(ErrorCode.UNIMPLEMENTED);
        }
        if (!multi.operations().stream().allMatch(Writes::isAllowedInMulti)) {
            return new Txn.Failed(ErrorCode.MARSHALLING_ERROR);
        }
        List<List<Txn>> members = new ArrayList<>();
        boolean failed = false;
        // The zxid here is a placeholder: no operation can depend on it.
        TxnApplication application = new TxnApplication(
                tentative,
                new TxnHeader(requester.session(), 0, tentative.state().zxid().next(), timeMillis));
        for (Request operation : multi.operations()) {
            if (failed) {
                members.add(List.of(new Txn.Failed(ErrorCode.RUNTIME_INCONSISTENCY)));
                continue;
            }
            List<Txn> parts = parts(
                    operation instanceof Request.Create create && !create.op().isExtension()
                            ? Creates.inMulti(create)
                            : operation);
            failed = parts.getFirst() instanceof Txn.Failed;
            parts.forEach(application::apply);
            members.add(parts);
        }
        if (TxnSizeLimit.isExceededBySubtrees(members)) {
            return new Txn.Failed(ErrorCode.MARSHALLING_ERROR);
        }
        List<Txn> txns = new ArrayList<>();
        for (List<Txn> parts : members) {
            txns.addAll(failed ? List.of(parts.getLast()) : parts);
        }
        return new Txn.Multi(txns);
    }

    private static boolean isAllowedInMulti(Request operation) {
        return switch (operation) {
            case Request.Create create -> create.path() != null;
            case Request.Delete delete -> delete.path() != null;
            case Request.SetData setData -> setData.path() != null;
            case Request.Check check -> check.path() != null;
            case Request.CheckNotExists check -> check.path() != null;
            case Request.CheckStat check -> check.path() != null;
            case Request.TryRemove remove -> remove.path() != null;
            case Request.RemoveRecursive remove -> remove.path() != null;
            default -> false;
        };
    }

    private Txn delete(@Nullable String path, int version) {
        if (path == null) {
            return new Txn.Failed(ErrorCode.MARSHALLING_ERROR);
        }
        if (!path.contains("/") || path.indexOf('\0') >= 0 || ZnodePath.isReserved(path)) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        ZnodeVersion parent = tentative.find(ZnodePath.parent(path));
        if (parent == null) {
            return new Txn.Failed(ErrorCode.NO_NODE);
        }
        if (!Permissions.allowChild(parent.acl(), path, Acl.DELETE, requester.identities())) {
            return new Txn.Failed(ErrorCode.NO_AUTH);
        }
        ZnodeVersion znode = tentative.find(path);
        if (znode == null) {
            return new Txn.Failed(ErrorCode.NO_NODE);
        }
        if (version != ANY_VERSION && version != znode.stat().version()) {
            return new Txn.Failed(ErrorCode.BAD_VERSION);
        }
        if (!znode.children().isEmpty()) {
            return new Txn.Failed(ErrorCode.NOT_EMPTY);
        }
        return new Txn.Delete(OpCode.DELETE, path);
    }

    private Txn setData(Request.SetData setData) {
        ZnodeVersion znode = found(setData.path());
        ErrorCode error = checkAccess(setData.path(), znode, Acl.WRITE);
        if (error != ErrorCode.OK || znode == null) {
            return new Txn.Failed(error);
        }
        ErrorCode quota = Quotas.check(znode.path(), 0, znode.data(), setData.data(), tentative);
        if (quota != ErrorCode.OK) {
            return new Txn.Failed(quota);
        }
        int version = znode.stat().version();
        return versionMismatch(setData.version(), version)
                ? new Txn.Failed(ErrorCode.BAD_VERSION)
                : new Txn.SetData(OpCode.SET_DATA, znode.path(), setData.data(), after(version));
    }

    private Txn check(@Nullable String path, int version) {
        ZnodeVersion znode = found(path);
        ErrorCode error = checkAccess(path, znode, Acl.READ);
        if (error != ErrorCode.OK || znode == null) {
            return new Txn.Failed(error);
        }
        return versionMismatch(version, znode.stat().version())
                ? new Txn.Failed(ErrorCode.BAD_VERSION)
                : new Txn.Check(znode.path(), after(znode.stat().version()));
    }

    private Txn setAcl(Request.SetAcl setAcl) {
        if (!ZnodePath.isValid(setAcl.path())) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        List<Acl> acl = Permissions.toStore(setAcl.acl(), requester.identities());
        if (acl == null) {
            return new Txn.Failed(ErrorCode.INVALID_ACL);
        }
        ZnodeVersion znode = found(setAcl.path());
        ErrorCode error = checkAccess(setAcl.path(), znode, Acl.ADMIN);
        if (error != ErrorCode.OK || znode == null) {
            return new Txn.Failed(error);
        }
        int aversion = znode.stat().aversion();
        return versionMismatch(setAcl.version(), aversion)
                ? new Txn.Failed(ErrorCode.BAD_VERSION)
                : new Txn.SetAcl(znode.path(), acl, after(aversion));
    }

    /// The cleaner chose the znode some time ago, so all conditions are checked again.
    private Txn deleteContainer(String path) {
        if (ZnodePath.isReserved(path)) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        ZnodeVersion znode = tentative.find(path);
        if (znode == null) {
            return new Txn.Failed(ErrorCode.NO_NODE);
        }
        if (!znode.children().isEmpty()) {
            return new Txn.Failed(ErrorCode.NOT_EMPTY);
        }
        boolean removable = (znode.isContainer() && !znode.wasChanged())
                || (znode.hasTtl()
                        && timeMillis - znode.stat().mtime() > (znode.stat().ephemeralOwner() & 0xFF_FFFF_FFFFL));
        return removable ? new Txn.Delete(OpCode.DELETE_CONTAINER, path) : new Txn.Failed(ErrorCode.BAD_VERSION);
    }

    private @Nullable ZnodeVersion found(@Nullable String path) {
        return path == null ? null : tentative.find(path);
    }

    private ErrorCode checkAccess(@Nullable String path, @Nullable ZnodeVersion znode, int permission) {
        if (!ZnodePath.isValid(path)) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        if (znode == null) {
            return ErrorCode.NO_NODE;
        }
        return Permissions.allow(znode.acl(), permission, requester.identities()) ? ErrorCode.OK : ErrorCode.NO_AUTH;
    }

    private static boolean versionMismatch(int asked, int version) {
        return asked != ANY_VERSION && asked != version;
    }

    /// After an overflow, a version skips -1, which means any version.
    private static int after(int version) {
        return version + 1 == ANY_VERSION ? 0 : version + 1;
    }
}
