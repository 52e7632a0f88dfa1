package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.replica.Roster;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Tracks the roster that each of Quorate's servers has saved. A server that comes back empty is recognized only if it
/// is on the others' rosters, so an ensemble has not recovered before these are complete.
public final class RosterTracker implements SimulationListener {
    private final Map<ServerId, Roster> rosters = new TreeMap<>();

    @Override
    public void started(ServerView server, Recovered recovered) {
        if (!server.isForeign()) {
            rosters.put(server.id(), recovered.roster());
        }
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.SaveRoster(Roster roster)) {
                rosters.put(server.id(), roster);
            }
        }
    }

    /// Whether each voter knows each other voter as a former member.
    public boolean areComplete(EnsembleConfig config) {
        List<ServerId> voters =
                rosters.keySet().stream().filter(config::isVoter).toList();
        return voters.size() == 1
                || voters.stream()
                        .allMatch(voter -> rosters.getOrDefault(voter, Roster.EMPTY)
                                .enrolledVoters()
                                .containsAll(voters));
    }

    @Override
    public String toString() {
        Map<ServerId, Object> former = new TreeMap<>();
        rosters.forEach((server, roster) -> former.put(server, roster.enrolledVoters()));
        return "former members " + former;
    }
}
