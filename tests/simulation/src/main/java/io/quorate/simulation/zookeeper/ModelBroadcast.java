package io.quorate.simulation.zookeeper;

import io.quorate.auth.AuthSettings;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.Invariant;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.operation.Caller;
import io.quorate.operation.Operations;
import io.quorate.operation.WriteContext;
import io.quorate.operation.WriteSettings;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.Effect;
import io.quorate.replica.LinkId;
import io.quorate.simulation.world.ZooKeeperBug;
import io.quorate.simulation.zookeeper.ModelLearner.Stage;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The broadcast phase of a model leader. Commits a txn once a quorum has it, even if its own disk does not.
final class ModelBroadcast {
    private static final int TXNS_BETWEEN_DUPLICATES = 10;

    /// A sync that waits for the earlier proposals and for a round of pings.
    private record PendingSync(LinkId link, Zxid after, Map<LinkId, Long> pings) {}

    private final ModelServer server;
    private final ModelHistory history;
    private final Collection<ModelLearner> learners;
    private final Consumer<ModelLearner> drop;
    private final ModelSessions sessions;
    private final WriteSettings writes;
    private final ArrayDeque<PendingSync> syncs = new ArrayDeque<>();
    private Zxid committed = Zxid.ZERO;
    private Zxid next = Zxid.ZERO;
    private long pingAtNanos;

    ModelBroadcast(ModelServer server, Collection<ModelLearner> learners, Consumer<ModelLearner> drop) {
        this.server = server;
        this.history = server.history();
        this.learners = learners;
        this.drop = drop;
        sessions = new ModelSessions(server.setting().tickMillis());
        writes = new WriteSettings(
                true, true, false, true, server.setting().others().maxDepth());
    }

    void begin(long epoch) {
        committed = history.tree().zxid();
        next = Zxid.startOf(epoch).next();
        pingAtNanos = server.nowNanos();
        sessions.begin(history.tree(), server.nowMillis());
    }

    void closeDeadSessions() {
        List<SessionId> dead = new ArrayList<>();
        Tree tree = history.tree();
        tree.ephemeralOwners().forEach(owner -> {
            if (tree.sessions().get(owner) == null) {
                dead.add(owner);
            }
        });
        if (server.has(ZooKeeperBug.REMOVES_WITHOUT_TXN) && !dead.isEmpty()) {
            server.reportBug(ZooKeeperBug.REMOVES_WITHOUT_TXN);
            history.changeTree(without(tree, dead));
        } else {
            dead.forEach(this::close);
        }
    }

    private static Tree without(Tree tree, List<SessionId> dead) {
        TreeBuilder builder = new TreeBuilder();
        tree.sessions().forEach(session -> builder.session(session.getKey(), session.getValue()));
        tree.znodes().forEachRemaining(znode -> {
            if (!dead.contains(new SessionId(znode.stat().ephemeralOwner()))) {
                builder.znode(znode);
            }
        });
        return builder.build(tree.zxid());
    }

    Zxid committed() {
        return committed;
    }

    // ---- from learners

    void onMessage(ModelLearner learner, PeerMessage.FromLearner message) {
        switch (message) {
            case PeerMessage.LearnerPing(Zxid _, Map<SessionId, Integer> touched) -> {
                learner.pingReplies++;
                touched.keySet().forEach(this::touch);
            }
            case PeerMessage.Revalidate(SessionId session, int _) -> {
                boolean valid = sessions.claim(session, learner.link, server.nowMillis());
                send(learner.link, new PeerMessage.Revalidated(session, valid));
            }
            case PeerMessage.Forward forward -> forwarded(learner, forward);
            case PeerMessage.HandOverRequest _,
                    PeerMessage.Renew _,
                    PeerMessage.FormerExpiries _,
                    PeerMessage.LearnerInfo _,
                    PeerMessage.AckEpoch _,
                    PeerMessage.Ack _,
                    PeerMessage.Unrecognized _ -> throw Invariant.violation("%s is handled elsewhere", message);
        }
    }

    void touch(SessionId session) {
        sessions.touch(session, server.nowMillis());
    }

    private void forwarded(ModelLearner learner, PeerMessage.Forward forward) {
        Request request = forward.request();
        // A sync, too, binds a session without an owner to its link.
        ErrorCode rejection = sessions.checkSession(forward.session(), request, learner.link, server.nowMillis());
        if (request.op() == OpCode.SYNC) {
            sync(learner);
            return;
        }
        Txn txn = rejection == ErrorCode.OK
                ? prepare(forward.session(), request, forward.identities())
                : new Txn.Failed(rejection);
        if (txn instanceof Txn.CloseSession) {
            sessions.closing(forward.session());
        }
        propose(new TxnHeader(forward.session(), forward.cxid(), next, server.wallMillis()), txn, false);
        if (server.has(ZooKeeperBug.REPEATS_ZXIDS) && next.counter() % TXNS_BETWEEN_DUPLICATES == 0) {
            // As if one of its own clients had sent a malformed request.
            server.reportBug(ZooKeeperBug.REPEATS_ZXIDS);
            Zxid before = new Zxid(next.value() - 1);
            TxnHeader header = new TxnHeader(SessionId.NONE, 0, before, server.wallMillis());
            propose(header, new Txn.Failed(ErrorCode.MARSHALLING_ERROR), true);
        }
    }

    /// Unlike a real ZooKeeper, the model rejects writes that would crash it. Such a crash would not test the
    /// product.
    private Txn prepare(SessionId session, Request request, List<Identity> identities) {
        WriteContext preparation = new WriteContext(
                history.prepared(),
                server.wallMillis(),
                AuthSettings.DEFAULT,
                WriteContext.DEFAULT_MAX_TXN_BYTES,
                true,
                writes,
                _ -> {});
        return Operations.prepare(request, new Caller(session, 0, identities), preparation);
    }

