package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.peer.ServerState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A disk that needs hours for a flush, but reports no error.
final class StalledDiskScenarioTest {
    private static final int HANGING = 10_000_000;

    /// I-STALE-BOUND: the followers' ACKs commit txns that the leader cannot apply. Unless it steps down, its
    /// clients read stale data for as long as its disk stalls.
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aLeaderWhoseDiskHangsIsReplacedAndComesBackWithItsDisk(int servers) {
        Stage stage = Stage.of(servers).startAll();
        int former = stage.leader();
        int[] others = stage.others(former);
        Guest reader = stage.guest(former);
        Guest writer = stage.guest(others[0]);
        stage.pass(1);

        stage.fate().slowDisk(former, HANGING);
        writer.create("/committed");
        assertThat(reader.sees("/committed")).isFalse();
        int next = stage.awaitLeader(others);
        stage.awaitServing(others);
        assertThat(reader.comeTo(next).sees("/committed")).isTrue();

        // The former leader has the highest id, but takes no part in the next election.
        stage.crash(next);
        stage.launch(next);
        stage.awaitServing(others);
        stage.guest(stage.awaitLeader(others)).create("/later");
        assertThat(stage.status(former).state()).isEqualTo(ServerState.LOOKING);

        stage.fate().repairDisk(former);
        stage.awaitServing(former);
        stage.allEndsWell();
        stage.allHave("/committed", "/later");
    }
}
