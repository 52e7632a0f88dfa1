package io.quorate.replica.broadcast;

import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerCapabilities.Feature;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.Effect;
import io.quorate.replica.LinkId;
import io.quorate.replica.Settings;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.clients.Upstream;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.history.History;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.peers.PeerSoftware;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.synchronization.ConnectedLearners;
import io.quorate.replica.synchronization.Learner;
import io.quorate.tree.Applied;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The leader's broadcast phase: passes each write to the {@link Proposer}, commits its txn when a quorum has
/// acknowledged it, and answers syncs.
public final class Broadcast implements Upstream {
    private final Settings settings;
    private final History history;
    private final Membership membership;
    private final PeerSoftware software;
    private final Outbox outbox;
    private final RequestPipeline pipeline;
    private final Collection<Learner> learners;
    private final ConnectedLearners links;
    private final OutstandingProposals proposals;
    private final GlobalSessions sessions;
    private final Proposer proposer;
    private final WriteScheduler waiting;
    private final PendingSyncs pendingSyncs;
    private final Renewals renewals;
    private final Revalidations revalidations;
    private final LeaderTicks ticks;
    private final PeerCapabilities announced;

    public Broadcast(
            ServerContext context, RequestPipeline pipeline, OutstandingProposals proposals, ConnectedLearners links) {
        settings = context.settings();
        history = context.history();
        membership = context.membership();
        software = context.software();
        outbox = context.outbox();
        this.pipeline = pipeline;
        this.proposals = proposals;
        learners = proposals.learners();
        this.links = links;
        pendingSyncs = new PendingSyncs(proposals::quorumConfigs, settings.self());
        renewals = new Renewals(context, pipeline, learners, pendingSyncs);
        sessions = renewals.sessions();
        proposer = new Proposer(context, proposals, sessions);
        waiting = new WriteScheduler(
                context,
                proposals.window(),
                write -> proposer.propose(write.forward(), write.from(), write.wasLocal()));
        revalidations = new Revalidations(context, pipeline, renewals, waiting, proposer);
        ticks = new LeaderTicks(context, links, proposals, sessions, proposer);
        announced = new PeerCapabilities(Set.of(), 0, 0, settings.sessionGraceMillis())
                .with(Feature.EXTENSIONS, settings.writes().extensions())
                .with(Feature.LOGGED_SESSION_MOVES, settings.sessionGraceMillis() > 0);
    }

    public Renewals renewals() {
        return renewals;
    }

    public Revalidations revalidations() {
        return revalidations;
    }

    public LeaderTicks ticks() {
        return ticks;
    }

    /// Starts broadcasting in an established epoch, with the zxid that follows `after`.
    public void start(long epoch, Zxid after) {
        renewals.start(epoch);
        // Both quorums have the history, so a configuration that the previous leader proposed is committed.
        membership.activate(membership.configurations().newest());
        proposals.start(history.tree().zxid());
        ticks.start();
        membership.writeConfigNode();
        proposer.start(after);
    }

    // ---- from request to proposal

    @Override
    public void write(SessionId session, int cxid, Request request, List<Identity> identities) {
        submit(new PeerMessage.Forward(session, cxid, request, identities), settings.self());
    }

    public void onForwardedRequest(Learner learner, PeerMessage.Forward forward) {
        if (forward.request().op() == OpCode.SYNC) {
            waiting.flush(forward.session());
            // An earlier write may have been dropped, and ZooKeeper's follower would reply to its client out of order.
            if (proposer.isProposing()) {
                pendingSyncs.add(learner, history.lastLogged());
            }
            return;
        }
        ServerId server = learner.server();
        if (server != null) {
            submit(forward, server);
        }
    }

    private void submit(PeerMessage.Forward write, ServerId from) {
        if (!waiting.defer(write, from)) {
            proposer.propose(write, from, false);
        } else if (mayBeFromZooKeeper(from)) {
            // ZooKeeper expects the commits of all its clients in the order in which it has forwarded their writes.
            waiting.flush(write.session());
        }
    }

    private boolean mayBeFromZooKeeper(ServerId server) {
        // An observer master also forwards the writes of its observers.
        return !server.equals(settings.self())
                && (software.mayRunZooKeeper(server)
                        || (settings.membership().observers().masters()
                                && software.mayBeMixed(membership.configurations())));
    }

