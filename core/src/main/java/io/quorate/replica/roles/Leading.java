package io.quorate.replica.roles;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.replica.Settings;
import io.quorate.replica.Status;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.leader.Broadcast;
import io.quorate.replica.leader.Learner;
import io.quorate.replica.leader.LearnerSynchronizer;
import io.quorate.replica.leader.OutstandingProposals;
import io.quorate.replica.leader.Restoration;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.replica.state.ServerContext;
import io.quorate.tree.Tree;
import io.quorate.zab.discovery.Discovery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The role of the leader: agree on a new epoch with a quorum, synchronize the quorum with this server's history,
/// then run {@link Broadcast}.
///
/// Each phase must end within `initLimit` ticks. That timeout restarts while a transfer to a voter makes progress.
public final class Leading implements Role {
    private enum Phase {
        /// Waiting for FOLLOWERINFO, with the accepted epoch, from a quorum.
        DISCOVERY,
        /// Saving the new epoch as this server's accepted epoch.
        PROMISING,
        /// LEADERINFO sent; waiting for ACKEPOCH from a quorum.
        PROMISED,
        /// Saving the new epoch as this server's current epoch.
        BEGINNING,
        /// Waiting for a quorum to acknowledge NEWLEADER.
        SYNCHRONIZATION,
        BROADCAST
    }

    private final ServerContext context;
    private final Settings settings;
    private final History history;
    private final Membership membership;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final RequestPipeline pipeline;
    private final Discovery discovery;
    private final Map<LinkId, Learner> learners = new TreeMap<>((a, b) -> Long.compare(a.value(), b.value()));
    private final Set<ServerId> synchronised = new TreeSet<>();
    private final LearnerSynchronizer synchronizer;
    private final OutstandingProposals proposals;
    private final Broadcast broadcast;

    private Phase phase = Phase.DISCOVERY;
    private long phaseEndsAtNanos;
    private long reassuresAtNanos = Long.MAX_VALUE;
    private boolean waitsForWord;
    private @Nullable Sentence failure;

    /// After a reconfiguration has designated another leader, this one steps down when all learners have
    /// disconnected, or at this time.
    private long handsOverAtNanos = Long.MAX_VALUE;

    /// Set while a restored snapshot is being written. No client is served and nothing is proposed.
    private boolean isRestoring;

    Leading(ServerContext context, RequestPipeline pipeline) {
        this.context = context;
        settings = context.settings();
        history = context.history();
        membership = context.membership();
        clock = context.clock();
        outbox = context.outbox();
        this.pipeline = pipeline;
        boolean alone = context.election().leadsAlone();
        long promised = context.highestPromise();
        discovery = new Discovery(
                context.oracle().deciders(!alone).current(),
                settings.self(),
                alone ? context.oracle().epochBefore(promised) : promised,
                history.currentEpoch(),
                history.lastLogged());
        proposals = new OutstandingProposals(context, learners.values());
        synchronizer = new LearnerSynchronizer(context, learners.values(), this::join, this::synchronise, this::drop);
        broadcast = new Broadcast(context, pipeline, proposals, this::drop);
        synchronised.add(settings.self());
    }

    @Override
    public Role enter() {
        outbox.emit(new Effect.StateChanged(ServerState.LEADING, "leading - discovery"));
        if (!settings.standalone()) {
            outbox.emit(new Effect.AcceptLearners(true));
        }
        begin(Phase.DISCOVERY);
        return advance();
    }

