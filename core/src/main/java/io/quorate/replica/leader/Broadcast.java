package io.quorate.replica.leader;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.operation.Caller;
import io.quorate.operation.Operations;
import io.quorate.operation.WriteContext;
import io.quorate.operation.WriteWarnings;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerCapabilities.Feature;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.SessionMove;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.Effect;
import io.quorate.replica.LinkId;
import io.quorate.replica.Settings;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.clients.Upstream;
import io.quorate.replica.state.AfterTxn;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.PeerTxnLimits;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.replica.state.ServerContext;
import io.quorate.session.SessionTracker;
import io.quorate.tree.Applied;
import io.quorate.tree.Tree;
import io.quorate.zab.timer.Timeout;
import io.quorate.zab.timer.Timer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The leader's broadcast phase: turns each write into a txn, proposes it, and commits it when a quorum has
/// acknowledged it.
public final class Broadcast implements Upstream {
    private final Settings settings;
    private final Supplier<Settings> reloaded;
    private final History history;
    private final Membership membership;
    private final PeerTxnLimits peerTxnLimits;
    private final Consumer<Boolean> onBackup;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final RequestPipeline pipeline;
    private final Collection<Learner> learners;
    private final ConnectedLearners links;
    private final OutstandingProposals proposals;
    private final GlobalSessions sessions;
    private final WriteScheduler waiting;

    /// The replies to revalidations: for learners after a commit, and for this server's clients after an applied txn.
    private final AfterTxn forwardedRevalidations = new AfterTxn();

    private final AfterTxn localRevalidations = new AfterTxn();
    private final PendingSyncs pendingSyncs;
    private final Renewals renewals;
    private final ContainerCleaner cleaner;
    private final GrowthGuard growth;
    private final Reconfiguration reconfiguration;
    private final WriteWarnings warnings;
    private final PeerCapabilities announced;

    private Zxid nextZxid = Zxid.ZERO;
    private final Timer ping = new Timer(Timeout.LEARNER_PING);
    private boolean evenPing;
    private boolean learnersChanged = true;
    private final Timer pauseGrace = new Timer(Timeout.PAUSE_GRACE);
    private @Nullable Sentence failure;

    public Broadcast(
            ServerContext context, RequestPipeline pipeline, OutstandingProposals proposals, ConnectedLearners links) {
        settings = context.settings();
        reloaded = context::settings;
        history = context.history();
        membership = context.membership();
        peerTxnLimits = context.peerTxnLimits();
        onBackup = context::onBackup;
        clock = context.clock();
        outbox = context.outbox();
        this.pipeline = pipeline;
        this.proposals = proposals;
        learners = proposals.learners();
        this.links = links;

        pendingSyncs = new PendingSyncs(proposals::quorumConfigs, settings.self());
        renewals = new Renewals(context, pipeline, learners, pendingSyncs);
        sessions = new GlobalSessions(settings, context.localSessions(), clock, renewals::onExpiryChanged);
        waiting = new WriteScheduler(
                context, proposals.window(), write -> propose(write.forward(), write.from(), write.wasLocal()));
        cleaner = new ContainerCleaner(context, proposals, this::deleteContainer);
        growth = new GrowthGuard(context);
        reconfiguration = new Reconfiguration(context);
        announced = new PeerCapabilities(Set.of(), 0, 0, settings.sessionGraceMillis())
                .with(Feature.EXTENSIONS, settings.writes().extensions())
                .with(Feature.LOGGED_SESSION_MOVES, settings.sessionGraceMillis() > 0);
        warnings = new WriteWarnings() {
            @Override
            public void quotaExceeded(String message) {
                outbox.emit(new Effect.QuotaExceeded(message));
            }

            @Override
            public void quotaRejected(String path) {
                outbox.emit(new Effect.QuotaRejected(path));
            }

            @Override
            public void rejectedForZooKeeper(String message) {
                outbox.emit(new Effect.Warning("Refused a write: it asks for %s, and server %s may run ZooKeeper"
                        .formatted(message, peerTxnLimits.possibleZooKeeper(membership.configurations()))));
            }
        };
    }

    public Renewals renewals() {
        return renewals;
    }

