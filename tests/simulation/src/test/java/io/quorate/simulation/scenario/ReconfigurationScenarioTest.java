package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.NewSessions;
import io.quorate.simulation.client.Operator;
import io.quorate.simulation.client.ReconfigRequests;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.Membership;
import io.quorate.simulation.world.OperatorView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reconfigurations of a running ensemble, and leader crashes during them. Server 3 leads at first.
final class ReconfigurationScenarioTest {
    private static final int LEADER = 3;

    private static Scenario three(int... more) {
        return three(_ -> {}, more);
    }

    private static Scenario three(Consumer<EnsembleSettings.Builder> changes, int... more) {
        Membership membership = new Membership(true, 0, more.length, false, 0);
        Scenario scenario = Scenario.of(3, changes.andThen(settings -> settings.membership = membership));
        scenario.start(1, 2, 3);
        scenario.install(more);
        assertThat(scenario.leader()).isEqualTo(LEADER);
        return scenario;
    }

    /// I-QUORUM-COMMIT: two servers are a majority of three, but not of four.
    @Test
    void aNewVoterCountsForTheQuorum() {
        Scenario scenario = three(4);
        ScriptedClient client = scenario.client(LEADER);
        assertThat(client.reconfigureAsync(null, 4).await().error()).isEqualTo(ErrorCode.OK);
        scenario.isolate(LEADER, 2);
        ScriptedClient.Pending pending = client.createAsync("/by-two");
        scenario.pass(2);
        assertThat(pending.isAnswered()).isFalse();
        scenario.heal();
        scenario.assertConverges();
        assertThat(scenario.members()).containsExactly(1, 2, 3, 4);
    }

    /// I-CONFIG-HANDOVER: the leader is removed while writes are in flight. It commits no write that follows
    /// the reconfiguration, and the others continue without it.
    @Test
    void aLeaderThatIsRemovedCommitsNothingMore() {
        Scenario scenario = three();
        ScriptedClient client = scenario.client(LEADER);
        client.create("/before");
        client.reconfigureAsync("3");
        for (int i = 0; i < 20; i++) {
            client.createAsync("/behind" + i);
        }
        scenario.awaitLeader(1, 2);
        scenario.crash(LEADER);
        scenario.client(1).create("/after");
        scenario.assertConvergesWith("/before", "/after");
        assertThat(scenario.members()).containsExactly(1, 2);
    }

    /// I-SESSION-LIFE: a leader that has handed over does not upgrade a local session, so it never revalidates
    /// a session that the others cannot know.
    @Test
    void aLeaderThatIsRemovedBeginsNoSession() {
        Scenario scenario = three(settings -> settings.newSessions = NewSessions.UPGRADABLE);
        ScriptedClient local = scenario.client(LEADER);
        scenario.drop(1, Match.receives(PeerMessage.CommitAndActivate.class));
        Match.Latch over = scenario.watch(LEADER, Match.sends(PeerMessage.CommitAndActivate.class));
        scenario.client(LEADER).reconfigureAsync("3");
        scenario.until("the leader has handed over", over::hasMatched);
        local.send(ScriptedClient.createRequest("/ephemeral", 1));
        scenario.passMillis(2);
        local.connectTo(1);
        assertThat(local.isExpired()).isTrue();
        scenario.clearRules();
        scenario.assertConverges();
    }

    /// I-CONFIG-INTERSECT: two of three servers are replaced by servers with slow disks. After the reply, it is
    /// safe to stop the two old servers, and later the third.
    @Test
    void serversThatReplaceAMajorityHaveAllTxns() {
        Scenario scenario = three(4, 5);
        ScriptedClient client = scenario.client(LEADER);
        client.create("/before");
        scenario.faults().slowDisk(4, 100);
        scenario.faults().slowDisk(5, 100);
        assertThat(client.reconfigureAsync("1,2", 4, 5).await().error()).isEqualTo(ErrorCode.OK);
        scenario.crash(1, 2);
        client.create("/by-the-new");
        scenario.crash(LEADER);
        scenario.client(scenario.awaitLeader(4, 5)).create("/by-the-newest");
        scenario.assertConvergesWith("/before", "/by-the-new", "/by-the-newest");
        assertThat(scenario.members()).containsExactly(3, 4, 5);
    }

