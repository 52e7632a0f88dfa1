package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.operator.Members;
import io.quorate.simulation.operator.Site.Advice;
import io.quorate.tree.Tree;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Directories that have one fork's name, or its files, and have then been used separately.
final class CopiedForkScenarioTest {
    private static final Members OBSERVED = new Members(List.of(1), List.of(2));

    /// Server 1 has made write 1 standalone, and servers 2 and 3 have copies of its files.
    private static ForkedEnsemble copied(boolean onlySnapshotsAndLogs) {
        ForkedEnsemble ensemble = new ForkedEnsemble(false);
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
    void theOriginalBeatsOlderCopies(boolean onlySnapshotsAndLogs) {
        ForkedEnsemble ensemble = copied(onlySnapshotsAndLogs);
        ensemble.runAlone(1, 2);

        ensemble.assertServe(Set.of(1, 2), 1, 2);
        ensemble.assertServe(Set.of(1, 2), 3);
        assertThat(List.of(1, 2, 3)).noneMatch(ensemble::reportsLostWrites);
    }

    @Test
    void theOriginalBeatsCopiesThatWereStartedMoreOften() {
        ForkedEnsemble ensemble = copied(false);
        ensemble.runAlone(1, 2);
        List.of(2, 2, 3, 3).forEach(ensemble::runAlone);

        ensemble.assertServe(Set.of(1, 2), 1, 2);
        ensemble.assertServe(Set.of(1, 2), 3);
        assertThat(List.of(1, 2, 3)).noneMatch(ensemble::reportsLostWrites);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOriginalJoinsCopiesThatHaveAllItsWrites(boolean onlySnapshotsAndLogs) {
        ForkedEnsemble ensemble = copied(onlySnapshotsAndLogs);
        ensemble.runAlone(1);
        ensemble.serve(2, 3);
        ensemble.write(2, 2);

        ensemble.assertServe(Set.of(1, 2), 1, 2, 3);
        assertThat(ensemble.reportsLostWrites(1)).isFalse();
    }

    @Test
    void theOriginalWaitsIfCopiesServeWithoutItsLastWrite() {
        ForkedEnsemble ensemble = new ForkedEnsemble(false);
        ensemble.site.configure(1, Members.STANDALONE);
        ensemble.serve(1);
        ensemble.write(1, 1);
        ensemble.fill(ensemble.site.copy(1), 2, 3);
        ensemble.write(1, 2);
        ensemble.stop(1);
        ensemble.site.configure(1, ForkedEnsemble.THREE);
        ensemble.serve(2, 3);

        ensemble.assertWait(1);
        assertThat(List.of(1, 2, 3)).map(ensemble.site::adviceOf).containsOnly(new Advice.GiveUpOneSide(List.of(1)));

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
        ForkedEnsemble ensemble = new ForkedEnsemble(false);
        ensemble.site.configure(1, Members.STANDALONE);
        ensemble.serve(1);
        ensemble.write(1, 1);
        Tree older = ensemble.site.scenario().tree(1);
        ensemble.write(1, 2);
        ensemble.fill(ensemble.site.copy(1), 2, 3);
        ensemble.site.scenario().machine(1).restore(older);
        ensemble.assertServe(Set.of(1), 1);
        ensemble.stop(1);
        ensemble.site.configure(1, ForkedEnsemble.THREE);
        ensemble.serve(2, 3);

        ensemble.assertWait(1);
    }

    @Test
    void restoresThatWereOnlyLookedAtLoseNothing() {
        ForkedEnsemble ensemble = new ForkedEnsemble(false).begun();
        ensemble.fill(ensemble.site.backUp(3), 1, 2, 3);
        List.of(1, 2, 3).forEach(ensemble::runAlone);

        ensemble.assertServe(Set.of(1), 1, 2, 3);
        assertThat(List.of(1, 2, 3)).noneMatch(ensemble::reportsLostWrites);
    }

    @Test
    void copiesWithDifferentWritesDoNotElectEachOther() {
        ForkedEnsemble ensemble = copied(false);
        ensemble.runAlone(1, 2);
        ensemble.runAlone(2, 3);

        ensemble.assertWait(1, 2);
        ensemble.recover(1, true);
        ensemble.assertServe(Set.of(1, 2), 1, 2, 3);
        assertThat(ensemble.reportsLostWrites(2)).isTrue();
    }

    private static ForkedEnsemble observedOnlyVoter() {
        ForkedEnsemble ensemble = new ForkedEnsemble(false, OBSERVED);
        ensemble.serve(1, 2);
        ensemble.write(1, 1);
        return ensemble;
    }

    @Test
    void theObserverOfAnOnlyVoterRunsAloneWithoutUnseatingIt() {
        ForkedEnsemble ensemble = observedOnlyVoter();
        ensemble.runAlone(2);

        ensemble.assertServe(Set.of(1), 1, 2);
        assertThat(ensemble.epoch(1)).isEqualTo(1);
        assertThat(ensemble.reportsLostWrites(2)).isFalse();

        ensemble.runAlone(2, 2);
        ensemble.assertWait(2);
    }

    @Test
    void theObserverReportsWhatItsOnlyVoterHasLost() {
        ForkedEnsemble ensemble = observedOnlyVoter();
        ensemble.empty(1);

        ensemble.assertServe(Set.of(), 1, 2);
        assertThat(ensemble.reportsLostWrites(2)).isTrue();
    }

    @Test
    void zooKeepersFilesMayBeCopiedOverDirectoriesThatWereTriedOut() {
        ForkedEnsemble ensemble = new ForkedEnsemble(false).begun();
        ensemble.stop(1, 2, 3);
        ensemble.site.removeQuoratesFiles(3);
        Map<Path, byte[]> files = ensemble.site.files(3).contents();
        for (int server : List.of(1, 2, 3)) {
            ensemble.empty(server);
            ensemble.site.configure(server, Members.STANDALONE);
            ensemble.serve(server);
            ensemble.stop(server);
            ensemble.site.configure(server, ForkedEnsemble.THREE);
            Map<Path, byte[]> merged = ensemble.site.files(server).contents();
            merged.putAll(files);
            ensemble.site.files(server).replaceWith(merged);
        }

        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }
}
