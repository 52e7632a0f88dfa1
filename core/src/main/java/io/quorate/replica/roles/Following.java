package io.quorate.replica.roles;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.replica.Settings;
import io.quorate.replica.Status;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.leader.Learner;
import io.quorate.replica.leader.ObserverMaster;
import io.quorate.replica.learner.DeferredSnapshot;
import io.quorate.replica.learner.LeaderLink;
import io.quorate.replica.learner.LearnerRole;
import io.quorate.replica.learner.ReceivedProposals;
import io.quorate.replica.learner.RequestForwarding;
import io.quorate.replica.learner.TruncationBuffer;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.replica.state.ServerContext;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The role of a follower or observer: connect to the leader, accept its epoch, synchronize with its history,
/// then log and acknowledge its proposals. An observer receives only committed txns and acknowledges only
/// NEWLEADER.
///
/// `onPacket` lists the packets in protocol order. There are three durability rules. The accepted epoch is
/// durable before ACKEPOCH is sent. The history and then the current epoch are durable before NEWLEADER is
/// acknowledged. A proposal is durable before it is acknowledged.
public final class Following implements Role {
    private enum Phase {
        CONNECTING,
        /// FOLLOWERINFO sent.
        DISCOVERY,
        /// LEADERINFO received; the accepted epoch is being saved.
        SAVING_ACCEPTED_EPOCH,
        /// ACKEPOCH sent; waiting for DIFF, TRUNC or SNAP.
        EPOCH_ACCEPTED,
        SYNCHRONIZATION,
        /// NEWLEADER received; the history and the current epoch are being saved.
        SAVING_HISTORY,
        /// NEWLEADER acknowledged.
        NEW_LEADER_ACKED,
        BROADCAST
    }

    private enum SyncMode {
        DIFF,
        TRUNC,
        SNAP;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final ServerContext context;
    private final Settings settings;
    private final History history;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final RequestPipeline pipeline;

    /// The leader or, for an observer, possibly an observer master, which acts as its leader.
    private final ServerId leader;

    private final LeaderLink link;
    private final RequestForwarding forwarding;
    private final ObserverMaster observers;
    private final LearnerRole role;
    private final ReceivedProposals proposals;
    private final CommittedTxns committedTxns;
    private final DeferredSnapshot deferredSnapshot;
    private final TruncationBuffer buffered;

    private boolean leaderSupportsFailover;
    private List<ServerId> inSync = List.of();
    private @Nullable ServerId handedOverTo;
    private Phase phase = Phase.CONNECTING;
    private long epoch;
    private boolean epochSaveIssued;
    private SyncMode syncMode = SyncMode.DIFF;

    /// The last zxid of the leader's initial history, which must be durable before NEWLEADER is acknowledged.
    private Zxid initialHistory = Zxid.ZERO;

    private boolean truncating;

    /// The leader that a reconfiguration has designated. It is followed once all committed txns are applied.
    private @Nullable ServerId successor;

    private @Nullable Sentence failure;

    /// @param patienceNanos LEADERINFO must arrive within this time; `Long.MAX_VALUE` if only `initLimit` applies
    Following(ServerContext context, RequestPipeline pipeline, ServerId elected, long patienceNanos) {
        this.context = context;

        settings = context.settings();
        history = context.history();
        clock = context.clock();
        outbox = context.outbox();
        this.pipeline = pipeline;
        role = new LearnerRole(settings.self(), context.membership(), elected, context.nextMaster(elected));
        leader = role.master();
        link = new LeaderLink(context, role, patienceNanos, this::fail);
        forwarding = new RequestForwarding(link::forward);
        forwarding.setHasObserverMaster(!role.knowsLeader());
        observers = new ObserverMaster(context, pipeline, forwarding);
        proposals = new ReceivedProposals(history, context.membership(), this::failAndRequireSnapshot);
        committedTxns = new CommittedTxns(context, pipeline, forwarding, observers, this::failAndRequireSnapshot);
        buffered = new TruncationBuffer(settings);
        boolean defers = context.needsSnapshot() && context.isNeededForQuorum() && !role.isObserver();
        deferredSnapshot = new DeferredSnapshot(settings, context.membership(), clock, defers);
        if (deferredSnapshot.isDeferred()) {
            committedTxns.ignoreDigestsUntilFirstMatch();
        }
    }

