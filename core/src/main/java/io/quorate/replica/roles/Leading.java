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
import io.quorate.replica.leader.Admissions;
import io.quorate.replica.leader.Broadcast;
import io.quorate.replica.leader.Electors;
import io.quorate.replica.leader.HandOver;
import io.quorate.replica.leader.Heartbeats;
import io.quorate.replica.leader.Learner;
import io.quorate.replica.leader.LearnerSynchronizer;
import io.quorate.replica.leader.OutstandingProposals;
import io.quorate.replica.leader.Restoration;
import io.quorate.replica.state.DiskWatchdog;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.replica.state.ServerContext;
import io.quorate.tree.Tree;
import io.quorate.zab.discovery.Discovery;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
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
        SAVING_ACCEPTED_EPOCH,
        /// LEADERINFO sent; waiting for ACKEPOCH from a quorum.
        AWAITING_EPOCH_ACKS,
        /// Saving the new epoch as this server's current epoch.
        SAVING_CURRENT_EPOCH,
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
    private final Set<ServerId> newLeaderAcks = new TreeSet<>();
    private final LearnerSynchronizer synchronizer;
    private final OutstandingProposals proposals;
    private final Broadcast broadcast;
    private final Heartbeats heartbeats;
    private final HandOver handOver;
    private final Electors electors;
    private final Admissions admissions;

    /// A quorum must have connected by this time.
    private final long contactByNanos;

    private final boolean isSuccessor;

    private final BiConsumer<Learner, PeerMessage.LearnerInfo> admit = this::admit;

    private Phase phase = Phase.DISCOVERY;
    private long phaseEndsAtNanos;
    private long pingAtNanos = Long.MAX_VALUE;
    private boolean awaitsQuorumContact;
    private @Nullable Sentence failure;

    /// Set while a restored snapshot is being written. No client is served and nothing is proposed.
    private boolean isRestoring;

    /// @param patienceNanos how long to wait for a quorum; `Long.MAX_VALUE` if only `initLimit` applies
    /// @param isSuccessor whether the former leader has handed over to this server
    Leading(ServerContext context, RequestPipeline pipeline, long patienceNanos, boolean isSuccessor) {
        this.context = context;
        this.isSuccessor = isSuccessor;
        contactByNanos = context.clock().after(patienceNanos);
        settings = context.settings();
        history = context.history();
        membership = context.membership();
        clock = context.clock();
        outbox = context.outbox();
        this.pipeline = pipeline;
        boolean alone = context.election().leadsAlone();
        long acceptedEpoch = context.maxAcceptedEpoch();
        discovery = new Discovery(
                context.oracle().quorumConfigs(!alone).current(),
                settings.self(),
                alone ? context.oracle().epochBefore(acceptedEpoch) : acceptedEpoch,
                history.currentEpoch(),
                history.lastLogged());
        proposals = new OutstandingProposals(context, learners.values());
        synchronizer =
                new LearnerSynchronizer(context, learners.values(), this::finishSync, this::synchronize, this::drop);
        broadcast = new Broadcast(context, pipeline, proposals, this::drop);
        heartbeats = new Heartbeats(context, pipeline, proposals, broadcast.renewals());
        handOver = new HandOver(context, proposals, heartbeats);
        electors = new Electors(context, learners.values(), patienceNanos);
        admissions = new Admissions(context, learners.values(), heartbeats);
        newLeaderAcks.add(settings.self());
    }

    @Override
    public Role enter() {
        outbox.emit(new Effect.StateChanged(ServerState.LEADING, "leading - discovery"));
        if (!settings.standalone()) {
            context.standing().setLeading(true);
            outbox.emit(new Effect.AcceptLearners(true));
        }
        if (!settings.service().leaderServes()) {
            pipeline.close();
        }
        enterPhase(Phase.DISCOVERY);
        return advance();
    }

    @Override
    public Role step(Event event) {
        switch (event) {
            case Event.LearnerConnected(LinkId link) -> learners.put(link, new Learner(link, clock.nowNanos()));
            case Event.FromLearner(LinkId link, PeerMessage.FromLearner message) -> {
                Learner learner = learners.get(link);
                if (learner != null) {
                    learner.onPacket(clock.nowNanos());
                    onPacket(learner, message);
                }
            }
            case Event.TransferProgress(LinkId link) -> onTransferProgress(learners.get(link));
            case Event.LinkLost(LinkId link) -> removeLearner(link);
            case Event.LogReadEvent read -> synchronizer.onLogRead(learners.get(read.link()), read);
            case Event.Tick ignored -> onTick();
            case Event.EpochsSaved ignored -> onEpochsSaved();
            case Event.LogFlushed ignored -> {
                proposals.onLogFlushed();
                handOver.onLogFlushed();
            }
            case Event.NotificationReceived(ServerId from, var notification) -> {
                if (phase != Phase.BROADCAST) {
                    failure = electors.onNotification(from, notification, phase == Phase.DISCOVERY);
                } else {
                    heartbeats.onNotification(from, notification);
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

    @Override
    public boolean handleRoutine(Event event) {
        if (!(event instanceof Event.FromLearner packet && packet.message() instanceof PeerMessage.Forward forward)) {
            return false;
        }
        Learner learner = learners.get(packet.link());
        if (learner != null) {
            learner.onPacket(clock.nowNanos());
            broadcast.onForwardedRequest(learner, forward);
        }
        return true;
    }

    @Override
    public Role advance() {
        if (awaitsQuorumContact && !isRestoring && hasRecentQuorumContact()) {
            awaitsQuorumContact = false;
            pipeline.open(broadcast);
        }
        if (failure == null && phase != Phase.BROADCAST) {
            failure = electors.check(phase == Phase.DISCOVERY);
        }
        if (failure == null && phase == Phase.BROADCAST && !proposals.isClosed()) {
            failure = heartbeats.checkDeserted();
        }
        if (failure == null && phase == Phase.BROADCAST) {
            broadcast.commit();
            handOver.onCommitted();
            // Send UPTODATE first, so that these learners can confirm the leadership for syncs.
            sendUpToDate();
            failure = broadcast.confirmSyncs();
            admissions.admitConfirmed(admit);
            if (failure == null && !proposals.isClosed() && !membership.config().mayLead(settings.self())) {
                // An earlier leader proposed this configuration. A quorum has it now, so this server can step down.
                failure = Sentence.of("the active configuration does not allow it to lead");
            }
        }
        if (failure != null) {
            outbox.explain(Sentence.of("no longer leads: %s", failure));
            return heartbeats.hearsNoQuorum()
                    ? Looking.afterSilence(context, pipeline)
                    : new Looking(context, pipeline);
        }
        ServerId successor = handOver.completedTo();
        if (successor == null) {
            return this;
        }
        if (proposals.successor() == null) {
            return Looking.afterHandOver(context, pipeline, successor);
        }
        outbox.explain(Sentence.of("hands over the leadership to %s after a reconfiguration", successor));
        return Looking.after(context, pipeline, successor);
    }

    @Override
    public @Nullable String requestHandOver(@Nullable ServerId wanted) {
        return isBroadcasting() ? handOver.request(wanted) : "the leader is not serving yet";
    }

    // ---- discovery

    private void onPacket(Learner learner, PeerMessage.FromLearner message) {
        switch (message) {
            case PeerMessage.LearnerInfo info -> onLearnerInfo(learner, info);
            case PeerMessage.AckEpoch ack -> onAckEpoch(learner, ack);
            case PeerMessage.Ack(Zxid zxid) -> onAck(learner, zxid);
            case PeerMessage.SessionMessage ignored
            when phase != Phase.BROADCAST ->
                outbox.warn("Learner %s sent a session packet before it was synchronized; the packet is ignored"
                        .formatted(learner.server()));
            case PeerMessage.LearnerPing(Zxid ignored, var touched) -> broadcast.onPingReply(learner, touched);
            case PeerMessage.Renew(var touched) -> broadcast.onRenew(learner, touched);
            case PeerMessage.FormerExpiries(var part) -> broadcast.renewals().onExpiries(learner, part);
            case PeerMessage.Revalidate revalidate -> broadcast.revalidate(learner, revalidate);
            case PeerMessage.Forward forward -> broadcast.onForwardedRequest(learner, forward);
            case PeerMessage.HandOverRequest ignored
            when !learner.takesPartInFailover() ->
                outbox.warn("Learner %s asked for a handover before it was synchronized; the packet is ignored"
                        .formatted(learner.server()));
            case PeerMessage.HandOverRequest(ServerId wanted) -> {
                String refusal = requestHandOver(wanted);
                if (refusal != null) {
                    send(learner, new PeerMessage.HandOverRefused(refusal));
                }
            }
            case PeerMessage.Unrecognized(int type) ->
                outbox.warn("Learner %s sent a packet of unknown type %d; the packet is ignored"
                        .formatted(learner.server(), type));
        }
    }

    private void onLearnerInfo(Learner learner, PeerMessage.LearnerInfo info) {
        String rejection = learner.rejectionReason(info, settings.self(), membership.configurations());
        if (rejection != null) {
            outbox.warn("Rejected server %s: %s".formatted(info.server(), rejection));
            drop(learner);
            return;
        }
        learners.values().stream()
                .filter(other -> info.server().equals(other.server()))
                .toList()
                .forEach(this::drop);
        learner.onLearnerInfo(info);
        broadcast.onLearnersChanged();
        if (!admissions.defer(learner, info)) {
            admit(learner, info);
        } else if (phase != Phase.BROADCAST && discovery.reliesOn(info.server())) {
            failure = Sentence.of("server %s has lost its data since it joined this epoch", info.server());
        }
    }

    private void admit(Learner learner, PeerMessage.LearnerInfo info) {
        boolean member = membership.configurations().member(info.server()) != null;
        if (member) {
            context.recordAcceptedEpoch(info.acceptedEpoch());
        }
        discovery.onLearnerInfo(info.server(), info.observer(), info.acceptedEpoch());
        if (phase == Phase.DISCOVERY && discovery.isEpochChosen()) {
            saveAcceptedEpoch();
        } else if (phase.compareTo(Phase.AWAITING_EPOCH_ACKS) >= 0) {
            if (member && info.acceptedEpoch() > discovery.epoch()) {
                // The learner cannot accept a lower epoch, so it could never follow this leader.
                failure = Sentence.of(
                        "server %s has accepted epoch %d, which is higher than this leader's epoch %d",
                        info.server(), info.acceptedEpoch(), discovery.epoch());
            } else {
                sendLeaderInfo(learner);
            }
        }
    }

    /// A quorum has reported its accepted epochs, and the new epoch is higher than all of them. The leader makes
    /// it durable before it sends LEADERINFO.
    private void saveAcceptedEpoch() {
        enterPhase(Phase.SAVING_ACCEPTED_EPOCH);
        history.saveEpochs(discovery.epoch(), history.currentEpoch());
    }

    private void onEpochsSaved() {
        if (phase == Phase.SAVING_ACCEPTED_EPOCH) {
            enterPhase(Phase.AWAITING_EPOCH_ACKS);
            learners.values().stream()
                    .filter(learner -> learner.stage() == Learner.Stage.INFO_RECEIVED)
                    .forEach(this::sendLeaderInfo);
            startEpochIfQuorum();
        } else if (phase == Phase.SAVING_CURRENT_EPOCH) {
            synchronizeAll();
        }
    }

    private void sendLeaderInfo(Learner learner) {
        learner.setStage(Learner.Stage.EPOCH_PROPOSED);
        var failover = new PeerMessage.Failover(
                settings.failover().leaderTimeoutMillis(), broadcast.logsSessionMoves(), broadcast.graceMillis());
        send(learner, learner.leaderInfo(discovery.epoch(), settings.writes().extensions(), failover));
    }

    private void onAckEpoch(Learner learner, PeerMessage.AckEpoch ack) {
        ServerId server = learner.server();
        if (learner.stage() != Learner.Stage.EPOCH_PROPOSED || server == null) {
            outbox.warn("Learner %s sent an unexpected ACKEPOCH; closed the link".formatted(server));
            drop(learner);
            return;
        }
        if (discovery.onAckEpoch(server, learner.isObserver(), ack.lastZxid(), ack.currentEpoch())
                        == Discovery.Verdict.MORE_RECENT
                && membership.config().isVoter(server)
                && !isIndispensable()) {
            outbox.warn("Rejected server %s: its history is more recent than this leader's".formatted(server));
            drop(learner);
            return;
        }
        learner.onAckEpoch(ack);
        if (phase == Phase.AWAITING_EPOCH_ACKS) {
            startEpochIfQuorum();
        } else if (phase.compareTo(Phase.SYNCHRONIZATION) >= 0) {
            synchronize(learner);
        }
    }

    /// Whether every quorum includes this server. If so, a txn that it lacks cannot have been committed.
    private boolean isIndispensable() {
        return membership.configurations().isIndispensable(settings.self())
                && !context.oracle().applies();
    }

    private void startEpochIfQuorum() {
        if (discovery.hasQuorum()) {
            enterPhase(Phase.SAVING_CURRENT_EPOCH);
            history.saveEpochs(history.acceptedEpoch(), discovery.epoch());
        }
    }

    // ---- synchronization

    private void synchronizeAll() {
        enterPhase(Phase.SYNCHRONIZATION);
        if (membership.configurations().newest().version() == 0) {
            // The first epoch gives the configuration a version, so that later configurations can be compared
            // with it.
            membership.propose(membership
                    .config()
                    .withVersion(Zxid.startOf(discovery.epoch()).value()));
        }
        outbox.emit(new Effect.StateChanged(ServerState.LEADING, "leading - synchronization"));
        learners.values().stream()
                .filter(learner -> learner.stage() == Learner.Stage.EPOCH_ACCEPTED)
                .toList()
                .forEach(this::synchronize);
        pingSynchronizingLearners();
        startBroadcastIfQuorum();
    }

    private void synchronize(Learner learner) {
        if (!synchronizer.start(learner)) {
            outbox.warn("Rejected observer %s: too many learners are being synchronized".formatted(learner.server()));
            drop(learner);
        }
    }

    /// The learner has been sent all applied txns. It now gets the pending txns, NEWLEADER and all new proposals.
    private void finishSync(Learner learner) {
        proposals.sendPending(learner);
        synchronizer.sendNewLeader(
                learner, discovery.epoch(), membership.configurations().newest());
    }

    /// Transfer progress to a voter extends the phase's timeout, because this voter may complete the quorum.
    private void onTransferProgress(@Nullable Learner learner) {
        if (learner == null) {
            return;
        }
        learner.onTransferProgress(clock.nowNanos());
        if (phase == Phase.SYNCHRONIZATION && learner.isReceivingHistory() && !learner.isObserver()) {
            phaseEndsAtNanos = initLimitFromNow();
        }
    }

    private void onAck(Learner learner, Zxid zxid) {
        if (!zxid.isEpochStart()) {
            proposals.onAck(learner, zxid);
        } else if (learner.stage() == Learner.Stage.SYNCHRONIZING && zxid.equals(Zxid.startOf(discovery.epoch()))) {
            learner.setStage(Learner.Stage.SYNCHRONIZED);
            if (learner.server() != null) {
                // Observers are added too, because they may be voters in the proposed configuration.
                newLeaderAcks.add(learner.server());
            }
            proposals.onAck(learner, learner.syncedZxid());
            startBroadcastIfQuorum();
        }
    }

    /// Once a quorum has acknowledged NEWLEADER, the epoch is established and the leader starts serving.
    private void startBroadcastIfQuorum() {
        if (phase != Phase.SYNCHRONIZATION
                || !context.oracle()
                        .quorumConfigs(!context.election().leadsAlone())
                        .isQuorum(newLeaderAcks)) {
            return;
        }
        phase = Phase.BROADCAST;
        phaseEndsAtNanos = Long.MAX_VALUE;
        context.markSynchronized();
        context.clearSnapshotRequest();
        context.election().adoptEpoch(discovery.epoch());
        broadcast.start(discovery.epoch());
        heartbeats.start();
        awaitsQuorumContact = settings.service().leaderServes();
        outbox.emit(new Effect.StateChanged(ServerState.LEADING, "leading - broadcast"));
    }

    /// Whether a quorum has sent a packet within the last tick. Some followers may have acknowledged NEWLEADER
    /// long ago and follow another leader by now. A new leader therefore serves clients only after this check has
    /// passed once; from then on, `syncLimit` applies.
    private boolean hasRecentQuorumContact() {
        long recently = clock.nowNanos() - clock.ticksNanos(1);
        return heartbeats.isQuorumWith(learner -> learner.hasSentPacketSince(recently));
    }

    private void sendUpToDate() {
        for (Learner learner : learners.values()) {
            if (learner.stage() == Learner.Stage.SYNCHRONIZED && proposals.hasCommitted(learner.syncedZxid())) {
                learner.setStage(Learner.Stage.ACTIVE);
                // Proposals were queued behind the synchronization, so their timeout starts now.
                learner.onTransferProgress(clock.nowNanos());
                send(learner, new PeerMessage.UpToDate());
                heartbeats.onUpToDate(learner);
                broadcast.renewals().onUpToDate(learner);
            }
        }
    }

    // ---- restoring

    public boolean mayRestore() {
        return isBroadcasting() && !handOver.hasStarted();
    }

    /// Replaces the whole state with an operator's snapshot. This server leads until the snapshot is durable, and
    /// then steps down. It has the highest zxid in the next election, after which the others receive the state.
    ///
    /// @return the zxid of the restored state
    public Zxid restore(Tree snapshot) {
        isRestoring = true;
        proposals.close();
        pipeline.close();
        Tree restored = Restoration.of(snapshot, settings, history, membership, clock);
        history.replace(restored, Restoration.newestIn(snapshot));
        return restored.zxid();
    }

    @Override
    public boolean isBroadcasting() {
        return phase == Phase.BROADCAST && !isRestoring;
    }

    private void enterPhase(Phase next) {
        phase = next;
        phaseEndsAtNanos = next == Phase.DISCOVERY ? Math.min(contactByNanos, initLimitFromNow()) : initLimitFromNow();
        if (next == Phase.DISCOVERY && discovery.isEpochChosen()) {
            saveAcceptedEpoch();
        }
    }

    private long initLimitFromNow() {
        return clock.nowNanos() + clock.ticksNanos(settings.initLimitTicks());
    }

    private void onTick() {
        synchronizer.onTick();
        if (handOver.hasStarted()) {
            return;
        }
        if (clock.nowNanos() >= phaseEndsAtNanos) {
            failure = phaseEndsAtNanos == contactByNanos
                    ? Sentence.of("no quorum of followers connected in time")
                    : Sentence.of("no quorum of followers synchronized within initLimit");
        } else if (mustLeaveForItsDisk()) {
            failure = Sentence.of("its disk does not complete writes");
        } else if (phase == Phase.BROADCAST) {
            onBroadcastTick();
        } else if (clock.nowNanos() >= pingAtNanos) {
            pingSynchronizingLearners();
        }
    }

    /// A successor gives way to an election. An elected leader waits for its disk, because all disks may be slow.
    private boolean mustLeaveForItsDisk() {
        DiskWatchdog disk = context.disk();
        if (phase != Phase.BROADCAST) {
            return isSuccessor && disk.isTooSlowToLead();
        }
        return disk.isStalled() && (disk.isFarBehind() || !isUsefulWithoutDisk());
    }

    /// The followers commit without this server. A standalone one still answers reads and pings: its tree is not
    /// stale, and its clients have no other server at which to keep their sessions.
    private boolean isUsefulWithoutDisk() {
        return settings.standalone() || (!isRestoring && membership.config().isQuorum(heartbeats.inSync()));
    }

    private void onBroadcastTick() {
        boolean isDue = clock.nowNanos() >= heartbeats.dueAtNanos();
        if (isDue) {
            failure = heartbeats.beat();
        }
        if (failure == null && (isDue || broadcast.isEpochEnding())) {
            handOver.check(broadcast.isEpochEnding());
        }
        if (failure == null && !handOver.hasStarted()) {
            failure = broadcast.onTick();
        }
    }

    private void pingSynchronizingLearners() {
        broadcast.pingSynchronizingLearners();
        pingAtNanos = clock.nowNanos() + clock.ticksNanos(1) / 2;
    }

    private void drop(Learner learner) {
        outbox.emit(new Effect.CloseLink(learner.link()));
        removeLearner(learner.link());
    }

    private void removeLearner(LinkId link) {
        Learner learner = learners.remove(link);
        if (learner != null && learner.server() != null) {
            proposals.removeAcksOf(learner.server());
            broadcast.onLearnersChanged();
            if (phase == Phase.BROADCAST) {
                heartbeats.updateInSync();
            } else {
                newLeaderAcks.remove(learner.server());
            }
        }
    }

    private void send(Learner learner, PeerMessage.FromLeader message) {
        outbox.emit(new Effect.SendToPeer(learner.link(), message));
    }

    @Override
    public void leave() {
        pipeline.hold();
        learners.keySet().forEach(link -> outbox.emit(new Effect.CloseLink(link)));
        learners.clear();
        if (!settings.standalone()) {
            outbox.emit(new Effect.AcceptLearners(false));
        }
    }

    @Override
    public long wakeAtNanos() {
        if (handOver.hasStarted()) {
            return handOver.leaveAtNanos();
        }

        return phase == Phase.BROADCAST
                ? Math.min(heartbeats.dueAtNanos(), broadcast.wakeAtNanos())
                : Math.min(Math.min(phaseEndsAtNanos, pingAtNanos), electors.wakeAtNanos());
    }

    @Override
    public ServerState state() {
        return ServerState.LEADING;
    }

    @Override
    public String phase() {
        return switch (phase) {
            case DISCOVERY, SAVING_ACCEPTED_EPOCH, AWAITING_EPOCH_ACKS, SAVING_CURRENT_EPOCH -> "discovery";
            case SYNCHRONIZATION -> "synchronization";
            case BROADCAST -> "broadcast";
        };
    }

    public SortedMap<Long, List<SessionId>> expiries() {
        return broadcast.expiries();
    }

    @Override
    public Status.Learners learners() {
        return Learner.count(learners.values(), membership.config());
    }

    @Override
    public List<ServerId> inSync() {
        return heartbeats.inSync();
    }

    public int outstandingProposals() {
        return proposals.outstanding();
    }
}
