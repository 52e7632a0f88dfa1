package io.quorate.replica;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.replica.roles.Replica;
import io.quorate.zab.quorum.Configurations;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// One new replica, whose peers and log a test plays. Epochs are saved at once.
final class ScriptedReplica {
    final Replica replica;
    final List<Effect> effects = new ArrayList<>();
    long nowNanos;

    private final ServerId self;
    private final int size;

    /// @param ensemble provides the settings and the members; it does not run
    ScriptedReplica(TestEnsemble ensemble, long id) {
        self = new ServerId(id);
        size = ensemble.servers.size();
        nowNanos = ensemble.nowNanos();
        Configurations members = Configurations.of(ensemble.config);
        replica = new Replica(ensemble.settings(self), members, new TestDisk().recover(), ensemble.nowMillis());
        replica.start(tick(), new Effects());
    }

    Status status() {
        return replica.status();
    }

    Event.Tick tick() {
        return new Event.Tick(nowNanos, nowNanos / 1_000_000);
    }

    void step(Event event) {
        Effects fresh = new Effects();
        replica.step(event, fresh);
        List<Effect> drained = fresh.drain();
        effects.addAll(drained);
        for (Effect effect : drained) {
            if (effect instanceof Effect.SaveEpochs(long accepted, long current)) {
                step(new Event.EpochsSaved(accepted, current));
            }
        }
    }

    /// All others send `vote`: its candidate as the leader, the rest in `state`.
    void receiveVotes(Vote vote, ServerState state, int formatVersion) {
        for (long id = 1; id <= size; id++) {
            ServerId from = new ServerId(id);
            if (!from.equals(self)) {
                ServerState sent = from.equals(vote.leader()) ? ServerState.LEADING : state;
                step(new Event.NotificationReceived(from, new ElectionNotification(sent, vote, formatVersion, "")));
            }
        }
    }

    /// Connects the link that the replica has asked for.
    LinkId connectToLeader() {
        LinkId link =
                effects(Effect.ConnectToLeader.class).findFirst().orElseThrow().link();
        step(new Event.LeaderConnected(link));
        return link;
    }

    <T extends Effect> Stream<T> effects(Class<T> type) {
        return effects.stream().filter(type::isInstance).map(type::cast);
    }
}
