package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import org.junit.jupiter.api.Test;

/// Servers without a leader, and clients that allow read-only mode.
final class ReadOnlyScenarioTest {
    private final Scenario scenario =
            Scenario.of(3, settings -> settings.readOnlyMode = true).startAll();

    /// I-DURABLE: sessions are opened and closed on a read-only server. They add no txns, so when that server
    /// leads again, it does not truncate committed txns on its followers.
    @Test
    void sessionsWithoutALeaderLeaveNoTrace() {
        assertThat(scenario.leader()).isEqualTo(3);
        scenario.client(3).create("/committed");
        scenario.pass(1);
        scenario.crash(1, 2);
        for (int i = 0; i < 3; i++) {
            ScriptedClient reader = scenario.readOnlyClient(3);
            assertThat(reader.exists("/committed")).isTrue();
            assertThat(reader.call(ScriptedClient.createRequest("/written", 0)).error())
                    .isEqualTo(ErrorCode.NOT_READ_ONLY);
            reader.closeSession();
        }
        scenario.start(1, 2);
        assertThat(scenario.leader()).isEqualTo(3);
        assertThat(scenario.syncModeOf(1)).isEqualTo("diff");
        scenario.client(3).create("/next");
        scenario.assertConvergesWith("/committed", "/next");
        scenario.assertNoneHas("/written");
    }

    /// A read-only server may expose a txn that is truncated later. The other servers still accept a handshake
    /// from a client that has seen this txn, and report its session as expired.
    @Test
    void aReadOnlyServerMayExposeATxnThatIsTruncatedLater() {
        scenario.crashWithOrphan(3);
        scenario.isolate(3);
        scenario.launch(3);
        ScriptedClient reader = scenario.readOnlyClient(3);
        assertThat(reader.exists("/orphan")).isTrue();

        int leader = scenario.awaitLeader(1, 2);
        scenario.client(leader).create("/next");
        reader.connectTo(leader);
        assertThat(reader.isExpired()).isTrue();
        scenario.heal();
        scenario.assertConvergesWith("/common", "/next");
        scenario.assertNoneHas("/orphan");
    }
}
