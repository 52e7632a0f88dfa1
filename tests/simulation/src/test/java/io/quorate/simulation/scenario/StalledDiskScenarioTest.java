package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.peer.ServerState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A disk that needs hours for a flush, but reports no error.
final class StalledDiskScenarioTest {
    private static final int STALLED = 10_000_000;

    /// The followers commit without it, until too many txns wait for its disk.
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aLeaderWhoseDiskHangsIsReplacedAndComesBackWithItsDisk(int servers) {
        Scenario scenario =
                Scenario.of(servers, settings -> settings.recentTxns = 1).startAll();
        int former = scenario.leader();
        int[] others = scenario.others(former);
        ScriptedClient reader = scenario.client(former);
        ScriptedClient writer = scenario.client(others[0]);
        scenario.pass(1);

        scenario.faults().slowDisk(former, STALLED);
        writer.create("/committed");
        assertThat(reader.exists("/committed")).isTrue();
        int next = scenario.awaitLeader(others);
        scenario.awaitServing(others);
        assertThat(reader.connectTo(next).exists("/committed")).isTrue();

        // The former leader has the highest id, but takes no part in the next election.
        scenario.crash(next);
        scenario.launch(next);
        scenario.awaitServing(others);
        scenario.client(scenario.awaitLeader(others)).create("/later");
        assertThat(scenario.status(former).state()).isEqualTo(ServerState.LOOKING);

        scenario.faults().repairDisk(former);
        scenario.awaitServing(former);
        scenario.assertConvergesWith("/committed", "/later");
    }
}