    @Override
    public Role step(Event event) {
        switch (event) {
            case Event.LearnerArrived(LinkId link) -> learners.put(link, new Learner(link, clock.nowNanos()));
            case Event.FromLearner(LinkId link, PeerMessage.FromLearner message) -> {
                Learner learner = learners.get(link);
                if (learner != null) {
                    learner.heard(clock.nowNanos());
                    received(learner, message);
                }
            }
            case Event.BytesMoved(LinkId link) -> moved(learners.get(link));
            case Event.LinkLost(LinkId link) -> forget(link);
            case Event.OfLog read -> synchronizer.read(learners.get(read.link()), read);
            case Event.Tick ignored -> timePassed();
            case Event.EpochsSaved ignored -> epochSaved();
            case Event.LogFlushed ignored -> proposals.flushed();
            case Event.NotificationReceived(ServerId from, var notification) -> {
                if (notification.state() == ServerState.LOOKING) {
                    looksAgain(from);
                }
            }
            case Event.ClientRequest ignored -> {
                if (phase == Phase.BROADCAST && broadcast.isAtRest()) {
                    // Fast path for the most frequent event: it cannot enable a commit or complete a sync.
                    return this;
                }
            }
            case Event.SnapshotInstalled ignored -> {
                if (isRestoring) {
                    failure = Sentence.of("a snapshot was restored, which needs a new epoch");
                }
            }
            case Event.ForEveryRole ignored -> {
                // The replica has already handled it.
            }
            case Event.ForLearner ignored -> {
                // A late event for an earlier role.
            }
        }
        return advance();
    }

    private Role advance() {
        if (waitsForWord && hearsQuorum()) {
            waitsForWord = false;
            pipeline.open(broadcast);
        }
        if (failure == null && phase == Phase.BROADCAST) {
            broadcast.commit();
            // Send UPTODATE first, so that these learners can confirm the leadership for syncs.
            activate();
            failure = broadcast.confirm();
            if (failure == null && !proposals.isOver() && !membership.config().mayLead(settings.self())) {
                // An earlier leader proposed this configuration. A quorum has it now, so this server can step down.
                failure = Sentence.of("the active configuration does not allow it to lead");
            }
        }
        if (failure != null) {
            outbox.explain(Sentence.of("no longer leads: %s", failure));
            return new Looking(context, pipeline);
        }
        ServerId successor = proposals.successor();
        return successor != null && isReadyToLeave() ? handOver(successor) : this;
    }

    /// Followers disconnect when they learn of the new leader, so a connected follower may not have received the
    /// commit yet. The leader waits up to one tick for them.
    private boolean isReadyToLeave() {
        if (handsOverAtNanos == Long.MAX_VALUE) {
            handsOverAtNanos = clock.nowNanos() + clock.ticksNanos(1);
        }
        boolean alone = learners.values().stream().noneMatch(learner -> learner.isAtLeast(Learner.Stage.SYNCHRONISING));
        return alone || clock.nowNanos() >= handsOverAtNanos;
    }

    private Role handOver(ServerId successor) {
        outbox.explain(Sentence.of("hands over the leadership to %s after a reconfiguration", successor));
        return Looking.after(context, pipeline, successor);
    }

    // ---- discovery

    private void received(Learner learner, PeerMessage.FromLearner message) {
        switch (message) {
            case PeerMessage.LearnerInfo info -> introduced(learner, info);
            case PeerMessage.AckEpoch ack -> promised(learner, ack);
            case PeerMessage.Ack(Zxid zxid) -> acknowledged(learner, zxid);
            case PeerMessage.OfSessions ignored
            when phase != Phase.BROADCAST ->
                outbox.warn("Learner %s sent a session packet before it was synchronized; the packet is ignored"
                        .formatted(learner.server()));
            case PeerMessage.LearnerPing(Zxid ignored, var touched) -> broadcast.answered(learner, touched);
            case PeerMessage.Revalidate revalidate -> broadcast.revalidate(learner, revalidate);
            case PeerMessage.Forward forward -> broadcast.forwarded(learner, forward);
            case PeerMessage.Unrecognised(int type) ->
                outbox.warn("Learner %s sent a packet of unknown type %d; the packet is ignored"
                        .formatted(learner.server(), type));
        }
    }

