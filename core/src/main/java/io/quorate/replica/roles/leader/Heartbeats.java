package io.quorate.replica.roles.leader;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Settings;
import io.quorate.replica.broadcast.OutstandingProposals;
import io.quorate.replica.broadcast.Renewals;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.history.History;
import io.quorate.replica.liveness.DiskWatchdog;
import io.quorate.replica.liveness.LeaderTimeout;
import io.quorate.replica.liveness.ListeningTime;
import io.quorate.replica.liveness.Silence;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.membership.Oracle;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.replica.synchronization.Learner;
import io.quorate.zab.timer.Timeout;
import io.quorate.zab.timer.Timer;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Pings the learners that support failover several times per second. With `leaderTimeoutMillis`, it notices as quickly
/// when the leader has lost its quorum. Otherwise, and for ZooKeeper's servers, only `syncLimit` applies.
public final class Heartbeats {
    private final Settings settings;
    private final History history;
    private final Membership membership;
    private final Oracle oracle;
    private final DiskWatchdog disk;
    private final ReplicaClock clock;
    private final ListeningTime listening;
    private final LeaderTimeout leaderTimeout;
    private final Renewals renewals;
    private final SharedMarks sharedMarks;
    private final RequestPipeline pipeline;
    private final OutstandingProposals proposals;
    private final Collection<Learner> learners;
    private final long intervalNanos;

    /// The time since the synchronized learners last formed a quorum.
    private final Silence withoutQuorum;

    private List<ServerId> inSync = List.of();
    private final Timer heartbeat = new Timer(Timeout.HEARTBEAT);
    private long quorumContactNanos;
    private boolean isQuorumSilent;

    private final Timer desertion = new Timer(Timeout.DESERTION);

    public Heartbeats(
            ServerContext context, RequestPipeline pipeline, OutstandingProposals proposals, Renewals renewals) {
        this.renewals = renewals;
        sharedMarks = new SharedMarks(context, proposals);
        leaderTimeout = context.leaderTimeout();
        settings = context.settings();
        history = context.history();
        membership = context.membership();
        oracle = context.oracle();
        disk = context.disk();
        clock = context.clock();
        listening = context.listening();
        this.pipeline = pipeline;
        this.proposals = proposals;
        learners = proposals.learners();
        withoutQuorum =
                new Silence(listening, leaderTimeout, settings.failover().leaderTimeoutNanos());
        boolean fast = settings.failover().isOn() && !settings.standalone();
        intervalNanos = fast ? Math.min(settings.failover().heartbeatNanos(), halfTickNanos()) : halfTickNanos();
    }

    private long halfTickNanos() {
        return clock.ticksNanos(1) / 2;
    }

    /// The epoch is established.
    public void start() {
        withoutQuorum.restart();
        quorumContactNanos = clock.nowNanos();
        heartbeat.start(clock.nowNanos(), intervalNanos);
        pipeline.onSessionsRenewed(clock.nowNanos());
        updateInSync();
    }

    /// The learner has been sent UPTODATE.
    public void onUpToDate(Learner learner) {
        if (learner.takesPartInFailover() && settings.failover().isOn()) {
            learner.startHeartbeats(
                    new Silence(listening, leaderTimeout, settings.failover().leaderTimeoutNanos()));
        }
        updateInSync();
    }

    public long dueAtNanos() {
        return heartbeat.atNanos();
    }

    /// Call at {@link #dueAtNanos}.
    ///
    /// @return the reason to step down, or null
    @Nullable
    public Sentence beat() {
        heartbeat.start(clock.nowNanos(), intervalNanos);
        quorumContactNanos = Math.max(quorumContactNanos, lastQuorumContactNanos());
        renewals.onHeartbeat(quorumContactNanos);
        for (Learner learner : learners) {
            if (learner.getsHeartbeats() && intervalNanos < halfTickNanos()) {
                learner.nextPingNumber(clock.nowNanos());
                learner.send(new PeerMessage.LeaderPing(history.lastLogged()));
            }
        }
        updateInSync();
        sharedMarks.onHeartbeat(inSync);
        if (settings.failover().holdsClients()) {
            pipeline.onSessionsRenewed(quorumContactNanos);
        }
        return settings.failover().detectsSilence() && !oracle.applies() ? checkQuorum() : null;
    }

