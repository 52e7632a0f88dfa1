package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import java.util.Locale;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Synchronizations that are interrupted.
final class InterruptionScenarioTest {
    private static final int MAX_STEPS = 300;

    /// The first packet of a synchronization.
    private static final Predicate<Object> FIRST_SYNC_PACKET = Match.receives(PeerMessage.Diff.class)
            .or(Match.receives(PeerMessage.Trunc.class))
            .or(Match.receives(PeerMessage.Snap.class));

    enum Victim {
        LEARNER,
        LEADER
    }

    /// Matches the n-th event or effect of a synchronization, counted from its first packet until UPTODATE.
    private static final class Crash implements Predicate<Object> {
        private final int number;
        private int moments;
        private boolean begun;
        private boolean over;

        Crash(int number) {
            this.number = number;
        }

        @Override
        public boolean test(Object what) {
            if (over || what instanceof Effect.SendNotification || what instanceof Effect.Report) {
                return false;
            }
            boolean first = FIRST_SYNC_PACKET
                    .or(Match.sends(PeerMessage.Diff.class))
                    .or(Match.sends(PeerMessage.Trunc.class))
                    .or(Match.sends(PeerMessage.Snap.class))
                    .test(what);
            begun |= first;
            if (begun && moments++ == number) {
                over = true;
                return true;
            }
            over |= Match.receives(PeerMessage.UpToDate.class)
                    .or(Match.sends(PeerMessage.UpToDate.class))
                    .test(what);
            return false;
        }
    }

    /// I-DURABLE, I-INITIAL-HISTORY and others: a crash at each step between the first packet of a
    /// synchronization and UPTODATE, then a restart under another leader. Covers ZOOKEEPER-1653, 2354, 4643,
    /// 3642 and 2355.
    @ParameterizedTest
    @CsvSource({
        "DIFF, LEARNER",
        "DIFF, LEADER",
        "TRUNC, LEARNER",
        "TRUNC, LEADER",
        "SNAP, LEARNER",
        "SNAP, LEADER",
    })
    void aCrashAtAnyStepOfASynchronizationLosesNothing(String kind, Victim who) {
        int number = 0;
        while (crashAt(number, kind, who)) {
            number++;
            assertThat(number).isLessThan(MAX_STEPS);
        }
        assertThat(number).as("moments in a synchronization").isGreaterThan(3);
    }

    private static boolean crashAt(int number, String kind, Victim who) {
        Scenario scenario = Scenario.of(3, 1000, 2, number);
        int learner = prepare(scenario, kind);
        int leader = scenario.awaitLeader(scenario.others(learner));
        int other = scenario.others(learner, leader)[0];
        int victim = who == Victim.LEARNER ? learner : leader;
        Crash crash = new Crash(number);
        scenario.killBefore(victim, crash);
        scenario.launch(learner);
        scenario.until("the synchronization is over", () -> crash.over);
        boolean crashed = !scenario.isUp(victim);
        if (!crashed) {
            assertThat(scenario.syncModeOf(learner)).isEqualTo(kind.toLowerCase(Locale.ROOT));
        }
        if (number % 2 == 0) {
            scenario.crash(victim);
        }

        // Force a different leader.
        scenario.crash(leader);
        assertRecoversWithoutTheLeader(scenario, learner, other);
        return crashed;
    }

    private static void assertRecoversWithoutTheLeader(Scenario scenario, int learner, int other) {
        scenario.start(learner, other);
        scenario.client(other).create("/after");
        scenario.crash(learner);
        scenario.assertConvergesWith("/common", "/after");
        scenario.assertNoneHas("/orphan");
    }

    /// @return a stopped server that will need this kind of synchronization
    private static int prepare(Scenario scenario, String kind) {
        scenario.startAll();
        return switch (kind) {
            case "DIFF" -> {
                int learner = scenario.followers()[0];
                ScriptedClient client = scenario.client(scenario.leader());
                client.create("/common");
                scenario.crash(learner);
                client.create("/missed1");
                client.create("/missed2");
                beginEpoch(scenario, learner);
                yield learner;
            }
            case "TRUNC" -> {
                int learner = scenario.leader();
                scenario.crashWithOrphan(learner);
                yield learner;
            }
            default -> {
                int learner = scenario.followers()[0];
                scenario.client(scenario.leader()).create("/common");
                scenario.fallBehind(learner);
                beginEpoch(scenario, learner);
                yield learner;
            }
        };
    }