    /// Starts broadcasting in an established epoch. Ephemeral znodes whose session no longer exists are removed by a
    /// closeSession txn, so that all servers delete them.
    public void start(long epoch) {
        renewals.start(epoch, sessions);
        // Both quorums have the history, so a configuration that the previous leader proposed is committed.
        membership.activate(membership.configurations().newest());
        proposals.start(history.tree().zxid());
        nextZxid = Zxid.startOf(epoch).next();
        ping.start(clock.nowNanos(), 0);
        membership.writeConfigNode();
        Tree tree = history.tree();
        List<SessionId> orphanedOwners = new ArrayList<>();
        tree.ephemeralOwners().forEach(owner -> {
            if (tree.sessions().get(owner) == null) {
                orphanedOwners.add(owner);
            }
        });

        if (settings.auth().closedRoot() && tree.zxid().equals(Zxid.ZERO)) {
            // This is the very first txn, so no client request can precede it.
            append(SessionId.NONE, 0, new Txn.SetAcl("/", Acl.READ_ONLY, 1));
        }
        orphanedOwners.forEach(this::closeSession);
        if (history.endsBeforeRestoredZnodes()) {
            // Until some txn is logged, a snapshot would look like a fuzzy one, which a backup refuses.
            append(SessionId.NONE, 0, new Txn.Failed(ErrorCode.SESSION_EXPIRED));
        }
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
            if (!proposals.isClosed() && failure == null) {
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
            propose(write, from, false);
        } else if (mayBeFromZooKeeper(from)) {
            // ZooKeeper expects the commits of all its clients in the order in which it has forwarded their writes.
            waiting.flush(write.session());
        }
    }

    private boolean mayBeFromZooKeeper(ServerId server) {
        // An observer master also forwards the writes of its observers.
        return !server.equals(settings.self())
                && (!peerTxnLimits.hasReported(server)
                        || (settings.membership().observers().masters()
                                && peerTxnLimits.possibleZooKeeper(membership.configurations()) != null));
    }

    private void propose(PeerMessage.Forward write, ServerId from, boolean wasLocal) {
        if (proposals.isClosed()) {
            // Return before a new session is tracked. The write is sent again to the next leader.
            return;
        }
        ErrorCode sessionError = wasLocal ? ErrorCode.OK : sessions.checkWrite(write.session(), write.request(), from);
        Txn txn = sessionError != ErrorCode.OK ? new Txn.Failed(sessionError) : prepare(write);
        if (txn instanceof Txn.CreateSession && growth.refusesSession(write.session(), history.preparedTree())) {
            // Unlike a failed txn, this closes the connection without a reply, so the client tries again.
            closeSession(write.session());
            return;
        }
        if (txn instanceof Txn.CloseSession) {
            sessions.setClosing(write.session());
        }
        append(write.session(), write.cxid(), txn, write.request());
        if (!from.equals(settings.self())) {
            proposals.early().onForwardedWrite();
        }
    }

    private Txn prepare(PeerMessage.Forward write) {
        if (learnersChanged) {
            learnersChanged = false;
            // Observers are excluded, because they may be backups, which accept every txn.
            peerTxnLimits.setFollowers(Learner.servers(learners, learner -> !learner.isObserver()));
        }
        WriteContext writeContext = new WriteContext(
                history.preparedTree(),
                clock.wallMillis(),
                settings.auth(),
                peerTxnLimits.minBytes(membership.configurations()),
                peerTxnLimits.possibleZooKeeper(membership.configurations()) != null,
                reloaded.get().writes(),
                warnings);
        Request request = write.request();
        Caller caller = new Caller(write.session(), 0, write.identities());
        if (request instanceof Request.Reconfig reconfig) {
            return reconfiguration.prepare(reconfig, caller, writeContext, nextZxid, responsiveFollowers());
        }
        Txn txn = Operations.prepare(request, caller, writeContext);
        if (txn instanceof Txn.Failed(ErrorCode error)
                && error == ErrorCode.MARSHALLING_ERROR
                && !(request instanceof Request.Malformed)) {
            // A request that was decoded gets this error only if its txn is too large.
            outbox.emit(new Effect.TxnTooLarge(
                    write.session(), writeContext.maxTxnBytes(), peerTxnLimits.limitingServer()));
        }
        return txn;
    }

    /// A learner has named itself, or has left.
    public void onLearnersChanged() {
        learnersChanged = true;
        // A server that returns takes a write as lost if it is not committed before its first sync.
        waiting.flushAll();
    }

