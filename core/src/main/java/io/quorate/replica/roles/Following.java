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
import io.quorate.replica.state.ServerContext;
import io.quorate.tree.Applied;
import java.util.ArrayDeque;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Following a leader: connect, promise its epoch, take over its history, then log and acknowledge what
/// it proposes. An observer does the same without being asked: it is told what is committed, and
/// acknowledges no more than the history it began with.
///
/// The protocol reads top to bottom in {@link #received}. Three orders are held: the promise of an
/// epoch is durable before it is given; the leader's history is durable, and then the epoch, before
/// NEWLEADER is acknowledged; a proposal is durable before it is acknowledged or applied.
public final class Following implements Role {
    private enum Phase {
        DIALLING,
        /// FOLLOWERINFO sent.
        DISCOVERY,
        /// The promise is on its way to the disk.
        PROMISING,
        /// ACKEPOCH sent: the leader decides how to synchronise.
        PROMISED,
        SYNCHRONIZATION,
        /// NEWLEADER received: history and epoch are on their way to the disk.
        ADOPTING,
        /// NEWLEADER acknowledged.
        ADOPTED,
        BROADCAST
    }

    private final ServerContext self;
    private final RequestPipeline pipeline;

    /// The leader; for an observer perhaps a follower, which is then to it what a leader is.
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
    private String how = "";

    /// The end of the leader's initial history: what NEWLEADER's acknowledgement promises.
    private Zxid initialHistory = Zxid.ZERO;

    /// While the log is being cut, what the leader says has to wait.
    private final ArrayDeque<PeerMessage.FromLeader> held = new ArrayDeque<>();

    private long heldBytes;
    private boolean truncating;

    /// Whom a committed reconfiguration has named; followed once what is committed has been applied.
    private @Nullable ServerId successor;

    private long deadlineNanos;
    private @Nullable Sentence failure;

    Following(ServerContext self, RequestPipeline pipeline, ServerId elected) {
        this.self = self;
        this.pipeline = pipeline;
        role = new LearnerRole(self, elected);
        leader = role.master();
        link = self.nextDialledLink();
        observers = new ObserverMaster(self, pipeline, forwarding);
        proposals = new ReceivedProposals(self, this::resynchronise);
        digests = new DigestCheck(self);
        deferredSnapshot = new DeferredSnapshot(self);
        if (deferredSnapshot.helps()) {
            digests.distrust();
        }
    }

