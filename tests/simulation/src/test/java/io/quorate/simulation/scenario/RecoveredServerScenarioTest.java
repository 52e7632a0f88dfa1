package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Zxid;
import io.quorate.runtime.survivor.RestoredDirectory;
import io.quorate.simulation.operator.Members;
import io.quorate.tree.Tree;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `quorate recover` on one of the servers. See `docs/decisions/histories.md`.
final class RecoveredServerScenarioTest {

    /// Only servers 2 and 3 have write 2. All servers are stopped.
    private static ScriptedOperator withLostMajority(boolean reconfigurable) {
        ScriptedOperator ensemble = new ScriptedOperator(reconfigurable).begun();
        ensemble.stop(1);
        ensemble.write(3, 2);
        ensemble.stop(2, 3);
        return ensemble;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lostServersStopForARecoveredVoterThatServes(boolean reconfigurable) {
        ScriptedOperator ensemble = withLostMajority(reconfigurable);
        ensemble.recover(1, false);
        ensemble.serve(1);
        ensemble.write(1, 3);

        if (!reconfigurable) {
            ensemble.assertWait(2, 3);
            ensemble.stop(1);
            ensemble.site.configure(1, ScriptedOperator.THREE);
        }

        ensemble.assertServe(Set.of(1, 3), 1, 2, 3);
        assertThat(List.of(2, 3))
                .allMatch(lost -> ensemble.keptOn(lost).contains(2) && ensemble.reportsLostWrites(lost));
    }

    @Test
    void aRecoveryWithoutWritesWaitsForTheChoiceThatItHasOffered() {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        ensemble.serve(1, 2, 3);
        ensemble.stop(1, 3);
        ensemble.serve(2, 3);
        ensemble.write(3, 1);
        ensemble.empty(2);
        ensemble.stop(3);
        assertThat(ensemble.site.recover(1, true, true)).isTrue();
        ensemble.start(3);
        ensemble.site.scenario().pass(3);

        ensemble.assertWait(1, 2);

        ensemble.rejoin(1);
        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @Test
    void copiesOfTheRecoveredVoterElectNoSecondLeader() {
        ScriptedOperator ensemble = withLostMajority(false);
        ensemble.recover(1, false);
        ensemble.serve(1);
        ensemble.stop(1);
        ensemble.fill(ensemble.site.copy(1), 2, 3);
        ensemble.serve(1);
        ensemble.write(1, 3);

        ensemble.assertWait(2, 3);

        assertThat(ensemble.site.log()).contains("cause=SERVES_ALONE");
    }

    @Test
    void aCopyOfAFinishedRecoveryOverrulesNoQuorumThatServes() {
        ScriptedOperator ensemble = withLostMajority(false);
        ensemble.recover(1, false);
        ensemble.serve(1);
        IntConsumer copy = ensemble.site.copy(1);
        ensemble.stop(1);
        ensemble.site.configure(1, ScriptedOperator.THREE);
        ensemble.serve(1, 2);
        ensemble.assertServe(Set.of(1), 1, 2, 3);
        ensemble.write(3, 3);
        ensemble.fill(copy, 1);
        ensemble.site.setCutOff(1, true);
        ensemble.site.configure(1, new Members(List.of(1), List.of(2, 3)));
        for (int i = 0; i < 5; i++) {
            ensemble.serve(1);
            ensemble.stop(1);
        }
        ensemble.site.configure(1, ScriptedOperator.THREE);
        ensemble.site.setCutOff(1, false);

        ensemble.rejoin(1);
        ensemble.assertServe(Set.of(1, 3), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneLostServerElectsARecoveryThatKeepsItsMembers(boolean isEmpty) {
        ScriptedOperator ensemble = withLostMajority(true);
        ensemble.recover(1, true);
        if (isEmpty) {
            ensemble.empty(2);
        }

        ensemble.assertServe(Set.of(1), 1, 2);

        assertThat(ensemble.reportsLostWrites(2)).isEqualTo(!isEmpty);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIdleRecoveryDoesNotOverruleALaterEpoch(boolean reconfigurable) {
        ScriptedOperator ensemble = withLostMajority(reconfigurable);
        ensemble.recover(1, true);
        ensemble.serve(2, 3);
        ensemble.stop(2, 3);

        ensemble.assertWait(1, 2);
        ensemble.start(3);
        ensemble.rejoin(1);
        ensemble.assertServe(Set.of(1, 2), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void theVotersSaveNothingOfADrill(int server) {
        Members members = new Members(List.of(1, 2, 3), List.of(4));
        ScriptedOperator ensemble = new ScriptedOperator(true, members).begun();
        ensemble.site.setCutOff(server, true);
        ensemble.recover(server, false);
        ensemble.serve(server);
        ensemble.write(server, 2);
        ensemble.stop(server);
        ensemble.site.configure(server, members);
        ensemble.site.setCutOff(server, false);

        ensemble.assertWait(server);
        ensemble.stop(2, 3);

        ensemble.assertServe(Set.of(1), 2, 3);
        assertThat(ensemble.site.scenario().disk(3).roster().lineage().recoveredEpoch())
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRecoveredObserverThatServesDoesNotStopTheVoters(boolean reconfigurable) {
        ScriptedOperator ensemble =
                new ScriptedOperator(reconfigurable, new Members(List.of(1, 2, 3), List.of(4))).begun();
        ensemble.stop(1, 2, 3);
        ensemble.recover(4, false);
        ensemble.serve(4);
        ensemble.write(4, 2);

        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theConfigurationOfAnAbandonedRecoveryIsReplaced(boolean keepsMembers) {
        ScriptedOperator ensemble = withLostMajority(true);
        ensemble.recover(1, keepsMembers);
        ensemble.empty(1);
        ensemble.serve(2, 3);

        ensemble.assertServe(Set.of(1, 2), 1);

        assertThat(ensemble.site
                        .scenario()
                        .machine(1)
                        .storedConfigurations()
                        .current()
                        .version())
                .isEqualTo(Zxid.startOf(1).value());
    }

    @Test
    void lostServersThatAlreadyServeStopWhenTheRecoveredVoterServes() {
        ScriptedOperator ensemble = withLostMajority(false);
        ensemble.recover(1, false);
        ensemble.serve(2, 3);
        ensemble.site.scenario().pass(5);
        ensemble.serve(1);

        ensemble.assertWait(2, 3);
        assertThat(ensemble.site.log()).contains("2  ImpasseChanged[impasse=Impasse[cause=SERVES_ALONE");
    }

    @Test
    void aRestoredMajorityBeatsAnAbandonedRecovery() {
        ScriptedOperator ensemble = withLostMajority(false);
        ensemble.serve(2, 3);
        ensemble.fill(ensemble.site.backUp(3), 2, 3);
        ensemble.recover(1, true);

        ensemble.assertWait(1, 2);
        ensemble.start(3);
        ensemble.rejoin(1);
        ensemble.assertServe(Set.of(1, 2), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRecoveryThatServesBeatsAnAbandonedOne(boolean reconfigurable) {
        ScriptedOperator ensemble = withLostMajority(reconfigurable);
        ensemble.recover(1, false);
        ensemble.recover(3, true);
        ensemble.serve(1);
        ensemble.write(1, 3);
        ensemble.start(2, 3);
        ensemble.site.scenario().pass(5);
        if (!reconfigurable) {
            ensemble.stop(1);
            ensemble.site.configure(1, ScriptedOperator.THREE);
        }

        ensemble.start(1);
        ensemble.rejoin(3);
        ensemble.assertServe(Set.of(1, 3), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostServerThatWentOnAloneElectsOnlyARecoveryThatHasSeenIt(boolean isRecovered) {
        ScriptedOperator ensemble = withLostMajority(false);
        if (isRecovered) {
            ensemble.recover(2, true);
        } else {
            ensemble.site.configure(2, new Members(List.of(2), List.of()));
            ensemble.serve(2);
            ensemble.write(2, 3);
            ensemble.stop(2);
            ensemble.site.configure(2, ScriptedOperator.THREE);
        }
        ensemble.recover(1, true);

        ensemble.assertWait(1, 2);
        ensemble.recover(1, true);
        ensemble.assertServe(Set.of(1), 1, 2);
        assertThat(ensemble.reportsLostWrites(2)).isTrue();
    }

    @Test
    void aForgottenObserverDoesNotStopVotersThatWereRestoredAfterARecovery() {
        ScriptedOperator ensemble = new ScriptedOperator(false, ScriptedOperator.THREE.withObserver(4)).begun();
        IntConsumer backup = ensemble.backUpAndWrite();
        ensemble.stop(2, 3, 4);
        ensemble.recover(1, true);
        ensemble.serve(1, 2);
        ensemble.serve(3, 4);
        ensemble.stop(4);
        ensemble.fill(backup, 1, 2, 3);
        ensemble.serve(1, 2, 3);
        ensemble.write(1, 3);

        ensemble.rejoin(4);
        ensemble.assertServe(Set.of(1, 3), 1, 2, 3, 4);
        assertThat(ensemble.keptOn(4)).contains(2);
    }

    @Test
    void aRecoveredObserverWaitsBesideEmptyVoters() {
        Members members = ScriptedOperator.THREE.withObserver(4);
        ScriptedOperator ensemble = new ScriptedOperator(false, members).begun();
        ensemble.empty(1, 2, 3);
        ensemble.recover(4, false);
        ensemble.site.configure(4, members);
        ensemble.serve(1, 2, 3);

        ensemble.rejoin(4);
        ensemble.assertServe(Set.of(), 4);
        assertThat(ensemble.keptOn(4)).contains(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForgottenObserverDoesNotStopVotersThatBeganAfreshAfterARecovery(boolean reconfigurable) {
        ScriptedOperator ensemble =
                new ScriptedOperator(reconfigurable, ScriptedOperator.THREE.withObserver(4)).begun();
        ensemble.stop(2, 3, 4);
        ensemble.recover(1, true);
        ensemble.serve(1, 4, 2);
        ensemble.stop(4);
        ensemble.empty(1, 2, 3);
        ensemble.serve(1, 2, 3);
        ensemble.write(1, 2);

        ensemble.rejoin(4);
        ensemble.assertServe(Set.of(2), 1, 2, 3, 4);

        assertThat(ensemble.keptOn(4)).contains(1);
    }

    @Test
    void restoredVotersReportOneThatStillHasTheMembersOfItsRecovery() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        IntConsumer backup = ensemble.backUpAndWrite();
        ensemble.stop(2, 3);
        ensemble.recover(1, false);
        ensemble.fill(backup, 1, 2, 3);
        ensemble.serve(2, 3);
        ensemble.serve(1);

        ensemble.write(1, 3);

        assertThat(ensemble.site.log()).contains("3  ImpasseChanged[impasse=Impasse[cause=SERVES_ALONE, servers=[1]");
    }

    @Test
    void aRecoveryWithWritesStaysTheAdvisedSurvivor() {
        ScriptedOperator ensemble = withLostMajority(false);
        ensemble.serve(2, 3);
        ensemble.stop(2, 3);
        ensemble.recover(1, false);
        ensemble.serve(1);
        ensemble.write(1, 3);
        ensemble.stop(1);
        ensemble.site.configure(1, ScriptedOperator.THREE);

        ensemble.assertWait(1, 2);

        assertThat(ensemble.site.log()).contains("servers=[3], survivor=1").doesNotContain("survivor=2");
        ensemble.recover(1, true);
        ensemble.assertServe(Set.of(1, 3), 1, 2);
    }

    @Test
    void aRestoreWithTheWeightsOfARecoveryDoesNotOverruleTheOtherRestores() {
        ScriptedOperator ensemble = withLostMajority(true);
        Tree tree = ensemble.site.files(3).loadAsZooKeeper().tree().withZxid(Zxid.of(101_000, 1));
        ensemble.recover(1, false);
        ensemble.fill(
                server -> RestoredDirectory.write(
                        ensemble.site.scenario().machine(server).disk(), DirectoryState.DATA, tree),
                1,
                2,
                3);
        ensemble.serve(2, 3);
        ensemble.write(3, 3);
        ensemble.stop(2, 3);
        ensemble.serve(1);

        ensemble.assertServe(Set.of(1, 2, 3), 2, 3);
    }

    @Test
    void anEmptyServerForgetsARecoveryThatARestoreHasReplaced() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        IntConsumer backup = ensemble.backUpAndWrite();
        ensemble.stop(2, 3);
        ensemble.recover(1, true);
        ensemble.serve(1, 2);
        ensemble.assertServe(Set.of(1, 2), 3);
        ensemble.empty(2, 3);
        ensemble.assertWait(1, 2);
        ensemble.site.setCutOff(2, true);
        ensemble.fill(backup, 1, 3);
        ensemble.serve(1, 3);
        ensemble.site.setCutOff(2, false);

        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @Test
    void aLostServerForgetsARecoveryThatAFreshStartHasReplaced() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.stop(2, 3);
        ensemble.recover(1, true);
        ensemble.assertServe(Set.of(1), 1, 2);
        ensemble.start(3);
        while (!ensemble.site.log().contains("3  Warning")) {
            ensemble.site.scenario().passMillis(1);
        }
        ensemble.site.setCutOff(3, true);
        ensemble.empty(1, 2);
        ensemble.serve(1, 2);
        ensemble.write(2, 2);
        ensemble.site.setCutOff(3, false);

        ensemble.assertServe(Set.of(2), 1, 2, 3);

        assertThat(ensemble.keptOn(3)).contains(1);
    }

    /// Server 4 has run during the drill. With `reconfigurable`, it has also taken the recovered data.
    @ParameterizedTest
    @CsvSource({"false,false,false", "false,false,true", "false,true,false", "true,false,false", "true,false,true"})
    void aBystanderOfAnAbandonedDrillDoesNotStopTheMajority(boolean reconfigurable, boolean votes, boolean keepsDrill) {
        Members members =
                votes ? ScriptedOperator.THREE.withVoter(4).withVoter(5) : ScriptedOperator.THREE.withObserver(4);
        int[] majority = votes ? new int[] {2, 3, 5} : new int[] {2, 3};
        ScriptedOperator ensemble = new ScriptedOperator(reconfigurable, members);
        ensemble.serve(majority);
        ensemble.serve(1, 4);
        ensemble.write(3, 1);
        ensemble.stop(majority);
        ensemble.recover(1, false);
        ensemble.serve(1);
        ensemble.site.scenario().pass(10);
        ensemble.write(1, 2);
        ensemble.stop(1, 4);
        ensemble.site.configure(1, members);
        ensemble.serve(majority);
        ensemble.write(3, 3);
        if (keepsDrill) {
            ensemble.assertWait(1);
            ensemble.start(4);
            ensemble.site.scenario().pass(10);
            ensemble.assertServe(Set.of(1, 3), majority);
        }
        ensemble.empty(1);
        ensemble.serve(1);

        if (reconfigurable) {
            ensemble.rejoin(4);
        }
        ensemble.assertServe(Set.of(1, 3), 4);

        ensemble.stop(1, 2, 3, 4);
        ensemble.assertServe(Set.of(1, 3), 1, 2, 3, 4);
    }

    @Test
    void aWaitingObserverSoonNoticesThatTheVotersHaveALeader() {
        ScriptedOperator ensemble = new ScriptedOperator(false, ScriptedOperator.THREE.withObserver(4)).begun();
        ensemble.stop(2, 3);
        ensemble.empty(1);
        ensemble.assertWait(1, 2);
        ensemble.site.scenario().pass(45);

        ensemble.assertServe(Set.of(1), 3, 4);
    }

    @Test
    void anAbandonedRecoveryOfARestoreJoinsTheOtherRestores() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.fill(ensemble.backUpAndWrite(), 1, 2, 3);
        ensemble.recover(1, true);
        ensemble.serve(2, 3);

        ensemble.rejoin(1);
        ensemble.assertServe(Set.of(1), 1);
    }
}
