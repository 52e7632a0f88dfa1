package io.quorate.simulation.checker;

import static io.quorate.simulation.report.Violations.assertViolates;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.replica.Recovered;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// A scripted ensemble of three that reports each step to the Zab checker. Server 3 leads; 1 and 2 follow. The
/// helper methods obey the protocol. A test advances to some point and then violates one rule.
final class ScriptedEnsemble {
    static final ServerId ONE = new ServerId(1);
    static final ServerId TWO = new ServerId(2);
    static final ServerId LEADER = new ServerId(3);
    static final List<ServerId> FOLLOWERS = List.of(ONE, TWO);
    static final int TICK_MILLIS = 100;
    static final int SYNC_LIMIT_TICKS = 5;

    /// Every follower's link to its leader.
    static final LinkId UP = new LinkId(-1);

    static final int PROTOCOL = 0x10000;

    final Counters counters = new Counters();
    final ZabChecker checker;
    private final Map<ServerId, Tree> trees = new HashMap<>();
    private Tree prepared = Tree.initial();
    private long nowNanos;

    ScriptedEnsemble() {
        SortedMap<ServerId, Member> members = new TreeMap<>();
        for (ServerId id : List.of(ONE, TWO, LEADER)) {
            members.put(id, member(id));
        }
        checker = new ZabChecker(new EnsembleConfig(members, 0), TICK_MILLIS, SYNC_LIMIT_TICKS, counters);
        for (ServerId id : members.keySet()) {
            recover(id, Tree.initial(), 0, 0);
        }
    }

    private static Member member(ServerId id) {
        return new Member(id, "127.0.0.1", 2888, 3888, Member.Role.PARTICIPANT, null);
    }

    /// All three serve in epoch 1, in which nothing has been proposed.
    static ScriptedEnsemble serving() {
        ScriptedEnsemble rehearsal = new ScriptedEnsemble();
        rehearsal.serve(1);
        return rehearsal;
    }

    static LinkId down(ServerId follower) {
        return new LinkId(follower.value());
    }

    // ---- basic steps

    Tree tree(ServerId server) {
        return Objects.requireNonNull(trees.get(server));
    }

    void setTree(ServerId server, Tree tree) {
        trees.put(server, tree);
    }

    void step(ServerId server, Event event, Effect... effects) {
        checker.stepped(server, event, List.of(effects), tree(server));
    }

    Event.Tick tick() {
        return new Event.Tick(nowNanos, 0);
    }

    /// The server handles a tick and emits the given effects.
    void emit(ServerId server, Effect... effects) {
        step(server, tick(), effects);
    }

    /// Like {@link #emit}, for effects that the checker must reject.
    void assertRejects(Guarantee invariant, ServerId server, Effect effect) {
        assertViolates(invariant, () -> emit(server, effect));
    }

    static Effect toLeader(PeerMessage message) {
        return new Effect.SendToPeer(UP, message);
    }

    static Effect to(ServerId follower, PeerMessage message) {
        return new Effect.SendToPeer(down(follower), message);
    }

    void sleep(int ticks) {
        nowNanos += TimeUnit.MILLISECONDS.toNanos((long) ticks * TICK_MILLIS);
    }

    void recover(ServerId server, Tree tree, long accepted, long current) {
        checker.started(server, new Recovered(tree, List.of(), accepted, current, true));
        setTree(server, tree);
        emit(server, new Effect.StateChanged(ServerState.LOOKING, "looking"));
    }

    void crash(ServerId server) {
        checker.server(server).stopped("killed");
    }

    /// All servers drop their links and start an election.
    void startElection() {
        for (ServerId follower : FOLLOWERS) {
            emit(follower, new Effect.CloseLink(UP), new Effect.StateChanged(ServerState.LOOKING, "looking"));
            emit(LEADER, new Effect.CloseLink(down(follower)));
        }
        emit(LEADER, new Effect.StateChanged(ServerState.LOOKING, "looking"));
    }

    /// Sends a message from a follower to the leader.
    void sendToLeader(ServerId follower, PeerMessage.FromLearner message) {
        emit(follower, toLeader(message));
        step(LEADER, new Event.FromLearner(down(follower), message));
    }

