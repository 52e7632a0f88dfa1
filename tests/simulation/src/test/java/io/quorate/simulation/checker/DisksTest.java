package io.quorate.simulation.checker;

import static io.quorate.simulation.checker.ScriptedEnsemble.LEADER;
import static io.quorate.simulation.checker.ScriptedEnsemble.ONE;
import static io.quorate.simulation.checker.ScriptedEnsemble.TWO;
import static io.quorate.simulation.checker.ScriptedEnsemble.UP;
import static io.quorate.simulation.checker.Txns.replayed;
import static io.quorate.simulation.report.Violations.assertViolates;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.simulation.report.Guarantee;
import io.quorate.tree.Tree;
import java.util.List;
import org.junit.jupiter.api.Test;

class DisksTest {
    private final ScriptedEnsemble ensemble = ScriptedEnsemble.serving();

    private LoggedTxn proposeToOne(long counter) {
        LoggedTxn txn = ensemble.propose(1, counter);
        ensemble.receiveProposal(ONE, txn);
        return txn;
    }

    @Test
    void aFollowerAcknowledgesOnlyWhatIsOnItsDisk() {
        LoggedTxn txn = proposeToOne(1);
        assertViolates(Guarantee.I_DURABLE, () -> ensemble.sendToLeader(ONE, new PeerMessage.Ack(txn.zxid())));
    }

    @Test
    void durableTxnsSurviveACrash() {
        LoggedTxn txn = ensemble.write(1, 1);
        ensemble.crash(ONE);
        assertViolates(Guarantee.I_DURABLE, () -> ensemble.recover(ONE, Tree.initial(), 1, 1));
        assertThat(txn.zxid()).isEqualTo(ensemble.checker.lastCommitted());
    }

    @Test
    void pendingTxnsMaySurviveACrash() {
        LoggedTxn first = proposeToOne(1);
        LoggedTxn second = proposeToOne(2);
        LoggedTxn third = proposeToOne(3);
        ensemble.flush(ONE, first);
        ensemble.crash(ONE);
        ensemble.recover(ONE, replayed(first, second), 1, 1);
        assertThat(ensemble.counters.get("recovery including pending writes")).isEqualTo(1);
        ensemble.crash(ONE);
        assertViolates(Guarantee.I_RECOVERY, () -> ensemble.recover(ONE, replayed(first, second, third), 1, 1));
        assertViolates(Guarantee.I_DURABLE, () -> ensemble.recover(ONE, replayed(first), 1, 1));
    }

    @Test
    void onlyProposedTxnsAreRecovered() {
        LoggedTxn strange = ensemble.txn(1, 1, "/a");
        ensemble.crash(ONE);
        assertViolates(Guarantee.I_INTEGRITY, () -> ensemble.recover(ONE, replayed(strange), 1, 1));
    }

    @Test
    void aRecoveredTreeMatchesTheDigestOfItsTxns() {
        LoggedTxn other = ensemble.txn(1, 1, "/other");
        ensemble.write(1, 1);
        ensemble.crash(ONE);
        assertViolates(Guarantee.I_PREFIX, () -> ensemble.recover(ONE, replayed(other), 1, 1));
    }

    @Test
    void theRecentTxnsOfARecoveryHaveNoHole() {
        LoggedTxn first = ensemble.write(1, 1);
        LoggedTxn second = ensemble.write(1, 2);
        LoggedTxn third = ensemble.write(1, 3);
        ensemble.crash(ONE);
        assertViolates(
                Guarantee.I_LOG_CONTIGUOUS,
                () -> ensemble.checker.started(
                        ONE, new Recovered(replayed(first, second, third), List.of(first, third), 1, 1, true)));
    }

    @Test
    void acceptedEpochSurvivesACrash() {
        ensemble.crash(ONE);
        assertViolates(Guarantee.I_EPOCH_PROMISE, () -> ensemble.recover(ONE, Tree.initial(), 0, 0));
    }

    @Test
    void pendingEpochsMayBeWrittenOneByOne() {
        ensemble.emit(ONE, new Effect.SaveEpochs(3, 2));
        ensemble.crash(ONE);
        ensemble.recover(ONE, Tree.initial(), 3, 1);
        ensemble.crash(ONE);
        assertViolates(Guarantee.I_EPOCH_PROMISE, () -> ensemble.recover(ONE, Tree.initial(), 1, 1));
        assertViolates(Guarantee.I_EPOCH_PROMISE, () -> ensemble.recover(ONE, Tree.initial(), 3, 2));
    }