    @Override
    public Role enter() {
        self.emit(new Effect.StateChanged(state(), word() + " - discovery"));
        int asked = self.settings().peers().connectTicks();
        int limitTicks = asked == 0 ? self.settings().initLimitTicks() : asked;
        hear(limitTicks);
        long limitMillis = (long) limitTicks * self.settings().tickMillis();
        self.emit(role.dial(link, limitMillis));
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
                self.membership().proposeWhatIsIn(tree);
                self.history().install(tree, self.effects());
                proposals.begin(tree.zxid());
            }
            case Event.BytesMoved(LinkId of) when of.equals(link) -> hear();
            case Event.LinkLost(LinkId of)
            when of.equals(link) ->
                fail(
                        phase == Phase.DISCOVERY && self.election().vote().hasLongCounter()
                                ? longCounters()
                                : Sentence.of("the link to leader %s broke", leader));
            case Event.Tick ignored
            when self.nowNanos() >= deferredSnapshot.asksAtNanos() ->
                fail(Sentence.of("the epoch has begun, and a snapshot is due"));
            case Event.Tick ignored
            when self.nowNanos() >= deadlineNanos -> fail(Sentence.of("leader %s has been silent", leader));
            case Event.Tick ignored
            when phase == Phase.BROADCAST && self.disk().isStalled() ->
                fail(Sentence.of("its disk does not complete writes"));
            case Event.EpochsSaved ignored -> epochSaved();
            case Event.LogTruncated ignored -> truncated();
            case Event.TruncationRefused(Zxid zxid) ->
                resynchronise(Sentence.of("the log holds no txn %s to cut behind", zxid));
            case Event.Tick ignored -> observers.timePassed();
            case Event.LearnerArrived(LinkId of) -> observers.arrived(of);
            case Event.FromLearner(LinkId of, var message) -> observers.received(of, message);
            case Event.BytesMoved(LinkId of) -> observers.moved(of);
            case Event.LinkLost(LinkId of) -> observers.lost(of);
            case Event.OfLog read -> observers.read(read);
            case Event.ForLearner ignored -> {
                // Of another role or another link.
            }
            case Event.ForEveryRole ignored -> {
                // Taken in before the role hears of it.
            }
        }
        if (!(event instanceof Event.FromLeader heard && heard.message() instanceof PeerMessage.Proposal)) {
            // By a txn that is not even on disk nothing can go on.
            progress();
        }
        if (failure != null) {
            return lookAgain();
        }
        return successor != null
                        && proposals.committed().isAtMost(self.history().tree().zxid())
                ? Looking.after(self, pipeline, successor)
                : this;
    }

    /// A leader that turns a server away hangs up, and would do so again: without a pause both
    /// would do nothing else.
    private Role lookAgain() {
        if (role.observes()) {
            return Looking.after(self, pipeline, self.observerDelayNanos());
        }
        boolean turnedAway = phase != Phase.DIALLING && phase.compareTo(Phase.SYNCHRONIZATION) < 0;
        int pauseMillis = turnedAway ? self.settings().peers().minRepeatMillis() : 0;
        return Looking.after(self, pipeline, TimeUnit.MILLISECONDS.toNanos(pauseMillis));
    }

    @Override
    public ServerState state() {
        return role.observes() ? ServerState.OBSERVING : ServerState.FOLLOWING;
    }

    /// Whom an observer follows; null for a follower.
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

    // ---- discovery and synchronisation

    private void introduce() {
        phase = Phase.DISCOVERY;
        hear(self.settings().initLimitTicks());
        send(new PeerMessage.LearnerInfo(
                role.observes(),
                self.history().acceptedEpoch(),
                self.id(),
                Learner.PROTOCOL_VERSION,
                self.config().version(),
                self.election().peerTxnLimits().ownBytes()));
    }

    private void received(PeerMessage.FromLeader message) {
        switch (message) {
            case PeerMessage.LeaderInfo info -> promise(info);
            case PeerMessage.Diff ignored -> synchronise("diff");
            case PeerMessage.Trunc(Zxid zxid) -> truncate(zxid);
            case PeerMessage.Snap ignored -> {
                synchronise("snap");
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
                self.warn("Leader %s sent a packet of the unknown type %d; it is ignored".formatted(leader, type));
        }
    }

    /// Leaders of Apache ping while they synchronise as well, but hang up on whoever says anything
    /// then but that the history is adopted.
    private void answer(Zxid ping) {
        if (phase == Phase.BROADCAST) {
            send(new PeerMessage.LearnerPing(ping, forwarding.touched()));
        }
    }

    /// The promise not to listen to older leaders; durable before it is given.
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
        History history = self.history();
        if (epoch < history.acceptedEpoch()) {
            fail(Sentence.of(
                    "leader %s proposes epoch %d, but %d is promised", leader, epoch, history.acceptedEpoch()));
        } else if (epoch == history.acceptedEpoch()) {
            acknowledgeEpoch(OptionalLong.empty());
        } else {
            phase = Phase.PROMISING;
            history.saveEpochs(epoch, history.currentEpoch(), self.effects());
        }
    }

    private Sentence longCounters() {
        return Sentence.of("leader %s uses zxids with 40-bit counters, which this release cannot read", leader);
    }

    private void acknowledgeEpoch(OptionalLong currentEpoch) {
        phase = Phase.PROMISED;
        if (deferredSnapshot.showsHistory(currentEpoch.isPresent())) {
            send(new PeerMessage.AckEpoch(self.history().lastLogged(), currentEpoch));
        } else {
            send(new PeerMessage.AckEpoch(Zxid.ZERO, OptionalLong.empty()));
        }
    }

    private void epochSaved() {
        if (phase == Phase.PROMISING) {
            acknowledgeEpoch(OptionalLong.of(self.history().currentEpoch()));
        } else if (phase == Phase.ADOPTING) {
            acknowledgeHistory();
        }
    }

    private void synchronise(String how) {
        if (expect(Phase.PROMISED, how)) {
            phase = Phase.SYNCHRONIZATION;
            this.how = how;
            proposals.begin(self.history().tree().zxid());
            self.emit(new Effect.StateChanged(state(), word() + " - synchronization - " + how));
        }
    }

    /// What follows the cut must not reach the log before the cut has been made.
    private void truncate(Zxid end) {
        synchronise("trunc");
        if (failure == null) {
            truncating = true;
            self.history().truncate(end, self.effects());
        }
    }

    /// What a long difference would fill the memory with comes again, once the log has been cut.
    private void hold(PeerMessage.FromLeader message) {
        held.add(message);
        if (message instanceof PeerMessage.Proposal(LoggedTxn txn)) {
            heldBytes += txn.encoded().length;
        } else if (message instanceof PeerMessage.Inform(LoggedTxn txn)) {
            heldBytes += txn.encoded().length;
        }
        // Room for a difference from the leader's memory, and as much again for new txns.
        if (heldBytes > 2 * self.settings().txnCacheBytes()) {
            fail(Sentence.of("it sends more than fits into memory while the log is being cut"));
        }
    }

    private void truncated() {
        truncating = false;
        proposals.begin(self.history().lastLogged());
        while (!held.isEmpty() && failure == null) {
            received(held.removeFirst());
        }
    }

    private void proposed(LoggedTxn txn) {
        if (phase.compareTo(Phase.SYNCHRONIZATION) < 0) {
            fail(Sentence.of("leader %s sent a proposal before it said how to synchronise", leader));
        } else {
            proposals.propose(txn, phase == Phase.BROADCAST);
        }
    }

    /// What an observer is told is committed already.
    private void informed(LoggedTxn txn) {
        if (!role.observes()) {
            self.warn("Leader " + leader + " sent this follower a packet for observers; it is ignored");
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

    /// COMMITANDACTIVATE: the configuration that was proposed last is in force. Who gets another role by it, or
    /// another leader, begins anew without an election.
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

    /// NEWLEADER: the history is complete. It must be durable, and the epoch after it, before it is
    /// acknowledged.
    private void adopt(String config) {
        if (expect(Phase.SYNCHRONIZATION, "NEWLEADER")) {
            phase = Phase.ADOPTING;
            role.announce(config);
            initialHistory = self.history().lastLogged();
            proposals.coverCommitted();
        }
    }

    private void acknowledgeHistory() {
        phase = Phase.ADOPTED;
        self.hasSynchronised();
        if (!isOnlyHelping()) {
            self.hasSnapshot();
        }
        send(new PeerMessage.Ack(Zxid.startOf(epoch)));
    }

    /// UPTODATE: a quorum has the history.
    private void serve() {
        if (!expect(Phase.ADOPTED, "UPTODATE")) {
            return;
        }
        if (role.changesWithAnnounced(epoch, proposals.committed())) {
            fail(Sentence.of("the configuration has changed"));
            return;
        }
        phase = Phase.BROADCAST;
        hear(self.settings().syncLimitTicks());
        self.membership().showConfig();
        self.election().adoptEpoch(epoch);
        send(new PeerMessage.Ack(Zxid.startOf(epoch)));
        if (isOnlyHelping()) {
            deferredSnapshot.hasHelped();
        } else {
            pipeline.open(forwarding);
            if (!role.observes() && self.settings().membership().observers().masters()) {
                observers.open(epoch);
            }
        }
        self.emit(new Effect.Synchronised(
                self.id(), "%s and %d txns".formatted(how, proposals.received()), proposals.committed()));
        self.emit(new Effect.StateChanged(state(), word() + " - broadcast"));
    }

    private boolean isOnlyHelping() {
        return deferredSnapshot.helps() && !how.equals("snap");
    }

    // ---- whatever can go on, goes on

    private void progress() {
        if (failure != null) {
            return;
        }
        History history = self.history();
        if (phase == Phase.ADOPTING && !epochOrdered && history.isDurable(initialHistory)) {
            epochOrdered = true;
            history.saveEpochs(Math.max(epoch, history.acceptedEpoch()), epoch, self.effects());
        }
        if (phase == Phase.SYNCHRONIZATION) {
            proposals.coverCommitted();
        }
        if (phase.compareTo(Phase.ADOPTED) >= 0 || (phase == Phase.SYNCHRONIZATION && history.isAnswered())) {
            // Also while more is coming: what is applied need not be kept, however long the difference is.
            history.apply(proposals.committed(), this::beforeApplying, this::applied);
        }
        if (phase == Phase.BROADCAST) {
            proposals.acknowledgeWhatIsDurable(this::acknowledge);
            observers.synced(forwarding.syncsDone(history.tree().zxid()));
            observers.advance();
        }
    }

    /// Nobody waits for what an observer holds.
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

    /// What a session asked before a write is answered before the write shows.
    private void beforeApplying(Zxid next) {
        observers.synced(forwarding.syncsDoneBefore(next));
    }

    // ----

    private boolean expect(Phase expected, String what) {
        if (phase != expected) {
            fail(Sentence.of("leader %s sent %s in the phase %s", leader, what, phase));
            return false;
        }
        return true;
    }

    /// The leader has been heard of. The limits are for its silence, however long it takes to say something.
    private void hear() {
        hear(
                phase == Phase.BROADCAST
                        ? self.settings().syncLimitTicks()
                        : self.settings().initLimitTicks());
    }

    /// From now on it may be silent for so long.
    private void hear(int ticks) {
        deadlineNanos = self.nowNanos() + self.ticksNanos(ticks);
    }

    private void resynchronise(Sentence why) {
        self.requireSnapshot(why);
        fail(why);
    }

    private void fail(Sentence why) {
        if (failure == null) {
            failure = why;
            self.explain(Sentence.of("no longer follows %s: %s", leader, why));
        }
    }

    /// A leader of ZooKeeper's closes the link to whoever sends it more than it can read. Instead it gets a multi that
    /// nobody can read: of all requests only this one is answered by every leader, with the right error.
    private void ask(PeerMessage.FromLearner message) {
        int bytes = self.election().peerTxnLimits().bytesOf(leader);
        if (message instanceof PeerMessage.Forward asked && !RequestSize.isWithin(bytes, asked.request())) {
            self.emit(new Effect.TxnTooLarge(asked.session(), bytes, leader));
            Request unreadable = new Request.Malformed(OpCode.MULTI, "more than the leader can read");
            send(new PeerMessage.Forward(asked.session(), asked.cxid(), unreadable, asked.identities()));
        } else {
            send(message);
        }
    }

    private void send(PeerMessage.FromLearner message) {
        self.emit(new Effect.Send(link, message));
    }

    @Override
    public void leave() {
        // Who stood aside and was left without an epoch is missed.
        self.isMissed(deferredSnapshot.isPassedOver() && phase == Phase.PROMISED);
        pipeline.close();
        observers.close();
        self.emit(new Effect.DropLink(link));
    }

    @Override
    public long wakeAtNanos() {
        return Math.min(Math.min(deadlineNanos, deferredSnapshot.asksAtNanos()), observers.wakeAtNanos());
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
