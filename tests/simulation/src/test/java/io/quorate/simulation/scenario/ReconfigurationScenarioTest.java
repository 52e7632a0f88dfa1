package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import io.quorate.simulation.world.Gate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Members come and go while the ensemble runs, and leaders end in the middle of it. Of three
/// servers the third leads.
final class ReconfigurationScenarioTest {
    private static final int LEADER = 3;

    private static Stage three(int... more) {
        Stage stage = Stage.changing(3, more.length).start(1, 2, 3);
        stage.install(more);
        assertThat(stage.leader()).isEqualTo(LEADER);
        return stage;
    }

    /// I-QUORUM-COMMIT: two of three were a majority; of four they are none.
    @Test
    void whoJoinsCountsFromThenOn() {
        Stage stage = three(4);
        Guest guest = stage.guest(LEADER);
        assertThat(guest.changing(null, 4).await().error()).isEqualTo(ErrorCode.OK);
        stage.isolate(LEADER, 2);
        Guest.Pending pending = guest.creating("/by-two");
        stage.pass(2);
        assertThat(pending.isAnswered()).isFalse();
        stage.heal();
        stage.allEndsWell();
        assertThat(stage.members()).containsExactly(1, 2, 3, 4);
    }

    /// I-CONFIG-HANDOVER: the leader is removed while writes are under way. It commits none of
    /// those behind the change, and the others go on without it.
    @Test
    void aLeaderThatIsRemovedCommitsNothingMore() {
        Stage stage = three();
        Guest guest = stage.guest(LEADER);
        guest.create("/before");
        guest.changing("3");
        for (int i = 0; i < 20; i++) {
            guest.creating("/behind" + i);
        }
        stage.awaitLeader(1, 2);
        stage.crash(LEADER);
        stage.guest(1).create("/after");
        stage.allEndsWell();
        stage.allHave("/before", "/after");
        assertThat(stage.members()).containsExactly(1, 2);
    }

    /// I-SESSION-LIFE: a leader that has handed over begins no session any more, and so vouches for none
    /// that it could not make known to the others.
    @Test
    void aLeaderThatIsRemovedBeginsNoSession() {
        Stage stage = Stage.changingWithLocalSessions(3).start(1, 2, 3);
        assertThat(stage.leader()).isEqualTo(LEADER);
        Guest local = stage.guest(LEADER);
        stage.lose(1, Moment.hears(PeerMessage.CommitAndActivate.class));
        Moment.Awaited over = new Moment.Awaited(Moment.says(PeerMessage.CommitAndActivate.class));
        stage.rule(LEADER, over, Gate.Verdict.PASS);
        stage.guest(LEADER).changing("3");
        stage.until("the leader has handed over", over::hasCome);
        local.tell(Guest.creation("/ephemeral", 1));
        stage.passMillis(2);
        local.comeTo(1);
        assertThat(local.isExpired()).isTrue();
        stage.forgetRules();
        stage.allEndsWell();
    }

    /// I-CONFIG-INTERSECT: two of three give way to others, whose disks are slow. As soon as that
    /// is answered the two may be stopped, and then the third.
    @Test
    void whoReplacesAMajorityHoldsEverything() {
        Stage stage = three(4, 5);
        Guest guest = stage.guest(LEADER);
        guest.create("/before");
        stage.fate().slowDisk(4, 100);
        stage.fate().slowDisk(5, 100);
        assertThat(guest.changing("1,2", 4, 5).await().error()).isEqualTo(ErrorCode.OK);
        stage.crash(1, 2);
        guest.create("/by-the-new");
        stage.crash(LEADER);
        stage.guest(stage.awaitLeader(4, 5)).create("/by-the-newest");
        stage.allEndsWell();
        stage.allHave("/before", "/by-the-new", "/by-the-newest");
        assertThat(stage.members()).containsExactly(3, 4, 5);
    }

