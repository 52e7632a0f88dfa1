package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.replica.Event;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Proxies between the servers that accept a connection before they know whether the leader listens.
final class ProxyScenarioTest {
    /// The follower dials again; if the leader is later than all its attempts, both start a new election.
    @ParameterizedTest
    @ValueSource(ints = {20, 400, 900, 3000})
    void twoOfThreeServersElectALeaderThatListensLate(int lateMillis) {
        Scenario scenario = Scenario.withFailover(3, settings -> settings.proxies = true);
        scenario.world().endRareDelays();
        Match.Latch vote = scenario.onFirst(
                2,
                what -> what instanceof Event.NotificationReceived(var _, var notification)
                        && notification.vote().leader().value() == 2,
                () -> scenario.faults().freeze(2, lateMillis));
        Match.Latch closed = scenario.watch(1, Match.handles(Event.LinkLost.class));
        scenario.launch(1, 2);
        scenario.until("server 1 votes for server 2", vote::hasMatched);

        long millis = scenario.millisOf(() -> scenario.awaitServing(1, 2));

        assertThat(closed.hasMatched()).as("server 1 has dialed too early").isTrue();
        assertThat(millis).isLessThan(lateMillis + 1500);
        scenario.assertConverges();
    }
}