    /// @param repeated whether this zxid was already used
    private void propose(TxnHeader header, Txn txn, boolean repeated) {
        Tree after = history.prepared().apply(header, txn).tree();
        LoggedTxn logged = TxnCodec.toLogged(header, txn, txn instanceof Txn.Failed ? null : after.digest());
        if (!repeated) {
            next = next.next();
            history.append(logged);
        }
        for (ModelLearner learner : learners) {
            if (learner.isAtLeast(Stage.SYNCHRONIZING)) {
                send(learner.link, new PeerMessage.Proposal(logged));
            }
        }
    }

    private void close(SessionId session) {
        sessions.closing(session);
        TxnHeader header = new TxnHeader(session, 0, next, server.wallMillis());
        propose(header, prepare(session, new Request.Bare(OpCode.CLOSE_SESSION), List.of()), false);
    }

    // ---- commits

    void advance() {
        for (LoggedTxn txn : history.pending()) {
            if (!hasQuorum(txn.zxid())) {
                break;
            }
            // Reply to a sync before committing any txn that was proposed after it.
            replyToSyncs(waiting -> txn.zxid().isAfter(waiting.after()));
            committed = txn.zxid();
            for (ModelLearner learner : learners) {
                if (learner.isAtLeast(Stage.SYNCHRONIZING) && committed.isAfter(learner.base)) {
                    send(learner.link, new PeerMessage.Commit(committed));
                }
            }
        }
        history.commit(committed, txn -> {
            if (txn.txn() instanceof Txn.CloseSession) {
                sessions.closed(txn.header().session());
            }
        });
        replyToSyncs(waiting -> waiting.after().isAtMost(committed) && isConfirmed(waiting));
    }

    private boolean hasQuorum(Zxid zxid) {
        boolean own = zxid.isAtMost(history.durable());
        return isQuorum(own, learner -> learner.isAtLeast(Stage.SYNCHRONIZED) && zxid.isAtMost(learner.acknowledged));
    }

    private boolean isQuorum(boolean withSelf, Predicate<ModelLearner> which) {
        List<ServerId> servers = new ArrayList<>();
        if (withSelf) {
            servers.add(server.id());
        }
        for (ModelLearner learner : learners) {
            if (learner.server != null && which.test(learner)) {
                servers.add(learner.server);
            }
        }
        return server.config().isQuorum(servers);
    }

    // ---- syncs

    private void sync(ModelLearner learner) {
        boolean alone = server.has(ZooKeeperBug.SYNCS_WITHOUT_QUORUM);
        syncs.add(new PendingSync(learner.link, history.last(), alone ? Map.of() : ping()));
    }

    private boolean isConfirmed(PendingSync waiting) {
        return server.has(ZooKeeperBug.SYNCS_WITHOUT_QUORUM)
                || isQuorum(true, learner -> {
                    Long awaited = waiting.pings().get(learner.link);
                    return awaited != null && learner.pingReplies >= awaited;
                });
    }

    private void replyToSyncs(Predicate<PendingSync> done) {
        while (!syncs.isEmpty() && done.test(syncs.getFirst())) {
            send(syncs.removeFirst().link(), new PeerMessage.Synced());
        }
    }

    // ---- time

    private Map<LinkId, Long> ping() {
        Map<LinkId, Long> pings = new HashMap<>();
        for (ModelLearner learner : learners) {
            if (learner.stage == Stage.ACTIVE) {
                send(learner.link, new PeerMessage.LeaderPing(history.last()));
                pings.put(learner.link, ++learner.pingsSent);
            }
        }
        return pings;
    }

    /// @return whether the server is still the leader
    boolean timePassed() {
        if (server.nowNanos() < pingAtNanos) {
            return true;
        }
        pingAtNanos = server.nowNanos() + server.ticksNanos(1) / 2;
        for (SessionId session : sessions.expired(server.nowMillis())) {
            server.emit(new Effect.SessionExpired(session, sessions.timeoutMillis(session)));
            close(session);
        }
        long silent = server.nowNanos() - server.ticksNanos(server.setting().syncLimitTicks());
        long initLimitNanos = server.ticksNanos(server.setting().initLimitTicks());
        for (ModelLearner learner : List.copyOf(learners)) {
            long limit = learner.stage == Stage.ACTIVE ? silent : silent - initLimitNanos;
            if (learner.lastContactNanos < limit) {
                drop.accept(learner);
            }
        }
        if (!isQuorum(true, learner -> learner.isAtLeast(Stage.SYNCHRONIZED))) {
            return false;
        }
        ping();
        pingJoining();
        renewSyncs();
        return true;
    }

    /// Learners do not reply to pings while they synchronize.
    private void pingJoining() {
        learners.stream()
                .filter(learner -> learner.isAtLeast(Stage.SYNCHRONIZING) && learner.stage != Stage.ACTIVE)
                .forEach(learner -> send(learner.link, new PeerMessage.LeaderPing(history.last())));
    }

    /// Starts a new round of pings for pending syncs, which may otherwise wait for learners that have
    /// disconnected.
    private void renewSyncs() {
        if (!syncs.isEmpty() && !isConfirmed(syncs.getFirst())) {
            Map<LinkId, Long> pings = ping();
            List<PendingSync> renewed = syncs.stream()
                    .map(waiting -> new PendingSync(waiting.link(), waiting.after(), pings))
                    .toList();
            syncs.clear();
            syncs.addAll(renewed);
        }
    }

    long wakeAtNanos() {
        return pingAtNanos;
    }

    private void send(LinkId link, PeerMessage message) {
        server.emit(new Effect.SendToPeer(link, message));
    }
}
