package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.operator.Members;
import io.quorate.simulation.operator.Site.Advice;
import io.quorate.simulation.operator.Software;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `quorate restore` on some of the servers. See `docs/decisions/histories.md`.
final class RestoredBackupScenarioTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredMajorityIsServed(boolean reconfigurable) {
        ScriptedOperator ensemble = new ScriptedOperator(reconfigurable).begun();
        ensemble.fill(ensemble.backUpAndWrite(), 1, 2);

        ensemble.assertWait(1);
        ensemble.assertServe(Set.of(1), 1, 2);
        ensemble.rejoin(3);
        ensemble.assertServe(Set.of(1), 3);

        assertThat(ensemble.keptOn(3)).contains(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerThatIsLeftOutOfTheSecondRestoreOfOneBackupWaits(boolean startsFirst) {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        IntConsumer backup = ensemble.backUpAndWrite();
        ensemble.fill(backup, 1, 2, 3);
        ensemble.serve(1, 2, 3);
        ensemble.write(3, 3);
        ensemble.stop(3);
        ensemble.fill(backup, 1, 2);

        if (startsFirst) {
            ensemble.assertWait(1, 3);
        }
        ensemble.assertServe(Set.of(1), 1, 2);
        ensemble.write(2, 4);
        ensemble.assertWait(3);
        ensemble.stop(2);
        ensemble.assertWait(1, 3);
        ensemble.assertServe(Set.of(1, 4), 1, 2);
        ensemble.rejoin(3);
        ensemble.assertServe(Set.of(1, 4), 3);

        assertThat(ensemble.keptOn(3)).contains(3);
    }

    @ParameterizedTest
    @EnumSource(names = {"QUORATE", "ZOOKEEPER"})
    void aRestoredServerThatStartsLateJoinsWithoutACommand(Software leader) {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.fill(ensemble.backUpAndWrite(), 1, 2, 3);
        ensemble.site.install(3, leader);
        ensemble.serve(2, 3);
        ensemble.write(2, 3);

        ensemble.assertServe(Set.of(1, 3), 1);
        assertThat(ensemble.keptOn(1)).isEmpty();

        ensemble.stop(3);
        ensemble.site.install(3, Software.QUORATE);
        ensemble.assertServe(Set.of(1, 3), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aRestoreIsServedAfterACrashAtAnyTimeOfItsFirstElection(int crashing) {
        for (int millis = 0; millis < 20; millis++) {
            ScriptedOperator ensemble = new ScriptedOperator(false).begun();
            ensemble.fill(ensemble.backUpAndWrite(), 1, 2, 3);
            ensemble.start(2, 3);
            ensemble.site.holdsWithin(5000, () -> ensemble.site.scenario().isLeading(3));
            ensemble.site.scenario().passMillis(millis);
            ensemble.stop(crashing);
            ensemble.start(1);
            ensemble.site.scenario().pass(millis % 2);

            ensemble.assertServe(Set.of(1), 1, 2, 3);
        }
    }

    @Test
    void anIdleServerOfTheFirstRestoreDoesNotUnseatTheSecond() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        IntConsumer backup = ensemble.backUpAndWrite();
        ensemble.fill(backup, 1, 2, 3);
        for (int epochs = 0; epochs < 4; epochs++) {
            ensemble.stop(1, 2, 3);
            ensemble.serve(1, 2, 3);
        }
        ensemble.site.scenario().isolate(3);
        ensemble.fill(backup, 1, 2);
        ensemble.serve(1, 2);
        ensemble.write(2, 3);

        ensemble.site.scenario().heal();

        ensemble.rejoin(3);
        ensemble.assertServe(Set.of(1, 3), 1, 2, 3);
    }

    @Test
    void aServerThatIsRestoredAgainDoesNotElectOneThatHasMissedTheWrites() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        IntConsumer backup = ensemble.backUpAndWrite();
        ensemble.fill(backup, 1, 2, 3);
        ensemble.serve(1, 2, 3);
        ensemble.stop(1);
        ensemble.write(3, 3);
        ensemble.stop(3);
        ensemble.fill(backup, 2);

        ensemble.assertWait(1, 2);
        ensemble.assertServe(Set.of(1, 3), 1, 2, 3);
    }

    @Test
    void aRestoreIsServedAmongZooKeepers() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        ensemble.fill(ensemble.backUpAndWrite(), 1, 2, 3);
        ensemble.site.install(1, Software.ZOOKEEPER);

        ensemble.assertServe(Set.of(1), 1, 2);
        ensemble.assertServe(Set.of(1), 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredMinorityWaits(boolean reconfigurable) {
        ScriptedOperator ensemble = new ScriptedOperator(reconfigurable).begun();
        IntConsumer backup = ensemble.backUpAndWrite();

        for (int server : List.of(1, 2, 3)) {
            ensemble.fill(backup, server);
            ensemble.rejoin(server);
            ensemble.assertServe(Set.of(1, 2), 1, 2, 3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredAnEmptyAndAnIntactServerOfferBothChoices(boolean keepsRestore) {
        ScriptedOperator ensemble = new ScriptedOperator(keepsRestore).begun();
        ensemble.fill(ensemble.backUpAndWrite(), 1);
        ensemble.empty(2);
        ensemble.stop(3);

        ensemble.assertWait(1, 2);
        ensemble.assertWait(3);

        assertThat(List.of(1, 2, 3))
                .map(ensemble.site::adviceOf)
                .containsOnly(new Advice.KeepOneSide(List.of(List.of(1), List.of(3))));
        assertThat(ensemble.site.rejoin(2)).isFalse();
        ensemble.rejoin(keepsRestore ? 3 : 1);
        ensemble.assertServe(keepsRestore ? Set.of(1) : Set.of(1, 2), 1, 2, 3);
        assertThat(ensemble.site.rejoin(1)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void differentRestoresWaitForARecovery(boolean reconfigurable) {
        ScriptedOperator ensemble = new ScriptedOperator(reconfigurable).begun();
        ensemble.fill(ensemble.backUpAndWrite(), 1);
        ensemble.fill(ensemble.site.backUp(3), 2);
        ensemble.empty(3);

        ensemble.assertWait(1, 2, 3);

        assertThat(ensemble.site.adviceOf(3)).isEqualTo(new Advice.KeepOneSide(List.of(List.of(1), List.of(2))));
        ensemble.recover(1, true);
        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackupSeedsOneServerEvenIfTheOthersAreFirst(boolean reconfigurable) {
        ScriptedOperator ensemble = new ScriptedOperator(reconfigurable).begun();
        ensemble.fill(ensemble.backUpAndWrite(), 1);
        ensemble.empty(2, 3);
        ensemble.serve(2, 3);

        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @Test
    void aRestoredStandaloneServerGrows() {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        IntConsumer backup = ensemble.site.backUp(3);
        ensemble.empty(2, 3);
        ensemble.fill(backup, 1);
        ensemble.runAlone(1);

        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @Test
    void aRestoredServerNamesTheWaitAlthoughItsListLacksTheLeader() {
        var four = new Members(List.of(1, 2, 3, 4), List.of());
        var operator = new ScriptedOperator(false).begun();
        IntConsumer backup = operator.backUpAndWrite();
        operator.stop(1, 2, 3);
        four.all().forEach(server -> operator.site.configure(server, four));
        operator.serve(1, 2, 3, 4);
        operator.stop(1, 2, 3, 4);
        operator.serve(2, 3, 4);

        operator.fill(backup, 1);
        operator.site.configure(1, ScriptedOperator.THREE);
        operator.rejoin(1);

        operator.stop(1);
        operator.site.configure(1, four);
        operator.assertServe(Set.of(1, 2), 1, 2, 3, 4);
    }
}