    private void introduced(Learner learner, PeerMessage.LearnerInfo info) {
        String objection = learner.objection(info, settings.self(), membership.configurations());
        if (objection != null) {
            outbox.warn("Rejected server %s: %s".formatted(info.server(), objection));
            drop(learner);
            return;
        }
        learners.values().stream()
                .filter(other -> info.server().equals(other.server()))
                .toList()
                .forEach(this::drop);
        learner.introduced(info);
        boolean member = membership.configurations().member(info.server()) != null;
        if (member) {
            context.heardOfPromise(info.acceptedEpoch());
        }
        discovery.promised(info.server(), info.observer(), info.acceptedEpoch());
        if (phase == Phase.DISCOVERY && discovery.isSettled()) {
            promise();
        } else if (phase.compareTo(Phase.PROMISED) >= 0) {
            if (member && info.acceptedEpoch() > discovery.epoch()) {
                // The learner cannot accept a lower epoch, so it could never follow this leader.
                failure = Sentence.of(
                        "server %s has accepted epoch %d, which is higher than this leader's epoch %d",
                        info.server(), info.acceptedEpoch(), discovery.epoch());
            } else {
                invite(learner);
            }
        }
    }

    /// A quorum has reported its accepted epochs, and the new epoch is higher than all of them. The leader makes
    /// it durable before it sends LEADERINFO.
    private void promise() {
        begin(Phase.PROMISING);
        history.saveEpochs(discovery.epoch(), history.currentEpoch());
    }

    private void epochSaved() {
        if (phase == Phase.PROMISING) {
            begin(Phase.PROMISED);
            learners.values().stream()
                    .filter(learner -> learner.stage() == Learner.Stage.INTRODUCED)
                    .forEach(this::invite);
            beginEpochWithQuorum();
        } else if (phase == Phase.BEGINNING) {
            synchroniseAll();
        }
    }

    private void invite(Learner learner) {
        learner.reached(Learner.Stage.INVITED);
        send(learner, learner.invitation(discovery.epoch(), settings.writes().extensions()));
    }

    private void promised(Learner learner, PeerMessage.AckEpoch ack) {
        ServerId server = learner.server();
        if (learner.stage() != Learner.Stage.INVITED || server == null) {
            outbox.warn("Learner %s sent an unexpected ACKEPOCH; closed the link".formatted(server));
            drop(learner);
            return;
        }
        if (discovery.acknowledged(server, learner.isObserver(), ack.lastZxid(), ack.currentEpoch())
                        == Discovery.Verdict.MORE_RECENT
                && membership.config().isVoter(server)
                && !isIndispensable()) {
            outbox.warn("Rejected server %s: its history is more recent than this leader's".formatted(server));
            drop(learner);
            return;
        }
        learner.promised(ack);
        if (phase == Phase.PROMISED) {
            beginEpochWithQuorum();
        } else if (phase.compareTo(Phase.SYNCHRONIZATION) >= 0) {
            synchronise(learner);
        }
    }

    /// Whether every quorum includes this server. A txn that it does not have then cannot be committed.
    private boolean isIndispensable() {
        return membership.configurations().isIndispensable(settings.self())
                && !context.oracle().isAsked();
    }

    private void beginEpochWithQuorum() {
        if (discovery.hasQuorum()) {
            begin(Phase.BEGINNING);
            history.saveEpochs(history.acceptedEpoch(), discovery.epoch());
        }
    }

    // ---- synchronization

    private void synchroniseAll() {
        begin(Phase.SYNCHRONIZATION);
        if (membership.configurations().newest().version() == 0) {
            // The first epoch gives the configuration a version, so that later configurations can be compared
            // with it.
            membership.propose(membership
                    .config()
                    .withVersion(Zxid.startOf(discovery.epoch()).value()));
        }
        outbox.emit(new Effect.StateChanged(ServerState.LEADING, "leading - synchronization"));
        learners.values().stream()
                .filter(learner -> learner.stage() == Learner.Stage.PROMISED)
                .toList()
                .forEach(this::synchronise);
        reassure();
        activateWithQuorum();
    }

    private void synchronise(Learner learner) {
        if (!synchronizer.begin(learner)) {
            outbox.warn("Rejected observer %s: too many learners are being synchronized".formatted(learner.server()));
            drop(learner);
        }
    }

