package io.quorate.simulation.checker;

import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.world.CompositeListener;
import io.quorate.simulation.world.EnsembleSettings;

/// Checks the promises that let a server keep its clients while it has no leader. The history checker checks the
/// replies and watch events on such connections.
public final class HeldClientsChecker extends CompositeListener {
    private final MoveChecker moves;
    private final OwnerChecker owners = new OwnerChecker();

    /// @param counters counts the covered cases
    public HeldClientsChecker(EnsembleSettings setting, Counters counters) {
        RoleTracker roles = new RoleTracker();
        moves = new MoveChecker(setting.confirmsSessions(), counters);
        add(roles, PerServer.untilItStops(_ -> new HoldChecker(roles, setting.failover(), counters)), moves, owners);
        add(PerServer.untilItStops(_ -> new FormerLinkChecker(roles)));
    }

    /// Called for each committed txn, in order.
    public void commit(LoggedTxn txn) {
        moves.commit(txn);
        owners.commit(txn);
    }
}
