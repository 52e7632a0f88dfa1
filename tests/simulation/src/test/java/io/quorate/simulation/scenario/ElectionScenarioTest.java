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
        Stage stage = Stage.of(servers).startAll();
        int minority = servers / 2;
        int[] stale = Arrays.copyOf(stage.followers(), minority);
        stage.crash(stale);
        int leader = stage.awaitLeader(stage.others(stale));
        stage.guest(leader).create("/committed");
        int blank = stage.others(append(stale, leader))[0];
        stage.crashAll();
        stage.fate().wipe(blank);

        // These servers are a majority, but none has the committed txn.
        stage.launch(append(stale, blank));
        stage.pass(120);
        for (int server : append(stale, blank)) {
            assertThat(stage.isServing(server)).as("server %d", server).isFalse();
        }

        stage.launch(leader);
        stage.allEndsWell();
        stage.allHave("/committed");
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
        Stage stage = Stage.of(5).startAll();
        int leader = stage.leader();
        int[] followers = stage.followers();
        for (int follower : followers) {
            stage.crash(follower);
            stage.start(follower);
            stage.isolate(follower);
            stage.awaitLooking(follower);
            stage.heal();
            stage.awaitServing(follower);
        }
        assertThat(stage.leader()).isEqualTo(leader);
        for (int follower : followers) {
            stage.crash(follower);
            stage.launch(follower);
            stage.pass(10);
            assertThat(stage.isServing(follower)).isTrue();
        }
        stage.allEndsWell();
    }

    /// ZOOKEEPER-3109: the voter that elected a server is gone. The elected server times out, and the next
    /// election succeeds, with that voter or with another server.
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anElectWhoseVoterHasGoneGivesUpInTime(int comes) {
        Stage stage = Stage.of(3);
        stage.lose(1, Moment.wants(Effect.DialLeader.class));
        stage.launch(1, 2);
        stage.until(
                "server 2 is elected", () -> stage.isUp(2) && stage.status(2).state() == ServerState.LEADING);
        stage.crash(1);
        stage.forgetRules();

        stage.launch(comes);
        stage.pass(60);
        assertThat(stage.isServing(2)).isTrue();
        assertThat(stage.isServing(comes)).isTrue();
        stage.allEndsWell();
    }

    /// ZOOKEEPER-2164 and 3756: unreachable servers do not delay the election of the others.
    @Test
    void serversThatAreAwayDoNotDelayAnElection() {
        Stage stage = Stage.of(5);
        stage.launch(3, 4, 5);
        stage.pass(5);
        assertThat(stage.isLeading(5)).isTrue();
        stage.crash(5);
        stage.launch(1);
        stage.pass(15);
        assertThat(stage.isLeading(4)).isTrue();
        stage.allEndsWell();
    }

    /// ZOOKEEPER-2307, I-EPOCH-PROMISE: the disk fails while acceptedEpoch is written. The server exits without
    /// having acknowledged the epoch, and restarts.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void aPromiseThatCannotBeWrittenIsNotGiven(int operation) {
        Stage stage = Stage.of(3).startAll();
        int victim = stage.followers()[0];
        stage.guest(stage.leader()).create("/a");
        stage.crash(stage.leader());
        stage.fate().failDisk(victim, operation);
        stage.pass(20);
        stage.fate().repairDisk(victim);
        stage.allEndsWell();
        assertThat(stage.disk(victim).currentEpoch())
                .isEqualTo(stage.disk(victim).acceptedEpoch());
    }

    /// Some bugs need several crashes in a row. Each leader is killed right after its first write.
    @Test
    void leadersThatFallOneAfterTheOtherLoseNothing() {
        Stage stage = Stage.of(5, 100, 3).startAll();
        for (int i = 0; i < 6; i++) {
            int leader = stage.leader();
            stage.guest(leader).create("/n" + i);
            stage.crash(leader);
            stage.awaitLeader(stage.others(leader));
            stage.launch(leader);
        }
        stage.allEndsWell();
        stage.allHave("/n0", "/n1", "/n2", "/n3", "/n4", "/n5");
    }

    /// A leader is paused while the others elect a new one. When it resumes, it briefly still acts as leader,
    /// but commits nothing and sends no reply.
    @Test
    void aLeaderThatWakesUpHasNothingMoreToSay() {
        Stage stage = Stage.of(3).startAll();
        int asleep = stage.leader();
        Guest guest = stage.guest(asleep);
        guest.create("/a");
        stage.fate().freeze(asleep, 60_000);
        Guest.Pending late = guest.creating("/late");
        int leader = stage.awaitLeader(stage.others(asleep));
        stage.guest(leader).create("/b");
        stage.pass(60);
        assertThat(late.isAnswered()).isFalse();
        stage.allEndsWell();
        stage.allHave("/a", "/b");
        stage.noneHas("/late");
    }
}