    /// The learner has been sent all applied txns. It now gets the pending txns, NEWLEADER and all new proposals.
    private void join(Learner learner) {
        proposals.sendPending(learner);
        synchronizer.sendNewLeader(
                learner, discovery.epoch(), membership.configurations().newest());
    }

    /// Transfer progress to a voter extends the phase's timeout, because this voter may complete the quorum.
    private void moved(@Nullable Learner learner) {
        if (learner == null) {
            return;
        }
        learner.moved(clock.nowNanos());
        if (phase == Phase.SYNCHRONIZATION && learner.isTakingIn() && !learner.isObserver()) {
            phaseEndsAtNanos = initLimitFromNow();
        }
    }

    private void acknowledged(Learner learner, Zxid zxid) {
        if (!zxid.isEpochStart()) {
            proposals.acknowledged(learner, zxid);
        } else if (learner.stage() == Learner.Stage.SYNCHRONISING && zxid.equals(Zxid.startOf(discovery.epoch()))) {
            learner.reached(Learner.Stage.SYNCHRONISED);
            if (learner.server() != null) {
                // Observers are added too, because they may be voters in the proposed configuration.
                synchronised.add(learner.server());
            }
            proposals.acknowledged(learner, learner.base());
            activateWithQuorum();
        }
    }

    /// Once a quorum has acknowledged NEWLEADER, the epoch is established and the leader starts serving.
    private void activateWithQuorum() {
        if (phase != Phase.SYNCHRONIZATION
                || !context.oracle().deciders(!context.election().leadsAlone()).isQuorum(synchronised)) {
            return;
        }
        phase = Phase.BROADCAST;
        phaseEndsAtNanos = Long.MAX_VALUE;
        context.markSynchronized();
        context.clearSnapshotRequest();
        context.election().adoptEpoch(discovery.epoch());
        // Both quorums have the history, so a configuration that the previous leader proposed is committed.
        membership.activate(membership.configurations().newest());
        broadcast.begin(discovery.epoch());
        if (settings.service().leaderServes() && !hearsQuorum()) {
            waitsForWord = true;
            pipeline.close();
        }
        outbox.emit(new Effect.StateChanged(ServerState.LEADING, "leading - broadcast"));
    }

    /// Whether a quorum has sent a packet within the last tick. Some followers may have acknowledged NEWLEADER
    /// long ago and follow another leader by now. A new leader therefore serves clients only after this check has
    /// passed once; from then on, `syncLimit` applies.
    private boolean hearsQuorum() {
        long recently = clock.nowNanos() - clock.ticksNanos(1);
        Set<ServerId> heard = new TreeSet<>();
        heard.add(settings.self());
        for (Learner learner : learners.values()) {
            if (learner.server() != null
                    && learner.isAtLeast(Learner.Stage.SYNCHRONISED)
                    && learner.hasSpokenSince(recently)) {
                heard.add(learner.server());
            }
        }
        return proposals.deciders().isQuorum(heard);
    }

    private void activate() {
        for (Learner learner : learners.values()) {
            if (learner.stage() == Learner.Stage.SYNCHRONISED && proposals.hasCommitted(learner.base())) {
                learner.reached(Learner.Stage.ACTIVE);
                // Proposals were queued behind the synchronization, so their timeout starts now.
                learner.moved(clock.nowNanos());
                send(learner, new PeerMessage.UpToDate());
            }
        }
    }

    // ---- restoring

    /// Replaces the whole state with an operator's snapshot. This server leads until the snapshot is durable, and
    /// then steps down. It has the highest zxid in the next election, after which the others receive the state.
    ///
    /// @return the zxid of the restored state
    public Zxid restore(Tree sent) {
        isRestoring = true;
        proposals.close();
        pipeline.close();
        Tree restored = Restoration.of(sent, settings, history, membership, clock);
        history.replace(restored);
        return restored.zxid();
    }

    @Override
    public boolean isBroadcasting() {
        return phase == Phase.BROADCAST && !isRestoring;
    }

