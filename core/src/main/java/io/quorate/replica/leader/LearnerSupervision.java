package io.quorate.replica.leader;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.LinkId;
import io.quorate.replica.Settings;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.zab.quorum.Configurations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Pings the learners, disconnects those that time out, and checks that the leader still has a quorum.
final class LearnerSupervision {
    private final Settings settings;
    private final History history;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final Collection<Learner> learners;
    private final Supplier<Configurations> quorumConfigs;
    private final Consumer<Learner> drop;

    /// @param quorumConfigs supplies the configurations whose quorums are currently required
    LearnerSupervision(
            Settings settings,
            History history,
            ReplicaClock clock,
            Outbox outbox,
            Collection<Learner> learners,
            Supplier<Configurations> quorumConfigs,
            Consumer<Learner> drop) {
        this.settings = settings;
        this.history = history;
        this.clock = clock;
        this.outbox = outbox;
        this.learners = learners;
        this.quorumConfigs = quorumConfigs;
        this.drop = drop;
    }

    /// The synchronized followers that sent a packet within the last tick; they are pinged twice per tick. A
    /// crashed follower can appear connected for a long time. A reconfiguration that needed its vote would block
    /// all commits.
    List<ServerId> responsiveFollowers() {
        long recently = clock.nowNanos() - clock.ticksNanos(1);
        List<ServerId> servers = new ArrayList<>();
        for (Learner learner : learners) {
            ServerId server = learner.server();
            boolean responsive = learner.isAtLeast(Learner.Stage.ACTIVE) && learner.hasSentPacketSince(recently);
            if (responsive && server != null && !learner.isObserver()) {
                servers.add(server);
            }
        }
        return servers;
    }

    /// Disconnects the learners that have sent nothing, or have not acknowledged a proposal, within the timeout.
    void dropTimedOutLearners() {
        long syncLimit = clock.nowNanos() - clock.ticksNanos(settings.syncLimitTicks());
        long initLimit = clock.nowNanos() - clock.ticksNanos(settings.initLimitTicks() + settings.syncLimitTicks());
        for (Learner learner : List.copyOf(learners)) {
            boolean active = learner.isAtLeast(Learner.Stage.ACTIVE);
            if (learner.isInactiveSince(active ? syncLimit : initLimit)) {
                outbox.warn("Closed the link to server %s: it has sent nothing within the timeout"
                        .formatted(learner.server()));
                drop.accept(learner);
            } else if (active && learner.lagsSince(syncLimit)) {
                outbox.warn("Closed the link to server %s: it has not acknowledged a proposal within syncLimit"
                        .formatted(learner.server()));
                drop.accept(learner);
            }
        }
    }

    /// Whether this server and its synchronized learners form a quorum.
    boolean hasQuorum() {
        List<ServerId> servers = new ArrayList<>();
        servers.add(settings.self());
        for (Learner learner : learners) {
            if (learner.isAtLeast(Learner.Stage.SYNCHRONIZED) && learner.server() != null) {
                servers.add(learner.server());
            }
        }
        return quorumConfigs.get().isQuorum(servers);
    }

    /// Pings the up-to-date learners, as only these answer every ping. Returns the ping's number for each link.
    Map<LinkId, Long> ping() {
        Map<LinkId, Long> pings = new LinkedHashMap<>();
        PeerMessage.LeaderPing ping = new PeerMessage.LeaderPing(history.lastLogged());
        for (Learner learner : learners) {
            if (learner.isAtLeast(Learner.Stage.ACTIVE)) {
                send(learner, ping);
                pings.put(learner.link(), learner.nextPingNumber());
            }
        }
        return pings;
    }

    /// Pings the learners that are still synchronizing, so that they do not time out. They do not reply.
    void pingSynchronizingLearners() {
        PeerMessage.LeaderPing ping = new PeerMessage.LeaderPing(history.lastLogged());
        for (Learner learner : learners) {
            if (learner.isAtLeast(Learner.Stage.SYNCHRONIZING) && !learner.isAtLeast(Learner.Stage.ACTIVE)) {
                send(learner, ping);
            }
        }
    }

    private void send(Learner learner, PeerMessage.FromLeader message) {
        outbox.emit(new Effect.SendToPeer(learner.link(), message));
    }
}
