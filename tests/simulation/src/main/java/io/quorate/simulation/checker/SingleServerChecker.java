package io.quorate.simulation.checker;

import io.quorate.model.SessionId;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.world.CompositeListener;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.ServerView;

/// The checkers of the storms that look at one server at a time. They hold however many histories there are.
public final class SingleServerChecker extends CompositeListener {
    private final PerServer<ExpiryChecker> expiry;

    /// For servers without local sessions.
    public SingleServerChecker(EnsembleSettings setting, Counters counters) {
        int tickMillis = setting.tickMillis();
        RoleTracker roles = new RoleTracker();
        ConnectionTracker connections = new ConnectionTracker(this::granted);
        expiry = PerServer.untilItStops(_ -> new ExpiryChecker(roles, connections, tickMillis));
        // Listeners before `connections` see the connections as they were before the step.
        add(
                roles,
                PerServer.untilItStops(_ -> new PingChecker(roles, tickMillis)),
                PerServer.untilItStops(_ -> new TouchReportChecker(roles, connections, _ -> false)),
                expiry,
                connections,
                PerServer.untilItStops(_ -> new HoldChecker(roles, setting.failover(), counters)),
                PerServer.untilItStops(_ -> new FormerLinkChecker(roles)),
                new ClientAheadChecker(),
                new FaultyPeersChecker(counters));
    }

    private void granted(ServerView server, ConnectionTracker.Handshake handshake, SessionId session) {
        expiry.of(server).granted(server, handshake, session);
    }
}