    /// The synchronized followers that sent a packet within the last tick; they are pinged twice per tick. A
    /// crashed follower can appear connected for a long time. A reconfiguration that needed its vote would block
    /// all commits.
    private List<ServerId> responsiveFollowers() {
        long recently = clock.nowNanos() - clock.ticksNanos(1);
        return Learner.servers(
                learners,
                learner -> learner.isAtLeast(Learner.Stage.ACTIVE)
                        && learner.hasSentPacketSince(recently)
                        && !learner.isObserver());
    }

    private void append(SessionId session, int cxid, Txn txn) {
        append(session, cxid, txn, null);
    }

    /// @param request the client's request, if the txn must respect the memory limit
    private void append(SessionId session, int cxid, Txn prepared, @Nullable Request request) {
        if (proposals.isClosed()) {
            return;
        }
        if (nextZxid.counter() > settings.peers().epoch().last()) {
            // No txn, not even one of the leader itself, may overflow the counter into the next epoch.
            failure = Sentence.of("the zxid counter of epoch %d is exhausted", nextZxid.epoch());
            return;
        }
        TxnHeader header = new TxnHeader(session, cxid, nextZxid, clock.wallMillis());
        Tree before = history.preparedTree();
        Applied applied = before.apply(header, prepared);
        Txn txn = prepared;
        Txn refusal = request == null ? null : growth.refusal(request, header, txn, before, applied.tree());
        if (refusal != null) {
            txn = refusal;
            applied = before.apply(header, txn);
        }
        boolean digested = settings.writes().digests() && !(txn instanceof Txn.Failed);
        LoggedTxn logged =
                TxnCodec.toLogged(header, txn, digested ? applied.tree().digest() : null);
        nextZxid = nextZxid.next();
        proposals.propose(logged, applied);
    }

    // ---- commits and sync confirmations

    /// Commits the proposals that have a quorum, applies them, and sends their replies.
    public void commit() {
        proposals.commitAcknowledged(this::beforeCommit);
        forwardedRevalidations.runUpTo(proposals.committed());
        history.apply(proposals.committed(), this::beforeApplying, this::onApplied);
        localRevalidations.runUpTo(history.tree().zxid());
        waiting.release(proposals.committed());
    }

    private void beforeCommit(Zxid next) {
        forwardedRevalidations.runBefore(next);
        if (pendingSyncs.hasPending()) {
            sendSyncReplies(pendingSyncs.completeForwardedBefore(next));
        }
    }