    private void begin(Phase next) {
        phase = next;
        phaseEndsAtNanos = initLimitFromNow();
        if (next == Phase.DISCOVERY && discovery.isSettled()) {
            promise();
        }
    }

    private long initLimitFromNow() {
        return clock.nowNanos() + clock.ticksNanos(settings.initLimitTicks());
    }

    private void timePassed() {
        synchronizer.timePassed();
        if (proposals.successor() != null) {
            return;
        }
        if (clock.nowNanos() >= phaseEndsAtNanos) {
            failure = Sentence.of("no quorum of followers synchronized within initLimit");
        } else if (phase == Phase.BROADCAST && context.disk().isStalled()) {
            failure = Sentence.of("its disk does not complete writes");
        } else if (phase == Phase.BROADCAST) {
            failure = broadcast.timePassed();
        } else if (clock.nowNanos() >= reassuresAtNanos) {
            reassure();
        }
    }

    private void reassure() {
        broadcast.reassure();
        reassuresAtNanos = clock.nowNanos() + clock.ticksNanos(1) / 2;
    }

    /// A voter that elected this leader and is looking again will not connect. The leader steps down early,
    /// because the other servers may need it for a quorum.
    private void looksAgain(ServerId voter) {
        int waitMillis = settings.peers().epochWaitMillis();
        long beganAtNanos = phaseEndsAtNanos - clock.ticksNanos(settings.initLimitTicks());
        if (phase == Phase.DISCOVERY
                && waitMillis >= 0
                && clock.nowNanos() - beganAtNanos >= TimeUnit.MILLISECONDS.toNanos(waitMillis)
                && context.election().isElectedBy(voter)) {
            failure = Sentence.of("server %s voted for it, but is looking for a leader again", voter);
        }
    }

    private void drop(Learner learner) {
        outbox.emit(new Effect.DropLink(learner.link()));
        forget(learner.link());
    }

    private void forget(LinkId link) {
        Learner learner = learners.remove(link);
        if (learner != null && learner.server() != null) {
            proposals.forget(learner.server());
            if (phase != Phase.BROADCAST) {
                synchronised.remove(learner.server());
            }
        }
    }

    private void send(Learner learner, PeerMessage.FromLeader message) {
        outbox.emit(new Effect.Send(learner.link(), message));
    }

    @Override
    public void leave() {
        pipeline.close();
        learners.keySet().forEach(link -> outbox.emit(new Effect.DropLink(link)));
        learners.clear();
        if (!settings.standalone()) {
            outbox.emit(new Effect.AcceptLearners(false));
        }
    }

    @Override
    public long wakeAtNanos() {
        return phase == Phase.BROADCAST
                ? Math.min(handsOverAtNanos, broadcast.wakeAtNanos())
                : Math.min(phaseEndsAtNanos, reassuresAtNanos);
    }

    @Override
    public ServerState state() {
        return ServerState.LEADING;
    }

    @Override
    public String phase() {
        return switch (phase) {
            case DISCOVERY, PROMISING, PROMISED, BEGINNING -> "discovery";
            case SYNCHRONIZATION -> "synchronization";
            case BROADCAST -> "broadcast";
        };
    }

    public SortedMap<Long, List<SessionId>> expiries() {
        return broadcast.expiries();
    }

    @Override
    public Status.Learners learners() {
        int followers = 0;
        int nonVoting = 0;
        Map<LinkId, ServerId> observing = new HashMap<>();
        for (Learner learner : learners.values()) {
            ServerId server = learner.server();
            if (learner.stage() != Learner.Stage.ACTIVE || server == null) {
                continue;
            }
            if (learner.isObserver()) {
                observing.put(learner.link(), server);
            } else if (membership.config().isVoter(server)) {
                followers++;
            } else {
                nonVoting++;
            }
        }
        return new Status.Learners(learners.size(), followers, nonVoting, observing);
    }

    public int outstandingProposals() {
        return proposals.outstanding();
    }
}
