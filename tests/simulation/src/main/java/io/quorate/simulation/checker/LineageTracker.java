package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.Lineage;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Impasse;
import io.quorate.replica.Recovered;
import io.quorate.replica.Roster;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Tracks which history each server has, and what it waits for.
public final class LineageTracker implements SimulationListener {
    // Never iterated, so hash order cannot affect a run.
    private final Map<ServerId, Lineage> lineages = new HashMap<>();
    private final Map<ServerId, Impasse> impasses = new HashMap<>();

    @Override
    public void started(ServerView server, Recovered recovered) {
        lineages.put(server.id(), recovered.roster().lineage());
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        impasses.remove(server.id());
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.SaveRoster(Roster roster)) {
                lineages.put(server.id(), roster.lineage());
            } else if (effect instanceof Effect.ImpasseChanged changed) {
                impasses.compute(server.id(), (_, _) -> changed.impasse());
            }
        }
    }

    /// As of the server's last run.
    public Lineage lineageOf(ServerId server) {
        return lineages.getOrDefault(server, Lineage.NONE);
    }

    public @Nullable Impasse impasseOf(ServerId server) {
        return impasses.get(server);
    }
}
