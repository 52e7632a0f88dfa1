package io.quorate.replica.roles;

import io.quorate.model.OpCode;
import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.operation.RequestSize;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.replica.Settings;
import io.quorate.replica.Status;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.leader.Learner;
import io.quorate.replica.leader.ObserverMaster;
import io.quorate.replica.learner.DeferredSnapshot;
import io.quorate.replica.learner.DigestCheck;
import io.quorate.replica.learner.LearnerRole;
import io.quorate.replica.learner.ReceivedProposals;
import io.quorate.replica.learner.RequestForwarding;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.replica.state.ServerContext;
import io.quorate.tree.Applied;
import java.util.ArrayDeque;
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
/// acknowledged. A proposal is durable before it is acknowledged or applied.
public final class Following implements Role {
    private enum Phase {
        DIALLING,
        /// FOLLOWERINFO sent.
        DISCOVERY,
        /// LEADERINFO received; the accepted epoch is being saved.
        PROMISING,
        /// ACKEPOCH sent; waiting for DIFF, TRUNC or SNAP.
        PROMISED,
        SYNCHRONIZATION,
        /// NEWLEADER received; the history and the current epoch are being saved.
        ADOPTING,
        /// NEWLEADER acknowledged.
        ADOPTED,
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

    private final LinkId link;
    private final RequestForwarding forwarding = new RequestForwarding(this::ask);
    private final ObserverMaster observers;
    private final LearnerRole role;
    private final ReceivedProposals proposals;
    private final DigestCheck digests;
    private final DeferredSnapshot deferredSnapshot;

    private Phase phase = Phase.DIALLING;
    private long epoch;
    private boolean epochOrdered;
    private SyncMode syncMode = SyncMode.DIFF;

    /// The last zxid of the leader's initial history, which must be durable before NEWLEADER is acknowledged.
    private Zxid initialHistory = Zxid.ZERO;

    /// The packets that arrive while the log is being truncated.
    private final ArrayDeque<PeerMessage.FromLeader> held = new ArrayDeque<>();

    private long heldBytes;
    private boolean truncating;

    /// The leader that a reconfiguration has designated. It is followed once all committed txns are applied.
    private @Nullable ServerId successor;

    private long deadlineNanos;
    private @Nullable Sentence failure;

    Following(ServerContext context, RequestPipeline pipeline, ServerId elected) {
        this.context = context;
        settings = context.settings();
        history = context.history();
        clock = context.clock();
        outbox = context.outbox();
        this.pipeline = pipeline;
        role = new LearnerRole(settings.self(), context.membership(), elected, context.nextMaster(elected));
        leader = role.master();
        link = context.nextDialledLink();
        observers = new ObserverMaster(context, pipeline, forwarding);
        proposals = new ReceivedProposals(history, context.membership(), this::resynchronise);
        digests = new DigestCheck(history, outbox);
        boolean defers = context.needsSnapshot() && context.isNeededForQuorum() && !role.observes();
        deferredSnapshot = new DeferredSnapshot(settings, context.membership(), clock, defers);
        if (deferredSnapshot.helps()) {
            digests.distrust();
        }
    }

    @Override
    public Role enter() {
        outbox.emit(new Effect.StateChanged(state(), word() + " - discovery"));
        int asked = settings.peers().connectTicks();
        int limitTicks = asked == 0 ? settings.initLimitTicks() : asked;
        hear(limitTicks);
        long limitMillis = (long) limitTicks * settings.tickMillis();
        outbox.emit(role.dial(link, limitMillis));
        return this;
    }

