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

/// Reconfigurations of a running ensemble, and leader crashes during them. Server 3 leads at first.
final class ReconfigurationScenarioTest {
    private static final int LEADER = 3;

    private static Stage three(int... more) {
        Stage stage = Stage.changing(3, more.length).start(1, 2, 3);
        stage.install(more);
        assertThat(stage.leader()).isEqualTo(LEADER);
        return stage;
    }

    /// I-QUORUM-COMMIT: two servers are a majority of three, but not of four.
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

    /// I-CONFIG-HANDOVER: the leader is removed while writes are in flight. It commits no write that follows
    /// the reconfiguration, and the others continue without it.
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

    /// I-SESSION-LIFE: a leader that has handed over does not upgrade a local session, so it never revalidates
    /// a session that the others cannot know.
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

    /// I-CONFIG-INTERSECT: two of three servers are replaced by servers with slow disks. After the reply, it is
    /// safe to stop the two old servers, and later the third.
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

    /// All servers get new ports while one is down. It restarts with its old ports, and the others still find
    /// it.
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

    /// I-CONFIG-CHAIN: the leader crashes during a change of all ports, when none, one or both followers have
    /// received the commit.
    @ParameterizedTest
    @ValueSource(strings = {"", "1", "2", "1 2"})
    void serversFindOneAnotherWhicheverPortsTheyKnow(String heard) {
        Stage stage = three();
        deafen(stage, numbers(heard), PeerMessage.CommitAndActivate.class);
        Moment.Awaited said = new Moment.Awaited(Moment.says(PeerMessage.CommitAndActivate.class));
        stage.rule(LEADER, said, Gate.Verdict.PASS);
        changingPorts(stage);
        stage.until("the leader has sent the commit", said::hasCome);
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

    /// I-CONFIG-CHAIN: the leader crashes when only some servers have a proposal that replaces a majority. If
    /// the next leader has the proposal, it completes the reconfiguration. Otherwise all servers forget it.
    ///
    /// @param heard the servers that received the proposal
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
            // The old members stop permanently. The former leader does not know that its proposal was
            // committed.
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

    /// I-CONFIG-CHAIN: the leader crashes when only some servers have received the commit of a reconfiguration.
    /// All others still activate the new configuration. The old leader returns after the old members have
    /// stopped permanently.
    ///
    /// @param heard the servers that received the commit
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
        stage.until(
                "some servers have the commit",
                () -> said.hasCome() && hearing.stream().allMatch(Moment.Awaited::hasCome));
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

    /// I-CONFIG-FILE: a leader's history contains a reconfiguration that may be uncommitted. The leader sends a
    /// snapshot to a follower, and crashes before NEWLEADER announces the proposed configuration.
    @Test
    void whoGetsAWholeStateKnowsOfTheChangeInIt() {
        Stage stage = Stage.changingForgetfully(3).start(1, 2, 3);
        int leader = stage.fallBehind(1);
        Guest guest = stage.guest(leader);
        stage.lose(leader, Moment.says(PeerMessage.Proposal.class));
        stage.killBefore(leader, Moment.learns(Event.LogFlushed.class));
        // Only the version changes.
        guest.changing(null, 1);
        stage.awaitDown(leader);
        stage.forgetRules();
        stage.crash(stage.others(1, leader));
        stage.killBefore(leader, Moment.says(PeerMessage.NewLeader.class));
        Moment.Awaited installed = new Moment.Awaited(Moment.learns(Event.SnapshotInstalled.class));
        stage.rule(1, installed, Gate.Verdict.PASS);
        stage.launch(leader, 1);
        stage.awaitDown(leader);
        stage.until("the snapshot is on disk", installed::hasCome);
        stage.crash(1);
        stage.launch(1);
        stage.allEndsWell();
    }

    /// A removed follower keeps running without a vote until it is stopped, and its observers stay connected to
    /// it.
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

    /// Drops messages of this type for all but the given servers, as if the sender had crashed.
    private static void deafen(Stage stage, List<Integer> but, Class<? extends PeerMessage> kind) {
        for (int server : stage.others(LEADER)) {
            if (!but.contains(server)) {
                stage.lose(server, Moment.hears(kind));
            }
        }
    }
}
