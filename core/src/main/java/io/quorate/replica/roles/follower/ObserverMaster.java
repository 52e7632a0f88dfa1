package io.quorate.replica.roles.follower;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.replica.Settings;
import io.quorate.replica.Status;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.history.History;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.replica.synchronization.ConnectedLearners;
import io.quorate.replica.synchronization.Learner;
import io.quorate.replica.synchronization.LearnerSynchronizer;
import io.quorate.replica.voting.Standing;
import io.quorate.zab.timer.Timeout;
import io.quorate.zab.timer.Timer;
import java.util.HashMap;
import java.util.Map;

/// The part of a follower that serves observers, to take load off the leader. It synchronizes them, sends them
/// committed txns, and forwards their clients' requests to the leader.
///
/// Observers are sent a txn when it is applied on this server. A new observer is synchronized to the applied
/// state, so there is no gap between its synchronization and the txns that follow.
public final class ObserverMaster {
    private final Settings settings;
    private final History history;
    private final Membership membership;
    private final Standing standing;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final RequestPipeline pipeline;
    private final RequestForwarding leader;
    private final ConnectedLearners observers;
    private final LearnerSynchronizer synchronizer;

    /// The designated leader of each reconfig txn that is committed but not yet applied.
    private final Map<Zxid, ServerId> designatedLeaders = new HashMap<>();

    private long epoch;
    private final Timer nextPing = new Timer(Timeout.OBSERVER_PING);

    public ObserverMaster(ServerContext context, RequestPipeline pipeline, RequestForwarding leader) {
        settings = context.settings();
        history = context.history();
        membership = context.membership();
        standing = context.standing();
        clock = context.clock();
        outbox = context.outbox();
        this.pipeline = pipeline;
        this.leader = leader;
        observers = new ConnectedLearners(context, server -> {});
        synchronizer = new LearnerSynchronizer(context, observers, this::finishSync, observer -> {
            // startPendingSyncs retries after the next event.
        });
    }

    /// Starts accepting observers. This server is synchronized with the leader of `epoch`.
    public void open(long epoch) {
        this.epoch = epoch;
        nextPing.start(clock.nowNanos(), 0);
        outbox.emit(new Effect.AcceptObservers(true));
    }

    private boolean isOpen() {
        return !nextPing.isStopped();
    }

    public void close() {
        if (isOpen()) {
            observers.closeAll();
            outbox.emit(new Effect.AcceptObservers(false));
            nextPing.stop();
        }
    }

    // ---- discovery and synchronization

    public void onEvent(Event.LinkEvent event) {
        switch (event) {
            case Event.LearnerConnected(LinkId link) when isOpen() -> observers.add(link);
            case Event.FromLearner(LinkId link, var message) -> onPacket(link, message);
            case Event.TransferProgress(LinkId link) -> {
                Learner observer = observers.get(link);
                if (observer != null) {
                    observer.onTransferProgress(clock.nowNanos());
                }
            }
            case Event.LinkLost(LinkId link) -> observers.remove(link);
            case Event.LogReadEvent read -> synchronizer.onLogRead(observers.get(read.link()), read);
            default -> {
                // The event belongs to an earlier role or link.
            }
        }
    }

    private void onPacket(LinkId link, PeerMessage.FromLearner message) {
        Learner observer = observers.get(link);
        if (observer == null) {
            return;
        }
        observer.onPacket(clock.nowNanos());
        switch (message) {
            case PeerMessage.LearnerInfo info -> onLearnerInfo(observer, info);
            case PeerMessage.AckEpoch ack -> onAckEpoch(observer, ack);
            case PeerMessage.Ack(Zxid zxid) -> onAck(observer, zxid);
            case PeerMessage.SessionMessage ignored
            when !observer.isAtLeast(Learner.Stage.ACTIVE) ->
                outbox.warn("Observer %s sent a session packet before it was synchronized; the packet is ignored"
                        .formatted(observer.server()));
            case PeerMessage.LearnerPing(Zxid ignored, var touched) -> touched.forEach(leader::touch);
            case PeerMessage.Renew(var touched) -> {
                touched.forEach(leader::touch);
                leader.renew(link);
            }
            case PeerMessage.FormerExpiries ignored -> {
                // Only voters keep them.
            }
            case PeerMessage.Revalidate request -> leader.revalidate(link, request);
            case PeerMessage.Forward request -> leader.forward(link, request);
            case PeerMessage.HandOverRequest ignored ->
                observer.send(
                        new PeerMessage.HandOverRefused("server %s is not the leader".formatted(settings.self())));
            case PeerMessage.Unrecognized(int type) ->
                outbox.warn("Observer %s sent a packet of unknown type %d; the packet is ignored"
                        .formatted(observer.server(), type));
        }
    }

    private void onLearnerInfo(Learner observer, PeerMessage.LearnerInfo info) {
        if (!info.observer()) {
            observers.reject(observer, info.server(), "it is a follower, and an observer master serves only observers");
        } else if (observers.identify(observer, info)) {
            observer.setStage(Learner.Stage.EPOCH_PROPOSED);
            observer.send(observer.leaderInfo(
                    epoch, leader.capabilities(0), standing.report().lineage()));
        }
    }

