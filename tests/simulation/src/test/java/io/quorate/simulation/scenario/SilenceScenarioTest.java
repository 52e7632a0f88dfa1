package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.client.Request;
import io.quorate.replica.Effect;
import io.quorate.replica.FailoverSettings;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// I-SILENCE with the default settings: a silent leader is replaced quickly, and nothing else causes an election.
final class SilenceScenarioTest {
    private static final int TIMEOUT_MILLIS = FailoverSettings.EARLY_ELECTIONS.leaderTimeoutMillis();

    private static Scenario ensemble(int servers, int syncLimitTicks) {
        Scenario scenario = Scenario.withFailover(servers, settings -> settings.syncLimitTicks = syncLimitTicks)
                .startAll();
        scenario.world().endRareDelays();
        scenario.pass(1);
        return scenario;
    }

    @ParameterizedTest
    @CsvSource({"3, 5", "3, 100", "5, 5"})
    void aFrozenLeaderIsReplacedInAboutASecond(int servers, int syncLimitTicks) {
        Scenario scenario = ensemble(servers, syncLimitTicks);
        int former = scenario.leader();
        ScriptedClient client = scenario.client(scenario.others(former)[0]);

        scenario.faults().freeze(former, 60_000);

        assertThat(scenario.millisOf(() -> client.create("/after"))).isBetween(TIMEOUT_MILLIS / 2L, 1200L);
        scenario.assertConvergesWith("/after");
    }

    @ParameterizedTest
    @CsvSource({"3, 5", "3, 100", "5, 5"})
    void anIsolatedLeaderStopsServingAsFastAsItIsReplaced(int servers, int syncLimitTicks) {
        Scenario scenario = ensemble(servers, syncLimitTicks);
        int former = scenario.leader();

        scenario.isolate(former);
        scenario.passMillis(1200);

        assertThat(scenario.isServing(former)).isFalse();
        assertThat(Arrays.stream(scenario.others(former))).allMatch(scenario::isServing);
        assertThat(Arrays.stream(scenario.others(former))).anyMatch(scenario::isLeading);
        scenario.assertConverges();
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true", "true, true"})
    void oneBadLinkCausesNoElection(boolean toFollower, boolean toLeader) {
        Scenario scenario = ensemble(3, 5);
        int leader = scenario.leader();
        int[] followers = scenario.followers();
        BooleanSupplier hasVoted = scenario.watchAll(Match.votes());

        if (toFollower) {
            scenario.faults().cut(leader, followers[0]);
        }
        if (toLeader) {
            scenario.faults().cut(followers[0], leader);
        }
        scenario.pass(8);
        assertThat(hasVoted.getAsBoolean()).as("a vote before syncLimit").isFalse();
        assertThat(scenario.status(leader).inSync()).hasSize(2);
        scenario.pass(30);

        scenario.client(followers[1]).create("/still");
        assertThat(scenario.status(leader).epoch()).isEqualTo(1);
        scenario.assertConvergesWith("/still");
    }

    /// After a pause, a leader may answer its former followers just before it notices that it has lost its quorum.
    @Test
    void aServerStopsDialingALeaderThatHasSteppedDown() {
        Scenario scenario = ensemble(3, 5);
        int[] followers = scenario.followers();
        scenario.faults().kill(followers[0]);
        Match.Latch dials = scenario.watch(followers[0], Match.emits(Effect.ConnectToLeader.class));
        scenario.dropFirst(followers[0], Match.emits(Effect.ConnectToLeader.class));
        scenario.launch(followers[0]);
        scenario.until("it has found the leader", dials::hasMatched);

        scenario.faults().kill(followers[1]);

        assertThat(scenario.millisOf(() -> scenario.awaitServing(followers[0]))).isLessThan(TIMEOUT_MILLIS);
        scenario.assertConverges();
    }

    /// As when the host of all three virtual machines is suspended. They do not wake at the same moment.
    @ParameterizedTest
    @ValueSource(ints = {-100, 0, 100})
    void aPauseOfAllServersCausesNoElection(int leaderLaterMillis) {
        Scenario scenario = ensemble(3, 5);
        int leader = scenario.leader();
        BooleanSupplier hasVoted = scenario.watchAll(Match.votes());

        for (int server : scenario.allServers()) {
            scenario.faults().freeze(server, 5000 + (server == leader ? leaderLaterMillis : 0));
        }
        scenario.pass(20);

        assertThat(hasVoted.getAsBoolean()).isFalse();
        assertThat(scenario.isLeading(leader)).isTrue();
    }

    /// A packet takes 0.5 to 1.5 times its path's latency, and one in 500 up to 400 ms more.
    @Test
    void tenMinutesAt80MillisecondsWithJitterAndLoadCauseNoElection() {
        Scenario scenario = Scenario.withFailover(3, settings -> settings.latencyMicros = 80_000)
                .startAll();
        ScriptedClient client = scenario.client(scenario.followers()[0]);
        client.create("/load");
        BooleanSupplier hasVoted = scenario.watchAll(Match.votes());

        for (int seconds = 0; seconds < 600; seconds += 2) {
            for (int write = 0; write < seconds % 7; write++) {
                client.send(new Request.SetData("/load", new byte[100], -1));
            }
            scenario.pass(2);
        }

        assertThat(hasVoted.getAsBoolean()).isFalse();
        assertThat(Objects.requireNonNull(client.stat("/load", false)).version())
                .isGreaterThan(800);
    }

    /// Quorate's follower alone is no quorum, and ZooKeeper's ignores its question.
    @Test
    void syncLimitAppliesIfTheQuorumNeedsAZooKeeper() {
        Scenario scenario = Scenario.withFailover(3, Scenario.zooKeepers(0b001));
        scenario.start(2, 3).start(1);
        assertThat(scenario.leader()).isEqualTo(3);
        BooleanSupplier hasVoted = scenario.watchAll(Match.votes());

        scenario.isolate(3);
        scenario.pass(8);

        assertThat(hasVoted.getAsBoolean()).isFalse();
        scenario.awaitLeader(1, 2);
        scenario.assertConverges();
    }
}
