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
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.Effect;
import io.quorate.replica.LinkId;
import io.quorate.replica.Settings;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.clients.Upstream;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.PeerTxnLimits;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.replica.state.ServerContext;
import io.quorate.session.SessionTracker;
import io.quorate.tree.Applied;
import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The leader's broadcast phase: turns each write into a txn, proposes it, and commits it when a quorum has
/// acknowledged it.
public final class Broadcast implements Upstream {
    /// The owner of a session whose client is connected to the leader itself.
    private static final long OWNER_SELF = 0;

    private final Settings settings;
    private final History history;
    private final Membership membership;
    private final PeerTxnLimits peerTxnLimits;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final RequestPipeline pipeline;
    private final Collection<Learner> learners;
    private final LearnerSupervision supervision;
    private final OutstandingProposals proposals;
    private final GlobalSessions sessions;
    private final GlobalSessions.Origin here;
    private final PendingSyncs pendingSyncs;
    private final ContainerCleaner cleaner;
    private final WriteWarnings warnings;

    private Zxid next = Zxid.ZERO;
    private long pingAtNanos;
    private boolean evenPing;
    private long patientUntilNanos = Long.MIN_VALUE;
    private @Nullable Sentence failure;

    public Broadcast(
            ServerContext context, RequestPipeline pipeline, OutstandingProposals proposals, Consumer<Learner> drop) {
        settings = context.settings();
        history = context.history();
        membership = context.membership();
        peerTxnLimits = context.peerTxnLimits();
        clock = context.clock();
        outbox = context.outbox();
        this.pipeline = pipeline;
        this.proposals = proposals;
        learners = proposals.learners();
        supervision = new LearnerSupervision(settings, history, clock, outbox, learners, proposals::deciders, drop);
        sessions = new GlobalSessions(settings, context.localSessions(), clock);
        here = new GlobalSessions.Origin(settings.self(), OWNER_SELF);
        pendingSyncs = new PendingSyncs(proposals::deciders, settings.self());
        cleaner = new ContainerCleaner(settings.cleaner(), history, clock);
        warnings = new WriteWarnings() {
            @Override
            public void quotaExceeded(String sentence) {
                outbox.emit(new Effect.QuotaExceeded(sentence));
            }

            @Override
            public void quotaRefuses(String path) {
                outbox.emit(new Effect.QuotaRefused(path));
            }

            @Override
            public void harmsZooKeeper(String sentence) {
                outbox.emit(new Effect.Warning("Refused a write: it asks for %s, and server %s may run ZooKeeper"
                        .formatted(sentence, peerTxnLimits.silent(membership.configurations()))));
            }
        };
    }

    /// Starts broadcasting in an established epoch. Every session gets a full timeout from now. Ephemeral znodes
    /// whose session no longer exists are removed by a closeSession txn, so that all servers delete them.
    public void begin(long epoch) {
        proposals.begin(history.tree().zxid());
        next = Zxid.startOf(epoch).next();
        pingAtNanos = clock.nowNanos();
        membership.showConfig();
        Tree tree = history.tree();
        sessions.begin(tree);
        List<SessionId> dead = new ArrayList<>();
        tree.ephemeralOwners().forEach(owner -> {
            if (tree.sessions().get(owner) == null) {
                dead.add(owner);
            }
        });
        if (settings.service().leaderServes()) {
            pipeline.open(this);
        }
        if (settings.auth().closedRoot() && tree.zxid().equals(Zxid.ZERO)) {
            // This is the very first txn, so no client request can precede it.
            append(SessionId.NONE, 0, new Txn.SetAcl("/", Acl.READ_ONLY, 1));
        }
        dead.forEach(this::closeSession);
    }

    // ---- from request to proposal

    @Override
    public boolean isElsewhere() {
        return false;
    }

    @Override
    public boolean takesWrites() {
        return true;
    }

    @Override
    public void write(SessionId session, int cxid, Request request, List<Identity> identities) {
        propose(new Asked(session, cxid, request, identities), here);
    }

    public void forwarded(Learner learner, PeerMessage.Forward forward) {
        if (forward.request().op() == OpCode.SYNC) {
            pendingSyncs.add(learner, history.lastLogged());
            return;
        }
        ServerId server = learner.server();
        if (server != null) {
            propose(
                    new Asked(forward.session(), forward.cxid(), forward.request(), forward.identities()),
                    new GlobalSessions.Origin(server, learner.link().value()));
        }
    }