    @Override
    public Role step(Event event) {
        switch (event) {
            case Event.LeaderDialled(LinkId of) when of.equals(link) -> introduce();
            case Event.FromLeader(LinkId of, PeerMessage.FromLeader message)
            when of.equals(link) -> {
                hear();
                if (truncating) {
                    hold(message);
                } else {
                    received(message);
                }
            }
            case Event.SnapshotReceived(LinkId of, var tree)
            when of.equals(link) -> {
                context.membership().proposeWhatIsIn(tree);
                history.install(tree);
                proposals.begin(tree.zxid());
            }
            case Event.BytesMoved(LinkId of) when of.equals(link) -> hear();
            case Event.LinkLost(LinkId of)
            when of.equals(link) ->
                fail(
                        phase == Phase.DISCOVERY && context.election().vote().hasLongCounter()
                                ? longCounters()
                                : Sentence.of("the link to leader %s broke", leader));
            case Event.Tick ignored
            when clock.nowNanos() >= deferredSnapshot.asksAtNanos() ->
                fail(Sentence.of("the epoch is established; reconnects to request a snapshot"));
            case Event.Tick ignored
            when clock.nowNanos() >= deadlineNanos -> fail(Sentence.of("leader %s has timed out", leader));
            case Event.Tick ignored
            when phase == Phase.BROADCAST && context.disk().isStalled() ->
                fail(Sentence.of("its disk does not complete writes"));
            case Event.EpochsSaved ignored -> epochSaved();
            case Event.LogTruncated ignored -> truncated();
            case Event.TruncationRefused(Zxid zxid) ->
                resynchronise(Sentence.of("cannot truncate the log to zxid %s, which it does not contain", zxid));
            case Event.Tick ignored -> observers.timePassed();
            case Event.LearnerArrived(LinkId of) -> observers.arrived(of);
            case Event.FromLearner(LinkId of, var message) -> observers.received(of, message);
            case Event.BytesMoved(LinkId of) -> observers.moved(of);
            case Event.LinkLost(LinkId of) -> observers.lost(of);
            case Event.OfLog read -> observers.read(read);
            case Event.ForLearner ignored -> {
                // The event belongs to an earlier role or link.
            }
            case Event.ForEveryRole ignored -> {
                // The replica has already handled it.
            }
        }
        if (!(event instanceof Event.FromLeader heard && heard.message() instanceof PeerMessage.Proposal)) {
            // A proposal enables nothing until it is flushed.
            progress();
        }
        if (failure != null) {
            return lookAgain();
        }
        return successor != null
                        && proposals.committed().isAtMost(history.tree().zxid())
                ? Looking.after(context, pipeline, successor)
                : this;
    }

    /// A leader that rejects this server closes the link and would do so again. The delay prevents a busy loop.
    private Role lookAgain() {
        if (role.observes()) {
            return Looking.after(context, pipeline, context.observerDelayNanos());
        }
        boolean turnedAway = phase != Phase.DIALLING && phase.compareTo(Phase.SYNCHRONIZATION) < 0;
        int pauseMillis = turnedAway ? settings.peers().minRepeatMillis() : 0;
        return Looking.after(context, pipeline, TimeUnit.MILLISECONDS.toNanos(pauseMillis));
    }

    @Override
    public ServerState state() {
        return role.observes() ? ServerState.OBSERVING : ServerState.FOLLOWING;
    }

    /// The server that an observer is connected to; null for a follower.
    @Nullable
    public ServerId master() {
        return role.observes() ? leader : null;
    }

    public boolean knowsLeader() {
        return role.knowsLeader();
    }

    @Override
    public Status.Learners learners() {
        return observers.learners();
    }

    private String word() {
        return role.observes() ? "observing" : "following";
    }

    // ---- discovery and synchronization

    private void introduce() {
        phase = Phase.DISCOVERY;
        hear(settings.initLimitTicks());
        send(new PeerMessage.LearnerInfo(
                role.observes(),
                history.acceptedEpoch(),
                settings.self(),
                Learner.PROTOCOL_VERSION,
                context.membership().config().version(),
                context.peerTxnLimits().ownBytes()));
    }

