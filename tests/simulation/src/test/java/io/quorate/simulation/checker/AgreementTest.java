package io.quorate.simulation.checker;

import static io.quorate.simulation.checker.ScriptedEnsemble.LEADER;
import static io.quorate.simulation.checker.ScriptedEnsemble.ONE;
import static io.quorate.simulation.checker.ScriptedEnsemble.TWO;
import static io.quorate.simulation.checker.ScriptedEnsemble.UP;
import static io.quorate.simulation.checker.ScriptedEnsemble.down;
import static io.quorate.simulation.checker.ScriptedEnsemble.to;
import static io.quorate.simulation.checker.ScriptedEnsemble.toLeader;
import static io.quorate.simulation.report.Violations.assertViolates;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.simulation.report.Guarantee;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class AgreementTest {
    private final ScriptedEnsemble ensemble = ScriptedEnsemble.serving();

    @Test
    void committedTxnsAreReportedInOrder() {
        List<LoggedTxn> told = new ArrayList<>();
        ensemble.checker.onCommit(told::add);
        LoggedTxn first = ensemble.propose(1, 1);
        LoggedTxn second = ensemble.propose(1, 2);
        ensemble.flush(LEADER, second);
        for (LoggedTxn txn : List.of(first, second)) {
            ensemble.logAndAck(ONE, txn);
        }
        assertThat(told).isEmpty();
        ensemble.apply(LEADER, first);
        ensemble.apply(LEADER, second);
        ensemble.emit(LEADER, to(ONE, new PeerMessage.Commit(second.zxid())));
        assertThat(told).containsExactly(first, second);
        assertThat(ensemble.checker.isCommitted(first.zxid())).isTrue();
    }

    // ---- proposals

    @Test
    void aLeaderGivesAZxidOnce() {
        LoggedTxn txn = ensemble.propose(1, 1);
        ensemble.assertRejects(Guarantee.I_ZXID_UNIQUE, LEADER, new Effect.Append(txn));
    }

    @Test
    void aLeaderLeavesNoZxidOut() {
        assertViolates(Guarantee.I_ZXID_UNIQUE, () -> ensemble.propose(1, 2));
    }

    @Test
    void aLeaderProposesInItsOwnEpoch() {
        assertViolates(Guarantee.I_ZXID_UNIQUE, () -> ensemble.propose(2, 1));
    }

    @Test
    void aFollowerLogsNothingThatWasNotProposed() {
        ensemble.assertRejects(Guarantee.I_INTEGRITY, ONE, new Effect.Append(ensemble.txn(1, 1, "/a")));
    }

    @Test
    void aFollowerLogsWhatWasProposedToTheLastByte() {
        LoggedTxn other = ensemble.txn(1, 1, "/other");
        ensemble.propose(1, 1);
        ensemble.assertRejects(Guarantee.I_INTEGRITY, ONE, new Effect.Append(other));
    }

    @Test
    void aFollowerLeavesNothingOutOfItsLog() {
        ensemble.propose(1, 1);
        LoggedTxn second = ensemble.propose(1, 2);
        ensemble.assertRejects(Guarantee.I_LOG_CONTIGUOUS, ONE, new Effect.Append(second));
    }

    @Test
    void aFollowerLogsAnEpochsFirstTxnOnlyAfterAllThatItsLeaderHadBefore() {
        ensemble.writeWithoutOne(1, 1);
        ensemble.startElection();
        ensemble.promise(TWO, 2);
        ensemble.save(LEADER, 2, 2);
        ensemble.sendDiffAndNewLeader(TWO, 2);
        ensemble.adopt(TWO, 2);
        ensemble.establish(LEADER);
        LoggedTxn next = ensemble.propose(2, 1);
        ensemble.assertRejects(Guarantee.I_PREFIX, ONE, new Effect.Append(next));
    }

    // ---- commits

    @Test
    void aTxnOnlyOnTheLeadersDiskIsNotCommitted() {
        LoggedTxn txn = ensemble.propose(1, 1);
        ensemble.flush(LEADER, txn);
        ensemble.receiveProposal(ONE, txn);
        ensemble.assertRejects(Guarantee.I_QUORUM_COMMIT, LEADER, to(ONE, new PeerMessage.Commit(txn.zxid())));
    }

    @Test
    void aTxnAppliedByAServingServerCountsAsCommitted() {
        LoggedTxn txn = ensemble.propose(1, 1);
        ensemble.flush(LEADER, txn);
        ensemble.apply(LEADER, txn);
        assertViolates(Guarantee.I_QUORUM_COMMIT, () -> ensemble.emit(LEADER));
    }

    @Test
    void aDiskThatWasDamagedMayHaveHeldWhatItAcknowledged() {
        LoggedTxn txn = ensemble.propose(1, 1);
        ensemble.flush(LEADER, txn);
        ensemble.logAndAck(ONE, txn);
        ensemble.crash(ONE);
        ensemble.checker.damaged(ONE);
        ensemble.commit(txn);
        assertThat(ensemble.checker.lastCommitted()).isEqualTo(txn.zxid());
    }

    @Test
    void aCommitThatLeavesTheCommittedHistoryIsFound() {
        TxnHistory beginning = TxnHistory.empty();
        EnsembleConfig standalone = EnsembleConfig.standalone(ONE);
        TrackedServer alone = new TrackedServer(ONE, beginning, standalone);
        CommitChecker commits =
                new CommitChecker(List.of(alone), new ConfigChainChecker(standalone, beginning), beginning);
        TxnHistory committed = beginning.append(ensemble.txn(1, 1, "/a"), 0);
        alone.disk.restarted(committed, 1, 1);
        commits.commit(alone, committed);
        TxnHistory other = beginning.append(ensemble.txn(2, 1, "/b"), 0);
        alone.disk.restarted(other, 2, 2);
        assertViolates(Guarantee.I_PREFIX, () -> commits.commit(alone, other));
    }

    // ---- trees

    @Test
    void aTreeDoesNotGoBack() {
        Tree before = ensemble.tree(ONE);
        ensemble.write(1, 1);
        ensemble.setTree(ONE, before);
        assertViolates(Guarantee.I_GLOBAL_PRIMARY, () -> ensemble.emit(ONE));
    }

    @Test
    void aTreeDoesNotGoBackWithinAnEpoch() {
        ensemble.write(1, 1);
        Tree before = ensemble.tree(ONE);
        ensemble.write(1, 2);
        ensemble.setTree(ONE, before);
        assertViolates(Guarantee.I_TOTAL_ORDER, () -> ensemble.emit(ONE));
    }

    @Test
    void aTreeMatchesTheDigestOfItsTxns() {
        LoggedTxn txn = ensemble.propose(1, 1);
        ensemble.flush(LEADER, txn);
        ensemble.logAndAck(ONE, txn);
        ensemble.commit(txn);
        LoggedTxn other = ensemble.txn(1, 1, "/other");
        ensemble.apply(ONE, other);
        assertViolates(Guarantee.I_PREFIX, () -> ensemble.emit(ONE));
    }

    @Test
    void aTreeMayHoldCommittedTxnsThatAreNotOnItsOwnDisk() {
        LoggedTxn txn = ensemble.propose(1, 1);
        ensemble.flush(LEADER, txn);
        ensemble.logAndAck(ONE, txn);
        ensemble.commit(txn);
        ensemble.receiveProposal(TWO, txn);
        assertThatCode(() -> ensemble.receiveCommit(TWO, txn)).doesNotThrowAnyException();
    }

    @Test
    void aTreeHoldsNothingThatWasNotProposed() {
        ensemble.apply(ONE, ensemble.txn(1, 1, "/a"));
        assertViolates(Guarantee.I_INTEGRITY, () -> ensemble.emit(ONE));
    }

    @Test
    void aSnapshotHoldsOnlyWhatIsCommitted() {
        LoggedTxn txn = ensemble.propose(1, 1);
        ensemble.apply(LEADER, txn);
        Tree tree = ensemble.tree(LEADER);
        ensemble.setTree(LEADER, Tree.initial());
        ensemble.assertRejects(Guarantee.I_SNAPSHOT, LEADER, new Effect.TakeSnapshot(tree));
    }

    // ---- reconfiguration

    @Test
    void aLeavingLeaderHandsOverToAServerWithTheReconfig() {
        LoggedTxn change = ensemble.proposeToLeave(1, 1);
        ensemble.logAndAck(ONE, change);
        ensemble.receiveProposal(TWO, change);
        ensemble.flush(TWO, change); // but has not sent its ACK yet
        var toOne = to(ONE, new PeerMessage.CommitAndActivate(change.zxid(), ONE));
        var toTwo = to(ONE, new PeerMessage.CommitAndActivate(change.zxid(), TWO));
        ensemble.emit(LEADER, toOne);
        ensemble.assertRejects(Guarantee.I_CONFIG_HANDOVER, LEADER, toTwo);
    }

    /// The follower lost its link before it could acknowledge the reconfiguration, and has it when it rejoins.
    @Test
    void aFollowerThatRejoinsWithTheReconfigMaySucceed() {
        LoggedTxn change = ensemble.proposeToLeave(1, 1);
        ensemble.logAndAck(TWO, change);
        ensemble.receiveProposal(ONE, change);
        ensemble.flush(ONE, change);
        ensemble.rejoin(ONE, 1, change.zxid());
        ensemble.emit(LEADER, to(TWO, new PeerMessage.CommitAndActivate(change.zxid(), ONE)));
    }

    /// A leader without connected learners sends no COMMITANDACTIVATE.
    @Test
    void aLeaderMayCommitAChangeAndLeaveAtOnce() {
        LoggedTxn change = ensemble.proposeToLeave(1, 1);
        ensemble.flush(LEADER, change);
        ensemble.logAndAck(ONE, change);
        ensemble.logAndAck(TWO, change);
        ensemble.apply(LEADER, change);
        EnsembleConfig after = Objects.requireNonNull(ConfigChainChecker.configIn(change));
        ensemble.emit(
                LEADER,
                new Effect.SaveConfigurations(Configurations.of(after)),
                new Effect.StateChanged(ServerState.LOOKING, "looking"));
        assertThat(ensemble.checker.isCommitted(change.zxid())).isTrue();
    }

    @Test
    void aRemovedLeaderCommitsNothingMore() {
        LoggedTxn change = ensemble.proposeToLeave(1, 1);
        LoggedTxn next = ensemble.propose(1, 2);
        for (LoggedTxn txn : List.of(change, next)) {
            ensemble.logAndAck(ONE, txn);
            ensemble.logAndAck(TWO, txn);
        }
        ensemble.emit(LEADER, to(ONE, new PeerMessage.CommitAndActivate(change.zxid(), LEADER)));
        ensemble.assertRejects(Guarantee.I_CONFIG_LEADER, LEADER, to(ONE, new PeerMessage.Commit(next.zxid())));
    }

    // ---- applied sequences

    private static TrackedServer tracked(long id) {
        ServerId server = new ServerId(id);
        return new TrackedServer(server, TxnHistory.empty(), EnsembleConfig.standalone(server));
    }

    @Test
    void aSequenceHasNoHolesAndNoStepsBack() {
        TrackedServer server = tracked(1);
        AppliedSequence sequence = server.sequence;
        sequence.begin(Zxid.of(1, 5));
        sequence.add(server, Zxid.of(1, 6));
        assertViolates(Guarantee.I_LOCAL_PRIMARY, () -> sequence.add(server, Zxid.of(1, 8)));
        assertViolates(Guarantee.I_LOCAL_PRIMARY, () -> sequence.add(server, Zxid.of(2, 2)));
        assertViolates(Guarantee.I_TOTAL_ORDER, () -> sequence.add(server, Zxid.of(1, 6)));
        sequence.add(server, Zxid.of(2, 1));
        assertViolates(Guarantee.I_GLOBAL_PRIMARY, () -> sequence.add(server, Zxid.of(1, 7)));
    }

    @Test
    void ofTwoSequencesOneIsPartOfTheOther() {
        TrackedServer one = tracked(1);
        TrackedServer two = tracked(2);
        one.sequence.begin(Zxid.ZERO);
        two.sequence.begin(Zxid.ZERO);
        one.sequence.add(one, Zxid.of(1, 1));
        AppliedChecker.checkAgreement(one, List.of(one, two));
        two.sequence.add(two, Zxid.of(2, 1));
        assertViolates(Guarantee.I_AGREEMENT, () -> AppliedChecker.checkAgreement(one, List.of(one, two)));
    }

    // ---- clients

    @Test
    void clientsSeeOnlyWhatIsCommitted() {
        LoggedTxn txn = ensemble.propose(1, 1);
        ensemble.assertRejects(Guarantee.I_ACKED, LEADER, Replies.ok(txn.zxid()));
    }

    @Test
    void clientsGetOnlySessionsThatExist() {
        ensemble.assertRejects(Guarantee.I_ACKED, LEADER, Replies.connectResponse(Txns.SESSION));
    }

    @Test
    void aFollowerWithASilentLeaderStopsServing() {
        ensemble.write(1, 1);
        ensemble.sleep(ScriptedEnsemble.SYNC_LIMIT_TICKS);
        ensemble.emit(ONE, Replies.ok(Zxid.of(1, 1)));
        ensemble.sleep(1);
        ensemble.assertRejects(Guarantee.I_STALE_BOUND, ONE, Replies.ok(Zxid.of(1, 1)));
    }

    @Test
    void aLeaderWithASilentQuorumStopsServing() {
        ensemble.write(1, 1);
        for (int i = 0; i < ScriptedEnsemble.SYNC_LIMIT_TICKS + 2; i++) {
            ensemble.sleep(1);
            ensemble.emit(LEADER, Replies.ok(Zxid.of(1, 1)));
        }
        ensemble.sleep(1);
        ensemble.assertRejects(Guarantee.I_STALE_BOUND, LEADER, Replies.ok(Zxid.of(1, 1)));
    }

    @Test
    void aLeaderGetsAGracePeriodAfterAPause() {
        ensemble.write(1, 1);
        ensemble.emit(LEADER);
        ensemble.sleep(100);
        ensemble.emit(LEADER, Replies.ok(Zxid.of(1, 1)));
        assertThat(ensemble.checker.lastCommitted()).isEqualTo(Zxid.of(1, 1));
    }

    // ---- messages

    @Test
    void onlyTheOldestProposalIsCommitted() {
        LoggedTxn first = ensemble.propose(1, 1);
        LoggedTxn second = ensemble.propose(1, 2);
        ensemble.receiveProposal(ONE, first);
        ensemble.receiveProposal(ONE, second);
        assertViolates(
                Guarantee.I_MSG,
                () -> ensemble.step(ONE, new Event.FromLeader(UP, new PeerMessage.Commit(second.zxid()))));
    }

    @Test
    void aProposalComesAfterItsPredecessor() {
        ensemble.propose(1, 1);
        LoggedTxn second = ensemble.propose(1, 2);
        assertViolates(
                Guarantee.I_MSG, () -> ensemble.step(ONE, new Event.FromLeader(UP, new PeerMessage.Proposal(second))));
    }

    @Test
    void upToDateIsSentOnce() {
        assertViolates(Guarantee.I_MSG, () -> ensemble.sendToFollower(ONE, new PeerMessage.UpToDate()));
    }

    @Test
    void onlyWhatWasSentIsAcknowledged() {
        assertViolates(
                Guarantee.I_MSG,
                () -> ensemble.step(LEADER, new Event.FromLearner(down(ONE), new PeerMessage.Ack(Zxid.of(1, 1)))));
    }

    @Test
    void aLearnerWithoutALinkSendsNothing() {
        ensemble.startElection();
        ensemble.assertRejects(Guarantee.I_MSG, ONE, toLeader(new PeerMessage.Ack(Zxid.of(1, 1))));
    }
}
