package io.quorate.replica;

import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerCapabilities.Feature;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.List;

/// Lets a test act as server 3, the leader of the only running server, 1. By default it is a ZooKeeper.
final class ScriptedLeader {
    final LockstepEnsemble ensemble = new LockstepEnsemble(3);
    final TestEnsemble.Server follower = ensemble.server(1);

    /// What LEADERINFO announces.
    PeerCapabilities failover = PeerCapabilities.NONE;

    boolean extensions;

    private final List<PeerMessage.SessionMessage> requests = new ArrayList<>();
    private LinkId link = new LinkId(0);
    private Zxid last = Zxid.ZERO;
    private int version;

    ScriptedLeader() {
        ensemble.onEffect = (server, effect) -> {
            if (effect instanceof Effect.ConnectToLeader connect) {
                link = connect.link();
            } else if (effect instanceof Effect.SendToPeer(var _, PeerMessage.SessionMessage message)
                    && !(message instanceof PeerMessage.LearnerPing)) {
                requests.add(message);
            }
        };
    }

    void begin() {
        ensemble.start(1);
        lead(1);
    }

    /// Synchronizes the looking follower by a DIFF.
    void lead(long epoch, LoggedTxn... missed) {
        discover(epoch);
        send(new PeerMessage.Diff(last));
        for (LoggedTxn txn : missed) {
            commit(txn);
        }
        establish(epoch);
    }

    void breakLinkAndLead(long epoch, LoggedTxn... missed) {
        breakLink();
        lead(epoch, missed);
    }

    /// Runs the election and discovery.
    void discover(long epoch) {
        Vote vote = new Vote(new ServerId(3), last, 1, epoch);
        notify(2, new ElectionNotification(ServerState.FOLLOWING, vote, 2, ""));
        notify(3, new ElectionNotification(ServerState.LEADING, vote, 2, ""));
        // The ensemble's network must not find out that server 3 is down.
        ensemble.network.close(follower, link);
        follower.post(new Event.LeaderConnected(link));
        send(new PeerMessage.LeaderInfo(
                epoch, PeerCodec.PROTOCOL_VERSION, false, failover.with(Feature.EXTENSIONS, extensions)));
    }

    void notify(long from, ElectionNotification notification) {
        follower.post(new Event.NotificationReceived(new ServerId(from), notification));
    }

    void establish(long epoch) {
        last = Zxid.max(last, Zxid.startOf(epoch));
        send(new PeerMessage.NewLeader(Zxid.startOf(epoch), ""));
        send(new PeerMessage.UpToDate());
    }

    void sendSnapshot(Tree tree) {
        send(new PeerMessage.Snap(tree.zxid()));
        follower.post(new Event.SnapshotReceived(link, tree));
    }

    void breakLink() {
        follower.post(new Event.LinkLost(link));
        ensemble.settle();
        requests.clear();
    }

    void send(PeerMessage.FromLeader message) {
        follower.post(new Event.FromLeader(link, message));
        ensemble.settle();
    }

    /// Connects a client, and creates its session if the follower asks for it.
    TestClient open() {
        return open(30_000);
    }

    TestClient open(int timeoutMillis) {
        TestClient client = ensemble.open(1, timeoutMillis);
        for (PeerMessage.SessionMessage request : requests()) {
            commit(txn(((PeerMessage.Forward) request).session(), 0, new Txn.CreateSession(timeoutMillis)));
        }
        return client;
    }

    /// The next txn of the leader's history.
    LoggedTxn txn(SessionId session, int cxid, Txn txn) {
        last = last.next();
        return TxnCodec.toLogged(new TxnHeader(session, cxid, last, 0), txn, null);
    }

    /// The next txn, which raises the data version of the root.
    LoggedTxn setData(SessionId session, int cxid) {
        return txn(session, cxid, new Txn.SetData(OpCode.SET_DATA, "/", new byte[0], ++version));
    }

    void commit(LoggedTxn txn) {
        send(new PeerMessage.Proposal(txn));
        send(new PeerMessage.Commit(txn.zxid()));
    }

    /// The requests and revalidations since the last call, or since the link broke.
    List<PeerMessage.SessionMessage> requests() {
        List<PeerMessage.SessionMessage> copy = List.copyOf(requests);
        requests.clear();
        return copy;
    }

    /// Like {@link #requests}, as `REVALIDATE` or the operation and its xid.
    List<String> requestNames() {
        return requests().stream()
                .map(request -> request instanceof PeerMessage.Forward forward
                        ? forward.request().op() + " " + forward.cxid()
                        : "REVALIDATE")
                .toList();
    }
}
