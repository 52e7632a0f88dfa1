package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which server is elected, and how quickly.
final class ElectionScenarioTest {
    /// ZOOKEEPER-261, I-DURABLE: servers with replaced disks cannot elect a leader that lacks committed txns.
    /// There is no leader until a server with the newest history is back.
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void blankServersDoNotOutVoteWhatIsCommitted(int servers) {
        Scenario scenario = Scenario.of(servers).startAll();
        int minority = servers / 2;
        int[] stale = Arrays.copyOf(scenario.followers(), minority);
        scenario.crash(stale);
        int leader = scenario.awaitLeader(scenario.others(stale));
        scenario.client(leader).create("/committed");
        int blank = scenario.others(append(stale, leader))[0];
        scenario.crashAll();
        scenario.faults().data().wipe(blank);

        // These servers are a majority, but none has the committed txn.
        scenario.launch(append(stale, blank));
        scenario.pass(120);
        for (int server : append(stale, blank)) {
            assertThat(scenario.isServing(server)).as("server %d", server).isFalse();
        }

        scenario.launch(leader);
        scenario.assertConvergesWith("/committed");
    }

    private static int[] append(int[] some, int another) {
        int[] all = Arrays.copyOf(some, some.length + 1);
        all[some.length] = another;
        return all;
    }

    /// ZOOKEEPER-1732 and 1818: the members joined in different election rounds, and their votes say so. A
    /// restarted server must still find the leader quickly.
    @Test
    void aServerFindsALeaderWhoseFollowersVotedInDifferentRounds() {
        Scenario scenario = Scenario.of(5).startAll();
        int leader = scenario.leader();
        int[] followers = scenario.followers();
        for (int follower : followers) {
            scenario.restart(follower);
            scenario.isolate(follower);
            scenario.awaitLooking(follower);
            scenario.heal();
            scenario.awaitServing(follower);
        }
        assertThat(scenario.leader()).isEqualTo(leader);
        for (int follower : followers) {
            scenario.crash(follower);
            scenario.launch(follower);
            scenario.pass(10);
            assertThat(scenario.isServing(follower)).isTrue();
        }
        scenario.assertConverges();
    }

    /// ZOOKEEPER-3109: the voter that elected a server is gone. The elected server times out, and the next
    /// election succeeds, with that voter or with another server.
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anElectedServerWithoutItsVoterTimesOut(int comes) {
        Scenario scenario = Scenario.of(3);
        scenario.drop(1, Match.emits(Effect.ConnectToLeader.class));
        scenario.launch(1, 2);
        scenario.until(
                "server 2 is elected",
                () -> scenario.isUp(2) && scenario.status(2).state() == ServerState.LEADING);
        scenario.crash(1);
        scenario.clearRules();

        scenario.launch(comes);
        scenario.pass(60);
        assertThat(scenario.isServing(2)).isTrue();
        assertThat(scenario.isServing(comes)).isTrue();
        scenario.assertConverges();
    }

    /// ZOOKEEPER-2164 and 3756: unreachable servers do not delay the election of the others.
    @Test
    void serversThatAreAwayDoNotDelayAnElection() {
        Scenario scenario = Scenario.of(5);
        scenario.launch(3, 4, 5);
        scenario.pass(5);
        assertThat(scenario.isLeading(5)).isTrue();
        scenario.crash(5);
        scenario.launch(1);
        scenario.pass(15);
        assertThat(scenario.isLeading(4)).isTrue();
        scenario.assertConverges();
    }

    /// ZOOKEEPER-2307, I-EPOCH-PROMISE: the disk fails while acceptedEpoch is written. The server exits without
    /// having acknowledged the epoch, and restarts.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void anEpochThatCannotBeSavedIsNotAcknowledged(int operation) {
        Scenario scenario = Scenario.of(3).startAll();
        int victim = scenario.followers()[0];
        scenario.client(scenario.leader()).create("/a");
        scenario.crash(scenario.leader());
        scenario.faults().failDisk(victim, operation);
        scenario.pass(20);
        scenario.faults().repairDisk(victim);
        scenario.assertConverges();
        assertThat(scenario.disk(victim).currentEpoch())
                .isEqualTo(scenario.disk(victim).acceptedEpoch());
    }

    /// Some bugs need several crashes in a row. Each leader is killed right after its first write.
    @Test
    void successiveLeaderCrashesLoseNothing() {
        Scenario scenario = Scenario.of(5, 100, 3).startAll();
        for (int i = 0; i < 6; i++) {
            int leader = scenario.leader();
            scenario.client(leader).create("/n" + i);
            scenario.crash(leader);
            scenario.awaitLeader(scenario.others(leader));
            scenario.launch(leader);
        }
        scenario.assertConvergesWith("/n0", "/n1", "/n2", "/n3", "/n4", "/n5");
    }

    /// A leader is paused while the others elect a new one. When it resumes, it briefly still acts as leader,
    /// but commits nothing and sends no reply.
    @Test
    void aPausedLeaderCommitsNothingAfterItResumes() {
        Scenario scenario = Scenario.of(3).startAll();
        int asleep = scenario.leader();
        ScriptedClient client = scenario.client(asleep);
        client.create("/a");
        scenario.faults().freeze(asleep, 60_000);
        ScriptedClient.Pending late = client.createAsync("/late");
        int leader = scenario.awaitLeader(scenario.others(asleep));
        scenario.client(leader).create("/b");
        scenario.pass(60);
        assertThat(late.isAnswered()).isFalse();
        scenario.assertConvergesWith("/a", "/b");
        scenario.assertNoneHas("/late");
    }
}