    @Override
    public Role enter() {
        outbox.emit(new Effect.StateChanged(state(), roleName() + " - discovery"));
        link.dial();
        return this;
    }

    @Override
    public Role step(Event event) {
        switch (event) {
            case Event.LeaderConnected(LinkId eventLink) when link.hasId(eventLink) -> sendLearnerInfo();
            case Event.FromLeader(LinkId eventLink, PeerMessage.FromLeader message)
            when link.hasId(eventLink) -> {
                link.onActivity();
                if (truncating) {
                    buffer(message);
                } else {
                    onPacket(message);
                }
            }
            case Event.SnapshotReceived(LinkId eventLink, var tree)
            when link.hasId(eventLink) -> {
                context.standing().rollbacks().onSnapshot(tree.zxid());
                context.membership().proposeFromSnapshot(tree);
                history.install(tree);
                pipeline.onSnapshotReceived();
                proposals.startAt(tree.zxid());
            }
            case Event.SnapshotTooLarge(LinkId eventLink, long treeBytes)
            when link.hasId(eventLink) ->
                failAndRequireSnapshot(context.memory().onTooLarge(treeBytes));
            case Event.TransferProgress(LinkId eventLink) when link.hasId(eventLink) -> link.onActivity();
            case Event.LinkLost(LinkId eventLink) when link.hasId(eventLink) -> onLinkLost();
            case Event.Tick ignored
            when clock.nowNanos() >= deferredSnapshot.requestAtNanos() ->
                fail(Sentence.of("the epoch is established; reconnects to request a snapshot"));

            case Event.Tick ignored
            when phase == Phase.BROADCAST && mustLeaveForItsDisk() ->
                fail(Sentence.of("its disk does not complete writes"));
            case Event.EpochsSaved ignored -> onEpochsSaved();
            case Event.LogTruncated ignored -> onLogTruncated();
            case Event.TruncationRefused(Zxid zxid) ->
                failAndRequireSnapshot(
                        Sentence.of("cannot truncate the log to zxid %s, which it does not contain", zxid));
            case Event.Tick ignored -> {
                link.onTick();
                observers.onTick();
            }
            case Event.NotificationReceived(ServerId from, var notification) -> link.onNotification(from, notification);
            case Event.PeerLost(ServerId peer) -> link.onPeerLost(peer);
            case Event.LearnerConnected(LinkId eventLink) -> observers.onConnected(eventLink);
            case Event.FromLearner(LinkId eventLink, var message) -> observers.onPacket(eventLink, message);
            case Event.TransferProgress(LinkId eventLink) -> observers.onTransferProgress(eventLink);
            case Event.LinkLost(LinkId eventLink) -> observers.onLinkLost(eventLink);
            case Event.LogReadEvent read -> observers.onLogRead(read);
            case Event.ForLearner ignored -> {
                // The event belongs to an earlier role or link.
            }
            case Event.ForEveryRole ignored -> {
                // The replica has already handled it.
            }
        }
        return advance();
    }

    @Override
    public boolean handleRoutine(Event event) {
        if (successor != null || !(event instanceof Event.FromLeader packet && link.hasId(packet.link()))) {
            return false;
        }
        if (failure != null) {
            // An earlier packet of this run has ended the role.
            return true;
        }
        if (packet.message() instanceof PeerMessage.Commit commit) {
            onCommit(commit.zxid());
        } else if (packet.message() instanceof PeerMessage.Proposal proposal) {
            onProposal(proposal.txn());
        } else if (packet.message() instanceof PeerMessage.Inform inform) {
            onInform(inform.txn());
        } else {
            return false;
        }
        link.onActivity();
        return true;
    }

