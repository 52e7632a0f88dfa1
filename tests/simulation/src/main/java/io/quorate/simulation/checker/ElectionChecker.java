package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import io.quorate.zab.quorum.Configurations;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// I-CONFIG-LEADER in elections: while a configuration is proposed, the winner has the votes of a quorum of it, unless
/// the votes show that it cannot have been committed. Another winner may be unable to establish its epoch.
public final class ElectionChecker implements SimulationListener {

    /// What a server has received since its election began, in any round.
    ///
    /// @param ownZxids the lowest zxid with which each server has voted for itself
    private record Votes(Set<ServerId> electors, Map<ServerId, Zxid> ownZxids) {}

    private final ZabChecker zab;

    // Never iterated, so hash order cannot affect a run.
    private final Map<ServerId, Votes> elections = new HashMap<>();

    public ElectionChecker(ZabChecker zab) {
        this.zab = zab;
    }

    @Override
    public void started(ServerView server, Recovered recovered) {
        elections.remove(server.id());
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.SendNotification(var _, ElectionNotification own)
                    && own.state() == ServerState.LOOKING
                    && !server.isForeign()) {
                elections.computeIfAbsent(server.id(), _ -> new Votes(new HashSet<>(), new HashMap<>()));
                record(server.id(), server.id(), own.vote());
            } else if (effect instanceof Effect.StateChanged(ServerState state, var _)
                    && state != ServerState.LOOKING) {
                record(server.id(), event);
                Votes votes = elections.remove(server.id());
                if (votes != null && state == ServerState.LEADING) {
                    check(server, votes);
                }
            }
        }
        record(server.id(), event);
    }

    private void record(ServerId receiver, Event event) {
        if (event instanceof Event.NotificationReceived(ServerId from, var notification)) {
            record(receiver, from, notification.vote());
        }
    }

    private void record(ServerId receiver, ServerId from, Vote vote) {
        Votes votes = elections.get(receiver);
        if (votes != null && vote.leader().equals(receiver)) {
            votes.electors().add(from);
        }
        if (votes != null && vote.leader().equals(from)) {
            votes.ownZxids().merge(from, vote.zxid(), Zxid::min);
        }
    }

    private void check(ServerView winner, Votes votes) {
        Configurations known = winner.configurations();
        if (!known.isChanging()) {
            return;
        }
        // The only voter sends its vote to no one.
        votes.electors().add(winner.id());
        Zxid change = new Zxid(known.lastSeen().version());
        boolean mayBeCommitted = new QuorumRule(known.current())
                .isQuorum(
                        zab.servers(), voter -> change.isAtMost(votes.ownZxids().getOrDefault(voter.id(), change)));
        if (mayBeCommitted
                && !new QuorumRule(known.lastSeen())
                        .isQuorum(zab.servers(), voter -> votes.electors().contains(voter.id()))) {
            throw Guarantee.I_CONFIG_LEADER.violation(
                    "server %s has won an election without a quorum of the configuration proposed at %s",
                    winner.id(), change);
        }
    }
}