    /// A write that has not been turned into a txn yet.
    private record Asked(SessionId session, int cxid, Request request, List<Identity> identities) {}

    private void propose(Asked asked, GlobalSessions.Origin from) {
        if (proposals.isOver()) {
            // Return before a new session is tracked. The client will reconnect under the next leader.
            return;
        }
        ErrorCode objection = sessions.objection(asked.session(), asked.request(), from);
        Txn txn = objection != ErrorCode.OK ? new Txn.Failed(objection) : prepare(asked);
        if (txn instanceof Txn.CloseSession) {
            sessions.setClosing(asked.session());
        }
        append(asked.session(), asked.cxid(), txn);
    }

    private Txn prepare(Asked asked) {
        peerTxnLimits.followedBy(followers());
        WriteContext preparation = new WriteContext(
                history.preparedTree(),
                clock.wallMillis(),
                settings.auth(),
                peerTxnLimits.leastBytes(membership.configurations()),
                peerTxnLimits.silent(membership.configurations()) != null,
                settings.writes(),
                warnings);
        Request request = asked.request();
        Caller caller = new Caller(asked.session(), 0, "", asked.identities());
        if (request instanceof Request.Reconfig reconfig) {
            return new Reconfiguration(settings, membership, peerTxnLimits, outbox, next, supervision.followersInStep())
                    .prepare(reconfig, caller, preparation);
        }
        Txn txn = Operations.prepare(request, caller, preparation);
        if (txn instanceof Txn.Failed(ErrorCode error)
                && error == ErrorCode.MARSHALLING_ERROR
                && !(request instanceof Request.Malformed)) {
            // A request that was decoded gets this error only if its txn is too large.
            outbox.emit(new Effect.TxnTooLarge(asked.session(), preparation.maxTxnBytes(), peerTxnLimits.least()));
        }
        return txn;
    }

    /// The connected followers. Observers are excluded, because they may be backups, which accept every txn.
    private List<ServerId> followers() {
        List<ServerId> followers = new ArrayList<>(learners.size());
        for (Learner learner : learners) {
            ServerId server = learner.server();
            if (server != null && !learner.isObserver()) {
                followers.add(server);
            }
        }
        return followers;
    }

    private void append(SessionId session, int cxid, Txn txn) {
        if (proposals.isOver()) {
            // The client will reconnect under the next leader.
            return;
        }
        if (next.counter() > settings.peers().epoch().last()) {
            // No txn, not even one of the leader itself, may overflow the counter into the next epoch.
            failure = Sentence.of("the zxid counter of epoch %d is exhausted", next.epoch());
            return;
        }
        TxnHeader header = new TxnHeader(session, cxid, next, clock.wallMillis());
        Applied applied = history.preparedTree().apply(header, txn);
        boolean digested = settings.writes().digests() && !(txn instanceof Txn.Failed);
        LoggedTxn logged = TxnCodec.seal(header, txn, digested ? applied.tree().digest() : null);
        next = next.next();
        proposals.propose(logged, applied);
    }

    // ---- commits and sync confirmations

    /// Whether `commit` and `confirmSyncs` have nothing to do until the next peer, disk or timer event.
    public boolean isAtRest() {
        return failure == null && !pendingSyncs.isAwaited();
    }

    /// Commits the proposals that have a quorum, applies the durable ones, and sends their replies.
    public void commit() {
        proposals.advance(zxid -> tellSynced(pendingSyncs.othersDoneBefore(zxid)));
        history.apply(proposals.committed(), next -> pipeline.synced(pendingSyncs.ownDoneBefore(next)), this::applied);
    }

    /// Starts a ping round for unconfirmed syncs, then answers the completed syncs. The round starts first
    /// because a leader that is a quorum by itself confirms it immediately, and the next event may be far away.
    ///
    /// @return the reason to step down, or null
    @Nullable
    public Sentence confirm() {
        pendingSyncs.observe(learners);
        if (pendingSyncs.wantsRound()) {
            pendingSyncs.begun(supervision.ping());
            pendingSyncs.observe(learners);
        }
        pipeline.synced(pendingSyncs.ownDone(history.tree().zxid()));
        tellSynced(pendingSyncs.othersDone(proposals.committed()));
        return failure;
    }