    @Test
    void aQuorumMustNotTruncateACommittedTxn() {
        LoggedTxn txn = ensemble.writeWithoutOne(1, 1);
        ensemble.emit(TWO, new Effect.TruncateLog(Tree.initial().zxid()));
        assertViolates(
                Guarantee.I_DURABLE,
                () -> ensemble.checker.stored(TWO, new Event.LogTruncated(Tree.initial(), List.of())));
        assertThat(txn.zxid()).isEqualTo(ensemble.checker.lastCommitted());
    }

    @Test
    void anInterruptedTruncationMayBePartial() {
        LoggedTxn first = proposeToOne(1);
        LoggedTxn second = proposeToOne(2);
        LoggedTxn third = proposeToOne(3);
        ensemble.flush(ONE, third);
        ensemble.emit(ONE, new Effect.TruncateLog(first.zxid()));
        ensemble.crash(ONE);
        ensemble.recover(ONE, replayed(first, second), 1, 1);
        assertThat(ensemble.counters.get("recovery of a truncated or replaced history"))
                .isEqualTo(1);
    }

    @Test
    void truncatedTxnsDoNotReappear() {
        LoggedTxn first = proposeToOne(1);
        ensemble.flush(ONE, first);
        ensemble.emit(ONE, new Effect.TruncateLog(Tree.initial().zxid()));
        ensemble.checker.stored(ONE, new Event.LogTruncated(Tree.initial(), List.of()));
        assertThat(ensemble.counters.get("proposal dropped")).isEqualTo(1);
        ensemble.crash(ONE);
        assertViolates(Guarantee.I_RECOVERY, () -> ensemble.recover(ONE, replayed(first), 1, 1));
    }

    @Test
    void aRefusedTruncationChangesNothing() {
        LoggedTxn first = proposeToOne(1);
        ensemble.flush(ONE, first);
        ensemble.emit(ONE, new Effect.TruncateLog(Tree.initial().zxid()));
        ensemble.checker.stored(ONE, new Event.TruncationRefused(Tree.initial().zxid()));
        ensemble.crash(ONE);
        ensemble.recover(ONE, replayed(first), 1, 1);
        assertThat(ensemble.counters.get("recovery of the durable history")).isPositive();
    }

    @Test
    void aSnapshotFromTheLeaderReplacesAllOrNothing() {
        LoggedTxn first = ensemble.writeWithoutOne(1, 1);
        ensemble.emit(ONE, new Effect.CloseLink(UP));
        ensemble.emit(ONE, new Effect.InstallSnapshot(replayed(first)));
        ensemble.crash(ONE);
        ensemble.recover(ONE, replayed(first), 1, 1);
        assertThat(ensemble.counters.get("recovery including pending writes")).isEqualTo(1);
    }

    @Test
    void aDamagedDiskCountsAgainAfterSynchronization() {
        LoggedTxn txn = ensemble.write(1, 1);
        ensemble.crash(ONE);
        ensemble.checker.damaged(ONE);
        ensemble.recover(ONE, Tree.initial(), 1, 1);
        assertThat(ensemble.counters.get("recovery after damage")).isEqualTo(1);
        ensemble.emit(TWO, new Effect.TruncateLog(Tree.initial().zxid()));
        // ONE lacks the txn because of damage, so only TWO counts as lacking it.
        ensemble.checker.stored(TWO, new Event.LogTruncated(Tree.initial(), List.of()));
        ensemble.crash(LEADER);
        ensemble.checker.damaged(LEADER);
        assertThat(txn.zxid()).isEqualTo(ensemble.checker.lastCommitted());
    }

    @Test
    void damageMustBeNoticedUnlessItLooksLikeATxnThatWasNotFinished() {
        LoggedTxn first = ensemble.write(1, 1);
        LoggedTxn second = ensemble.write(1, 2);
        ensemble.emit(ONE, new Effect.SaveEpochs(3, 1));
        ensemble.checker.stored(ONE, new Event.EpochsSaved(3, 1));
        ensemble.crash(ONE);
        ensemble.checker.damaged(ONE);
        assertViolates(Guarantee.I_DURABLE, () -> ensemble.recover(ONE, Tree.initial(), 3, 1));
        assertViolates(Guarantee.I_DURABLE, () -> ensemble.recover(ONE, replayed(first, second), 2, 1));
        ensemble.recover(ONE, replayed(first), 3, 1);
    }

    @Test
    void aServerThatDoesNotVoteMayHaveLostEverything() {
        ensemble.write(1, 1);
        ensemble.crash(ONE);
        ensemble.checker.damaged(ONE);
        ensemble.checker.started(ONE, new Recovered(Tree.initial(), List.of(), 0, 0, false));
        assertThat(ensemble.counters.get("recovery without a vote")).isEqualTo(1);
    }
}
