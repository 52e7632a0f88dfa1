package io.quorate.simulation.scenario;

import static io.quorate.simulation.scenario.ScriptedOperator.THREE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.model.Zxid;
import io.quorate.replica.Event;
import io.quorate.simulation.operator.Members;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The operator replaces the data of all servers, and keeps their dynamic configuration files. The
/// version in those files is then higher than the ensemble's zxids.
final class KeptConfigurationScenarioTest {
    private final ScriptedOperator ensemble = new ScriptedOperator(true).begun();
    private final SimulatedSite site = ensemble.site;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aReconfigTakesEffectAfterAFreshStart(int clientsServer) {
        raiseVersion();
        ensemble.empty(1, 2, 3);
        // Server 2 leads, but does not win the next election.
        ensemble.serve(1, 2);
        ensemble.serve(3);

        assertReconfigTakesEffect(clientsServer, Set.of());
    }

    @Test
    void aReconfigTakesEffectAfterARestoreIntoALowerEpoch() {
        IntConsumer backup = site.backUp(3);
        ensemble.fill(backup, 1, 2, 3);
        ensemble.serve(1, 2, 3);
        raiseVersionInLaterEpoch();
        ensemble.fill(backup, 1, 2, 3);
        ensemble.serve(1, 2, 3);

        assertReconfigTakesEffect(3, Set.of(1));
    }

    @Test
    void aReconfigTakesEffectOnOlderCopies() {
        List<IntConsumer> copies = THREE.all().stream().map(site::copy).toList();
        raiseVersionInLaterEpoch();
        THREE.all().forEach(server -> ensemble.fill(copies.get(server - 1), server));
        ensemble.serve(1, 2, 3);

        assertReconfigTakesEffect(3, Set.of(1));
    }

    @Test
    void aServerWithItsOldVersionJoinsVotersThatWereConfiguredAnew() {
        raiseVersionInLaterEpoch();
        ensemble.empty(1, 2, 3);
        List.of(2, 3).forEach(server -> site.configure(server, THREE));
        ensemble.serve(2, 3);
        ensemble.write(3, 2);

        ensemble.assertServe(Set.of(2), 1);

        assertReconfigTakesEffect(3, Set.of(2));
    }

    @Test
    void aVoterIsNotRejectedForALaterVersionOfTheSameMembers() {
        List<IntConsumer> copies = THREE.all().stream().map(site::copy).toList();
        for (int i = 0; i < 3; i++) {
            ensemble.stop(1, 2, 3);
            THREE.all().forEach(server -> site.configure(server, THREE));
            ensemble.serve(1, 2, 3);
        }
        site.setCutOff(1, true);
        for (int server : List.of(2, 3)) {
            ensemble.fill(copies.get(server - 1), server);
            site.configure(server, THREE);
        }
        ensemble.serve(2, 3);

        site.setCutOff(1, false);
        ensemble.assertServe(Set.of(1), 1, 2, 3);
    }

    /// On a new connection the leader repeats its last notification, which still has the replaced voter.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anObserverWithoutItsDataJoinsAfterAVoterWasReplaced(boolean isRestored) {
        ScriptedOperator ensemble = new ScriptedOperator(true, new Members(List.of(2, 3), List.of(1))).begun();
        SimulatedSite site = ensemble.site;
        IntConsumer backup = site.backUp(3);
        site.configure(4, new Members(List.of(2, 3, 4), List.of(1)));
        ensemble.serve(4);
        assertThat(site.reconfigure(3, new Members(List.of(3, 4), List.of(1)))).isTrue();
        ensemble.stop(2);
        ensemble.write(3, 2);

        if (isRestored) {
            ensemble.fill(backup, 1);
        } else {
            ensemble.empty(1);
        }
        // An answer would take the place of that notification.
        site.scenario().drop(3, Match.handles(Event.NotificationReceived.class));
        ensemble.start(1);
        site.scenario().pass(5);
        site.scenario().clearRules();

        if (isRestored) {
            ensemble.assertWait(1);
            site.scenario().faults().requestRejoin(1);
        }
        ensemble.assertServe(Set.of(1, 2), 1, 3, 4);
    }

    /// Two empty servers may have begun by mistake, and must not outrank the third by their epoch.
    @Test
    void onlyAValidReconfigRaisesTheEpoch() {
        raiseVersionInLaterEpoch();
        ensemble.empty(1, 2, 3);
        ensemble.serve(1, 2);

        assertThat(remove("1")).isEqualTo(ErrorCode.NEW_CONFIG_NO_QUORUM);
        assertThat(ensemble.epoch(2)).isOne();
    }

    @Test
    void aVersionThatWouldExhaustTheEpochsIsRefused() {
        EnsembleConfig edited =
                configOn(3).withVersion(Zxid.of(Integer.MAX_VALUE, 1).value());
        ensemble.empty(1, 2, 3);
        for (int server : THREE.all()) {
            site.scenario().machine(server).configFiles().open().save(Configurations.of(edited));
        }
        ensemble.serve(1, 2, 3);

        assertThat(remove("1")).isEqualTo(ErrorCode.BAD_VERSION);
    }

    private ErrorCode remove(String server) {
        return site.scenario().client(2).reconfigureAsync(server).await().error();
    }

    private void raiseVersion() {
        assertThat(site.reconfigure(3, THREE)).isTrue();
    }

    private void raiseVersionInLaterEpoch() {
        for (int i = 0; i < 2; i++) {
            ensemble.stop(1, 2, 3);
            ensemble.serve(1, 2, 3);
        }
        raiseVersion();
    }

    private EnsembleConfig configOn(int server) {
        return site.scenario().machine(server).storedConfigurations().current();
    }

    private void assertReconfigTakesEffect(int clientsServer, Set<Integer> writes) {
        site.scenario().pass(5);
        ScriptedClient client = site.scenario().client(clientsServer);
        ErrorCode error = client.reconfigureAsync("1").await().error();
        // Either of two leaders may get the request before its second follower has synchronized.
        for (int i = 0; i < 2 && error == ErrorCode.NEW_CONFIG_NO_QUORUM; i++) {
            site.scenario().pass(1);
            error = client.reconfigureAsync("1").await().error();
        }
        assertThat(error).isEqualTo(ErrorCode.OK);

        ensemble.assertServe(writes, 1, 2, 3);
        assertThat(THREE.all()).allMatch(server -> configOn(server).voters() == 2);
    }

    @Test
    void theWeightsOfAnAbandonedRecoveryDoNotStayOnAServerThatRanBesideIt() {
        ScriptedOperator ensemble = new ScriptedOperator(true).begun();
        ensemble.stop(1, 2, 3);
        ensemble.recover(1, false);
        ensemble.serve(1, 2);
        ensemble.empty(1, 2);
        ensemble.site.configure(1, ScriptedOperator.THREE);
        ensemble.start(1, 2);
        ensemble.site.scenario().pass(6);
        ensemble.assertServe(Set.of(1), 1, 2, 3);

        ensemble.stop(1, 2, 3);

        ensemble.assertServe(Set.of(1), 2, 3);
    }
}
