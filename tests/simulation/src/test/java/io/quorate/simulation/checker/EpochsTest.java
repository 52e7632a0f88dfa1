package io.quorate.simulation.checker;

import static io.quorate.simulation.checker.ScriptedEnsemble.LEADER;
import static io.quorate.simulation.checker.ScriptedEnsemble.ONE;
import static io.quorate.simulation.checker.ScriptedEnsemble.TWO;
import static io.quorate.simulation.checker.ScriptedEnsemble.to;
import static io.quorate.simulation.checker.ScriptedEnsemble.toLeader;
import static io.quorate.simulation.report.Violations.assertViolates;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.simulation.report.Guarantee;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class EpochsTest {
    private final ScriptedEnsemble ensemble = ScriptedEnsemble.serving();
    private final ScriptedEnsemble fresh = new ScriptedEnsemble();

    private static Effect vote(ServerId of, Zxid zxid, long epoch) {
        return new Effect.SendNotification(
                TWO, new ElectionNotification(ServerState.LOOKING, new Vote(of, zxid, 1, epoch), 2, ""));
    }

    @Test
    void oneEpochAfterTheOtherIsInOrder() {
        ensemble.write(1, 1);
        ensemble.write(1, 2);
        ensemble.startElection();
        ensemble.serve(2);
        ensemble.write(2, 1);
        assertThat(ensemble.checker.epochCount()).isEqualTo(2);
        assertThat(ensemble.checker.committedCount()).isEqualTo(3);
        assertThat(ensemble.checker.lastCommitted()).isEqualTo(Zxid.of(2, 1));
    }

    @Test
    void aSecondLeaderOfAnEpochIsFoundWhenItClaimsIt() {
        fresh.promise(TWO, 1);
        fresh.save(LEADER, 1, 1);
        fresh.emit(ONE, new Effect.StateChanged(ServerState.LEADING, "leading - discovery"));
        fresh.save(ONE, 1, 0);
        assertViolates(Guarantee.I_ONE_LEADER, () -> fresh.save(ONE, 1, 1));
    }

    @Test
    void aSecondLeaderOfAnEpochIsFoundWhenItIsEstablished() {
        assertViolates(Guarantee.I_ONE_LEADER, () -> ensemble.establish(ONE));
    }

    @Test
    void epochsOnDiskDoNotGoBack() {
        assertViolates(Guarantee.I_EPOCH_PROMISE, () -> ensemble.save(ONE, 0, 0));
    }

    @Test
    void theCurrentEpochIsAPromisedOne() {
        assertViolates(Guarantee.I_EPOCH_PROMISE, () -> ensemble.save(ONE, 1, 2));
    }

    @Test
    void acceptedEpochIsDurableBeforeAckEpoch() {
        fresh.connect(ONE);
        fresh.acceptEpoch(LEADER, 1);
        fresh.sendToFollower(ONE, new PeerMessage.LeaderInfo(1, 0x10000));
        assertViolates(
                Guarantee.I_EPOCH_PROMISE,
                () -> fresh.sendToLeader(ONE, new PeerMessage.AckEpoch(Zxid.ZERO, OptionalLong.of(0))));
    }

    @Test
    void aLeaderPromisesItsOwnEpochFirst() {
        fresh.connect(ONE);
        assertViolates(
                Guarantee.I_EPOCH_PROMISE, () -> fresh.sendToFollower(ONE, new PeerMessage.LeaderInfo(1, 0x10000)));
    }

    @Test
    void aVoteNamesTheEpochOnDisk() {
        ensemble.startElection();
        ensemble.emit(ONE, vote(ONE, Zxid.ZERO, 1));
        ensemble.assertRejects(Guarantee.I_EPOCH_PROMISE, ONE, vote(ONE, Zxid.ZERO, 2));
    }

    @Test
    void aVoteNamesTheEndOfTheHistoryOnDisk() {
        LoggedTxn txn = ensemble.propose(1, 1);
        ensemble.receiveProposal(ONE, txn);
        ensemble.startElection();
        ensemble.assertRejects(Guarantee.I_NO_APPLY_AHEAD, ONE, vote(ONE, txn.zxid(), 1));
    }

    @Test
    void anEpochIsAcceptedOnce() {
        fresh.promise(ONE, 1);
        fresh.assertRejects(
                Guarantee.I_EPOCH_FENCE, ONE, toLeader(new PeerMessage.AckEpoch(Zxid.ZERO, OptionalLong.of(0))));
    }

    @Test
    void proposalsOfAnOlderEpochAreNotAcknowledged() {
        LoggedTxn txn = ensemble.propose(1, 1);
        ensemble.receiveProposal(ONE, txn);
        ensemble.flush(ONE, txn);
        ensemble.flush(LEADER, txn);
        ensemble.receiveProposal(TWO, txn);
        ensemble.flush(TWO, txn);
        ensemble.startElection();
        for (ServerId server : new ServerId[] {ONE, TWO, LEADER}) {
            ensemble.apply(server, txn);
        }
        ensemble.promise(ONE, 2);
        ensemble.assertRejects(Guarantee.I_EPOCH_FENCE, ONE, toLeader(new PeerMessage.Ack(txn.zxid())));
    }

    @Test
    void aLeaderMayNotHavePromisedALaterEpoch() {
        fresh.promise(ONE, 1);
        fresh.save(LEADER, 1, 1);
        fresh.save(LEADER, 2, 1);
        assertViolates(Guarantee.I_EPOCH_FENCE, () -> fresh.establish(LEADER));
    }

    private void withAStragglerInEpochTwo() {
        ensemble.writeWithoutOne(1, 1);
        ensemble.startElection();
        ensemble.promise(ONE, 2);
        ensemble.save(LEADER, 2, 2);
        ensemble.emit(LEADER, new Effect.StateChanged(ServerState.LEADING, "leading - synchronization"));
        ensemble.sendDiffAndNewLeader(ONE, 2);
    }

    @Test
    void aFollowerAcknowledgesTheLeadersHistoryOnlyIfItHasIt() {
        withAStragglerInEpochTwo();
        ensemble.assertRejects(Guarantee.I_INITIAL_HISTORY, ONE, toLeader(new PeerMessage.Ack(Zxid.startOf(2))));
    }

    @Test
    void aFollowerEntersAnEpochOnlyWithItsHistory() {
        withAStragglerInEpochTwo();
        assertViolates(Guarantee.I_EPOCH_HISTORY, () -> ensemble.save(ONE, 2, 2));
    }

    @Test
    void aFollowerAcknowledgesTheLeadersHistoryOnlyOnceItsEpochIsOnDisk() {
        fresh.promise(ONE, 1);
        fresh.save(LEADER, 1, 1);
        fresh.emit(LEADER, new Effect.StateChanged(ServerState.LEADING, "leading - synchronization"));
        fresh.sendDiffAndNewLeader(ONE, 1);
        fresh.assertRejects(Guarantee.I_INITIAL_HISTORY, ONE, toLeader(new PeerMessage.Ack(Zxid.startOf(1))));
    }

    @Test
    void aLeaderThatLacksWhatClientsHaveSeenIsFound() {
        LoggedTxn txn = ensemble.writeWithoutOne(1, 1);
        ensemble.emit(LEADER, Replies.ok(txn.zxid()));
        lead(ONE);
        assertViolates(Guarantee.I_PRIMARY_INTEGRITY, () -> ensemble.establish(ONE));
    }

    @Test
    void aLeaderThatLacksWhatIsCommittedIsFound() {
        ensemble.writeWithoutOne(1, 1);
        lead(ONE);
        assertViolates(Guarantee.I_DURABLE, () -> ensemble.establish(ONE));
    }

    /// A quorum's ACKs may reach a leader after that quorum has moved on to another leader.
    @Test
    void aLeaderMayBeEstablishedAfterTheNext() {
        ensemble.write(1, 1);
        lead(ONE);
        nextEpochWithoutOne();
        ensemble.establish(ONE);
        assertThat(ensemble.checker.epochCount()).isEqualTo(3);
        assertThat(ensemble.checker.lastCommitted()).isEqualTo(Zxid.of(3, 1));
    }

    @Test
    void aLeaderThatIsEstablishedAfterTheNextLacksNothingOfEarlierEpochs() {
        ensemble.writeWithoutOne(1, 1);
        lead(ONE);
        nextEpochWithoutOne();
        assertViolates(Guarantee.I_DURABLE, () -> ensemble.establish(ONE));
    }

    /// The other two servers establish epoch 3 and commit a txn.
    private void nextEpochWithoutOne() {
        ensemble.connect(TWO);
        ensemble.save(LEADER, 3, 1);
        ensemble.sendToFollower(TWO, new PeerMessage.LeaderInfo(3, ScriptedEnsemble.PROTOCOL));
        ensemble.save(TWO, 3, 1);
        ensemble.sendToLeader(TWO, new PeerMessage.AckEpoch(ensemble.tree(TWO).zxid(), OptionalLong.of(1)));
        ensemble.save(LEADER, 3, 3);
        ensemble.emit(LEADER, new Effect.StateChanged(ServerState.LEADING, "leading - synchronization"));
        ensemble.sendDiffAndNewLeader(TWO, 3);
        ensemble.adopt(TWO, 3);
        ensemble.establish(LEADER);
        ensemble.activate(TWO, 3);
        LoggedTxn txn = ensemble.txn(3, 1, "/later");
        ensemble.emit(LEADER, new Effect.Append(txn), to(TWO, new PeerMessage.Proposal(txn)));
        ensemble.flush(LEADER, txn);
        ensemble.logAndAck(TWO, txn);
        ensemble.apply(LEADER, txn);
        ensemble.emit(LEADER, to(TWO, new PeerMessage.Commit(txn.zxid())));
    }

    private void lead(ServerId server) {
        ensemble.startElection();
        ensemble.emit(server, new Effect.StateChanged(ServerState.LEADING, "leading - discovery"));
        ensemble.save(server, 2, 1);
        ensemble.save(server, 2, 2);
    }

    @Test
    void onlyAnEstablishedLeaderProposes() {
        ensemble.startElection();
        ensemble.emit(LEADER, new Effect.StateChanged(ServerState.LEADING, "leading - discovery"));
        ensemble.assertRejects(Guarantee.I_MSG, ONE, to(TWO, new PeerMessage.Proposal(ensemble.txn(1, 1, "/a"))));
        ensemble.assertRejects(Guarantee.I_INTEGRITY, LEADER, new Effect.Append(ensemble.txn(1, 1, "/a")));
        ensemble.assertRejects(Guarantee.I_INTEGRITY, ONE, new Effect.Append(ensemble.txn(1, 1, "/a")));
    }

    @Test
    void anUnrequestedStorageResultIsFound() {
        assertViolates(Guarantee.I_DURABLE, () -> ensemble.checker.stored(ONE, new Event.EpochsSaved(1, 1)));
    }
}