    private void tellSynced(List<LinkId> askers) {
        askers.forEach(link -> outbox.emit(new Effect.Send(link, new PeerMessage.Synced())));
    }

    private void applied(LoggedTxn txn, Applied applied) {
        if (txn.txn() instanceof Txn.CloseSession) {
            sessions.closed(txn.header().session());
        }
        pipeline.committed(txn, applied);
    }

    // ---- sessions

    @Override
    public void touch(SessionId session, int timeoutMillis) {
        sessions.touch(session, timeoutMillis);
    }

    @Override
    public void revalidate(SessionId session, int timeoutMillis) {
        pipeline.revalidated(session, sessions.claim(session, timeoutMillis, OWNER_SELF));
    }

    public void revalidate(Learner learner, PeerMessage.Revalidate asked) {
        boolean valid = sessions.claim(
                asked.session(), asked.timeoutMillis(), learner.link().value());
        send(learner, new PeerMessage.Revalidated(asked.session(), valid));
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
        append(session, 0, prepare(new Asked(session, 0, close, List.of())));
    }

    @Override
    public boolean takesExtensions() {
        return settings.writes().extensions();
    }

    // ---- sync

    @Override
    public void sync(SessionId session, int cxid, Request request, List<Identity> identities) {
        pendingSyncs.add(null, history.lastLogged());
    }

    // ---- time

    /// @return the reason to step down, or null
    @Nullable
    public Sentence timePassed() {
        long now = clock.nowNanos();
        if (now >= pingAtNanos + clock.ticksNanos(1)) {
            // This process was paused, so packets may be waiting unread. Postpone the timeouts by one tick.
            patientUntilNanos = now + clock.ticksNanos(1);
        }
        boolean patient = now < patientUntilNanos;
        if (!patient && TimeUnit.MILLISECONDS.toNanos(sessions.nextExpiryMillis()) <= now) {
            expireSessions();
        }
        cleaner.due().forEach(this::deleteContainer);
        if (now >= pingAtNanos) {
            pingAtNanos = now + clock.ticksNanos(1) / 2;
            evenPing = !evenPing;
            if (!patient) {
                supervision.dropSilentLearners();
            }
            Map<LinkId, Long> unused = supervision.ping();
            supervision.reassure();
            Sentence lost =
                    evenPing && !supervision.isQuorumHeard() ? Sentence.of("a quorum no longer answers") : failure;
            return lost == null ? quietHandOver() : lost;
        }
        return failure;
    }

    private void deleteContainer(String path) {
        outbox.emit(new Effect.Cleaning(path));
        Request delete = new Request.DeleteContainer(path);
        append(SessionId.NONE, 0, prepare(new Asked(SessionId.NONE, 0, delete, List.of())));
    }

    /// Steps down long before the zxid counter is exhausted, when no proposal is outstanding. The followers are
    /// then up to date, so the next epoch starts quickly.
    private @Nullable Sentence quietHandOver() {
        long limit = settings.peers().epoch().handOver();
        return next.counter() > limit && proposals.outstanding() == 0
                ? Sentence.of(
                        "epoch %d has reached %d txns, and no proposal is outstanding",
                        next.epoch(), next.counter() - 1)
                : null;
    }

    /// Pings the learners that are still synchronizing, so that they do not time out.
    public void reassure() {
        supervision.reassure();
    }

    public void answered(Learner learner, Map<SessionId, Integer> touched) {
        learner.answeredPing();
        touched.forEach(this::touch);
    }

    public long wakeAtNanos() {
        long expiry = sessions.nextExpiryMillis();
        long expiryNanos = expiry == SessionTracker.NEVER
                ? Long.MAX_VALUE
                : Math.max(patientUntilNanos, TimeUnit.MILLISECONDS.toNanos(expiry));
        return Math.min(Math.min(pingAtNanos, expiryNanos), cleaner.wakeAtNanos());
    }

    private void send(Learner learner, PeerMessage.FromLeader message) {
        outbox.emit(new Effect.Send(learner.link(), message));
    }
}