    /// Makes the history extend into an epoch that the learner has not adopted.
    private static void beginEpoch(Scenario scenario, int learner) {
        int leader = scenario.awaitLeader(scenario.others(learner));
        scenario.isolate(leader);
        scenario.awaitLooking(leader);
        scenario.heal();
        scenario.client(scenario.awaitLeader(scenario.others(learner))).create("/of-the-new-epoch");
    }

    /// ZOOKEEPER-2872 and others, I-RECOVERY: a power failure during each disk operation of the learner's
    /// synchronization. The next start repairs a partial truncation or a partial snapshot installation.
    @ParameterizedTest
    @ValueSource(strings = {"DIFF", "TRUNC", "SNAP"})
    void aPowerFailureDuringSynchronizationLosesNothing(String kind) {
        int operation = 1;
        while (powerFailsIn(operation, kind)) {
            operation++;
            assertThat(operation).isLessThan(MAX_STEPS);
        }
        assertThat(operation).as("operations in a synchronization").isGreaterThan(3);
    }

    private static boolean powerFailsIn(int operation, String kind) {
        Scenario scenario = Scenario.of(3, 1000, 2, operation);
        int learner = prepare(scenario, kind);
        int leader = scenario.awaitLeader(scenario.others(learner));
        int other = scenario.others(learner, leader)[0];
        Match.Latch begun = scenario.onFirst(
                learner, FIRST_SYNC_PACKET, () -> scenario.faults().powerOffInOperation(learner, operation));
        scenario.launch(learner);
        scenario.until("the synchronization begins", begun::hasMatched);
        scenario.until(
                "it is over",
                () -> scenario.isServing(learner) || scenario.machine(learner).isDown());
        boolean failed = !scenario.isUp(learner);
        scenario.crash(learner, leader);
        assertRecoversWithoutTheLeader(scenario, learner, other);
        return failed;
    }

    /// ZOOKEEPER-2355, I-EPHEMERAL: the link breaks during a DIFF that contains a closeSession. The learner
    /// reports only the txns that have arrived.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
    void anInterruptedDiffCountsOnlyAsFarAsItArrived(int proposals) {
        Scenario scenario = Scenario.of(3).startAll();
        int learner = scenario.followers()[0];
        int leader = scenario.leader();
        ScriptedClient owner = scenario.client(leader);
        owner.createEphemeral("/ephemeral");
        scenario.until("the learner has it", () -> scenario.tree(learner).find("/ephemeral") != null);
        scenario.crash(learner);
        ScriptedClient client = scenario.client(leader);
        owner.closeSession();
        client.create("/after");

        // Drop all messages after the first few.
        int[] left = {proposals};
        scenario.drop(
                learner,
                what -> what instanceof Event.FromLeader(var _, var message)
                        && (message instanceof PeerMessage.Proposal
                                || message instanceof PeerMessage.Commit
                                || message instanceof PeerMessage.NewLeader)
                        && left[0]-- <= 0);
        scenario.launch(learner);
        scenario.until("the DIFF is interrupted", () -> left[0] < 0);
        scenario.faults().breakLinks(learner, leader, 0);
        scenario.clearRules();
        scenario.crash(leader);

        int[] others = scenario.others(leader);
        scenario.awaitServing(others);
        scenario.restart(learner);
        scenario.assertConvergesWith("/after");
        scenario.assertNoneHas("/ephemeral");
    }

    /// ZOOKEEPER-4643, I-EPOCH-HISTORY: a learner crashes before or after it saves the new currentEpoch. It
    /// must not win an election against a server that has txns which it lacks.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEpochWithoutItsHistoryWinsNoElection(boolean epochIsSaved) {
        Scenario scenario = Scenario.of(3, 1000, 500).startAll();
        int learner = scenario.followers()[1];
        int old = scenario.leader();
        int other = scenario.others(learner, old)[0];
        ScriptedClient client = scenario.client(old);
        scenario.crash(learner);
        client.create("/a");
        client.create("/b");
        scenario.restart(old, other);