    /// I-ONE-LEADER: a vote may be outdated, and the new voters may long have a leader of their own.
    @Test
    void theOldVotersAloneBeginNoEpochDuringAChange() {
        Scenario scenario = three(4, 5);
        ScriptedClient client = scenario.client(LEADER);
        scenario.drop(LEADER, Match.receives(PeerMessage.Ack.class));
        client.reconfigureAsync("1,2", 4, 5);
        scenario.passMillis(200);
        scenario.crash(LEADER);
        scenario.clearRules();

        List<Match.Latch> attempts = new ArrayList<>();
        for (int added : List.of(4, 5)) {
            attempts.add(scenario.watch(added, Match.sends(PeerMessage.LearnerInfo.class)));
            scenario.drop(added, Match.receives(PeerMessage.LeaderInfo.class));
        }
        scenario.until("a leader is elected", () -> attempts.stream().allMatch(Match.Latch::hasMatched));
        scenario.pass(2);
        assertThat(scenario.world().machines())
                .allMatch(machine -> machine.reload().currentEpoch() == 1);

        scenario.clearRules();
        scenario.assertConverges();
        assertThat(scenario.members()).containsExactly(3, 4, 5);
    }

    /// All servers get new ports while one is down. It restarts with its old ports, and the others still find
    /// it.
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aServerThatMissesAPortChangeRejoins(int away) {
        Scenario scenario = three();
        scenario.crash(away);
        assertThat(changingPorts(scenario).await().error()).isEqualTo(ErrorCode.OK);
        scenario.client(scenario.awaitLeader(LEADER, 3 - away)).create("/without-it");
        scenario.start(away);
        scenario.assertConvergesWith("/without-it");
    }

    /// A leader that is a quorum alone changes all ports, and forgets the old ones in a restart. The other two find
    /// each other, but not the leader, until the operator gives them the new list.
    @Test
    void twoServersThatMissAPortChangeNeedTheNewList() {
        Scenario scenario = Scenario.of(3, settings -> settings.membership = new Membership(true, 0, 0, false, 1))
                .startAll();
        scenario.crash(1, 2);
        scenario.awaitLeader(LEADER);
        OperatorView view = scenario.world().operatorView();
        long version = view.newest().version();
        Operator operator = new Operator(scenario.environment(), view, new SplittableRandom(1));
        scenario.until("the ports have changed", () -> {
            new ReconfigRequests(operator, () -> new ServerId(LEADER)).ports(List.of(1, 2, LEADER));
            scenario.pass(10);
            return view.newest().version() > version;
        });
        scenario.restart(LEADER);

        scenario.launch(1, 2);
        scenario.pass(120);
        assertThat(scenario.isServing(1) || scenario.isServing(2)).isFalse();

        scenario.assertConverges();
        assertThat(scenario.world().counters().get("operator: restart at a new address"))
                .isPositive();
    }

    /// I-CONFIG-CHAIN: the leader crashes during a change of all ports, when none, one or both followers have
    /// received the commit.
    @ParameterizedTest
    @ValueSource(strings = {"", "1", "2", "1 2"})
    void serversFindOneAnotherWhicheverPortsTheyKnow(String receivers) {
        Scenario scenario = three();
        dropExceptFor(scenario, numbers(receivers), PeerMessage.CommitAndActivate.class);
        Match.Latch said = scenario.watch(LEADER, Match.sends(PeerMessage.CommitAndActivate.class));
        changingPorts(scenario);
        scenario.until("the leader has sent the commit", said::hasMatched);
        scenario.passMillis(10);
        scenario.crash(LEADER);
        scenario.clearRules();
        scenario.client(scenario.awaitLeader(1, 2)).create("/after");
        scenario.start(LEADER);
        scenario.assertConvergesWith("/after");
    }

    private static ScriptedClient.Pending changingPorts(Scenario scenario) {
        for (long server = 1; server <= LEADER; server++) {
            scenario.world().operatorView().changePorts(new ServerId(server));
        }
        return scenario.client(LEADER).reconfigureAsync(null, 1, 2, LEADER);
    }

