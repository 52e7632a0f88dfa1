package io.quorate.simulation.checker;

import static io.quorate.simulation.report.Violations.assertViolates;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.report.Guarantee;
import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Commits txns that a correct leader would never propose.
class SessionCheckerTest {
    private final Txns txns = new Txns();
    private final StateChecker checker =
            new StateChecker(new Reference(), new SplittableRandom(1), DiskReloader.NEVER, CheckedServer.TICK_MILLIS);

    private void commit(Txn txn) {
        checker.commit(txns.next(txn));
    }

    @Test
    void aSessionBeginsOnlyOnce() {
        commit(Txns.begin());
        assertViolates(Guarantee.I_SESSION_ID, () -> commit(Txns.begin()));
    }

    @Test
    void anIdIsNotGivenAgainAfterItsSessionIsOver() {
        commit(Txns.begin());
        commit(Txns.end());
        assertViolates(Guarantee.I_SESSION_ID, () -> commit(Txns.begin()));
    }

    @Test
    void reservedIdsAreNotUsed() {
        assertViolates(Guarantee.I_SESSION_ID, () -> checker.commit(txns.next(SessionId.NONE, Txns.begin())));
        assertViolates(
                Guarantee.I_SESSION_ID, () -> checker.commit(txns.next(new SessionId(Long.MIN_VALUE), Txns.begin())));
    }

    @Test
    void twoProposalsOfOneIdAreSeenBeforeEitherIsCommitted() {
        CheckedServer server = CheckedServer.alone();
        LoggedTxn first = txns.next(Txns.begin());
        LoggedTxn second = txns.next(Txns.begin());
        Event any = new Event.ClientDisconnected(new ConnectionId(1));
        server.checker.stepped(server, any, List.of(new Effect.Append(first)));
        assertViolates(
                Guarantee.I_SESSION_ID, () -> server.checker.stepped(server, any, List.of(new Effect.Append(second))));
    }

    @Test
    void nothingIsDoneByASessionThatNoTxnHasBegun() {
        assertViolates(Guarantee.I_SESSION_LIFE, () -> commit(Txns.create("/a", 1)));
    }

    @Test
    void nothingIsDoneByASessionThatIsOver() {
        commit(Txns.begin());
        commit(Txns.end());
        assertViolates(Guarantee.I_SESSION_LIFE, () -> commit(Txns.create("/a", 1)));
    }

    @Test
    void aSessionEndsOnlyOnce() {
        commit(Txns.begin());
        commit(Txns.end());
        assertViolates(Guarantee.I_SESSION_LIFE, () -> commit(Txns.end()));
    }

    @Test
    void anEphemeralNeedsALiveSession() {
        commit(Txns.begin());
        commit(Txns.end());
        assertViolates(Guarantee.I_EPHEMERAL, () -> commit(Txns.ephemeral("/e", 1)));
    }

    @Test
    void aLocalSessionIsUpgradedBeforeItsEphemeralCreate() {
        commit(new Txn.Failed(ErrorCode.EPHEMERAL_ON_LOCAL_SESSION));
        assertViolates(Guarantee.I_LOCAL, () -> commit(Txns.begin()));
    }

    @Test
    void closeSessionDeletesOnlyItsOwnEphemerals() {
        commit(Txns.begin());
        commit(Txns.create("/a", 1));
        assertViolates(Guarantee.I_EPHEMERAL, () -> commit(Txns.end("/a")));
    }

    @Test
    void ephemeralsHaveNoChildren() {
        commit(Txns.begin());
        commit(Txns.ephemeral("/e", 1));
        assertViolates(Guarantee.I_EPHEMERAL_EXCLUSIVE, () -> commit(Txns.create("/e/a", 1)));
    }

    @Test
    void aServerThatHasAppliedTheEndHasNothingOfTheSession() {
        LoggedTxn begin = txns.next(Txns.begin());
        LoggedTxn ephemeral = txns.next(Txns.ephemeral("/e", 1));
        Tree before = txns.tree();
        LoggedTxn end = txns.next(Txns.end("/e"));
        Tree wrong = before.apply(end.header(), new Txn.Delete(OpCode.DELETE, "/none"))
                .tree();
        CheckedServer server = new CheckedServer(3, new Recovered(before, List.of(), 1, 1, true));
        List.of(begin, ephemeral).forEach(server.checker::commit);
        server.start(new Recovered(before, List.of(), 1, 1, true));
        server.checker.commit(end);
        server.showTree(wrong);
        assertViolates(Guarantee.I_EPHEMERAL, () -> server.pass(10));
    }

    @Test
    void noNewClientIsGivenTheIdOfAnother() {
        CheckedServer server = CheckedServer.alone();
        server.connect(1);
        SessionId first = server.tree().sessions().keyList().getFirst();
        server.shownEffects = effects -> effects.stream()
                .map(effect -> effect instanceof Effect.SendToClient(ConnectionId to, ServerMessage.Handshake _)
                        ? new Effect.SendToClient(
                                to,
                                new ServerMessage.Handshake(new ConnectResponse(
                                        CheckedServer.TIMEOUT_MILLIS, first, first.password(), true, false)))
                        : effect)
                .toList();
        assertViolates(Guarantee.I_SESSION_ID, () -> server.connect(2));
    }

    @Test
    void aSessionIsGrantedOnlyAfterItsCommit() {
        CheckedServer server = CheckedServer.alone();
        server.reportsCommits = false;
        assertViolates(Guarantee.I_SESSION_LIFE, () -> server.connect(1));
    }

    /// An upgrade that has waited for its turn is proposed in the step that accepts the session.
    @Test
    void aLocalSessionMayMoveInTheStepThatProposesItsUpgrade() {
        assertThatNoException()
                .isThrownBy(() -> acceptSessionOfAnotherServer(new Effect.Append(txns.next(Txns.begin()))));
    }

    @Test
    void aLocalSessionDoesNotMoveWithoutAnUpgrade() {
        assertViolates(Guarantee.I_SESSION_LIFE, this::acceptSessionOfAnotherServer);
    }

    private void acceptSessionOfAnotherServer(Effect... inSameStep) {
        CheckedServer server = CheckedServer.aloneWithLocalSessions();
        var accepted =
                new ConnectResponse(CheckedServer.TIMEOUT_MILLIS, Txns.SESSION, Txns.SESSION.password(), true, false);
        List<Effect> effects = new ArrayList<>(List.of(inSameStep));
        effects.add(new Effect.SendToClient(new ConnectionId(1), new ServerMessage.Handshake(accepted)));
        server.shownEffects = _ -> effects;
        server.resume(1, Txns.SESSION);
    }
}
