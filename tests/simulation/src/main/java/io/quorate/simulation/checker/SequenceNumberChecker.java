package io.quorate.simulation.checker;

import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.report.Guarantee;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// I-SEQ: the numbers of sequential znodes under one parent increase, as long as the parent exists and its
/// counter does not overflow.
final class SequenceNumberChecker {
    private static final int SEQUENTIAL = 2;
    private static final int EPHEMERAL_SEQUENTIAL = 3;
    private static final int SEQUENTIAL_WITH_TTL = 6;

    /// @param incarnation the zxid that created the parent
    private record Parent(String path, long incarnation) {}

    // Never iterated, so hash order cannot affect a run.
    private final Map<Parent, Integer> numbers = new HashMap<>();

    /// @param before the state before the txn
    void commit(LoggedTxn txn, List<RequestTracker.Operation> operations, State before) {
        if (operations.stream().anyMatch(operation -> operation.txn() instanceof Txn.Failed)) {
            return;
        }
        StateOverlay overlay = new StateOverlay(before);
        for (RequestTracker.Operation operation : operations) {
            if (operation.txn() instanceof Txn.Create create) {
                String asked = sequential(operation.request());
                if (asked != null) {
                    checkNumber(txn, create, asked, overlay);
                }
            }
            overlay.apply(operation.txn());
        }
    }

    /// The path prefix of a sequential create; null for any other request.
    private static @Nullable String sequential(@Nullable Request request) {
        if (!(request instanceof Request.Create create)) {
            return null;
        }
        int flags = create.flags();
        return flags == SEQUENTIAL || flags == EPHEMERAL_SEQUENTIAL || flags == SEQUENTIAL_WITH_TTL
                ? create.path()
                : null;
    }

    private void checkNumber(LoggedTxn txn, Txn.Create create, String asked, StateOverlay overlay) {
        Integer number = create.path().startsWith(asked) ? number(create.path(), asked.length()) : null;
        if (number == null) {
            throw Guarantee.I_SEQ.violation(
                    "%s creates %s, expected %s followed by a number", txn, create.path(), asked);
        }
        String path = ZnodePath.parent(create.path());
        StateOverlay.ZnodeSummary facts = overlay.find(path);
        long czxid = facts == null || facts.incarnation() == 0 ? txn.zxid().value() : facts.incarnation();
        // System znodes have no creating txn.
        Parent parent = new Parent(path, facts != null && ZnodePath.isReserved(path) ? 0 : czxid);
        Integer last = numbers.put(parent, number);
        if (last != null && last != Integer.MAX_VALUE && number <= last) {
            throw Guarantee.I_SEQ.violation("%s creates %s, but number %s was already used", txn, create.path(), last);
        }
    }

    private static @Nullable Integer number(String path, int from) {
        try {
            return Integer.valueOf(path.substring(from));
        } catch (NumberFormatException _) {
            return null;
        }
    }
}
