package io.quorate.simulation.checker;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.report.Guarantee;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// I-VERSION, I-EPHEMERAL-EXCLUSIVE: a committed txn is valid in the preceding state. Versions increase by one.
/// A created znode is new and its parent is not ephemeral. A deleted znode has no children. A conditional write
/// succeeds if and only if its version matches.
final class VersionChecker {
    private static final int ANY = -1;

    /// The version that a conditional operation expects.
    private record Condition(String path, int expected, boolean ofAcl) {
        static @Nullable Condition of(@Nullable Request request) {
            return switch (request) {
                case Request.SetData(String path, var _, int version) -> of(path, version, false);
                case Request.Delete(String path, int version) -> of(path, version, false);
                case Request.Check(String path, int version) -> of(path, version, false);
                case Request.SetAcl(String path, var _, int version) -> of(path, version, true);
                case null, default -> null;
            };
        }

        private static @Nullable Condition of(@Nullable String path, int version, boolean ofAcl) {
            return path == null ? null : new Condition(path, version, ofAcl);
        }
    }

    /// @param before the state before the txn
    void commit(LoggedTxn txn, List<RequestTracker.Operation> operations, State before) {
        StateOverlay overlay = new StateOverlay(before);
        boolean applied = operations.stream().noneMatch(operation -> operation.txn() instanceof Txn.Failed);
        for (RequestTracker.Operation operation : operations) {
            Condition condition = Condition.of(operation.request());
            if (condition != null) {
                checkCondition(txn, condition, operation.txn(), overlay);
            }
            if (operation.txn() instanceof Txn.Failed) {
                return;
            }
            if (applied) {
                checkValid(txn, operation.txn(), overlay);
            }
            overlay.apply(operation.txn());
        }
    }

    private static void checkCondition(LoggedTxn txn, Condition condition, Txn made, StateOverlay overlay) {
        StateOverlay.ZnodeSummary facts = overlay.find(condition.path());
        int expected = condition.expected();
        boolean holds = facts != null && (expected == ANY || expected == versionOf(facts, condition));
        boolean succeeded = !(made instanceof Txn.Failed);
        boolean rejected = made instanceof Txn.Failed(ErrorCode error) && error == ErrorCode.BAD_VERSION;
        if ((succeeded && !holds) || (rejected && (holds || facts == null))) {
            throw Guarantee.I_VERSION.violation(
                    "%s %s the condition that %s has version %s; actual: %s",
                    txn,
                    succeeded ? "accepts" : "rejects",
                    condition.path(),
                    expected,
                    facts == null ? "no znode" : versionOf(facts, condition));
        }
    }

    private static int versionOf(StateOverlay.ZnodeSummary facts, Condition condition) {
        return condition.ofAcl() ? facts.aversion() : facts.version();
    }

    private static void checkValid(LoggedTxn txn, Txn made, StateOverlay overlay) {
        switch (made) {
            case Txn.Create create -> checkCreation(txn, create, overlay);
            case Txn.Delete(var _, String path) -> {
                int children = existing(txn, path, overlay).children();
                check(children == 0, txn, "deletes %s, which has %s children", path, children);
            }
            case Txn.SetData(OpCode type, String _, var _, int version)
            when type == OpCode.RECONFIG ->
                check(version == ANY, txn, "sets the version of the configuration znode to %s", version);
            case Txn.SetData(var _, String path, var _, int version) -> {
                int before = existing(txn, path, overlay).version();
                check(version == after(before), txn, "sets version %s for %s, which had %s", version, path, before);
            }
            case Txn.SetAcl(String path, var _, int version) -> {
                int before = existing(txn, path, overlay).aversion();
                check(version == after(before), txn, "sets ACL version %s for %s, which had %s", version, path, before);
            }
            case Txn.Check _, Txn.Multi _, Txn.CreateSession _, Txn.CloseSession _, Txn.Failed _ -> {
                // These change no single znode. The version of a check was verified as its condition.
            }
        }
    }

    private static void checkCreation(LoggedTxn txn, Txn.Create create, StateOverlay overlay) {
        String path = create.path();
        check(overlay.find(path) == null, txn, "creates %s, which already exists", path);
        StateOverlay.ZnodeSummary parent = existing(txn, ZnodePath.parent(path), overlay);
        if (parent.ephemeral()) {
            throw Guarantee.I_EPHEMERAL_EXCLUSIVE.violation("%s creates %s below an ephemeral", txn, path);
        }
        check(
                create.parentCversion() == parent.cversion() + 1,
                txn,
                "creates %s and sets its parent's cversion to %s, which was %s",
                path,
                create.parentCversion(),
                parent.cversion());
    }

    private static StateOverlay.ZnodeSummary existing(LoggedTxn txn, String path, StateOverlay overlay) {
        StateOverlay.ZnodeSummary facts = overlay.find(path);
        if (facts == null) {
            throw Guarantee.I_VERSION.violation("%s needs %s, which does not exist", txn, path);
        }
        return facts;
    }

    private static void check(boolean holds, LoggedTxn txn, String what, Object... values) {
        if (!holds) {
            throw Guarantee.I_VERSION.violation("%s", txn + " " + what.formatted(values));
        }
    }

    /// Skips -1, which means any version in a condition.
    private static int after(int version) {
        return version == -2 ? 0 : version + 1;
    }
}
