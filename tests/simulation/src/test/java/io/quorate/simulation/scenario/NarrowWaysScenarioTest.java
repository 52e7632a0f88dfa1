package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// A snapshot transfer takes a minute, while `initLimit` and `syncLimit` are ten seconds. The limits apply to
/// silence, not to the whole transfer.
final class NarrowWaysScenarioTest {
    private static final String LARGE = "x".repeat(60_000);

    private final Stage stage = Stage.narrow(3, 2000);

    private Guest writer(int server) {
        Guest guest = stage.guest(server);
        guest.create("/large1");
        guest.create("/large2");
        return guest;
    }

    @Test
    void aServerJoinsHoweverLongItsStateTakes() {
        stage.start(1, 2);
        Guest guest = writer(stage.awaitLeader(1, 2));
        guest.set("/large1", LARGE);
        guest.set("/large2", LARGE);

        stage.start(3);
        assertThat(stage.synchronisationOf(3)).isEqualTo("snap");
        assertThat(stage.world().tally().of("synchronization SNAP")).isEqualTo(1);
        stage.allEndsWell();
        stage.allHave("/large1", "/large2");
    }

    @Test
    void aStateThatBreaksOffIsResumedAndFollowedByWhatWasWrittenMeanwhile() {
        int leader = beginTransfer();
        for (int i = 1; i <= 2; i++) {
            stage.guest(leader).create("/meanwhile" + i);
            stage.fate().breakLinks(3, leader, 0);
            stage.pass(10);
        }
        stage.awaitServing(3);

        assertThat(stage.world().tally().of("synchronization resumed SNAP+DIFF"))
                .isEqualTo(1);
        stage.allEndsWell();
        stage.allHave("/large1", "/meanwhile1", "/meanwhile2");
    }

    @Test
    void aLeaderKeepsNoStateForAServerThatStaysAway() {
        int leader = beginTransfer();
        stage.isolate(3);
        stage.fate().breakLinks(3, leader, 0);
        stage.pass(200);
        stage.heal();
        stage.awaitServing(3);

        assertThat(stage.world().tally().of("synchronization SNAP")).isEqualTo(1);
        stage.allEndsWell();
    }

    /// @return the leader, which has been sending a snapshot to server 3 for a few seconds
    private int beginTransfer() {
        stage.start(1, 2);
        int leader = stage.awaitLeader(1, 2);
        Guest guest = writer(leader);
        guest.set("/large1", LARGE);
        guest.set("/large2", LARGE);
        stage.launch(3);
        stage.until("it receives a snapshot", () -> stage.synchronisationOf(3).equals("snap"));
        stage.pass(5);
        return leader;
    }

    @Test
    void aFollowerStaysWhileItTakesInALongTxn() {
        stage.startAll();
        int leader = stage.leader();
        Guest guest = writer(leader);
        guest.set("/large1", LARGE);
        stage.awaitServing(1, 2, 3);
        assertThat(stage.leader()).isEqualTo(leader);
        assertThat(stage.world().tally().of("role following - broadcast -> looking"))
                .isZero();
        stage.allEndsWell();
    }

    /// One of the two up-to-date servers is down, so the third must load a snapshot before there is a quorum.
    @Test
    void aNewLeaderWaitsForAQuorumThatHasToLoad() {
        stage.startAll();
        Guest guest = writer(stage.leader());
        stage.crash(3);
        guest.comeTo(stage.awaitLeader(1, 2));
        guest.set("/large1", LARGE);
        guest.set("/large2", LARGE);
        stage.crash(1, 2);

        stage.start(1, 3);
        stage.allEndsWell();
        stage.allHave("/large1", "/large2");
    }

    @Test
    void whoStopsInTheMiddleHoldsNobody() {
        stage.start(1, 2);
        Guest guest = writer(stage.awaitLeader(1, 2));
        guest.set("/large1", LARGE);
        stage.launch(3);
        stage.until("it receives a snapshot", () -> stage.synchronisationOf(3).equals("snap"));
        stage.pass(5);
        stage.fate().freeze(3, 600_000);
        stage.pass(60);
        assertThat(stage.status(stage.leader()).learners().connected()).isEqualTo(1);
        guest.set("/large2", "small");
        stage.allEndsWell();
    }
}