    /// Sends a message from the leader to a follower.
    void sendToFollower(ServerId follower, PeerMessage.FromLeader message, Effect... effects) {
        emit(LEADER, to(follower, message));
        step(follower, new Event.FromLeader(UP, message), effects);
    }

    void save(ServerId server, long accepted, long current) {
        emit(server, new Effect.SaveEpochs(accepted, current));
        checker.stored(server, new Event.EpochsSaved(accepted, current));
    }

    // ---- discovery and synchronization

    void serve(long epoch) {
        FOLLOWERS.forEach(this::connect);
        acceptEpoch(LEADER, epoch);
        FOLLOWERS.forEach(follower -> acceptEpoch(follower, epoch));
        save(LEADER, epoch, epoch);
        emit(LEADER, new Effect.StateChanged(ServerState.LEADING, "leading - synchronization"));
        FOLLOWERS.forEach(follower -> {
            sendDiffAndNewLeader(follower, epoch);
            adopt(follower, epoch);
        });
        establish(LEADER);
        FOLLOWERS.forEach(follower -> activate(follower, epoch));
    }

    void connect(ServerId follower) {
        emit(LEADER, new Effect.StateChanged(ServerState.LEADING, "leading - discovery"));
        reconnect(follower);
        long accepted = checker.server(follower).disk.acceptedEpoch();
        sendToLeader(follower, new PeerMessage.LearnerInfo(false, accepted, follower, PROTOCOL, 0));
    }

    void reconnect(ServerId follower) {
        emit(
                follower,
                new Effect.StateChanged(ServerState.FOLLOWING, "following - discovery"),
                new Effect.ConnectToLeader(UP, LEADER, 1000));
        step(LEADER, new Event.LearnerConnected(down(follower)));
    }

    void acceptEpoch(ServerId server, long epoch) {
        if (!server.equals(LEADER)) {
            sendToFollower(server, new PeerMessage.LeaderInfo(epoch, PROTOCOL));
        }
        save(server, epoch, epoch - 1);
        if (!server.equals(LEADER)) {
            sendToLeader(server, new PeerMessage.AckEpoch(tree(server).zxid(), OptionalLong.of(epoch - 1)));
        }
    }

    /// The follower connects, and both it and the leader accept the epoch.
    void promise(ServerId follower, long epoch) {
        connect(follower);
        acceptEpoch(LEADER, epoch);
        acceptEpoch(follower, epoch);
    }

    void sendDiffAndNewLeader(ServerId follower, long epoch) {
        sendToFollower(
                follower,
                new PeerMessage.Diff(tree(LEADER).zxid()),
                new Effect.StateChanged(ServerState.FOLLOWING, "following - synchronization - diff"));
        sendToFollower(follower, new PeerMessage.NewLeader(Zxid.startOf(epoch), ""));
    }

    void adopt(ServerId follower, long epoch) {
        save(follower, epoch, epoch);
        sendToLeader(follower, new PeerMessage.Ack(Zxid.startOf(epoch)));
    }

    void establish(ServerId server) {
        emit(server, new Effect.StateChanged(ServerState.LEADING, "leading - broadcast"));
    }

    void activate(ServerId follower, long epoch) {
        sendToFollower(
                follower,
                new PeerMessage.UpToDate(),
                new Effect.StateChanged(ServerState.FOLLOWING, "following - broadcast"));
        sendToLeader(follower, new PeerMessage.Ack(Zxid.startOf(epoch)));
    }

    /// The follower loses its link and joins the same leader again, with its history up to `zxid`.
    void rejoin(ServerId follower, long epoch, Zxid zxid) {
        emit(follower, new Effect.CloseLink(UP), new Effect.StateChanged(ServerState.LOOKING, "looking"));
        emit(LEADER, new Effect.CloseLink(down(follower)));
        reconnect(follower);
        sendToLeader(follower, new PeerMessage.LearnerInfo(false, epoch, follower, PROTOCOL, 0));
        sendToFollower(follower, new PeerMessage.LeaderInfo(epoch, PROTOCOL));
        sendToLeader(follower, new PeerMessage.AckEpoch(zxid, OptionalLong.empty()));
        sendToFollower(
                follower,
                new PeerMessage.Diff(zxid),
                new Effect.StateChanged(ServerState.FOLLOWING, "following - synchronization - diff"));
        sendToFollower(follower, new PeerMessage.NewLeader(Zxid.startOf(epoch), ""));
        sendToLeader(follower, new PeerMessage.Ack(Zxid.startOf(epoch)));
    }