    private void onAckEpoch(Learner observer, PeerMessage.AckEpoch ack) {
        if (observer.stage() == Learner.Stage.EPOCH_PROPOSED) {
            observer.onAckEpoch(ack);
        } else {
            outbox.warn("Observer %s sent an unexpected ACKEPOCH; closed the link".formatted(observer.server()));
            observers.drop(observer);
        }
    }

    private void finishSync(Learner observer) {
        synchronizer.sendNewLeader(observer, epoch, membership.config());
    }

    /// Whether the observer got txns of this epoch from another server that are not applied here yet. It must
    /// then wait instead of being truncated, because its clients may have seen these txns.
    private boolean isAhead(Learner observer) {
        Zxid observerZxid = observer.lastZxid();
        return observerZxid.epoch() == epoch
                && !observerZxid.isEpochStart()
                && observerZxid.isAfter(history.tree().zxid());
    }

    /// UPTODATE is sent immediately: a quorum had the history before this server started to accept observers.
    private void onAck(Learner observer, Zxid zxid) {
        if (observer.stage() == Learner.Stage.SYNCHRONIZING && zxid.equals(Zxid.startOf(epoch))) {
            observer.setStage(Learner.Stage.ACTIVE);
            observer.send(new PeerMessage.UpToDate());
        }
    }

    // ---- committed txns

    /// Records a COMMITANDACTIVATE. It may arrive before this server is synchronized, and its txn be applied
    /// afterwards.
    public void onCommitAndActivate(Zxid zxid, ServerId newLeader) {
        designatedLeaders.put(zxid, newLeader);
    }

    public void onApplied(LoggedTxn txn) {
        ServerId newLeader = designatedLeaders.isEmpty() ? null : designatedLeaders.remove(txn.zxid());
        if (txn.txn() instanceof Txn.CloseSession) {
            leader.onSessionClosed(txn.header().session());
        }
        if (!isOpen()) {
            return;
        }
        PeerMessage.FromLeader inform =
                newLeader == null ? new PeerMessage.Inform(txn) : new PeerMessage.InformAndActivate(txn, newLeader);
        for (Learner observer : observers.all()) {
            if (observer.isAtLeast(Learner.Stage.SYNCHRONIZING) && txn.zxid().isAfter(observer.syncedZxid())) {
                observer.send(inform);
            }
        }
    }

    /// Starts to synchronize the waiting observers, unless they are ahead of this server.
    public void startPendingSyncs() {
        for (Learner observer : observers.all()) {
            if (observer.stage() == Learner.Stage.EPOCH_ACCEPTED && !isAhead(observer)) {
                // A throttled observer keeps waiting.
                boolean ignored = synchronizer.start(observer);
            }
        }
    }

    // ---- replies of the leader

    /// Routes the leader's revalidation result to the local client or the observer that requested it.
    public void onRevalidated(SessionId session, boolean valid) {
        LinkId origin = leader.onRevalidated(session, valid);
        if (origin.equals(LinkId.LOCAL)) {
            pipeline.onRevalidated(session, valid);
        } else {
            if (valid) {
                pipeline.onSessionMoved(session);
            }
            reply(origin, new PeerMessage.Revalidated(session, valid));
        }
    }

    /// Routes the leader's confirmation to the local clients or the observer that has reported.
    public void onRenewed(PeerMessage.Renewed renewed) {
        LinkId origin = leader.onRenewed();
        if (LinkId.LOCAL.equals(origin)) {
            pipeline.onRenewed(renewed.lastExpiry());
        } else if (origin != null) {
            reply(origin, renewed);
        }
    }

    /// Completes a sync of a local client or of an observer.
    public void onSynced(LinkId origin) {
        if (origin.equals(LinkId.LOCAL)) {
            pipeline.onSyncsCompleted(1);
        } else {
            reply(origin, new PeerMessage.Synced());
        }
    }

    private void reply(LinkId origin, PeerMessage.FromLeader reply) {
        Learner observer = observers.get(origin);
        if (observer != null) {
            observer.send(reply);
        }
    }

    // ---- time

    public void onTick() {
        long now = clock.nowNanos();
        if (!nextPing.isDue(now)) {
            return;
        }
        // After a pause of this process, packets may be waiting unread, so no observer is timed out.
        boolean wasPaused = nextPing.isDue(now - clock.ticksNanos(1));
        nextPing.start(now, clock.ticksNanos(1) / 2);
        synchronizer.onTick();
        if (!wasPaused) {
            observers.dropTimedOut("observer");
        }
        PeerMessage.LeaderPing ping = new PeerMessage.LeaderPing(history.tree().zxid());
        for (Learner observer : observers.all()) {
            if (observer.isAtLeast(Learner.Stage.SYNCHRONIZING)) {
                observer.send(ping);
            }
        }
    }

    public long wakeAtNanos() {
        return nextPing.atNanos();
    }

    public Status.Learners learners() {
        return observers.count();
    }
}