    private void received(PeerMessage.FromLeader message) {
        switch (message) {
            case PeerMessage.LeaderInfo info -> promise(info);
            case PeerMessage.Diff ignored -> synchronise(SyncMode.DIFF);
            case PeerMessage.Trunc(Zxid zxid) -> truncate(zxid);
            case PeerMessage.Snap ignored -> {
                synchronise(SyncMode.SNAP);
                digests.distrust();
            }
            case PeerMessage.Proposal(LoggedTxn txn) -> proposed(txn);
            case PeerMessage.Commit(Zxid zxid) -> commit(zxid);
            case PeerMessage.CommitAndActivate(Zxid zxid, ServerId designated) -> activate(zxid, designated);
            case PeerMessage.NewLeader(Zxid ignored, String config) -> adopt(config);
            case PeerMessage.UpToDate ignored -> serve();
            case PeerMessage.LeaderPing(Zxid zxid) -> answer(zxid);
            case PeerMessage.Revalidated(SessionId session, boolean valid) -> observers.revalidated(session, valid);
            case PeerMessage.Synced ignored -> forwarding.synced(proposals.committed());
            case PeerMessage.Inform(LoggedTxn txn) -> informed(txn);
            case PeerMessage.InformAndActivate(LoggedTxn txn, ServerId designated) -> {
                informed(txn);
                activate(txn.zxid(), designated);
            }
            case PeerMessage.Unrecognised(int type) ->
                outbox.warn(
                        "Leader %s sent a packet of unknown type %d; the packet is ignored".formatted(leader, type));
        }
    }

    /// Pings are answered only after UPTODATE. ZooKeeper's leader also pings during synchronization, but closes
    /// the link if it then receives anything other than the ACK of NEWLEADER.
    private void answer(Zxid ping) {
        if (phase == Phase.BROADCAST) {
            send(new PeerMessage.LearnerPing(ping, forwarding.touched()));
        }
    }

    /// Accepts the new epoch, which is a promise to ignore older leaders. It is durable before ACKEPOCH is sent.
    private void promise(PeerMessage.LeaderInfo info) {
        if (!expect(Phase.DISCOVERY, "LEADERINFO")) {
            return;
        }
        if (info.longCounters()) {
            fail(longCounters());
            return;
        }
        epoch = info.newEpoch();
        forwarding.extensions(info.extensions());
        if (epoch < history.acceptedEpoch()) {
            fail(Sentence.of(
                    "leader %s proposes epoch %d, but the accepted epoch is already %d",
                    leader, epoch, history.acceptedEpoch()));
        } else if (epoch == history.acceptedEpoch()) {
            acknowledgeEpoch(OptionalLong.empty());
        } else {
            phase = Phase.PROMISING;
            history.saveEpochs(epoch, history.currentEpoch());
        }
    }

    private Sentence longCounters() {
        return Sentence.of("leader %s uses zxids with 40-bit counters, which this release cannot read", leader);
    }

    private void acknowledgeEpoch(OptionalLong currentEpoch) {
        phase = Phase.PROMISED;
        if (deferredSnapshot.showsHistory(context.needsSnapshot(), currentEpoch.isPresent())) {
            send(new PeerMessage.AckEpoch(history.lastLogged(), currentEpoch));
        } else {
            send(new PeerMessage.AckEpoch(Zxid.ZERO, OptionalLong.empty()));
        }
    }

    private void epochSaved() {
        if (phase == Phase.PROMISING) {
            acknowledgeEpoch(OptionalLong.of(history.currentEpoch()));
        } else if (phase == Phase.ADOPTING) {
            acknowledgeHistory();
        }
    }

    private void synchronise(SyncMode mode) {
        if (expect(Phase.PROMISED, mode.name())) {
            phase = Phase.SYNCHRONIZATION;
            syncMode = mode;
            proposals.begin(history.tree().zxid());
            outbox.emit(new Effect.StateChanged(state(), word() + " - synchronization - " + mode.text()));
        }
    }

    /// Txns that follow TRUNC must not be appended until the truncation is complete.
    private void truncate(Zxid end) {
        synchronise(SyncMode.TRUNC);
        if (failure == null) {
            truncating = true;
            history.truncate(end);
        }
    }