    /// Proposes a txn that changes nothing, unless this leader has stopped proposing.
    public void proposeNoOp() {
        proposer.appendNoOp();
    }

    /// A learner has named itself, or has left.
    public void onLearnersChanged() {
        proposer.onLearnersChanged();
        // A server that returns takes a write as lost if it is not committed before its first sync.
        waiting.flushAll();
    }

    // ---- commits and sync confirmations

    /// Commits the proposals that have a quorum, applies them, and sends their replies.
    public void commit() {
        proposals.commitAcknowledged(this::beforeCommit);
        revalidations.forwarded.runUpTo(proposals.committed());
        history.apply(proposals.committed(), this::beforeApplying, this::onApplied);
        revalidations.local.runUpTo(history.tree().zxid());
        waiting.release(proposals.committed());
    }

    private void beforeCommit(Zxid next) {
        revalidations.forwarded.runBefore(next);
        if (pendingSyncs.hasPending()) {
            sendSyncReplies(pendingSyncs.completeForwardedBefore(next));
        }
    }

    private void beforeApplying(Zxid next) {
        revalidations.local.runBefore(next);
        if (pendingSyncs.hasPending()) {
            pipeline.onSyncsCompleted(pendingSyncs.completeLocalBefore(next));
        }
    }

    /// Starts a ping round for unconfirmed syncs, then answers the completed syncs. The round starts first
    /// because a leader that is a quorum by itself confirms it immediately, and the next event may be far away.
    ///
    /// @return the reason to step down, or null
    @Nullable
    public Sentence confirmSyncs() {
        do {
            pendingSyncs.checkPingReplies(learners);
            if (pendingSyncs.needsPingRound()) {
                pendingSyncs.onRoundStarted(links.ping());
                pendingSyncs.checkPingReplies(learners);
            }
            // A confirmation releases requests, which may be syncs.
        } while (renewals.confirmReports(proposer.lastExpiry()));
        pipeline.onSyncsCompleted(pendingSyncs.completeLocal(history.tree().zxid()));
        sendSyncReplies(pendingSyncs.completeForwarded(proposals.committed()));
        return proposer.failure();
    }

    /// A follower must get the reply to a sync or a revalidation before it applies a later txn.
    public void allowEarlyCommits() {
        proposals.allowEarlyCommits(pendingSyncs.limitByForwarded(revalidations.forwarded.limit(history.lastLogged())));
    }

    private void sendSyncReplies(List<LinkId> origins) {
        origins.forEach(link -> outbox.emit(new Effect.SendToPeer(link, new PeerMessage.Synced())));
    }

    private void onApplied(LoggedTxn txn, Applied applied) {
        if (txn.txn() instanceof Txn.CloseSession) {
            sessions.onClosed(txn.header().session());
            renewals.onSessionClosed(txn.header().session());
            proposer.onSessionClosed(txn.header().session());
        }
        pipeline.onCommit(txn, applied);
    }

    // ---- sessions

    @Override
    public void touch(SessionId session, int timeoutMillis) {
        sessions.touch(session, timeoutMillis);
    }

    @Override
    public boolean keepsAlone(SessionId session) {
        return settings.standalone() && sessions.isAlive(session);
    }

    @Override
    public void renew() {
        renewals.onReport(null);
    }

    @Override
    public void revalidate(SessionId session, int timeoutMillis) {
        revalidations.revalidate(session, timeoutMillis);
    }

    @Override
    public PeerCapabilities announced() {
        return announced;
    }

    // ---- sync

    @Override
    public void sync(SessionId session, int cxid, Request request, List<Identity> identities) {
        waiting.flush(session);
        pendingSyncs.add(null, history.lastLogged());
    }

    @Override
    public boolean syncIfBehind(Request read) {
        boolean mayMiss = proposals.early().mayMiss(read);
        if (mayMiss) {
            proposals.early().onReadDelayed();
            pendingSyncs.addUnconfirmed(proposals.early().highestAllowed());
        }
        return mayMiss;
    }

    // ---- time

    public boolean isEpochEnding() {
        return proposer.isEpochEnding();
    }

    public long wakeAtNanos() {
        return Math.min(ticks.wakeAtNanos(), waiting.wakeAtNanos());
    }
}