    // ---- from proposal to commit

    /// A txn that creates `path`, following all earlier proposals.
    LoggedTxn txn(long epoch, long counter, String path) {
        TxnHeader header = new TxnHeader(Txns.SESSION, 1, Zxid.of(epoch, counter), 0);
        Txn txn = new Txn.Create(OpCode.CREATE, path, new byte[0], Acl.OPEN, false, 1, 0);
        return TxnCodec.toLogged(header, txn, prepared.apply(header, txn).tree().digest());
    }

    LoggedTxn propose(long epoch, long counter) {
        return propose(txn(epoch, counter, "/" + epoch + "-" + counter));
    }

    /// Proposes a reconfiguration that removes the leader.
    LoggedTxn proposeToLeave(long epoch, long counter) {
        SortedMap<ServerId, Member> members = new TreeMap<>();
        FOLLOWERS.forEach(id -> members.put(id, member(id)));
        Zxid zxid = Zxid.of(epoch, counter);
        byte[] text = new EnsembleConfig(members, zxid.value()).text().getBytes(StandardCharsets.UTF_8);
        TxnHeader header = new TxnHeader(Txns.SESSION, 1, zxid, 0);
        Txn txn = new Txn.SetData(OpCode.RECONFIG, "/zookeeper/config", text, -1);
        return propose(TxnCodec.toLogged(
                header, txn, prepared.apply(header, txn).tree().digest()));
    }

    private LoggedTxn propose(LoggedTxn txn) {
        prepared = prepared.apply(txn.header(), txn.txn()).tree();
        emit(
                LEADER,
                new Effect.Append(txn),
                to(ONE, new PeerMessage.Proposal(txn)),
                to(TWO, new PeerMessage.Proposal(txn)));
        return txn;
    }

    void receiveProposal(ServerId follower, LoggedTxn txn) {
        step(follower, new Event.FromLeader(UP, new PeerMessage.Proposal(txn)), new Effect.Append(txn));
    }

    void flush(ServerId server, LoggedTxn txn) {
        checker.stored(server, new Event.LogFlushed(txn.zxid()));
        step(server, new Event.LogFlushed(txn.zxid()));
    }

    void logAndAck(ServerId follower, LoggedTxn txn) {
        receiveProposal(follower, txn);
        flush(follower, txn);
        sendToLeader(follower, new PeerMessage.Ack(txn.zxid()));
    }

    /// The leader applies the txn and sends COMMIT.
    void commit(LoggedTxn txn) {
        apply(LEADER, txn);
        emit(LEADER, to(ONE, new PeerMessage.Commit(txn.zxid())), to(TWO, new PeerMessage.Commit(txn.zxid())));
    }

    /// The follower receives COMMIT and applies the txn.
    void receiveCommit(ServerId follower, LoggedTxn txn) {
        apply(follower, txn);
        step(follower, new Event.FromLeader(UP, new PeerMessage.Commit(txn.zxid())));
    }

    /// Applies the txn to the server's tree. The checker sees the change at the next step.
    void apply(ServerId server, LoggedTxn txn) {
        setTree(server, tree(server).apply(txn.header(), txn.txn()).tree());
    }

    /// Proposes, commits and applies a txn on all servers.
    LoggedTxn write(long epoch, long counter) {
        LoggedTxn txn = propose(epoch, counter);
        flush(LEADER, txn);
        FOLLOWERS.forEach(follower -> logAndAck(follower, txn));
        commit(txn);
        FOLLOWERS.forEach(follower -> receiveCommit(follower, txn));
        return txn;
    }

    /// Like {@link #write}, but server 1 receives nothing.
    LoggedTxn writeWithoutOne(long epoch, long counter) {
        LoggedTxn txn = propose(epoch, counter);
        flush(LEADER, txn);
        logAndAck(TWO, txn);
        commit(txn);
        receiveCommit(TWO, txn);
        return txn;
    }
}