    /// Buffers a packet during truncation. If the buffer overflows, the learner reconnects and gets the txns again.
    private void hold(PeerMessage.FromLeader message) {
        held.add(message);
        if (message instanceof PeerMessage.Proposal(LoggedTxn txn)) {
            heldBytes += txn.encoded().length;
        } else if (message instanceof PeerMessage.Inform(LoggedTxn txn)) {
            heldBytes += txn.encoded().length;
        }
        // Allow for a DIFF from the leader's txn cache, and the same amount of new txns.
        if (heldBytes > 2 * settings.txnCacheBytes()) {
            fail(Sentence.of("the leader sent more txns than fit in memory while the log was being truncated"));
        }
    }

    private void truncated() {
        truncating = false;
        proposals.begin(history.lastLogged());
        while (!held.isEmpty() && failure == null) {
            received(held.removeFirst());
        }
    }

    private void proposed(LoggedTxn txn) {
        if (phase.compareTo(Phase.SYNCHRONIZATION) < 0) {
            fail(Sentence.of("leader %s sent a proposal before DIFF, TRUNC or SNAP", leader));
        } else {
            proposals.propose(txn, phase == Phase.BROADCAST);
        }
    }

    /// INFORM is a proposal and its commit in one packet, for observers.
    private void informed(LoggedTxn txn) {
        if (!role.observes()) {
            outbox.warn("Leader " + leader + " sent INFORM, which is only for observers; the packet is ignored");
            return;
        }
        proposed(txn);
        if (failure == null) {
            commit(txn.zxid());
        }
    }

    private void commit(Zxid zxid) {
        proposals.commit(zxid, phase == Phase.BROADCAST);
    }

    /// Activates the last proposed configuration. If that changes this server's role or its leader, the server
    /// reconnects without an election.
    private void activate(Zxid zxid, ServerId designated) {
        commit(zxid);
        observers.activates(zxid, designated);
        if (failure != null || !role.changesWith(zxid, designated)) {
            return;
        }
        if (phase == Phase.BROADCAST) {
            successor = designated;
        } else {
            fail(Sentence.of("the configuration has changed"));
        }
    }

    /// The history is complete. It must be durable, and then the current epoch, before NEWLEADER is acknowledged.
    private void adopt(String config) {
        if (expect(Phase.SYNCHRONIZATION, "NEWLEADER")) {
            phase = Phase.ADOPTING;
            role.announce(config);
            initialHistory = history.lastLogged();
            proposals.coverCommitted();
        }
    }

    private void acknowledgeHistory() {
        phase = Phase.ADOPTED;
        context.markSynchronized();
        if (!isOnlyHelping()) {
            context.clearSnapshotRequest();
        }
        send(new PeerMessage.Ack(Zxid.startOf(epoch)));
    }

    /// A quorum has the history, so this server can start serving.
    private void serve() {
        if (!expect(Phase.ADOPTED, "UPTODATE")) {
            return;
        }
        if (role.changesWithAnnounced(epoch, proposals.committed())) {
            fail(Sentence.of("the configuration has changed"));
            return;
        }
        phase = Phase.BROADCAST;
        hear(settings.syncLimitTicks());
        context.membership().showConfig();
        context.election().adoptEpoch(epoch);
        send(new PeerMessage.Ack(Zxid.startOf(epoch)));
        if (isOnlyHelping()) {
            deferredSnapshot.hasHelped();
        } else {
            pipeline.open(forwarding);
            if (!role.observes() && settings.membership().observers().masters()) {
                observers.open(epoch);
            }
        }
        outbox.emit(new Effect.Synchronised(
                settings.self(),
                "%s and %d txns".formatted(syncMode.text(), proposals.received()),
                proposals.committed()));
        outbox.emit(new Effect.StateChanged(state(), word() + " - broadcast"));
    }

    private boolean isOnlyHelping() {
        return deferredSnapshot.helps() && syncMode != SyncMode.SNAP;
    }

    // ---- work that any event may enable