        Predicate<Object> adoption =
                what -> what instanceof Effect.SaveEpochs(long accepted, long current) && accepted == current;
        if (epochIsSaved) {
            scenario.killBefore(learner, Match.sends(PeerMessage.Ack.class));
        } else {
            scenario.killBefore(learner, adoption);
        }
        scenario.launch(learner);
        scenario.until("server " + learner + " runs", () -> scenario.isUp(learner));
        scenario.awaitDown(learner);
        scenario.crash(learner);

        scenario.crash(scenario.leader());
        scenario.launch(learner);
        scenario.assertConvergesWith("/a", "/b");
    }

    /// How far a prospective leader gets.
    enum Reached {
        EPOCH_QUORUM(PeerMessage.LearnerInfo.class),
        ACKEPOCH_QUORUM(PeerMessage.AckEpoch.class),
        NEWLEADER_QUORUM(PeerMessage.Ack.class);

        private final Class<? extends PeerMessage> lastMessage;

        Reached(Class<? extends PeerMessage> lastMessage) {
            this.lastMessage = lastMessage;
        }
    }

    /// I-PREFIX, I-SNAPSHOT: a former leader with an uncommitted txn is elected again, and is isolated before
    /// it has a quorum. It rejoins before or after the others commit in their new epoch. Snapshots are taken
    /// all the time, and none may contain the uncommitted txn.
    @ParameterizedTest
    @EnumSource
    void aLeaderWithoutAQuorumLeavesNoUncommittedTxn(Reached reached) {
        for (boolean othersWrite : new boolean[] {false, true}) {
            Scenario scenario = Scenario.of(3, 2, 500).startAll();
            int orphaned = scenario.leader();
            ScriptedClient client = scenario.crashWithOrphan(orphaned);
            int[] others = scenario.others(orphaned);
            scenario.crash(others);

            // The server is elected for its newer history, and then receives nothing more.
            Match.Latch lastMessage = scenario.watch(orphaned, Match.receives(reached.lastMessage));
            scenario.drop(orphaned, Match.receives(reached.lastMessage));
            scenario.launch(orphaned);
            scenario.awaitLooking(orphaned);
            scenario.launch(others);
            scenario.until("server " + orphaned + " has come to " + reached, lastMessage::hasMatched);
            scenario.isolate(orphaned);
            int leader = scenario.awaitLeader(others);
            if (othersWrite) {
                client.connectTo(leader).create("/y");
            }
            scenario.clearRules();
            scenario.heal();
            scenario.assertConvergesWith("/common");
            if (reached != Reached.NEWLEADER_QUORUM) {
                scenario.assertNoneHas("/orphan");
            }
        }
    }

    /// ZOOKEEPER-4394: a proposal arrives before NEWLEADER, and its commit after the ACK of NEWLEADER.
    /// ZOOKEEPER-4685: the leader needs this learner's ACKs for both, in either order.
    @Test
    void aCommitMayComeAfterNewleaderIsAcknowledged() {
        Scenario scenario = Scenario.of(3).startAll();
        int learner = scenario.followers()[0];
        int mute = scenario.followers()[1];
        int leader = scenario.leader();
        ScriptedClient client = scenario.client(leader);
        client.create("/a");
        scenario.crash(learner);
        client.create("/b");
        scenario.faults().cut(mute, leader);
        ScriptedClient.Pending pending = client.createAsync("/pending");

        // When the learner acknowledges NEWLEADER, heal the other follower's link so that its ACK arrives
        // first.
        Match.Latch acknowledged = scenario.onFirst(learner, Match.sends(PeerMessage.Ack.class), () -> {
            scenario.heal();
            scenario.faults().slowDown(learner, leader, 20);
        });
        Match.Latch inStep = scenario.watch(learner, Match.receives(PeerMessage.UpToDate.class));
        Match.Latch between = scenario.watch(
                learner,
                Match.receives(PeerMessage.Commit.class).and(_ -> acknowledged.hasMatched() && !inStep.hasMatched()));
        scenario.start(learner);
        assertThat(between.hasMatched()).as("the commit came between").isTrue();
        scenario.passMillis(500);
        assertThat(pending.isAnswered()).isTrue();
        assertThat(scenario.tree(learner).zxid())
                .isEqualTo(scenario.tree(leader).zxid());
        scenario.assertConvergesWith("/a", "/b", "/pending");
    }
}
