package io.quorate.simulation.reference;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.Txn;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Translates the operations of ClickHouse Keeper into check, create and delete txns.
record Extensions(TentativeState tentative, Requester requester) {
    private static final int ANY = -1;
    private static final Txn NOT_EMPTY = new Txn.Failed(ErrorCode.NOT_EMPTY);
    private static final Txn NO_AUTH = new Txn.Failed(ErrorCode.NO_AUTH);

    /// Whether a write targets the virtual znodes under `/keeper`.
    static boolean targetsFeatureNodes(Request request) {
        String path = pathOf(request);
        return path != null && (path.equals("/keeper") || path.startsWith("/keeper/"));
    }

    private static @Nullable String pathOf(Request request) {
        return switch (request) {
            // The final name of a sequential znode is not known yet, so use its parent.
            case Request.Create create
            when create.path() != null && isSequential(create.flags()) -> ZnodePath.parent(create.path());
            case Request.Create create -> create.path();
            case Request.Delete delete -> delete.path();
            case Request.SetData setData -> setData.path();
            case Request.SetAcl setAcl -> setAcl.path();
            case Request.Check check -> check.path();
            case Request.CheckNotExists check -> check.path();
            case Request.CheckStat check -> check.path();
            case Request.TryRemove remove -> remove.path();
            case Request.RemoveRecursive remove -> remove.path();
            default -> null;
        };
    }

    private static boolean isSequential(int flags) {
        return flags == 2 || flags == 3 || flags == 6;
    }

    /// The txns of an operation; a single error txn if it fails.
    List<Txn> prepare(Request request) {
        return switch (request) {
            case Request.CheckNotExists(String path, int version) -> List.of(checkNotExists(path, version));
            case Request.CheckStat(String path, int version, Stat stat) -> List.of(checkStat(path, version, stat));
            case Request.Create create -> List.of(createIfNotExists(create));
            case Request.TryRemove(String path, int version) -> List.of(tryRemove(path, version));
            case Request.RemoveRecursive(String path, int limit) -> removeRecursive(path, limit);
            default -> List.of(new Txn.Failed(ErrorCode.UNIMPLEMENTED));
        };
    }

    private static Txn noOp(String path) {
        return new Txn.Check(path, 0);
    }

    private Txn checkNotExists(@Nullable String path, int version) {
        if (path == null || !ZnodePath.isValid(path)) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        ErrorCode error = checkAbsent(tentative.find(path), version, requester);
        return error == ErrorCode.OK ? noOp(path) : new Txn.Failed(error);
    }

    static ErrorCode checkAbsent(@Nullable ZnodeVersion entry, int version, Requester requester) {
        if (entry == null) {
            return ErrorCode.OK;
        }
        if (!Permissions.allow(entry.acl(), Acl.READ, requester.identities())) {
            return ErrorCode.NO_AUTH;
        }
        return version == ANY || version == entry.stat().version() ? ErrorCode.NODE_EXISTS : ErrorCode.OK;
    }

    private Txn checkStat(@Nullable String path, int version, Stat wanted) {
        if (path == null || !ZnodePath.isValid(path)) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        ErrorCode error = compareStat(tentative.find(path), version, wanted, requester);
        return error == ErrorCode.OK ? noOp(path) : new Txn.Failed(error);
    }

    static ErrorCode compareStat(@Nullable ZnodeVersion entry, int version, Stat wanted, Requester requester) {
        if (entry == null) {
            return ErrorCode.NO_NODE;
        }
        if (!Permissions.allow(entry.acl(), Acl.READ, requester.identities())) {
            return ErrorCode.NO_AUTH;
        }
        List<Long> asked = numbers(wanted);
        List<Long> shown = numbers(entry.clientStat());
        boolean fits = version == ANY || version == entry.stat().version();
        for (int i = 0; i < asked.size(); i++) {
            fits &= asked.get(i) == ANY || asked.get(i).equals(shown.get(i));
        }
        return fits ? ErrorCode.OK : ErrorCode.BAD_VERSION;
    }

    private static List<Long> numbers(Stat stat) {
        return Content.values(stat).stream()
                .map(field -> ((Number) Objects.requireNonNull(field)).longValue())
                .toList();
    }

    private Txn createIfNotExists(Request.Create asked) {
        Request.Create create =
                new Request.Create(OpCode.CREATE, asked.path(), asked.data(), asked.acl(), asked.flags(), 0);
        if (asked.flags() == 4) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        Txn txn = Creates.of(create, requester, tentative);
        if (isSequential(asked.flags()) && !(txn instanceof Txn.Failed)) {
            return new Txn.Failed(ErrorCode.BAD_ARGUMENTS);
        }
        return asked.path() != null
                        && !isSequential(asked.flags())
                        && txn instanceof Txn.Failed(ErrorCode error)
                        && error == ErrorCode.NODE_EXISTS
                ? noOp(asked.path())
                : txn;
    }

    private Txn tryRemove(@Nullable String path, int version) {
        ErrorCode error = checkRemovable(path);
        if (error != ErrorCode.OK || path == null) {
            return new Txn.Failed(error);
        }
        ZnodeVersion entry = tentative.find(path);
        boolean removes = entry != null
                && (version == ANY || version == entry.stat().version())
                && entry.children().isEmpty();
        return removes ? new Txn.Delete(OpCode.DELETE, path) : noOp(path);
    }

    private ErrorCode checkRemovable(@Nullable String path) {
        if (path == null) {
            return ErrorCode.MARSHALLING_ERROR;
        }
        if (!ZnodePath.isValid(path) || ZnodePath.isReserved(path)) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        ZnodeVersion parent = tentative.find(ZnodePath.parent(path));
        return parent == null || Permissions.allowChild(parent.acl(), path, Acl.DELETE, requester.identities())
                ? ErrorCode.OK
                : ErrorCode.NO_AUTH;
    }

    private List<Txn> removeRecursive(@Nullable String path, int limit) {
        ErrorCode error = checkRemovable(path);
        if (error != ErrorCode.OK || path == null) {
            return List.of(new Txn.Failed(error));
        }
        List<Txn> txns = new ArrayList<>();
        boolean granted = addDeletes(path, txns);
        if (Integer.compareUnsigned(txns.size(), limit) > 0) {
            return List.of(NOT_EMPTY);
        }
        if (!granted) {
            return List.of(NO_AUTH);
        }
        txns.add(noOp(path));
        return TxnSizeLimit.isExceededBy(new Txn.Multi(txns)) ? List.of(NOT_EMPTY) : txns;
    }

    /// Adds the deletes for a subtree, children first. Returns whether all parents grant DELETE.
    private boolean addDeletes(String path, List<Txn> txns) {
        ZnodeVersion entry = tentative.find(path);
        if (entry == null) {
            return true;
        }
        boolean granted =
                entry.children().isEmpty() || Permissions.allow(entry.acl(), Acl.DELETE, requester.identities());
        for (String name : entry.children()) {
            granted &= addDeletes(ZnodePath.child(path, name), txns);
        }
        txns.add(new Txn.Delete(OpCode.DELETE, path));
        return granted;
    }
}
