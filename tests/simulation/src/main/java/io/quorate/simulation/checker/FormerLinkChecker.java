package io.quorate.simulation.checker;

import io.quorate.model.SessionId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// I-AMBIGUOUS at one server: a leader proposes no write from a link that it has lost. A learner
/// that returns sends a write again if the history lacks it. Clients seldom show this fault,
/// because few writes wait at the leader for as long as a learner needs to return.
final class FormerLinkChecker implements SimulationListener {
    private record Write(SessionId session, int cxid) {}

    // Never iterated, so hash order cannot affect a run.
    private final Map<Write, LinkId> unproposed = new HashMap<>();
    private final Set<LinkId> lost = new HashSet<>();
    private final RoleTracker roles;

    FormerLinkChecker(RoleTracker roles) {
        this.roles = roles;
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        if (event instanceof Event.FromLearner(LinkId link, PeerMessage.Forward forward)
                && forward.cxid() > 0
                && !server.isForeign()
                && roles.before(server.id()).isLeading()) {
            unproposed.put(new Write(forward.session(), forward.cxid()), link);
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.StateChanged) {
                unproposed.clear();
            } else if (effect instanceof Effect.Append(LoggedTxn txn)) {
                LinkId link = unproposed.remove(
                        new Write(txn.header().session(), txn.header().cxid()));
                if (link != null && lost.contains(link)) {
                    throw Guarantee.I_AMBIGUOUS.violation(
                            "server %s proposes %s after it has lost the link of that write", server.id(), txn);
                }
            }
        }
        if (event instanceof Event.LinkLost(LinkId link)) {
            lost.add(link);
        }
    }
}
