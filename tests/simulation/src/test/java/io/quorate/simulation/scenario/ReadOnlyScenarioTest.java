package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import org.junit.jupiter.api.Test;

/// Servers without a leader, and clients that allow read-only mode.
final class ReadOnlyScenarioTest {
    /// I-DURABLE: sessions are opened and closed on a read-only server. They add no txns, so when that server
    /// leads again, it does not truncate committed txns on its followers.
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

    /// A read-only server may expose a txn that is truncated later. The other servers still accept a handshake
    /// from a client that has seen this txn, and report its session as expired.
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