    /// All servers get other ports while one of them is away. It comes back where it was, and is found there.
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void whoMissesThatAllGetOtherPortsIsFoundWhereItWas(int away) {
        Stage stage = three();
        stage.crash(away);
        assertThat(changingPorts(stage).await().error()).isEqualTo(ErrorCode.OK);
        stage.guest(stage.awaitLeader(LEADER, 3 - away)).create("/without-it");
        stage.start(away);
        stage.awaitServing(away);
        stage.allEndsWell();
        stage.allHave("/without-it");
    }

    /// I-CONFIG-CHAIN: the leader is lost before all get other ports, or when some have heard that they have.
    @ParameterizedTest
    @ValueSource(strings = {"", "1", "2", "1 2"})
    void serversFindOneAnotherWhicheverPortsTheyKnow(String heard) {
        Stage stage = three();
        deafen(stage, numbers(heard), PeerMessage.CommitAndActivate.class);
        Moment.Awaited said = new Moment.Awaited(Moment.says(PeerMessage.CommitAndActivate.class));
        stage.rule(LEADER, said, Gate.Verdict.PASS);
        changingPorts(stage);
        stage.until("the leader has said so", said::hasCome);
        stage.passMillis(10);
        stage.crash(LEADER);
        stage.forgetRules();
        stage.guest(stage.awaitLeader(1, 2)).create("/after");
        stage.start(LEADER);
        stage.awaitServing(LEADER);
        stage.allEndsWell();
        stage.allHave("/after");
    }

    private static Guest.Pending changingPorts(Stage stage) {
        for (long server = 1; server <= LEADER; server++) {
            stage.world().roster().changePorts(new ServerId(server));
        }
        return stage.guest(LEADER).changing(null, 1, 2, LEADER);
    }

    /// I-CONFIG-CHAIN: the leader is lost when only some have the proposal that replaces a
    /// majority. Whoever leads next has it, and ends what was begun, or has it not, and then nobody
    /// remembers it.
    ///
    /// @param heard who has the proposal
    @ParameterizedTest
    @ValueSource(strings = {"", "1", "5", "1 2", "4 5", "1 5", "1 2 4 5"})
    void aChangeThatItsLeaderDidNotCommitIsFinishedOrForgotten(String heard) {
        Stage stage = three(4, 5);
        Guest guest = stage.guest(LEADER);
        guest.create("/before");
        List<Integer> knowing = numbers(heard);
        deafen(stage, knowing, PeerMessage.Proposal.class);
        stage.killBefore(LEADER, Moment.says(PeerMessage.CommitAndActivate.class));
        guest.changing("1,2", 4, 5);
        for (int i = 0; i < 100 && stage.isUp(LEADER); i++) {
            stage.passMillis(10);
        }
        stage.crash(LEADER);
        stage.forgetRules();
        stage.guest(stage.awaitLeader(1, 2, 4, 5)).create("/after");
        if (stage.members().length == 3 && stage.members()[2] == 5) {
            // The old members go for good, and the former leader does not know that it has succeeded.
            stage.awaitLeader(4, 5);
            stage.crash(1, 2);
            stage.start(LEADER);
        }
        stage.allEndsWell();
        stage.allHave("/before", "/after");
        assertThat(stage.members()).isIn(new int[] {1, 2, 3}, new int[] {3, 4, 5});
        if (knowing.size() == 4) {
            assertThat(stage.members()).containsExactly(3, 4, 5);
        }
    }