    @Override
    public Role advance() {
        if (failure == null) {
            applyAndAcknowledge();
        }
        if (failure == null && appliesTxns() && context.memory().exceedsCapacity()) {
            // Only a snapshot skips the txns with which the tree was too large.
            failAndRequireSnapshot(context.memory().onTooLarge(history.tree().memoryBytes()));
        }
        if (handedOverTo != null) {
            return Looking.afterHandOver(context, pipeline, handedOverTo);
        }
        if (failure != null) {
            return returnToLooking();
        }
        return successor != null
                        && proposals.committed().isAtMost(history.tree().zxid())
                ? Looking.after(context, pipeline, successor)
                : this;
    }

    /// The leader drops a follower that acknowledges nothing for as long. It expects nothing of an observer.
    private boolean mustLeaveForItsDisk() {
        return context.disk().isStalled()
                && (!role.isObserver() || context.disk().isFarBehind());
    }

    /// False while the tree may still be replaced.
    private boolean appliesTxns() {
        return phase.compareTo(syncMode == SyncMode.DIFF ? Phase.SYNCHRONIZATION : Phase.NEW_LEADER_ACKED) >= 0;
    }

    private void onLinkLost() {
        if (phase == Phase.DISCOVERY && context.election().vote().hasLongCounter()) {
            fail(longCountersUnsupported());
        } else if (phase == Phase.DISCOVERY && link.tryRedial()) {
            phase = Phase.CONNECTING;
        } else {
            fail(Sentence.of("the link to leader %s broke", leader));
        }
    }

    /// A leader that rejects this server closes the link and would do so again. The delay prevents a busy loop.
    private Role returnToLooking() {
        if (role.isObserver()) {
            long delayNanos = context.observerDelayNanos() + context.memory().retryDelayNanos();
            return Looking.after(context, pipeline, delayNanos);
        }
        boolean rejected = phase != Phase.CONNECTING && phase.compareTo(Phase.SYNCHRONIZATION) < 0;
        int pauseMillis = rejected ? settings.peers().minRepeatMillis() : 0;
        return Looking.after(context, pipeline, TimeUnit.MILLISECONDS.toNanos(pauseMillis));
    }

    @Override
    public ServerState state() {
        return role.isObserver() ? ServerState.OBSERVING : ServerState.FOLLOWING;
    }

    /// The server that an observer is connected to; null for a follower.
    @Nullable
    public ServerId master() {
        return role.isObserver() ? leader : null;
    }

    public boolean knowsLeader() {
        return role.knowsLeader();
    }

    @Override
    public Status.Learners learners() {
        return observers.learners();
    }

    @Override
    public List<ServerId> inSync() {
        return link.isSilent() ? List.of() : inSync;
    }

    @Override
    public @Nullable String requestHandOver(@Nullable ServerId wanted) {
        if (wanted == null || phase != Phase.BROADCAST || !role.knowsLeader()) {
            return "this server is not the leader";
        }
        if (!leaderSupportsFailover) {
            return "leader %s runs ZooKeeper or an earlier release, and cannot hand over".formatted(leader);
        }
        send(new PeerMessage.HandOverRequest(wanted));
        return null;
    }

    private String roleName() {
        return role.isObserver() ? "observing" : "following";
    }

    // ---- discovery and synchronization

    private void sendLearnerInfo() {
        phase = Phase.DISCOVERY;
        link.onActivity();
        send(new PeerMessage.LearnerInfo(
                role.isObserver(),
                history.acceptedEpoch(),
                settings.self(),
                Learner.PROTOCOL_VERSION,
                context.membership().config().version(),
                context.peerTxnLimits().ownBytes(),
                true,
                context.standing().report()));
    }

