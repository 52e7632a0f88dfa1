package io.quorate.simulation.checker;

import io.quorate.model.ErrorCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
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

/// I-NOT-MOVED: a session that has never been resumed does not count as moved, even if its server has a new link to
/// the leader. Only a write from a former link may be rejected.
final class OwnerChecker implements SimulationListener {
    private record WriteId(SessionId session, int xid) {}

    private record Route(ServerId server, LinkId link) {}

    // No result depends on the order of these collections, so hash order keeps a run repeatable.
    private final Set<SessionId> resumed = new HashSet<>();
    private final Map<WriteId, Route> firstRoutes = new HashMap<>();
    private final Map<ServerId, LinkId> currentLinks = new HashMap<>();
    private final Set<Route> lostByZooKeepers = new HashSet<>();

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        currentLinks.remove(server.id());
        lostByZooKeepers.removeIf(route -> route.server().equals(server.id()));
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        if (event instanceof Event.ClientHandshake handshake) {
            resumed.add(handshake.request().session());
        } else if (event instanceof Event.LeaderConnected(LinkId link)) {
            currentLinks.put(server.id(), link);
        } else if (event instanceof Event.LinkLost(LinkId link) && server.isForeign()) {
            lostByZooKeepers.add(new Route(server.id(), link));
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.SendToPeer(LinkId link, PeerMessage.Forward forward)
                    && !resumed.contains(forward.session())) {
                firstRoutes.putIfAbsent(new WriteId(forward.session(), forward.cxid()), new Route(server.id(), link));
            } else if (effect instanceof Effect.SendToPeer(LinkId link, PeerMessage.Revalidated revalidated)
                    && lostByZooKeepers.contains(new Route(server.id(), link))) {
                // Each link has its own thread in ZooKeeper. A late one gives the session to a link that is gone.
                resumed.add(revalidated.session());
            }
        }
    }

    void commit(LoggedTxn txn) {
        SessionId session = txn.header().session();
        Route route = firstRoutes.get(new WriteId(session, txn.header().cxid()));
        if (route != null
                && txn.txn().equals(new Txn.Failed(ErrorCode.SESSION_MOVED))
                && !resumed.contains(session)
                && route.link().equals(currentLinks.get(route.server()))) {
            throw Guarantee.I_NOT_MOVED.violation(
                    "%s rejects a write from server %s, which the session never left", txn, route.server());
        }
    }
}
