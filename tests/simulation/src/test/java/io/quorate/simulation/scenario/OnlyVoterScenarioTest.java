package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.peer.PeerMessage;
import io.quorate.runtime.survivor.RecoveredMembers;
import io.quorate.simulation.operator.Members;
import io.quorate.simulation.operator.Site.Advice;
import io.quorate.simulation.world.Machine;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Servers that have been the only voter, by agreement or by hand. See `docs/decisions/histories.md`.
final class OnlyVoterScenarioTest {

    @Test
    void anOnlyVoterGrowsByReconfiguration() {
        Members one = Members.STANDALONE.withVoter(1);
        ScriptedOperator ensemble = new ScriptedOperator(true, one);
        ensemble.serve(1);
        ensemble.write(1, 1);
        for (int server : List.of(2, 3)) {
            ensemble.site.configure(server, one.withVoter(server));
            ensemble.serve(server);
        }

        assertThat(ensemble.site.reconfigure(1, ScriptedOperator.THREE)).isTrue();

        assertThat(List.of(1, 2, 3))
                .noneMatch(server -> ensemble.site.lineageOf(server).isNew());
        ensemble.stop(1);
        ensemble.assertServe(Set.of(1), 2, 3);
    }

    @Test
    void aServerThatHasMissedTheShrinkingLearnsTheMembersFromTheOnlyVoter() {
        ScriptedOperator ensemble = new ScriptedOperator(true).begun();
        ensemble.stop(1);
        assertThat(ensemble.site.reconfigure(3, new Members(List.of(3), List.of(1, 2))))
                .isTrue();
        ensemble.stop(2, 3);
        ensemble.serve(3);
        assertThat(ensemble.site.reconfigure(3, new Members(List.of(3), List.of(1))))
                .isTrue();

        ensemble.assertServe(Set.of(1), 1);
    }

    /// An operator in Kubernetes writes the configuration anew at each start, and keeps the volumes of removed
    /// pods.
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void removedServersFollowTheAgreedOnlyVoterWhoseFilesWereWrittenAnew(int restarts) {
        Members one = Members.STANDALONE.withVoter(1);
        ScriptedOperator ensemble = new ScriptedOperator(true).begun();
        assertThat(ensemble.site.reconfigure(1, one.withVoter(2))).isTrue();
        ensemble.stop(3);
        ensemble.serve(1, 2);
        assertThat(ensemble.site.reconfigure(1, one)).isTrue();
        ensemble.stop(2);
        ensemble.serve(1);
        ensemble.write(1, 2);
        for (int i = 0; i < restarts; i++) {
            ensemble.stop(1);
            ensemble.site.configure(1, one);
            ensemble.serve(1);
            // Enough txns for a snapshot, and none of them a write.
            for (int session = 0; session < 20; session++) {
                ensemble.site.scenario().client(1).closeSession();
            }
        }

        for (int server : List.of(2, 3)) {
            ensemble.site.configure(server, ScriptedOperator.THREE);
            ensemble.start(server);
            ensemble.site.scenario().pass(4);
        }

        ensemble.assertServe(Set.of(1, 2), 1, 2, 3);
        assertThat(ensemble.site.reconfigure(1, ScriptedOperator.THREE)).isTrue();
    }

    @Test
    void anAgreedOnlyVoterWaitsIfTheRemovedServersHaveElectedEachOther() {
        ScriptedOperator ensemble = new ScriptedOperator(true).begun();
        assertThat(ensemble.site.reconfigure(3, Members.STANDALONE.withVoter(3)))
                .isTrue();
        ensemble.stop(1, 2);
        ensemble.write(3, 2);
        ensemble.stop(3);
        List.of(1, 2, 3).forEach(server -> ensemble.site.configure(server, ScriptedOperator.THREE));
        ensemble.serve(1, 2);

        ensemble.assertWait(3);

        assertThat(ensemble.site.adviceOf(3)).isEqualTo(new Advice.Rejoin(List.of(3)));
    }

