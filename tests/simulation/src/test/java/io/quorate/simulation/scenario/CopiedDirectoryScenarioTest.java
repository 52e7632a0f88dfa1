package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Zxid;
import io.quorate.simulation.operator.Members;
import io.quorate.simulation.operator.Site.Advice;
import io.quorate.simulation.operator.Software;
import io.quorate.tree.Tree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Directories that have one server's files, and have then been used separately.
final class CopiedDirectoryScenarioTest {
    private static final Members OBSERVED = new Members(List.of(1), List.of(2));

    /// Server 1 has made write 1 standalone, and servers 2 and 3 have copies of its files.
    private static ScriptedOperator copied(boolean onlySnapshotsAndLogs) {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        ensemble.runAlone(1, 1);
        ensemble.fill(ensemble.site.copy(1), 2, 3);
        if (onlySnapshotsAndLogs) {
            List.of(2, 3)
                    .forEach(
                            server -> ensemble.site.files(server).delete(name -> !name.matches("(log|snapshot)\\..*")));
        }
        return ensemble;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOriginalWithFurtherWritesDoesNotElectACopy(boolean onlySnapshotsAndLogs) {
        ScriptedOperator ensemble = copied(onlySnapshotsAndLogs);
        ensemble.runAlone(1, 2);

        ensemble.assertWait(1, 2);
        ensemble.empty(3);
        ensemble.start(3);
        ensemble.rejoin(2);
        ensemble.assertServe(Set.of(1, 2), 1, 2, 3);
    }

    @Test
    void equalCopiesElectEachOther() {
        ScriptedOperator ensemble = copied(false);

        ensemble.assertServe(Set.of(1), 2, 3);
        ensemble.assertServe(Set.of(1), 1);
        assertThat(List.of(1, 2, 3)).allMatch(server -> ensemble.keptOn(server).isEmpty());
    }

    /// Leaves the files of a standalone ZooKeeper, with the same znodes.
    private static void moveToEpochZero(ScriptedOperator ensemble, int server, int txns) {
        Tree tree = ensemble.site.files(server).loadAsZooKeeper().tree();
        ensemble.empty(server);
        Scenario scenario = ensemble.site.scenario();
        new DiskCopy(scenario.machine(server).disk(), scenario.world().setting().storage())
                .fill(tree.withZxid(Zxid.of(0, txns)));
        ensemble.site.files(server).delete(name -> !name.startsWith("snapshot."));
    }

    @Test
    void onlyEqualCopiesOfAStandaloneZooKeeperElectEachOther() {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        for (int server : List.of(2, 1)) {
            ensemble.runAlone(server, server);
            moveToEpochZero(ensemble, server, 100 - server);
        }
        ensemble.fill(ensemble.site.copy(2), 3);

        ensemble.assertWait(1, 2);
        ensemble.assertServe(Set.of(2), 2, 3);

        ensemble.rejoin(1);
        ensemble.assertServe(Set.of(2), 1);
        assertThat(ensemble.keptOn(1)).containsExactly(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStandaloneZooKeeperLeadsAUsedMachineOutOfEpochZero(boolean isCopy) {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        ensemble.runAlone(3, 1);
        if (isCopy) {
            ensemble.fill(ensemble.site.copy(3), 2);
            moveToEpochZero(ensemble, 2, 50);
        } else {
            ensemble.runAlone(2);
        }
        ensemble.runAlone(3, 2);
        moveToEpochZero(ensemble, 3, 100);
        ensemble.site.install(3, Software.ZOOKEEPER);

        if (!isCopy) {
            ensemble.assertWait(2, 3);
            ensemble.start(1);
        }
        ensemble.assertServe(Set.of(1, 2), 2, 3);
    }

    @Test
    void unusedClonesOfAnOlderImageYieldToDataWithoutAnId() {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        ensemble.runAlone(1);
        IntConsumer image = ensemble.site.copy(1);
        ensemble.empty(1);
        ensemble.begun().stop(1);
        ensemble.site.removeQuoratesFiles(1);
        ensemble.fill(image, 2, 3);

        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @Test
    void unusedMachinesOfOneImageYieldToTheOneWithWrites() {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        ensemble.runAlone(1);
        ensemble.fill(ensemble.site.copy(1), 2, 3);
        ensemble.runAlone(1, 1);
        List.of(2, 3).forEach(ensemble::runAlone);
        ensemble.serve(2, 3);

        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aUsedMachineThatListsItselfAsAVoterJoinsAnOnlyVoter(boolean isCopy) {
        Members one = Members.STANDALONE.withVoter(1);
        ScriptedOperator ensemble = new ScriptedOperator(true, one);
        ensemble.serve(1);
        ensemble.write(1, 1);
        if (isCopy) {
            ensemble.fill(ensemble.site.copy(1), 2);
            ensemble.site.removeQuoratesFiles(2);
        } else {
            ensemble.runAlone(2);
        }
        ensemble.site.configure(2, one.withVoter(2));

        if (isCopy) {
            ensemble.rejoin(2);
        }
        ensemble.assertServe(Set.of(1), 2);

        assertThat(ensemble.site.reconfigure(1, one.withVoter(2))).isTrue();
    }

    @Test
    void theOriginalWaitsIfCopiesServeWithoutItsLastWrite() {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        ensemble.site.configure(1, Members.STANDALONE);
        ensemble.serve(1);
        ensemble.write(1, 1);
        ensemble.fill(ensemble.site.copy(1), 2, 3);
        ensemble.write(1, 2);
        ensemble.stop(1);
        ensemble.site.configure(1, ScriptedOperator.THREE);
        ensemble.serve(2, 3);

        ensemble.assertWait(1);
        assertThat(List.of(1, 2, 3)).map(ensemble.site::adviceOf).containsOnly(new Advice.Rejoin(List.of(1)));

        ensemble.stop(1);
        for (int election = 0; election < 9; election++) {
            ensemble.stop(2, 3);
            ensemble.serve(2, 3);
            ensemble.write(3, 10 + election);
        }
        ensemble.assertWait(1);
    }

    @Test
    void aRestoreOverHttpIsAWriteThatTheCopiesLack() {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        ensemble.site.configure(1, Members.STANDALONE);
        ensemble.serve(1);
        ensemble.write(1, 1);
        Tree older = ensemble.site.scenario().tree(1);
        ensemble.write(1, 2);
        ensemble.fill(ensemble.site.copy(1), 2, 3);
        ensemble.site.scenario().machine(1).restore(older);
        ensemble.assertServe(Set.of(1), 1);
        ensemble.stop(1);
        ensemble.site.configure(1, ScriptedOperator.THREE);
        ensemble.serve(2, 3);

        ensemble.assertWait(1);
    }

    @Test
    void restoresThatWereOnlyLookedAtLoseNothing() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.fill(ensemble.site.backUp(3), 1, 2, 3);
        List.of(1, 2, 3).forEach(ensemble::runAlone);

        ensemble.assertServe(Set.of(1), 1, 2, 3);
        assertThat(List.of(1, 2, 3)).noneMatch(ensemble::reportsLostWrites);
    }

    @Test
    void copiesWithDifferentWritesDoNotElectEachOther() {
        ScriptedOperator ensemble = copied(false);
        ensemble.runAlone(1, 2);
        ensemble.runAlone(2, 3);

        ensemble.assertWait(1, 2);
        ensemble.recover(1, true);
        ensemble.assertServe(Set.of(1, 2), 1, 2);
        assertThat(ensemble.reportsLostWrites(2)).isTrue();
    }

    private static ScriptedOperator observedOnlyVoter() {
        ScriptedOperator ensemble = new ScriptedOperator(false, OBSERVED);
        ensemble.serve(1, 2);
        ensemble.write(1, 1);
        return ensemble;
    }

    @Test
    void theObserverOfAnOnlyVoterRunsAloneWithoutUnseatingIt() {
        ScriptedOperator ensemble = observedOnlyVoter();
        ensemble.runAlone(2);

        ensemble.rejoin(2);
        ensemble.assertServe(Set.of(1), 1, 2);
        assertThat(ensemble.epoch(1)).isEqualTo(1);
        assertThat(ensemble.reportsLostWrites(2)).isFalse();

        ensemble.runAlone(2, 2);
        ensemble.assertWait(2);
    }

    @Test
    void anObserverNamesNoCommandAfterTheWaitHasEnded() {
        ScriptedOperator ensemble = new ScriptedOperator(false, ScriptedOperator.THREE.withObserver(4)).begun();
        ensemble.runAlone(1, 2);
        ensemble.stop(4);
        ensemble.assertWait(1);
        ensemble.serve(4);

        ensemble.rejoin(1);

        ensemble.assertServe(Set.of(1), 1, 4);
        assertThat(List.of(1, 2, 3, 4)).map(ensemble.site::adviceOf).containsOnlyNulls();
    }

    @Test
    void anObserverFollowsTheVoterThatAnEditHasLeft() {
        ScriptedOperator ensemble = new ScriptedOperator(false, new Members(List.of(1, 3), List.of(2)));
        ensemble.serve(1, 2, 3);
        ensemble.write(3, 1);
        ensemble.stop(1, 2, 3);
        List.of(1, 2).forEach(server -> ensemble.site.configure(server, OBSERVED));

        ensemble.assertServe(Set.of(1), 1, 2);
    }

    @Test
    void theObserverKeepsWhatItsOnlyVoterHasLost() {
        ScriptedOperator ensemble = observedOnlyVoter();
        ensemble.empty(1);

        ensemble.assertServe(Set.of(), 1);
        ensemble.rejoin(2);
        ensemble.assertServe(Set.of(), 2);
        assertThat(ensemble.keptOn(2)).containsExactly(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replacementsFromTheFirstImageDoNotOverruleTheSurvivor(boolean areFirst) {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        ensemble.runAlone(1);
        IntConsumer image = ensemble.site.copy(1);
        ensemble.fill(image, 2, 3);
        ensemble.begun().fill(image, 2, 3);
        List.of(2, 3).forEach(ensemble::runAlone);
        if (areFirst) {
            ensemble.stop(1);
            ensemble.serve(2, 3);
        } else {
            ensemble.assertWait(2);
        }

        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Quorate", "ZooKeeper", "standalone ZooKeeper"})
    void filesMayBeCopiedOverDirectoriesThatWereTriedOut(String source) {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.stop(1, 2, 3);
        if (source.equals("ZooKeeper")) {
            ensemble.site.removeQuoratesFiles(3);
        } else if (source.equals("standalone ZooKeeper")) {
            moveToEpochZero(ensemble, 3, 100);
        }
        Map<Path, byte[]> files = ensemble.site.files(3).contents();
        for (int server : List.of(1, 2, 3)) {
            ensemble.empty(server);
            ensemble.site.configure(server, Members.STANDALONE);
            // The znodes have zxids of epoch 1, but a standalone ZooKeeper is always behind a tried-out server.
            for (int starts = source.startsWith("standalone") ? 2 : 1; starts > 0; starts--) {
                ensemble.serve(server);
                ensemble.stop(server);
            }
            ensemble.site.configure(server, ScriptedOperator.THREE);
            Map<Path, byte[]> merged = ensemble.site.files(server).contents();
            merged.putAll(files);
            ensemble.site.files(server).replaceWith(merged);
        }

        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @Test
    void zooKeeperMayHaveContinuedDirectoriesThatWereTriedOut() {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        List<Map<Path, byte[]>> records = new ArrayList<>();
        for (int server : List.of(1, 2, 3)) {
            ensemble.site.configure(server, Members.STANDALONE);
            ensemble.serve(server);
            ensemble.site.scenario().pass(1);
            ensemble.stop(server);
            records.add(ensemble.site.files(server).contents());
            ensemble.empty(server);
            ensemble.site.configure(server, ScriptedOperator.THREE);
            ensemble.site.scenario().faults().jumpClock(server, 3_600_000);
        }
        ensemble.begunByZooKeeper().stop(1, 2, 3);
        for (int server : List.of(1, 2, 3)) {
            records.get(server - 1).putAll(ensemble.site.files(server).contents());
            ensemble.site.files(server).replaceWith(records.get(server - 1));
            ensemble.site.install(server, Software.QUORATE);
        }

        ensemble.assertServe(Set.of(1), 1, 2);
        ensemble.assertServe(Set.of(1), 3);
        assertThat(List.of(1, 2, 3)).noneMatch(ensemble::reportsLostWrites);
    }
}