    /// I-CONFIG-CHAIN: the leader crashes when only some servers have a proposal that replaces a majority. If
    /// the next leader has the proposal, it completes the reconfiguration. Otherwise all servers forget it.
    ///
    /// @param receivers the servers that received the proposal
    @ParameterizedTest
    @ValueSource(strings = {"", "1", "5", "1 2", "4 5", "1 5", "1 2 4 5"})
    void aChangeThatItsLeaderDidNotCommitIsFinishedOrForgotten(String receivers) {
        Scenario scenario = three(4, 5);
        ScriptedClient client = scenario.client(LEADER);
        client.create("/before");
        List<Integer> receiving = numbers(receivers);
        dropExceptFor(scenario, receiving, PeerMessage.Proposal.class);
        scenario.killBefore(LEADER, Match.sends(PeerMessage.CommitAndActivate.class));
        client.reconfigureAsync("1,2", 4, 5);
        for (int i = 0; i < 100 && scenario.isUp(LEADER); i++) {
            scenario.passMillis(10);
        }
        scenario.crash(LEADER);
        scenario.clearRules();
        scenario.client(scenario.awaitLeader(1, 2, 4, 5)).create("/after");
        if (scenario.members().length == 3 && scenario.members()[2] == 5) {
            // The old members stop permanently. The former leader does not know that its proposal was
            // committed.
            scenario.awaitLeader(4, 5);
            scenario.crash(1, 2);
            scenario.start(LEADER);
        }
        scenario.assertConvergesWith("/before", "/after");
        assertThat(scenario.members()).isIn(new int[] {1, 2, 3}, new int[] {3, 4, 5});
        if (receiving.size() == 4) {
            assertThat(scenario.members()).containsExactly(3, 4, 5);
        }
    }

    /// Server 1 has missed the change that adds 4 and 5, server 2 has missed the write after it, and the leader is
    /// gone.
    private static Scenario withNewVotersAhead() {
        Scenario scenario = three(4, 5);
        ScriptedClient client = scenario.client(LEADER);
        scenario.crash(1);
        scenario.drop(LEADER, Match.receives(PeerMessage.Ack.class));
        client.reconfigureAsync(null, 4, 5);
        scenario.passMillis(100);
        scenario.drop(2, Match.receives(PeerMessage.Proposal.class));
        client.createAsync("/behind");
        scenario.passMillis(100);
        scenario.crash(LEADER);
        scenario.clearRules();
        return scenario;
    }

    /// I-LIVENESS: only a new voter may lead, and it needs the vote of a server that has never heard of it.
    @Test
    void aVoterThatMissedAChangeElectsOneOfItsNewVoters() {
        Scenario scenario = withNewVotersAhead();

        scenario.start(1);

        assertThat(scenario.leader()).isIn(4, 5);
        scenario.assertConvergesWith("/behind");
        assertThat(scenario.members()).containsExactly(1, 2, 3, 4, 5);
    }

    /// I-CONFIG-CHAIN: the change is not in its history, so it must not wait for the new voters forever.
    @Test
    void aVoterForgetsAMissedChangeIfTheElectionFails() {
        Scenario scenario = withNewVotersAhead();
        scenario.drop(1, Match.emits(Effect.SendNotification.class).and(_ -> knowsChange(scenario)));
        scenario.launch(1);
        scenario.until("server 1 has heard of the change", () -> knowsChange(scenario));

        scenario.crash(2, 4, 5);
        scenario.pass(30);

        assertThat(knowsChange(scenario)).isFalse();
        scenario.clearRules();
        scenario.assertConverges();
    }

    private static boolean knowsChange(Scenario scenario) {
        return scenario.isUp(1) && scenario.machine(1).configurations().isChanging();
    }