    @Test
    void anEditedListDoesNotReturnToItsServer() {
        ScriptedOperator ensemble = new ScriptedOperator(true).begun();
        ensemble.stop(1);
        ensemble.empty(2, 3);
        ensemble.site.configure(3, Members.STANDALONE.withVoter(3));
        ensemble.site.configure(2, ScriptedOperator.THREE);
        ensemble.serve(3, 2);
        ensemble.empty(3);
        ensemble.site.configure(3, ScriptedOperator.THREE);

        ensemble.assertWait(2, 3);

        assertThat(ensemble.site.scenario().status(3).config().voters()).isEqualTo(3);
        ensemble.stop(2);
        ensemble.site.configure(2, ScriptedOperator.THREE);
        ensemble.start(1, 2);
        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @Test
    void anEditedListDoesNotSpreadThroughAServerThatFailedToJoinIt() {
        ScriptedOperator ensemble = new ScriptedOperator(true).begun();
        ensemble.stop(1, 3);
        ensemble.empty(2);
        ensemble.site.configure(3, Members.STANDALONE.withVoter(3));
        ensemble.serve(3);
        Scenario scenario = ensemble.site.scenario();
        ensemble.site.configure(2, ScriptedOperator.THREE);
        scenario.killBefore(2, Match.sends(PeerMessage.AckEpoch.class));
        ensemble.assertWait(2);
        ensemble.stop(2, 3);

        ensemble.assertWait(1, 2);

        assertThat(scenario.status(1).config().voters()).isEqualTo(3);
        ensemble.site.configure(3, ScriptedOperator.THREE);
        ensemble.rejoin(3);
        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOnlyVoterThatWasMadeByHandDoesNotOverruleTheOthers(boolean byWeights) {
        ScriptedOperator ensemble = new ScriptedOperator(true).begun();
        assertThat(ensemble.site.reconfigure(3, ScriptedOperator.THREE.withObserver(4)))
                .isTrue();
        ensemble.stop(1);
        Machine machine = ensemble.site.scenario().machine(1);
        EnsembleConfig all = machine.storedConfigurations().current();
        EnsembleConfig alone = byWeights
                ? RecoveredMembers.withOnlyWeight(machine.id(), all, 1)
                : RecoveredMembers.withOnlyVoter(machine.id(), all, 1);
        ensemble.site.setCutOff(1, true);
        machine.disk().restartProcess();
        machine.configFiles().write(alone);
        machine.configFiles().open().save(Configurations.of(alone.withVersion(all.version())));
        ensemble.serve(1);
        ensemble.stop(1);
        ensemble.site.configure(1, ScriptedOperator.THREE);
        ensemble.site.setCutOff(1, false);
        ensemble.write(3, 2);

        ensemble.rejoin(1);
        ensemble.assertServe(Set.of(1, 2), 1, 2, 3);
    }

    @Test
    void anObserverDropsItsConfigurationWithItsHistory() {
        Members one = new Members(List.of(3), List.of(4));
        ScriptedOperator ensemble = new ScriptedOperator(true, ScriptedOperator.THREE.withObserver(4)).begun();
        assertThat(ensemble.site.reconfigure(3, one)).isTrue();
        ensemble.stop(4);
        ensemble.empty(1, 2, 3);
        ensemble.site.configure(3, one);
        ensemble.serve(3);
        ensemble.write(3, 2);

        ensemble.rejoin(4);
        ensemble.assertServe(Set.of(2), 3, 4);

        assertThat(ensemble.keptOn(4)).contains(1);
    }

    /// All servers have stopped, and server 3 has then been made the only voter by hand.
    private static ScriptedOperator withServingSurvivor() {
        ScriptedOperator ensemble = new ScriptedOperator(true).begun();
        ensemble.stop(1, 2, 3);
        ensemble.site.configure(3, Members.STANDALONE.withVoter(3));
        ensemble.serve(3);
        ensemble.write(3, 2);
        return ensemble;
    }

    @Test
    void aServerThatIsConfiguredAnewJoinsASurvivorWithAllItsTxns() {
        ScriptedOperator ensemble = withServingSurvivor();
        Members two = new Members(List.of(2, 3), List.of());
        ensemble.site.configure(2, two);

        ensemble.rejoin(2);
        ensemble.assertServe(Set.of(1, 2), 2);

        assertThat(ensemble.site.reconfigure(3, two)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void returningServersElectNoSecondLeaderBesideSuchASurvivor(boolean keepsSurvivor) {
        ScriptedOperator ensemble = withServingSurvivor();

        ensemble.assertWait(1);
        ensemble.assertWait(1, 2);

        assertThat(ensemble.site.adviceOf(1)).isEqualTo(new Advice.Rejoin(List.of(1)));
        if (keepsSurvivor) {
            for (int server : List.of(1, 2)) {
                ensemble.rejoin(server);
                ensemble.assertServe(Set.of(1, 2), server);
            }
            assertThat(ensemble.site.reconfigure(3, ScriptedOperator.THREE)).isTrue();
        } else {
            ensemble.stop(3);
            ensemble.assertServe(Set.of(1), 1, 2);
        }
    }

    @Test
    void serversThatAreConfiguredAnewKeepWritesThatTheOnlyVoterLacks() {
        ScriptedOperator ensemble = new ScriptedOperator(true).begun();
        ensemble.stop(1);
        ensemble.write(3, 2);
        ensemble.stop(2, 3);
        ensemble.site.configure(1, Members.STANDALONE.withVoter(1));
        ensemble.serve(1);
        ensemble.write(1, 3);
        for (int server : List.of(2, 3)) {
            ensemble.site.removeQuoratesFiles(server);
            ensemble.site.configure(server, ScriptedOperator.THREE);
        }

        ensemble.assertWait(2);
        ensemble.assertServe(Set.of(1, 2), 2, 3);
    }
}