    private void progress() {
        if (failure != null) {
            return;
        }
        if (phase == Phase.ADOPTING && !epochOrdered && history.isDurable(initialHistory)) {
            epochOrdered = true;
            history.saveEpochs(Math.max(epoch, history.acceptedEpoch()), epoch);
        }
        if (phase == Phase.SYNCHRONIZATION) {
            proposals.coverCommitted();
        }
        if (phase.compareTo(Phase.ADOPTED) >= 0 || (phase == Phase.SYNCHRONIZATION && history.isAnswered())) {
            // Also apply during a DIFF, so that a long DIFF does not accumulate in memory.
            history.apply(proposals.committed(), this::beforeApplying, this::applied);
        }
        if (phase == Phase.BROADCAST) {
            proposals.acknowledgeWhatIsDurable(this::acknowledge);
            observers.synced(forwarding.syncsDone(history.tree().zxid()));
            observers.advance();
        }
    }

    /// Observers do not acknowledge txns.
    private void acknowledge(PeerMessage.Ack ack) {
        if (!role.observes()) {
            send(ack);
        }
    }

    private void applied(LoggedTxn txn, Applied applied) {
        if (txn.txn() instanceof Txn.CreateSession(int timeoutMillis)) {
            forwarding.touch(txn.header().session(), timeoutMillis);
        }
        pipeline.committed(txn, applied);
        observers.applied(txn);
        if (!digests.agree(txn, applied.tree())) {
            resynchronise(Sentence.of("the tree differs from the leader's after txn %s", txn.zxid()));
        }
    }

    /// Earlier syncs complete before a later write becomes visible.
    private void beforeApplying(Zxid next) {
        observers.synced(forwarding.syncsDoneBefore(next));
    }

    private boolean expect(Phase expected, String what) {
        if (phase != expected) {
            fail(Sentence.of("leader %s sent an unexpected %s in phase %s", leader, what, phase));
            return false;
        }
        return true;
    }

    /// Restarts the timeout for the leader. It limits inactivity, not the duration of a transfer.
    private void hear() {
        hear(phase == Phase.BROADCAST ? settings.syncLimitTicks() : settings.initLimitTicks());
    }

    private void hear(int ticks) {
        deadlineNanos = clock.nowNanos() + clock.ticksNanos(ticks);
    }

    private void resynchronise(Sentence why) {
        context.requireSnapshot(why);
        fail(why);
    }

    private void fail(Sentence why) {
        if (failure == null) {
            failure = why;
            outbox.explain(Sentence.of("no longer follows %s: %s", leader, why));
        }
    }

    /// ZooKeeper's leader closes the link if a packet exceeds its size limit. An oversized request is therefore
    /// replaced by a malformed multi, the only request that every leader answers with the right error.
    private void ask(PeerMessage.FromLearner message) {
        int bytes = context.peerTxnLimits().bytesOf(leader);
        if (message instanceof PeerMessage.Forward asked && !RequestSize.isWithin(bytes, asked.request())) {
            outbox.emit(new Effect.TxnTooLarge(asked.session(), bytes, leader));
            Request unreadable = new Request.Malformed(OpCode.MULTI, "exceeds the leader's size limit");
            send(new PeerMessage.Forward(asked.session(), asked.cxid(), unreadable, asked.identities()));
        } else {
            send(message);
        }
    }

    private void send(PeerMessage.FromLearner message) {
        outbox.emit(new Effect.Send(link, message));
    }

    @Override
    public void leave() {
        // If this server withheld its history and no epoch was established, the quorum needs it next time.
        context.setNeededForQuorum(deferredSnapshot.isPassedOver() && phase == Phase.PROMISED);
        pipeline.close();
        observers.close();
        outbox.emit(new Effect.DropLink(link));
    }

    @Override
    public long wakeAtNanos() {
        return Math.min(Math.min(deadlineNanos, deferredSnapshot.asksAtNanos()), observers.wakeAtNanos());
    }

    @Override
    public boolean isBroadcasting() {
        return phase == Phase.BROADCAST;
    }

    @Override
    public String phase() {
        return switch (phase) {
            case DIALLING, DISCOVERY, PROMISING, PROMISED -> "discovery";
            case SYNCHRONIZATION, ADOPTING, ADOPTED -> "synchronization";
            case BROADCAST -> "broadcast";
        };
    }
}