    private void onPacket(PeerMessage.FromLeader message) {
        switch (message) {
            case PeerMessage.LeaderInfo info -> onLeaderInfo(info);
            case PeerMessage.Diff ignored -> startSync(SyncMode.DIFF);
            case PeerMessage.Trunc(Zxid zxid) -> onTrunc(zxid);
            case PeerMessage.Snap ignored -> {
                startSync(SyncMode.SNAP);
                committedTxns.ignoreDigestsUntilFirstMatch();
            }
            case PeerMessage.Proposal(LoggedTxn txn) -> onProposal(txn);
            case PeerMessage.Commit(Zxid zxid) -> onCommit(zxid);
            case PeerMessage.CommitAndActivate(Zxid zxid, ServerId designated) -> onCommitAndActivate(zxid, designated);
            case PeerMessage.NewLeader(Zxid ignored, String config) -> onNewLeader(config);
            case PeerMessage.UpToDate ignored -> onUpToDate();
            case PeerMessage.LeaderPing(Zxid zxid) -> onPing(zxid);
            case PeerMessage.Revalidated(SessionId session, boolean valid) ->
                committedTxns.onRevalidated(session, valid, proposals.committed());
            case PeerMessage.HandOver(ServerId next) -> onHandOver(next);
            case PeerMessage.HandOverRefused(String reason) -> outbox.emit(new Effect.HandOverRefused(reason));
            case PeerMessage.LastMove(Zxid zxid) -> {
                if (expect(Phase.SYNCHRONIZATION, "LASTMOVE")) {
                    history.setLastMove(zxid);
                }
            }
            case PeerMessage.InSync(List<ServerId> voters) -> inSync = voters;
            case PeerMessage.Expiries expiries -> context.expiries().apply(expiries);
            case PeerMessage.Renewed ignored -> observers.onRenewed();
            case PeerMessage.Synced ignored -> forwarding.onSyncReply(proposals.committed());
            case PeerMessage.Inform(LoggedTxn txn) -> onInform(txn);
            case PeerMessage.InformAndActivate(LoggedTxn txn, ServerId designated) -> {
                onInform(txn);
                onCommitAndActivate(txn.zxid(), designated);
            }
            case PeerMessage.Unrecognized(int type) ->
                outbox.warn(
                        "Leader %s sent a packet of unknown type %d; the packet is ignored".formatted(leader, type));
        }
    }

    /// Pings are answered only after UPTODATE. ZooKeeper's leader also pings during synchronization, but closes
    /// the link if it then receives anything other than the ACK of NEWLEADER.
    private void onPing(Zxid ping) {
        if (phase == Phase.BROADCAST) {
            send(new PeerMessage.LearnerPing(ping, forwarding.drainTouched()));
            pipeline.onSessionsRenewed(clock.nowNanos());
        }
    }

    private void onHandOver(ServerId next) {
        if (expect(Phase.BROADCAST, "HANDOVER") && context.membership().config().mayLead(next)) {
            handedOverTo = next;
        }
    }

    /// Accepts the new epoch, which is a promise to ignore older leaders. It is durable before ACKEPOCH is sent.
    private void onLeaderInfo(PeerMessage.LeaderInfo info) {
        if (!expect(Phase.DISCOVERY, "LEADERINFO")) {
            return;
        }
        if (info.longCounters()) {
            fail(longCountersUnsupported());
            return;
        }
        epoch = info.newEpoch();
        forwarding.setSupportsExtensions(info.extensions());
        link.onLeaderInfo(info.failover());
        leaderSupportsFailover = info.failover() != null;
        forwarding.setFailover(info.failover());
        if (epoch < history.acceptedEpoch()) {
            fail(Sentence.of(
                    "leader %s proposes epoch %d, but the accepted epoch is already %d",
                    leader, epoch, history.acceptedEpoch()));
            return;
        }
        if (epoch < context.members().recoveredEpoch()) {
            fail(Sentence.of("leader %s has a history from before the recovery", leader));
            return;
        }
        context.standing().onAdmitted();
        if (epoch == history.acceptedEpoch()) {
            acknowledgeEpoch(OptionalLong.empty());
        } else {
            phase = Phase.SAVING_ACCEPTED_EPOCH;
            history.saveEpochs(epoch, history.currentEpoch());
        }
    }

    private Sentence longCountersUnsupported() {
        return Sentence.of("leader %s uses zxids with 40-bit counters, which this release cannot read", leader);
    }

