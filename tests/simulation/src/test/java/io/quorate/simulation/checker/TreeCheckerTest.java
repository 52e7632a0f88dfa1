package io.quorate.simulation.checker;

import static io.quorate.simulation.checker.Txns.replayed;
import static io.quorate.simulation.report.Violations.assertViolates;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.replica.Recovered;
import io.quorate.simulation.report.Guarantee;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Shows the checker a server whose tree differs from the committed state.
class TreeCheckerTest {
    private static final Event ANY = new Event.ClientDisconnected(new ConnectionId(99));

    private final Txns txns = new Txns();
    private final LoggedTxn first = txns.next(Txns.begin());
    private final LoggedTxn second = txns.next(Txns.create("/a", 1));
    private final LoggedTxn third = txns.next(Txns.setData("/a", 1));
    private final List<LoggedTxn> all = List.of(first, second, third);

    /// A server without a leader that has recovered `tree`, in an ensemble that has committed the given txns.
    private static CheckedServer with(Tree tree, List<LoggedTxn> recent, List<LoggedTxn> committed) {
        Recovered recovered = new Recovered(tree, recent, 1, 1, true);
        CheckedServer server = new CheckedServer(3, recovered);
        committed.forEach(server.checker::commit);
        server.start(recovered);
        return server;
    }

    private static LoggedTxn other(LoggedTxn txn, Txn instead) {
        return TxnCodec.toLogged(txn.header(), instead, null);
    }

    @Test
    void aTreeWithAnotherZnodeIsFoundAtOnce() {
        CheckedServer server = with(replayed(first, second), List.of(), all);
        Tree wrong = replayed(first, second, other(third, Txns.setData("/a", 2)));
        server.showTree(wrong);
        assertViolates(Guarantee.I_STATE, () -> server.checker.stepped(server, ANY, List.of()));
    }

    @Test
    void aTreeWithAnotherAclIsFoundInTheEnd() {
        CheckedServer server = with(replayed(first), List.of(), all);
        Txn.Create closed = new Txn.Create(OpCode.CREATE, "/a", new byte[] {1}, Acl.READ_ONLY, false, 1, 0);
        server.showTree(replayed(first, other(second, closed), third));
        server.checker.stepped(server, ANY, List.of());
        assertViolates(Guarantee.I_STATE, () -> server.checker.ended(List.of(server)));
    }

    @Test
    void aTreeWithAnotherTimeoutOfASessionIsFoundInTheEnd() {
        CheckedServer server = with(replayed(), List.of(), all);
        server.showTree(replayed(other(first, new Txn.CreateSession(1)), second, third));
        server.checker.stepped(server, ANY, List.of());
        assertViolates(Guarantee.I_STATE, () -> server.checker.ended(List.of(server)));
    }

    @Test
    void aTreeAtATxnThatNobodyProposedIsFound() {
        CheckedServer server = with(replayed(first, second), List.of(), all.subList(0, 2));
        server.showTree(txns.tree());
        assertViolates(Guarantee.I_STATE, () -> server.checker.stepped(server, ANY, List.of()));
    }

    @Test
    void aServingServerHasNoUncommittedTxn() {
        CheckedServer server = CheckedServer.alone();
        server.connect(1);
        server.reportsCommits = false;
        assertViolates(Guarantee.I_STATE, () -> server.create(1, "/a", 0));
    }

    @Test
    void aLookingServerMayHaveUncommittedTxns() {
        CheckedServer server = with(replayed(first), List.of(), all.subList(0, 1));
        server.checker.stepped(server, ANY, List.of(new Effect.Append(second), new Effect.Append(third)));
        server.showTree(txns.tree());
        assertThatCode(() -> server.checker.stepped(server, ANY, List.of())).doesNotThrowAnyException();
        server.showTree(replayed(first, other(second, Txns.create("/b", 1)), third));
        assertViolates(Guarantee.I_STATE, () -> server.checker.stepped(server, ANY, List.of()));
    }

    @Test
    void theTxnsDigestIsThatOfTheTree() {
        CheckedServer server = CheckedServer.alone();
        server.connect(1);
        server.shownCommit = txn -> TxnCodec.toLogged(txn.header(), txn.txn(), new TxnDigest(TxnDigest.VERSION, 5));
        assertViolates(Guarantee.I_DIGEST, () -> server.create(1, "/a", 0));
    }

    @Test
    void aPartialMultiIsReportedAsSuch() {
        Txns history = new Txns();
        LoggedTxn begin = history.next(Txns.begin());
        LoggedTxn multi = history.next(new Txn.Multi(List.of(Txns.create("/a", 1), Txns.create("/b", 2))));
        CheckedServer server = with(replayed(begin), List.of(), List.of(begin, multi));
        server.showTree(replayed(begin, other(multi, Txns.create("/a", 1))));
        assertViolates(Guarantee.I_ATOMIC_MULTI, () -> server.checker.stepped(server, ANY, List.of()));
    }