    private void beforeApplying(Zxid next) {
        localRevalidations.runBefore(next);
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
        } while (renewals.confirmReports());
        pipeline.onSyncsCompleted(pendingSyncs.completeLocal(history.tree().zxid()));
        sendSyncReplies(pendingSyncs.completeForwarded(proposals.committed()));
        return failure;
    }

    /// A follower must get the reply to a sync or a revalidation before it applies a later txn.
    public void allowEarlyCommits() {
        proposals.allowEarlyCommits(pendingSyncs.limitByForwarded(forwardedRevalidations.limit(history.lastLogged())));
    }

    private void sendSyncReplies(List<LinkId> origins) {
        origins.forEach(link -> outbox.emit(new Effect.SendToPeer(link, new PeerMessage.Synced())));
    }

    private void onApplied(LoggedTxn txn, Applied applied) {
        if (txn.txn() instanceof Txn.CloseSession) {
            sessions.onClosed(txn.header().session());
            renewals.onSessionClosed(txn.header().session());
            growth.onSessionClosed(txn.header().session());
        }
        pipeline.onCommit(txn, applied);
    }

    // ---- sessions

    @Override
    public void touch(SessionId session, int timeoutMillis) {
        sessions.touch(session, timeoutMillis);
    }

    @Override
    public void renew() {
        renewals.onReport(null);
    }

    public void onRenew(Learner learner, Map<SessionId, Integer> touched) {
        touched.forEach(this::touch);
        renewals.onReport(learner);
    }

    @Override
    public void revalidate(SessionId session, int timeoutMillis) {
        revalidate(
                session,
                timeoutMillis,
                settings.self(),
                localRevalidations,
                valid -> pipeline.onRevalidated(session, valid));
    }

    public void revalidate(Learner learner, PeerMessage.Revalidate request) {
        ServerId server = learner.server();
        if (server != null) {
            revalidate(
                    request.session(),
                    request.timeoutMillis(),
                    server,
                    forwardedRevalidations,
                    valid -> learner.send(new PeerMessage.Revalidated(request.session(), valid)));
        }
    }

    /// A move is committed before the client learns of it, and the reply precedes every later txn. It is logged even
    /// if the server stays the same: this leader may have been replaced, and the session may have moved since.
    private void revalidate(
            SessionId session, int timeoutMillis, ServerId server, AfterTxn replies, Consumer<Boolean> reply) {

        waiting.flush(session);
        boolean valid = sessions.claim(session, timeoutMillis, server);
        if (!logsSessionMoves()) {
            reply.accept(valid);
            return;
        }
        if (valid) {
            // The commit then confirms the session, too.
            renewals.publishChanges();
            append(session, SessionMove.CXID, SessionMove.TXN);
        }
        if (!proposals.isClosed() && failure == null) {
            // Otherwise the move may not be logged, and the next leader decides.
            replies.add(history.lastLogged(), () -> reply.accept(valid));
        }
    }

    public SortedMap<Long, List<SessionId>> expiries() {
        return sessions.expiries();
    }

    private void expireSessions() {
        for (SessionId session : sessions.expire()) {
            Integer timeoutMillis = history.preparedTree().sessions().get(session);
            outbox.emit(new Effect.SessionExpired(session, timeoutMillis == null ? 0 : timeoutMillis));
            closeSession(session);
        }
    }

    private void closeSession(SessionId session) {
        sessions.setClosing(session);
        Request close = new Request.Bare(OpCode.CLOSE_SESSION);
        append(session, 0, prepare(new PeerMessage.Forward(session, 0, close, List.of())));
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
            pendingSyncs.addUnconfirmed(proposals.early().highestAllowed());
        }
        return mayMiss;
    }

    // ---- time

    /// @return the reason to step down, or null
    @Nullable
    public Sentence onTick() {
        long now = clock.nowNanos();
        if (ping.isDue(now - clock.ticksNanos(1))) {
            // This process was paused, so packets may be waiting unread. Postpone the timeouts by one tick.
            pauseGrace.start(now, clock.ticksNanos(1));
        }
        boolean inGracePeriod = pauseGrace.isRunning(now);
        if (!inGracePeriod && TimeUnit.MILLISECONDS.toNanos(sessions.nextExpiryMillis()) <= now) {
            expireSessions();
        }
        cleaner.onTick();
        if (ping.isDue(now)) {
            ping.start(now, clock.ticksNanos(1) / 2);
            evenPing = !evenPing;
            if (!inGracePeriod) {
                links.dropTimedOut("server");
            }
            Map<LinkId, Long> unused = links.ping();
            links.pingSynchronizing();
            Sentence reason = evenPing && !proposals.isQuorumWith(learner -> true)
                    ? Sentence.of("a quorum no longer answers")
                    : failure;
            return reason == null ? stepDownIfIdle() : reason;
        }
        return failure;
    }

    private void deleteContainer(String path) {
        outbox.emit(new Effect.DeletingContainer(path));
        Request delete = new Request.DeleteContainer(path);
        append(SessionId.NONE, 0, prepare(new PeerMessage.Forward(SessionId.NONE, 0, delete, List.of())));
    }

    /// Whether the epoch should end, long before the zxid counter is exhausted.
    public boolean isEpochEnding() {
        return nextZxid.counter() > settings.peers().epoch().handOver();
    }

    /// Steps down long before the zxid counter is exhausted, when no proposal is outstanding. The followers are
    /// then up to date, so the next epoch starts quickly.
    private @Nullable Sentence stepDownIfIdle() {
        return isEpochEnding() && proposals.outstanding() == 0
                ? Sentence.of(
                        "epoch %d has reached %d txns, and no proposal is outstanding",
                        nextZxid.epoch(), nextZxid.counter() - 1)
                : null;
    }

    public void onPingReply(Learner learner, Map<SessionId, Integer> touched) {
        learner.onPingReply();
        if (learner.isBackup()) {
            // A backup sends pings only after it has caught up.
            onBackup.accept(learner.pingsAnswered() > 1);
        }
        touched.forEach(this::touch);
    }

    public long wakeAtNanos() {
        long expiry = sessions.nextExpiryMillis();
        long expiryNanos = expiry == SessionTracker.NEVER
                ? Long.MAX_VALUE
                : pauseGrace.postpone(TimeUnit.MILLISECONDS.toNanos(expiry));
        return Math.min(Math.min(ping.atNanos(), expiryNanos), Math.min(cleaner.wakeAtNanos(), waiting.wakeAtNanos()));
    }
}
