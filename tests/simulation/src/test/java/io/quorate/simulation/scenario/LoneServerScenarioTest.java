package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Event;
import io.quorate.simulation.operator.Members;
import io.quorate.simulation.operator.Site.Advice;
import io.quorate.simulation.operator.Software;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Servers that have run alone, and then meet other voters. See `docs/decisions/histories.md`.
final class LoneServerScenarioTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneServerGrowsWhenAllVotersRun(boolean reconfigurable) {
        ScriptedOperator ensemble = new ScriptedOperator(reconfigurable);
        ensemble.runAlone(1, 1);

        ensemble.assertWait(1, 2);
        ensemble.assertServe(Set.of(1), 1, 2, 3);
        ensemble.stop(1);
        ensemble.assertServe(Set.of(1), 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void emptyServersThatWereFirstYield(boolean reconfigurable) {
        ScriptedOperator ensemble = new ScriptedOperator(reconfigurable);
        ensemble.runAlone(1, 1);
        ensemble.serve(2, 3);

        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @Test
    void serversThatWereFirstAndHaveWritesGoOn() {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        ensemble.runAlone(1, 1);
        ensemble.serve(2, 3);
        ensemble.write(2, 2);

        ensemble.assertWait(1);

        ensemble.assertServe(Set.of(2), 2, 3);
        assertThat(ensemble.site.adviceOf(1)).isEqualTo(new Advice.Rejoin(List.of(1)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void threeShrinkToOneAndGrowAgain(boolean reconfigurable) {
        ScriptedOperator ensemble = new ScriptedOperator(reconfigurable).begun();
        ensemble.stop(1, 2);
        ensemble.runAlone(3, 2);

        ensemble.assertWait(3, 1);
        ensemble.assertServe(Set.of(1), 1, 2);
        ensemble.assertWait(3);
        ensemble.empty(1, 2);
        ensemble.assertServe(Set.of(1, 2), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberRejoinsWithoutAnElection(boolean reconfigurable) {
        ScriptedOperator ensemble = new ScriptedOperator(reconfigurable).begun();
        ensemble.runAlone(1);
        ensemble.write(3, 2);

        ensemble.rejoin(1);
        ensemble.assertServe(Set.of(1, 2), 1, 2, 3);

        assertThat(ensemble.epoch(3)).isEqualTo(1);
        assertThat(ensemble.keptOn(1)).containsExactly(1);
        assertThat(ensemble.reportsLostWrites(1)).isFalse();
    }

    @Test
    void aMemberThatRanAloneAndAnEmptyOneWaitForTheIntactServer() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.runAlone(1);
        ensemble.write(3, 2);
        ensemble.empty(2);
        ensemble.stop(3);

        ensemble.assertWait(1, 2);
        ensemble.start(3);
        ensemble.rejoin(1);
        ensemble.assertServe(Set.of(1, 2), 1, 2, 3);
    }

    @Test
    void aDirectoryThatRanStandaloneDoesNotWinZooKeepersNextElection() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begunByZooKeeper();
        ensemble.stop(2);
        ensemble.site.install(2, Software.QUORATE);
        ensemble.serve(2);
        ensemble.stop(1);
        ensemble.site.install(1, Software.QUORATE);
        ensemble.site.configure(1, Members.STANDALONE);
        ensemble.serve(1);
        ensemble.stop(1);
        ensemble.write(2, 2);
        ensemble.site.install(1, Software.ZOOKEEPER);
        ensemble.site.configure(1, ScriptedOperator.THREE);
        ensemble.stop(3);
        ensemble.serve(1, 2);

        ensemble.assertServe(Set.of(1, 2), 2);
    }

    @Test
    void aNewMachineJoinsAZooKeeperLeader() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begunByZooKeeper();
        long epoch = ensemble.epoch(3);
        ensemble.empty(1);
        ensemble.site.install(1, Software.QUORATE);
        ensemble.runAlone(1);

        ensemble.assertServe(Set.of(1), 1);

        assertThat(ensemble.epoch(3)).isEqualTo(epoch);
        ensemble.stop(3);
        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newMachinesThatWereEachTriedOutFormAnEnsemble(boolean reconfigurable) {
        ScriptedOperator ensemble = new ScriptedOperator(reconfigurable);
        List.of(1, 2, 3).forEach(ensemble::runAlone);

        ensemble.assertServe(Set.of(), 1, 2);
        ensemble.assertServe(Set.of(), 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withWritesOnBothSidesTheServerWaitsUntilOneSideIsGivenUp(boolean keepsEnsemble) {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.runAlone(1, 2);
        ensemble.write(3, 3);

        ensemble.assertWait(1);
        ensemble.stop(2, 3);
        ensemble.assertServe(Set.of(1, 3), 2, 3);
        ensemble.assertWait(1);

        assertThat(List.of(1, 2, 3)).map(ensemble.site::adviceOf).containsOnly(new Advice.Rejoin(List.of(1)));
        assertThat(ensemble.site.writesInFiles(1, SimulatedFiles::isZooKeepers)).containsExactly(1, 2);
        ensemble.empty(keepsEnsemble ? new int[] {1} : new int[] {2, 3});
        ensemble.assertServe(Set.of(1, keepsEnsemble ? 3 : 2), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWaitingServerDoesNotWinTheNextElectionOfAnIdleEnsemble(boolean restarts) {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.runAlone(1, 2);
        ensemble.assertWait(1);

        ensemble.stop(restarts ? new int[] {1, 3} : new int[] {3});

        ensemble.assertWait(1, 2);
        ensemble.assertServe(Set.of(1), 2, 3);
        ensemble.empty(2, 3);
        ensemble.assertServe(Set.of(1, 2), 1, 2, 3);
    }

    /// Neither history has an id, as after a migration from ZooKeeper.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSpareMachineWithTheDataOfAnotherEnsembleWaits(boolean keepsEnsemble) {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        for (int i = 0; i < 5; i++) {
            ensemble.stop(1, 2, 3);
            ensemble.serve(1, 2, 3);
        }
        ensemble.write(3, 2);
        ensemble.stop(1);
        ensemble.site.removeQuoratesFiles(1);
        ensemble.empty(2, 3);
        ensemble.serve(2, 3);
        ensemble.write(3, 3);
        ensemble.stop(2, 3);
        List.of(2, 3).forEach(ensemble.site::removeQuoratesFiles);
        ensemble.serve(2, 3);

        ensemble.assertWait(1);

        assertThat(ensemble.epoch(3)).isEqualTo(2);
        assertThat(ensemble.site.adviceOf(1)).isEqualTo(new Advice.Rejoin(List.of(1)));
        ensemble.stop(1, 3);
        ensemble.start(1);
        ensemble.assertServe(Set.of(3), 2, 3);
        ensemble.empty(keepsEnsemble ? new int[] {1} : new int[] {2, 3});
        ensemble.assertServe(keepsEnsemble ? Set.of(3) : Set.of(1, 2), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVoterThatReturnsFromAStagingEnsembleWaits(boolean isRestored) {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.stop(1);
        ensemble.write(3, 2);
        if (isRestored) {
            ensemble.fill(ensemble.site.backUp(3), 1, 4);
        }
        List.of(1, 4).forEach(server -> ensemble.site.configure(server, new Members(List.of(1, 4), List.of())));
        ensemble.serve(1, 4);
        ensemble.write(1, 3);
        ensemble.stop(1, 4);
        ensemble.site.configure(1, ScriptedOperator.THREE);

        ensemble.assertWait(1);

        ensemble.assertServe(Set.of(1, 2), 2, 3);
        assertThat(ensemble.epoch(3)).isOne();
        assertThat(ensemble.site.adviceOf(1)).isEqualTo(new Advice.Rejoin(List.of(1)));
    }

    @Test
    void theAclOfTheRootIsAWrite() {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        List<Acl> locked = List.of(new Acl(Acl.READ_ONLY.getFirst().permissions(), new Identity("ip", "10.0.0.1")));
        ensemble.site.configure(1, Members.STANDALONE);
        ensemble.serve(1);
        ensemble.site
                .scenario()
                .client(1)
                .send(new Request.SetAcl("/", locked, -1))
                .await();
        ensemble.stop(1);
        ensemble.site.configure(1, ScriptedOperator.THREE);

        ensemble.serve(1, 2, 3);

        assertThat(Objects.requireNonNull(ensemble.site.scenario().tree(2).find("/"))
                        .acl())
                .isEqualTo(locked);
    }

    /// A new connection first repeats the sender's last notification for this server, however old that is.
    @Test
    void outdatedNotificationsMakeNoClone() {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        Scenario scenario = ensemble.site.scenario();
        Map<Integer, Event.NotificationReceived> outdated = new TreeMap<>();
        scenario.watch(1, moment -> {
            if (moment instanceof Event.NotificationReceived received
                    && received.notification().state() != ServerState.LOOKING) {
                outdated.putIfAbsent((int) received.from().value(), received);
            }
            return false;
        });
        ensemble.begun().stop(1, 2, 3);
        ensemble.serve(1, 2, 3);
        ensemble.write(3, 2);
        ensemble.stop(1);
        ensemble.site.setCutOff(1, true);
        ensemble.assertWait(1);

        outdated.values().forEach(notification -> scenario.faults().deliverLate(1, notification));
        scenario.pass(1);
        ensemble.site.setCutOff(1, false);

        ensemble.assertServe(Set.of(1, 2), 1);
    }

    /// The first notifications for it are the last ones from its former time, which show no write.
    @Test
    void aVoterThatLeftBeforeTheFirstWriteAlsoWaits() {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        ensemble.serve(2, 3);
        ensemble.serve(1);
        ensemble.site.scenario().client(3).closeSession();
        ensemble.site.scenario().pass(5);
        ensemble.stop(1);
        ensemble.site.scenario().isolate(2, 3);
        List.of(1, 4).forEach(server -> ensemble.site.configure(server, new Members(List.of(1, 4), List.of())));
        ensemble.serve(1, 4);
        ensemble.write(1, 2);
        ensemble.stop(1, 4);
        ensemble.site.configure(1, ScriptedOperator.THREE);
        ensemble.write(3, 1);
        ensemble.start(1);
        ensemble.site.scenario().pass(3);
        ensemble.site.scenario().heal();

        ensemble.assertWait(1);

        ensemble.assertServe(Set.of(1), 2, 3);
        assertThat(ensemble.epoch(3)).isOne();
    }

    @Test
    void aMachineWithTheHigherEpochOfAnotherEnsembleCanBeAdded() {
        ScriptedOperator ensemble = new ScriptedOperator(true).begun();
        for (int i = 0; i < 3; i++) {
            ensemble.stop(1, 2, 3);
            ensemble.serve(1, 2, 3);
        }
        ensemble.stop(1);
        ensemble.empty(2, 3);
        Members two = new Members(List.of(2, 3), List.of());
        List.of(2, 3).forEach(server -> ensemble.site.configure(server, two));
        ensemble.serve(2, 3);
        ensemble.write(3, 2);
        ensemble.site.configure(1, two.withObserver(1));

        ensemble.rejoin(1);
        ensemble.assertServe(Set.of(2), 1);

        assertThat(ensemble.site.reconfigure(3, ScriptedOperator.THREE)).isTrue();
        assertThat(ensemble.keptOn(1)).contains(1);
    }

    @Test
    void aHistoryThatZooKeeperHasContinuedIsNoLongerNew() {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        ensemble.runAlone(1, 1);
        ensemble.site.install(1, Software.ZOOKEEPER);
        ensemble.assertServe(Set.of(1), 1, 2, 3);
        ensemble.stop(1);
        ensemble.assertServe(Set.of(1), 2, 3);
        ensemble.write(2, 2);

        ensemble.site.install(1, Software.QUORATE);

        ensemble.assertServe(Set.of(1, 2), 1);
    }

    @Test
    void emptiedServersYieldToDataWithoutAnId() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.stop(1);
        ensemble.site.removeQuoratesFiles(1);
        ensemble.empty(2, 3);
        ensemble.serve(2, 3);

        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @Test
    void equalZxidsDoNotMixTwoTrees() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.stop(1);
        ensemble.site.removeQuoratesFiles(1);
        ensemble.empty(2, 3);
        ensemble.serve(2, 3);
        ensemble.write(3, 2);

        ensemble.rejoin(1);
        ensemble.assertServe(Set.of(2), 1, 2, 3);

        assertThat(ensemble.keptOn(1)).containsExactly(1);
    }

    @Test
    void aZooKeeperWithTheSameZxidIsNoCopy() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.stop(3);
        ensemble.site.configure(3, new Members(List.of(3), List.of()));
        ensemble.assertServe(Set.of(1), 1, 2, 3);
        ensemble.write(3, 2);
        ensemble.write(2, 3);
        assertThat(ensemble.site.scenario().tree(3).zxid())
                .isEqualTo(ensemble.site.scenario().tree(2).zxid());
        ensemble.stop(1, 2, 3);
        ensemble.site.configure(3, ScriptedOperator.THREE);
        ensemble.site.install(2, Software.ZOOKEEPER);

        ensemble.assertWait(2, 3);
    }

    @Test
    void twoVotersThatHaveBothRunAloneElectOneOfThem() {
        ScriptedOperator ensemble = new ScriptedOperator(false, new Members(List.of(2, 3), List.of())).begun();
        ensemble.stop(2, 3);
        List.of(2, 3).forEach(ensemble::runAlone);

        ensemble.assertServe(Set.of(1), 2, 3);
    }

    @Test
    void theServerWithAllWritesIsAdvisedAsTheSurvivor() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.stop(1, 2, 3);
        ensemble.runAlone(3, 2);

        ensemble.assertWait(2, 3);

        assertThat(ensemble.site.log()).contains("cause=ABSENT_VOTERS, servers=[1], survivor=3");
    }

    @Test
    void machinesFromOneTriedOutImageReportNoLostWrites() {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        ensemble.runAlone(2);
        ensemble.fill(ensemble.site.copy(2), 3);
        ensemble.runAlone(1, 1);
        ensemble.site.removeQuoratesFiles(1);
        ensemble.serve(2, 3);
        ensemble.site.scenario().client(2).closeSession();
        ensemble.site.scenario().pass(1);

        ensemble.assertServe(Set.of(1), 1, 2, 3);

        assertThat(List.of(2, 3)).noneMatch(ensemble::reportsLostWrites);
    }

    @Test
    void aDamagedServerThatRanAloneReportsItsWrites() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.runAlone(1, 2);
        Map<Path, byte[]> files = ensemble.site.files(1).contents();
        files.replaceAll((file, content) ->
                file.toString().contains("snapshot.") ? Arrays.copyOf(content, content.length / 2) : content);
        ensemble.site.files(1).replaceWith(files);
        ensemble.site.files(1).delete(name -> name.startsWith("log.1"));

        ensemble.assertServe(Set.of(1), 1, 2, 3);
        assertThat(ensemble.reportsLostWrites(1)).isTrue();
    }

    @Test
    void twoStandaloneServersWaitUntilOneGivesUp() {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        ensemble.runAlone(1, 1);
        ensemble.runAlone(2, 2);
        ensemble.assertWait(1, 2);
        ensemble.assertWait(3);

        ensemble.rejoin(2);

        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }
}