    @Test
    void aPartialMultiAtThePreviousZxidIsReportedAsSuch() {
        Txns history = new Txns();
        LoggedTxn begin = history.next(Txns.begin());
        LoggedTxn before = history.next(Txns.create("/x", 1));
        LoggedTxn multi = history.next(new Txn.Multi(List.of(Txns.create("/a", 2), Txns.create("/b", 3))));
        CheckedServer server = with(replayed(begin), List.of(), List.of(begin, before, multi));
        TxnHeader header = multi.header();
        TreeBuilder ahead = new TreeBuilder();
        Tree half = replayed(begin, before).apply(header, Txns.create("/a", 2)).tree();
        half.sessions().forEach(session -> ahead.session(session.getKey(), session.getValue()));
        half.znodes().forEachRemaining(ahead::znode);
        server.showTree(ahead.build(before.zxid()));
        assertViolates(Guarantee.I_ATOMIC_MULTI, () -> server.checker.stepped(server, ANY, List.of()));
    }

    // ---- recovery

    @Test
    void aDiskThatGivesAnotherStateIsFound() {
        Tree wrong = replayed(first, second, other(third, Txns.setData("/a", 2)));
        assertViolates(Guarantee.I_RECOVERY, () -> with(wrong, List.of(), all));
    }

    @Test
    void aDiskThatGivesAnUnknownTxnIsFound() {
        assertViolates(Guarantee.I_RECOVERY, () -> with(txns.tree(), List.of(), all.subList(0, 2)));
    }

    @Test
    void aLogThatDoesNotMatchTheTreeIsFound() {
        assertViolates(Guarantee.I_RECOVERY, () -> with(txns.tree(), all.subList(0, 2), all));
        List<LoggedTxn> others = List.of(second, other(third, Txns.setData("/a", 2)));
        assertViolates(Guarantee.I_RECOVERY, () -> with(txns.tree(), others, all));
    }

    @Test
    void theUncommittedEndOfALogIsFoundAgain() {
        CheckedServer server = with(replayed(first, second), List.of(), all.subList(0, 2));
        server.checker.stepped(server, ANY, List.of(new Effect.Append(third)));
        server.checker.stopped(server, "killed", true);
        assertThatCode(() -> server.checker.started(server, new Recovered(txns.tree(), all, 1, 1, true)))
                .doesNotThrowAnyException();
    }

    // ---- snapshots

    @Test
    void aSnapshotOfSomethingUncommittedIsFound() {
        CheckedServer server = with(replayed(first, second), List.of(), all.subList(0, 2));
        server.checker.stepped(server, ANY, List.of(new Effect.Append(third)));
        Effect take = new Effect.TakeSnapshot(txns.tree());
        assertViolates(Guarantee.I_SNAPSHOT, () -> server.checker.stepped(server, ANY, List.of(take)));
    }

    @Test
    void aSnapshotThatLacksSomethingIsFound() {
        CheckedServer server = with(txns.tree(), List.of(), all);
        Tree wrong = replayed(first, second, other(third, Txns.setData("/none", 1)));
        Effect take = new Effect.TakeSnapshot(wrong);
        Effect send = new Effect.SendSnapshot(new LinkId(1), wrong, SnapshotPart.NONE);
        Effect install = new Effect.InstallSnapshot(wrong);
        assertViolates(Guarantee.I_SNAPSHOT, () -> server.checker.stepped(server, ANY, List.of(take)));
        assertViolates(Guarantee.I_SNAPSHOT, () -> server.checker.stepped(server, ANY, List.of(send)));
        assertViolates(Guarantee.I_SNAPSHOT, () -> server.checker.stepped(server, ANY, List.of(install)));
    }

    @Test
    void dataLostByAPurgeIsFound() {
        Tree whole = txns.tree();
        CheckedServer server = with(whole, List.of(), all);
        server.onDisk = new Recovered(whole, List.of(), 1, 1, true);
        server.checker.filesChanged(server, whole.zxid());
        CheckedServer another = with(whole, List.of(), all);
        another.onDisk = new Recovered(replayed(first, second), List.of(), 1, 1, true);
        assertViolates(Guarantee.I_PURGE, () -> another.checker.filesChanged(another, Zxid.ZERO));
        CheckedServer changed = with(whole, List.of(), all);
        changed.onDisk =
                new Recovered(replayed(first, second, other(third, Txns.setData("/a", 5))), List.of(), 1, 1, true);
        assertViolates(Guarantee.I_PURGE, () -> changed.checker.filesChanged(changed, Zxid.ZERO));
    }

    @Test
    void aSnapshotThatIsWrongAfterReplayIsFound() {
        CheckedServer server = CheckedServer.alone();
        server.connect(1);
        server.create(1, "/a", 0);
        // Use the replay checker alone, because other checkers would detect the wrong tree first.
        Tree wrong = server.tree()
                .apply(
                        new TxnHeader(SessionId.NONE, 0, server.tree().zxid(), 5),
                        new Txn.SetData(OpCode.SET_DATA, "/a", new byte[] {9}, 7))
                .tree();
        ReferenceStates states = new ReferenceStates(server.reference);
        RoleTracker roles = new RoleTracker();
        roles.started(server, new Recovered(wrong, List.of(), 1, 1, true));
        roles.stepped(server, ANY, List.of(new Effect.StateChanged(ServerState.LEADING, "")));
        ReplayChecker replays = new ReplayChecker(states, roles, new SplittableRandom(1));
        server.showTree(wrong);
        replays.stepped(server, ANY, List.of(new Effect.TakeSnapshot(wrong)));
        assertViolates(Guarantee.I_REPLAY_IDEMPOTENT, () -> replays.ended(List.of(server)));
    }
}
