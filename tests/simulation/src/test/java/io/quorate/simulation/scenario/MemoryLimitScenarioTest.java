package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.txn.Txn;
import io.quorate.replica.Effect;
import io.quorate.replica.GuardSettings;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Ensembles at their memory limit. Server 3 leads.
final class MemoryLimitScenarioTest {
    private static final int CLIENTS = 20;

    /// I-MEMORY, I-SESSION-EXPIRY: the follower forwards all requests before it has the txn of the first.
    @Test
    void theLeaderRefusesSessionsForWhichAFollowerStillSawRoom() {
        Scenario scenario = Scenario.of(3, settings -> settings.guards = new GuardSettings(true, 16_000))
                .startAll();
        Match.Latch refuses = scenario.watch(
                3,
                moment -> moment instanceof Effect.Append append && append.txn().txn() instanceof Txn.CloseSession);
        List<ScriptedClient> clients = IntStream.rangeClosed(1, CLIENTS)
                .mapToObj(number -> new ScriptedClient(scenario, number, 20_000))
                .toList();
        scenario.faults().slowDown(1, 3, 50);
        clients.forEach(client -> client.startConnecting(1));
        scenario.pass(2);

        assertThat(refuses.hasMatched()).isTrue();
        assertThat(clients).noneMatch(ScriptedClient::isExpired);
        assertThat(clients)
                .filteredOn(ScriptedClient::isConnected)
                .hasSizeBetween(1, CLIENTS - 1)
                .hasSize(scenario.tree(3).sessionCount());
        scenario.assertConverges();
    }
}
