package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.world.EnsembleSettings;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// I-HANDOVER with the default settings. Server 3 of three leads at first.
final class HandOverScenarioTest {
    /// A flush then takes about 200 ms.
    private static final int SLOW = 100;

    private static Scenario ensemble(Consumer<EnsembleSettings.Builder> changes) {
        Scenario scenario = Scenario.withFailover(3, changes);
        scenario.world().endRareDelays();
        scenario.start(2, 3).start(1).pass(1);
        assertThat(scenario.leader()).isEqualTo(3);
        return scenario;
    }

    /// A simulated server's limit for the txns that wait for its disk follows from the size of its cache.
    private static Scenario withoutRoomForBacklog() {
        return ensemble(settings -> settings.recentTxns = 1);
    }

    private static Scenario withZooKeeperAsServer1() {
        return ensemble(Scenario.zooKeepers(0b001));
    }

    @Test
    void aZooKeeperFollowerJoinsTheSuccessor() {
        Scenario scenario = withZooKeeperAsServer1();
        Match.Latch leaderVotes = scenario.watch(3, Match.votes());
        Match.Latch successorVotes = scenario.watch(2, Match.votes());

        scenario.faults().handOver(3, 0);

        assertThat(scenario.millisOf(() -> scenario.awaitLeader(2))).isLessThan(50);
        assertThat(scenario.millisOf(() -> scenario.awaitServing(1, 3))).isLessThan(1000);
        assertThat(scenario.status(1).epoch()).isEqualTo(2);
        assertThat(leaderVotes.hasMatched() || successorVotes.hasMatched()).isFalse();
        scenario.assertConverges();
    }

    @Test
    void aLeaderWhoseDiskStaysSlowAndIsFarBehindHandsOverOnce() {
        Scenario scenario = withoutRoomForBacklog();
        scenario.faults().slowDisk(3, SLOW);

        write(scenario, scenario.client(1), 80);

        assertThat(scenario.leader()).isNotEqualTo(3);
        assertThat(scenario.status(scenario.leader()).epoch()).isEqualTo(2);
        scenario.assertConverges();
    }

    /// Another leader would not help.
    @ParameterizedTest
    @ValueSource(ints = {SLOW, 10 * SLOW})
    void nobodyHandsOverIfAllDisksAreSlow(int times) {
        Scenario scenario = withoutRoomForBacklog();
        ScriptedClient client = scenario.client(1);
        for (int server : scenario.allServers()) {
            scenario.faults().slowDisk(server, times);
        }

        write(scenario, client, 40);

        assertThat(scenario.status(scenario.leader()).epoch()).isEqualTo(1);
        scenario.assertConverges();
    }

    private static void write(Scenario scenario, ScriptedClient client, int count) {
        for (int i = 0; i < count; i++) {
            client.create("/n" + i);
            scenario.passMillis(300);
        }
    }
}