    private void acknowledgeEpoch(OptionalLong currentEpoch) {
        phase = Phase.EPOCH_ACCEPTED;
        PeerMessage.AckEpoch request = context.standing().rollbacks().snapshotRequest(currentEpoch);
        if (request != null) {
            send(request);
        } else if (deferredSnapshot.mayReportHistory(context.needsSnapshot(), currentEpoch.isPresent())) {
            send(new PeerMessage.AckEpoch(history.lastLogged(), currentEpoch));
        } else {
            send(new PeerMessage.AckEpoch(Zxid.ZERO, OptionalLong.empty()));
        }
    }

    private void onEpochsSaved() {
        if (phase == Phase.SAVING_ACCEPTED_EPOCH) {
            acknowledgeEpoch(OptionalLong.of(history.currentEpoch()));
        } else if (phase == Phase.SAVING_HISTORY) {
            acknowledgeNewLeader();
        }
    }

    private void startSync(SyncMode mode) {
        if (expect(Phase.EPOCH_ACCEPTED, mode.name())) {
            phase = Phase.SYNCHRONIZATION;
            syncMode = mode;
            proposals.startAt(history.tree().zxid());
            outbox.emit(new Effect.StateChanged(state(), roleName() + " - synchronization - " + mode.text()));
        }
    }

    /// Txns that follow TRUNC must not be appended until the truncation is complete.
    private void onTrunc(Zxid end) {
        startSync(SyncMode.TRUNC);
        if (failure == null && context.standing().rollbacks().refusesTruncation(end)) {
            fail(Sentence.of("leader %s lacks committed txns; reconnects to keep them aside", leader));
        }
        if (failure == null) {
            truncating = true;
            history.truncate(end);
        }
    }

    private void buffer(PeerMessage.FromLeader message) {
        buffered.add(message);
        if (buffered.hasOverflowed()) {
            fail(Sentence.of("the leader sent more txns than fit in memory while the log was being truncated"));
        }
    }

    private void onLogTruncated() {
        truncating = false;
        proposals.startAt(history.lastLogged());
        while (!buffered.isEmpty() && failure == null) {
            onPacket(buffered.removeFirst());
        }
    }

    private void onProposal(LoggedTxn txn) {
        if (phase.compareTo(Phase.SYNCHRONIZATION) < 0) {
            fail(Sentence.of("leader %s sent a proposal before DIFF, TRUNC or SNAP", leader));
        } else {
            proposals.onProposal(txn, phase == Phase.BROADCAST);
        }
    }

    /// INFORM is a proposal and its commit in one packet, for observers.
    private void onInform(LoggedTxn txn) {
        if (!role.isObserver()) {
            outbox.warn("Leader " + leader + " sent INFORM, which is only for observers; the packet is ignored");
            return;
        }
        onProposal(txn);
        if (failure == null) {
            onCommit(txn.zxid());
        }
    }

    private void onCommit(Zxid zxid) {
        proposals.onCommit(zxid, phase == Phase.BROADCAST);
    }

    /// Activates the last proposed configuration. If that changes this server's role or its leader, the server
    /// reconnects without an election.
    private void onCommitAndActivate(Zxid zxid, ServerId designated) {
        onCommit(zxid);
        observers.onCommitAndActivate(zxid, designated);
        if (failure != null || !role.activateProposed(zxid, designated)) {
            return;
        }
        if (phase == Phase.BROADCAST) {
            successor = designated;
        } else {
            fail(Sentence.of("the configuration has changed"));
        }
    }

    /// The history is complete. It must be durable, and then the current epoch, before NEWLEADER is acknowledged.
    private void onNewLeader(String config) {
        if (expect(Phase.SYNCHRONIZATION, "NEWLEADER")) {
            phase = Phase.SAVING_HISTORY;
            role.onNewLeader(config);
            initialHistory = history.lastLogged();
            proposals.skipAcksOfCommitted();
        }
    }

    private void acknowledgeNewLeader() {
        phase = Phase.NEW_LEADER_ACKED;
        context.markSynchronized();
        if (!isSnapshotDeferred()) {
            context.clearSnapshotRequest();
        }
        if (forwarding.graceMillis() > 0 && !role.isObserver()) {
            context.expiries().packets().forEach(part -> send(new PeerMessage.FormerExpiries(part)));
        }
        // From now on the leader renews sessions, and the old table would not show it.
        context.expiries().clear();
        send(new PeerMessage.Ack(Zxid.startOf(epoch)));
    }