    /// I-CONFIG-CHAIN: the leader crashes when only some servers have received the commit of a reconfiguration.
    /// All others still activate the new configuration. The old leader returns after the old members have
    /// stopped permanently.
    ///
    /// @param receivers the servers that received the commit
    @ParameterizedTest
    @ValueSource(strings = {"", "1", "5", "1 2", "4 5", "1 5", "2 4 5"})
    void serversConvergeIfOnlySomeReceivedTheCommit(String receivers) {
        Scenario scenario = three(4, 5);
        ScriptedClient client = scenario.client(LEADER);
        client.create("/before");
        List<Integer> receiving = numbers(receivers);
        dropExceptFor(scenario, receiving, PeerMessage.CommitAndActivate.class);
        List<Match.Latch> hearing = new ArrayList<>();
        for (int server : receiving) {
            hearing.add(scenario.watch(server, Match.receives(PeerMessage.CommitAndActivate.class)));
        }
        Match.Latch said = scenario.watch(LEADER, Match.sends(PeerMessage.CommitAndActivate.class));
        client.reconfigureAsync("1,2", 4, 5);
        scenario.until(
                "some servers have the commit",
                () -> said.hasMatched() && hearing.stream().allMatch(Match.Latch::hasMatched));
        scenario.crash(LEADER);
        scenario.clearRules();
        scenario.awaitServing(4, 5);
        scenario.client(scenario.awaitLeader(4, 5)).create("/after");
        scenario.crash(1, 2);
        scenario.start(LEADER);
        scenario.assertConvergesWith("/before", "/after");
        assertThat(scenario.members()).containsExactly(3, 4, 5);
    }

    /// I-CONFIG-FILE: a leader's history contains a reconfiguration that may be uncommitted. The leader sends a
    /// snapshot to a follower, and crashes before NEWLEADER announces the proposed configuration.
    @Test
    void aFollowerAdoptsTheConfigurationInASnapshot() {
        Scenario scenario = three(settings -> settings.recentTxns = 2);
        int leader = scenario.fallBehind(1);
        ScriptedClient client = scenario.client(leader);
        scenario.drop(leader, Match.sends(PeerMessage.Proposal.class));
        scenario.killBefore(leader, Match.handles(Event.LogFlushed.class));
        // Only the version changes.
        client.reconfigureAsync(null, 1);
        scenario.awaitDown(leader);
        scenario.clearRules();
        scenario.crash(scenario.others(1, leader));
        scenario.killBefore(leader, Match.sends(PeerMessage.NewLeader.class));
        Match.Latch installed = scenario.watch(1, Match.handles(Event.SnapshotInstalled.class));
        scenario.launch(leader, 1);
        scenario.awaitDown(leader);
        scenario.until("the snapshot is on disk", installed::hasMatched);
        scenario.crash(1);
        scenario.launch(1);
        scenario.assertConverges();
    }

    /// A removed follower keeps running without a vote until it is stopped, and its observers stay connected to
    /// it.
    @Test
    void observersStayWithAMasterThatIsRemovedUntilItIsStopped() {
        Membership twoObserversWithMasters = new Membership(true, 2, 0, true, 0);
        Scenario scenario = Scenario.of(2, settings -> settings.membership = twoObserversWithMasters)
                .startAll();
        int leader = scenario.leader();
        int master = 3 - leader;
        assertThat(scenario.status(master).learners().observers()).isEqualTo(2);
        scenario.client(leader).reconfigureAsync(String.valueOf(master)).await();
        scenario.assertConverges();
        assertThat(scenario.status(master).learners().observers()).isEqualTo(2);
        scenario.crash(master);
        scenario.client(leader).create("/after");
        scenario.assertConvergesWith("/after");
        assertThat(scenario.status(leader).learners().observers()).isEqualTo(2);
    }

    private static List<Integer> numbers(String text) {
        return Arrays.stream(text.split(" "))
                .filter(number -> !number.isEmpty())
                .map(Integer::valueOf)
                .toList();
    }

    /// Drops messages of this type for all but the given servers, as if the sender had crashed.
    private static void dropExceptFor(Scenario scenario, List<Integer> but, Class<? extends PeerMessage> kind) {
        for (int server : scenario.others(LEADER)) {
            if (!but.contains(server)) {
                scenario.drop(server, Match.receives(kind));
            }
        }
    }
}
