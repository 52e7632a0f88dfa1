package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import org.junit.jupiter.api.Test;

/// Servers that have lost their leader, and those who are content to read.
final class ReadOnlyScenarioTest {
    /// I-DURABLE: sessions begin and end where there is no leader. They leave no
    /// trace in the history: when that server leads, nobody is told to cut off what is committed.
    @Test
    void sessionsWithoutALeaderLeaveNoTrace() {
        Stage stage = Stage.readable(3).startAll();
        assertThat(stage.leader()).isEqualTo(3);
        stage.guest(3).create("/committed");
        stage.pass(1);
        stage.crash(1, 2);
        for (int i = 0; i < 3; i++) {
            Guest reader = stage.reader(3);
            assertThat(reader.sees("/committed")).isTrue();
            assertThat(reader.ask(Guest.creation("/written", 0)).error()).isEqualTo(ErrorCode.NOT_READ_ONLY);
            reader.leave();
        }
        stage.start(1, 2);
        assertThat(stage.leader()).isEqualTo(3);
        assertThat(stage.synchronisationOf(1)).isEqualTo("diff");
        stage.guest(3).create("/next");
        stage.allEndsWell();
        stage.allHave("/committed", "/next");
        stage.noneHas("/written");
    }

    /// What a server shows that has no leader may be its own alone, and be taken back. Who has seen
    /// it is let in by the others all the same, and told that its session is over.
    @Test
    void whatOnlyOneServerHasMayBeShownAndTakenBack() {
        Stage stage = Stage.readable(3).startAll();
        Guest guest = stage.guest(3);
        guest.create("/common");
        stage.logsAloneAndCrashes(3, guest, "/orphan");
        stage.isolate(3);
        stage.launch(3);
        Guest reader = stage.reader(3);
        assertThat(reader.sees("/orphan")).isTrue();

        int leader = stage.awaitLeader(1, 2);
        stage.guest(leader).create("/next");
        reader.comeTo(leader);
        assertThat(reader.isExpired()).isTrue();
        stage.heal();
        stage.allEndsWell();
        stage.allHave("/common", "/next");
        stage.noneHas("/orphan");
    }
}