    /// A quorum has the history, so this server can start serving.
    private void onUpToDate() {
        if (!expect(Phase.NEW_LEADER_ACKED, "UPTODATE")) {
            return;
        }
        if (role.activateAnnounced(epoch, proposals.committed())) {
            fail(Sentence.of("the configuration has changed"));
            return;
        }
        phase = Phase.BROADCAST;
        link.onUpToDate();
        context.membership().writeConfigNode();
        context.election().adoptEpoch(epoch);
        send(new PeerMessage.Ack(Zxid.startOf(epoch)));
        if (isSnapshotDeferred()) {
            deferredSnapshot.scheduleRequest();
        } else {
            pipeline.open(forwarding);
            if (!role.isObserver() && settings.membership().observers().masters()) {
                observers.open(epoch);
            }
        }
        outbox.emit(new Effect.LearnerSynchronized(
                settings.self(),
                "%s and %d txns".formatted(syncMode.text(), proposals.receivedCount()),
                proposals.committed()));
        outbox.emit(new Effect.StateChanged(state(), roleName() + " - broadcast"));
    }

    private boolean isSnapshotDeferred() {
        return deferredSnapshot.isDeferred() && syncMode != SyncMode.SNAP;
    }

    // ---- work that any event may enable

    private void applyAndAcknowledge() {
        if (phase == Phase.SAVING_HISTORY && !epochSaveIssued && history.isDurable(initialHistory)) {
            epochSaveIssued = true;
            history.saveEpochs(Math.max(epoch, history.acceptedEpoch()), epoch);
        }
        if (phase == Phase.SYNCHRONIZATION) {
            proposals.skipAcksOfCommitted();
        }
        if (phase == Phase.NEW_LEADER_ACKED || (phase == Phase.SYNCHRONIZATION && history.hasNoPendingCommands())) {
            // Also apply during a DIFF, so that a long DIFF does not accumulate in memory. No quorum may have it yet.
            committedTxns.apply(Zxid.min(proposals.committed(), history.durable()));
        }
        if (phase == Phase.BROADCAST) {
            committedTxns.apply(proposals.committed());
            proposals.acknowledgeFlushed(this::acknowledge);
            committedTxns.releaseReplies();
            observers.startPendingSyncs();
        }
    }

    /// Observers do not acknowledge txns.
    private void acknowledge(PeerMessage.Ack ack) {
        if (!role.isObserver()) {
            send(ack);
        }
    }

    private boolean expect(Phase expected, String packet) {
        if (phase != expected) {
            fail(Sentence.of("leader %s sent an unexpected %s in phase %s", leader, packet, phase));
            return false;
        }
        return true;
    }

    private void failAndRequireSnapshot(Sentence reason) {
        context.requireSnapshot(reason);
        fail(reason);
    }

    private void fail(Sentence reason) {
        if (failure == null) {
            failure = reason;
            outbox.explain(Sentence.of("no longer follows %s: %s", leader, reason));
        }
    }

    private void send(PeerMessage.FromLearner message) {
        link.send(message);
    }

    @Override
    public void leave() {
        // If this server withheld its history and no epoch was established, the quorum needs it next time.
        context.setNeededForQuorum(deferredSnapshot.hasWithheldHistory() && phase == Phase.EPOCH_ACCEPTED);
        pipeline.hold();
        observers.close();
        link.close();
    }

    @Override
    public long wakeAtNanos() {
        return Math.min(Math.min(link.wakeAtNanos(), deferredSnapshot.requestAtNanos()), observers.wakeAtNanos());
    }

    @Override
    public boolean isBroadcasting() {
        return phase == Phase.BROADCAST;
    }

    @Override
    public String phase() {
        return switch (phase) {
            case CONNECTING, DISCOVERY, SAVING_ACCEPTED_EPOCH, EPOCH_ACCEPTED -> "discovery";
            case SYNCHRONIZATION, SAVING_HISTORY, NEW_LEADER_ACKED -> "synchronization";
            case BROADCAST -> "broadcast";
        };
    }
}