    /// I-CONFIG-CHAIN: the leader is lost when only some have heard that the change is committed.
    /// The others find out: all of them come to the new configuration, without the leader. It comes
    /// back when the old members are gone for good.
    ///
    /// @param heard who knows of the commit
    @ParameterizedTest
    @ValueSource(strings = {"", "1", "5", "1 2", "4 5", "1 5", "2 4 5"})
    void whoHasHeardOfTheCommitAndWhoHasNotComeTogether(String heard) {
        Stage stage = three(4, 5);
        Guest guest = stage.guest(LEADER);
        guest.create("/before");
        List<Integer> knowing = numbers(heard);
        deafen(stage, knowing, PeerMessage.CommitAndActivate.class);
        List<Moment.Awaited> hearing = new ArrayList<>();
        for (int server : knowing) {
            Moment.Awaited moment = new Moment.Awaited(Moment.hears(PeerMessage.CommitAndActivate.class));
            hearing.add(moment);
            stage.rule(server, moment, Gate.Verdict.PASS);
        }
        Moment.Awaited said = new Moment.Awaited(Moment.says(PeerMessage.CommitAndActivate.class));
        stage.rule(LEADER, said, Gate.Verdict.PASS);
        guest.changing("1,2", 4, 5);
        stage.until("some have heard", () -> said.hasCome() && hearing.stream().allMatch(Moment.Awaited::hasCome));
        stage.crash(LEADER);
        stage.forgetRules();
        stage.awaitServing(4, 5);
        stage.guest(stage.awaitLeader(4, 5)).create("/after");
        stage.crash(1, 2);
        stage.start(LEADER);
        stage.allEndsWell();
        stage.allHave("/before", "/after");
        assertThat(stage.members()).containsExactly(3, 4, 5);
    }

    /// I-CONFIG-FILE: a leader has a change in its history and does not know whether it was committed.
    /// It sends all it has to a follower, and ends before it can say which configuration it has
    /// proposed.
    @Test
    void whoGetsAWholeStateKnowsOfTheChangeInIt() {
        Stage stage = Stage.changingForgetfully(3).start(1, 2, 3);
        int leader = stage.fallBehind(1);
        Guest guest = stage.guest(leader);
        stage.lose(leader, Moment.says(PeerMessage.Proposal.class));
        stage.killBefore(leader, Moment.learns(Event.LogFlushed.class));
        // Nothing but the version changes.
        guest.changing(null, 1);
        stage.awaitDown(leader);
        stage.forgetRules();
        stage.crash(stage.others(1, leader));
        stage.killBefore(leader, Moment.says(PeerMessage.NewLeader.class));
        Moment.Awaited installed = new Moment.Awaited(Moment.learns(Event.SnapshotInstalled.class));
        stage.rule(1, installed, Gate.Verdict.PASS);
        stage.launch(leader, 1);
        stage.awaitDown(leader);
        stage.until("the whole state is on disk", installed::hasCome);
        stage.crash(1);
        stage.launch(1);
        stage.allEndsWell();
    }

    /// A follower that is removed goes on without a vote until somebody stops it, and so do its observers.
    @Test
    void observersStayWithAMasterThatIsRemovedUntilItIsStopped() {
        Stage stage = Stage.changingWithMasters(2, 2).startAll();
        int leader = stage.leader();
        int master = 3 - leader;
        assertThat(stage.status(master).learners().observers()).isEqualTo(2);
        stage.guest(leader).changing(String.valueOf(master)).await();
        stage.allEndsWell();
        assertThat(stage.status(master).learners().observers()).isEqualTo(2);
        stage.crash(master);
        stage.guest(leader).create("/after");
        stage.allEndsWell();
        stage.allHave("/after");
        assertThat(stage.status(leader).learners().observers()).isEqualTo(2);
    }

    private static List<Integer> numbers(String text) {
        return Arrays.stream(text.split(" "))
                .filter(number -> !number.isEmpty())
                .map(Integer::valueOf)
                .toList();
    }

    /// Such messages get lost on their way to all but some, as they do when their sender ends.
    private static void deafen(Stage stage, List<Integer> but, Class<? extends PeerMessage> kind) {
        for (int server : stage.others(LEADER)) {
            if (!but.contains(server)) {
                stage.lose(server, Moment.hears(kind));
            }
        }
    }
}
