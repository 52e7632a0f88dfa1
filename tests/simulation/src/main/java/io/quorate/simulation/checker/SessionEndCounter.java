package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Counts the ways in which sessions end, so that tests can assert that storms cover all of them.
public final class SessionEndCounter implements SimulationListener {
    private static final int SERVER_SHIFT = 56;

    private final Counters counters;

    /// The sessions that were created during this server's leadership. Never iterated.
    private final Set<SessionId> own = new HashSet<>();

    public SessionEndCounter(Counters counters) {
        this.counters = counters;
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.StateChanged(ServerState state, String _) && state != ServerState.LEADING) {
                own.clear();
            } else if (effect instanceof Effect.Append(LoggedTxn txn) && !(event instanceof Event.FromLeader)) {
                proposed(server.id(), event, txn);
            }
        }
    }

    private void proposed(ServerId leader, Event event, LoggedTxn txn) {
        SessionId session = txn.header().session();
        if (txn.txn() instanceof Txn.CreateSession) {
            own.add(session);
        } else if (txn.txn() instanceof Txn.CloseSession) {
            counters.count(counterName(leader, session, ExpiryChecker.isRequested(txn, event), own.contains(session)));
        }
    }

    private static String counterName(ServerId leader, SessionId session, boolean closedByClient, boolean isOwn) {
        if (closedByClient) {
            return "session closed by its client";
        }
        if (!isOwn) {
            return "session expired under a later leader";
        }
        boolean atLeader = session.value() >>> SERVER_SHIFT == leader.value();
        return atLeader ? "session of the leader expired" : "session of a follower expired";
    }
}