    /// A follower whose link has closed gets the timeout to reconnect, as a reconfiguration makes it do.
    private @Nullable Sentence checkQuorum() {
        boolean connected = proposals.isQuorumWith(learner -> true);
        if (connected) {
            withoutQuorum.restart();
        }
        boolean lost = connected ? !proposals.isQuorumWith(learner -> !learner.isSilent()) : withoutQuorum.isTooLong();
        isQuorumSilent = lost && connected;
        if (isQuorumSilent) {
            leaderTimeout.onSilence(null, quorumContactNanos);
        }
        return lost ? Sentence.of("a quorum no longer answers") : null;
    }

    /// Whether the leader steps down with open links, so that it may be unable to receive.
    public boolean isQuorumSilent() {
        return isQuorumSilent;
    }

    public void onNotification(ServerId from, ElectionNotification notification) {
        if (membership.configurations().isVoter(from)
                && (notification.state() == ServerState.LOOKING
                        || !notification.vote().leader().equals(settings.self()))) {
            desertion.start(clock.nowNanos(), settings.failover().leaderTimeoutNanos());
        }
    }

    /// A voter that has left returns only to a leader with a quorum, so waiting for it is useless. A leader finds this
    /// after a pause, and its clients are better served by the next one.
    ///
    /// @return the reason to step down, or null
    @Nullable
    public Sentence checkDeserted() {
        if (!desertion.isRunning(clock.nowNanos()) || oracle.applies() || proposals.isQuorumWith(learner -> true)) {
            return null;
        }
        leaderTimeout.onSilence(null, quorumContactNanos);
        return Sentence.of("its followers have left");
    }

    /// No other leader was elected before this time, so no session can expire earlier than its timeout after it.
    private long lastQuorumContactNanos() {
        if (proposals.isQuorumWith(learner -> false)) {
            return clock.nowNanos();
        }
        return learners.stream()
                .mapToLong(Learner::lastPacketNanos)
                .filter(nanos -> proposals.isQuorumWith(learner -> learner.hasSentPacketSince(nanos)))
                .max()
                .orElse(Long.MIN_VALUE);
    }

    /// The voters that keep up, in ascending order.
    public List<ServerId> inSync() {
        return inSync;
    }

    /// Whether or not they are in sync.
    List<ServerId> connectedFollowers() {
        return Learner.servers(learners, learner -> !learner.isObserver());
    }

    /// Finds the voters that keep up, and tells the learners if they have changed.
    public void updateInSync() {
        Set<ServerId> voters =
                new TreeSet<>(Learner.servers(learners, learner -> !learner.isObserver() && keepsUp(learner)));
        voters.removeIf(server -> !membership.config().isVoter(server));
        if (!disk.isTooSlowToLead()) {
            voters.add(settings.self());
        }
        inSync = List.copyOf(voters);
        for (Learner learner : learners) {
            if (learner.takesPartInFailover() && !learner.knownInSync().equals(inSync)) {
                learner.setKnownInSync(inSync);
                learner.send(new PeerMessage.InSync(inSync));
            }
        }
    }

    /// Every learner is pinged at least twice per tick.
    private boolean keepsUp(Learner learner) {
        long recently = clock.nowNanos()
                - Math.max(clock.ticksNanos(1), settings.failover().leaderTimeoutNanos());
        return learner.isAtLeast(Learner.Stage.ACTIVE)
                && !learner.isSilent()
                && !learner.isInactiveSince(recently)
                && !learner.lagsSince(recently);
    }
}
