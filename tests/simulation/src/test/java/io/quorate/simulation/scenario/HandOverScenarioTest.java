package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.EpochLimits;
import io.quorate.simulation.world.EnsembleSettings;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// I-HANDOVER with the default settings. Server 3 of three leads at first.
final class HandOverScenarioTest {
    private static final int STALLED = 10_000_000;

    /// A flush then takes about 200 ms.
    private static final int SLOW = 100;

    private static Scenario ensemble(Consumer<EnsembleSettings.Builder> changes) {
        Scenario scenario = Scenario.withFailover(3, changes);
        scenario.world().endRareDelays();
        scenario.start(2, 3).start(1).pass(1);
        assertThat(scenario.leader()).isEqualTo(3);
        return scenario;
    }

    private static Scenario ensemble() {
        return ensemble(_ -> {});
    }

    /// A simulated server's limit for the txns that wait for its disk follows from the size of its cache.
    private static Scenario withoutRoomForBacklog() {
        return ensemble(settings -> settings.recentTxns = 1);
    }

    private static Scenario withZooKeeperAsServer1() {
        return ensemble(Scenario.zooKeepers(0b001));
    }

    /// An election would choose server 2 or 3.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aRequestThroughAnyServerNeedsNoElection(int asked) {
        Scenario scenario = ensemble();
        ScriptedClient client = scenario.client(3);
        BooleanSupplier hasVoted = scenario.watchAll(Match.votes());

        ScriptedClient.Pending write = client.createAsync("/during");
        scenario.faults().handOver(asked, 1);

        assertThat(scenario.millisOf(() -> scenario.awaitLeader(1))).isLessThan(50);
        assertThat(write.await().error()).isEqualTo(ErrorCode.OK);
        scenario.awaitServing(1, 2, 3);
        assertThat(hasVoted.getAsBoolean()).isFalse();
        scenario.assertConvergesWith("/during");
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

    /// Server 1 is a ZooKeeper, and server 9 is no member.
    @ParameterizedTest
    @ValueSource(ints = {1, 9})
    void anUnfitSuccessorIsRefused(int successor) {
        Scenario scenario = withZooKeeperAsServer1();
        Match.Latch refusal = scenario.watch(2, Match.emits(Effect.HandOverRefused.class));

        scenario.faults().handOver(2, successor);
        scenario.pass(1);

        assertThat(refusal.hasMatched()).isTrue();
        assertThat(scenario.status(3).epoch()).isEqualTo(1);
        scenario.client(2).create("/still");
    }

    @Test
    void theOthersElectALeaderIfTheSuccessorFails() {
        Scenario scenario = ensemble();
        scenario.killBefore(1, Match.receives(PeerMessage.HandOver.class));

        scenario.faults().handOver(3, 1);
        scenario.awaitDown(1);
        scenario.awaitLooking(3);

        assertThat(scenario.millisOf(() -> scenario.awaitLeader(2, 3))).isLessThan(2500);
        scenario.assertConverges();
    }

    @Test
    void anEpochEndsWithoutAnElection() {
        Scenario scenario = ensemble(settings -> settings.epoch = new EpochLimits(10, 1000));
        BooleanSupplier hasVoted = scenario.watchAll(Match.votes());

        write(scenario, scenario.client(1), 15);

        assertThat(scenario.status(scenario.leader()).epoch()).isEqualTo(2);
        assertThat(hasVoted.getAsBoolean()).isFalse();
        scenario.assertConverges();
    }

    @Test
    void aLeaderWhoseDiskStallsAndIsFarBehindHandsOverInAboutASecond() {
        Scenario scenario = withoutRoomForBacklog();
        ScriptedClient client = scenario.client(1);
        BooleanSupplier hasVoted = scenario.watchAll(Match.votes());

        scenario.faults().slowDisk(3, STALLED);
        client.create("/committed");

        assertThat(scenario.millisOf(() -> scenario.awaitLeader(1, 2))).isLessThan(1200);
        client.create("/after");
        assertThat(hasVoted.getAsBoolean()).isFalse();
        scenario.assertConvergesWith("/committed", "/after");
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
