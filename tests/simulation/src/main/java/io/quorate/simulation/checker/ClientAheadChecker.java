package io.quorate.simulation.checker;

import io.quorate.model.Zxid;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Status;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.List;

/// I-MONOTONIC: a serving server rejects a client that has seen a zxid that the server has not applied yet.
///
/// The replies alone seldom show a violation: a server usually catches up while the leader revalidates the session.
final class ClientAheadChecker implements SimulationListener {
    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        if (!(event instanceof Event.ClientHandshake handshake) || server.isForeign()) {
            return;
        }
        Zxid seen = handshake.request().lastZxidSeen();
        Zxid applied = server.tree().zxid();
        if (!seen.isAfter(applied) || isRejected(handshake, effects)) {
            return;
        }
        Status status = server.status();
        // A newer zxid of an earlier epoch was never committed: the client saw it in read-only mode.
        if (status.serving() && seen.epoch() >= status.epoch()) {
            throw Guarantee.I_MONOTONIC.violation(
                    "server %s is at %s, but does not reject a client that has seen %s", server.id(), applied, seen);
        }
    }

    private static boolean isRejected(Event.ClientHandshake handshake, List<Effect> effects) {
        return effects.stream()
                .anyMatch(effect -> effect instanceof Effect.CloseConnection close
                        && close.connection().equals(handshake.connection()));
    }
}
