package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.replica.Effect;
import io.quorate.simulation.operator.Members;
import io.quorate.simulation.operator.Software;
import io.quorate.simulation.world.ZooKeeperBug;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Mixed ensembles of Quorate servers and ZooKeeper models, some with bugs. Usually the last server is the
/// model. It has the highest id, so it leads if the histories are equal.
final class MixedEnsembleScenarioTest {
    private static final long THIRD = 0b100;
    private static final long FIFTH = 0b10000;

    @ParameterizedTest
    @ValueSource(longs = {0b001, 0b100, 0b011, 0b110})
    void quorateAndZooKeeperFormOneEnsemble(long others) {
        Scenario scenario = Scenario.mixed(3, others).startAll();
        int own = Long.numberOfTrailingZeros(~others) + 1;
        ScriptedClient client = scenario.client(own);
        client.create("/first");
        int leader = scenario.leader();
        if (leader != own) {
            scenario.crash(leader);
            scenario.awaitLeader(scenario.others(leader));
            scenario.start(leader);
        }
        ScriptedClient later = scenario.client(own);
        later.create("/second");
        later.sync();
        scenario.assertConvergesWith("/first", "/second");
    }

    /// I-LOG-CONTIGUOUS, I-DIGEST: the leader's log has an uncommitted txn, followed by a gap that a snapshot
    /// covered. The leader sends that log to a lagging follower. The follower detects the mismatch with the
    /// next txn and fetches a snapshot.
    @Test
    void aFollowerDetectsUncommittedTxnsWithTheNextTxn() {
        Scenario scenario =
                Scenario.mixed(5, FIFTH, ZooKeeperBug.KEEPS_LOG_AFTER_SNAP).startAll();
        assertThat(scenario.leader()).isEqualTo(5);
        ScriptedClient client = scenario.client(2);
        client.create("/common");
        scenario.pass(1);
        scenario.crash(1);
        scenario.logsAloneAndCrashes(5, client, "/orphan");
        ScriptedClient other = scenario.client(scenario.awaitLeader(2, 3, 4));
        other.create("/y1");
        other.create("/y2");
        scenario.start(5);
        assertThat(scenario.syncModeOf(5)).isEqualTo("snap");

        scenario.crashAll();
        scenario.start(2, 4, 5);
        assertThat(scenario.leader()).isEqualTo(5);
        scenario.start(1);
        assertThat(scenario.tree(1).find("/orphan"))
                .as("the follower cannot detect it yet")
                .isNotNull();
        scenario.client(2).create("/next");
        scenario.until(
                "server 1 has detected the mismatch",
                () -> scenario.isServing(1) && scenario.tree(1).find("/orphan") == null);
        scenario.assertConvergesWith("/common", "/y1", "/y2", "/next");
        scenario.assertNoneHas("/orphan");
    }

    /// I-LOG-CONTIGUOUS: the leader proposes a second txn with the last zxid. Followers do not log it, and
    /// writes continue under whichever server leads next.
    @Test
    void aSecondTxnUnderOneZxidIsNotLogged() {
        Scenario scenario = Scenario.mixed(3, THIRD, ZooKeeperBug.REPEATS_ZXIDS).startAll();
        assertThat(scenario.leader()).isEqualTo(3);
        for (int i = 0; i < 25; i++) {
            scenario.until(
                    "both serve",
                    () -> scenario.isServing(1)
                            && scenario.isServing(2)
                            && (scenario.isLeading(2) || scenario.isLeading(3)));
            ScriptedClient client = scenario.client(1);
            client.createAsync("/c" + i);
            scenario.pass(1);
        }
        scenario.assertConvergesWith("/c0", "/c8", "/c24");
    }

    /// I-DIGEST: the leader removes a znode without a txn. Its followers detect that with the next txn. They
    /// cannot know which tree is correct, so they adopt the leader's.
    @Test
    void followersDetectATreeChangeWithoutATxn() {
        Scenario scenario = Scenario.mixed(3, THIRD, ZooKeeperBug.REMOVES_WITHOUT_TXN);
        StoredStat ofNobody = new StoredStat(1, 1, 0, 0, 0, 0, 0, 0x77, 1);
        ZnodeImage ephemeral = new ZnodeImage("/ephemeral", new byte[0], Acl.OPEN, ofNobody);
        scenario.beginWith(DiskCopy.stateAt(Zxid.of(1, 1), List.of(ephemeral)));
        scenario.startAll();
        assertThat(scenario.leader()).isEqualTo(3);
        assertThat(scenario.tree(1).find("/ephemeral")).isNotNull();
        scenario.client(1);
        scenario.until(
                "both have detected the mismatch",
                () -> scenario.isServing(1)
                        && scenario.isServing(2)
                        && scenario.tree(1).find("/ephemeral") == null
                        && scenario.tree(2).find("/ephemeral") == null);
        scenario.assertConverges();
    }

    /// I-DURABLE: a server treats txns as logged that its disk has lost. Acknowledged writes survive on the
    /// other disks, and the server receives them again.
    @Test
    void txnsLostByOneDiskSurviveOnTheOthers() {
        Scenario scenario = Scenario.mixed(5, FIFTH, ZooKeeperBug.IGNORES_DISK_FAILURE);
        scenario.start(1, 2, 3, 4);
        int leader = scenario.awaitLeader(1, 2, 3, 4);
        ScriptedClient client = scenario.client(leader);
        client.create("/before");
        scenario.start(5);
        scenario.faults().failDisk(5, 1);
        client.create("/z1");
        client.create("/z2");
        scenario.pass(2);
        scenario.faults().repairDisk(5);
        scenario.awaitServing(5);
        client.create("/z3");
        scenario.pass(1);
        scenario.restart(5);
        scenario.assertConvergesWith("/before", "/z1", "/z2", "/z3");
    }

    /// I-LIVENESS: for each bug of the third server, the other two keep serving and agree, although the third
    /// fails repeatedly during writes.
    @ParameterizedTest
    @EnumSource
    void twoOfThreeServeAndAgreeWhateverTheThirdDoes(ZooKeeperBug bug) {
        Scenario scenario = Scenario.mixed(3, THIRD, bug).startAll();
        for (int i = 0; i < 6; i++) {
            ScriptedClient client = scenario.client(1 + i % 2);
            client.createAsync("/a" + i);
            client.createAsync("/b" + i);
            scenario.passMillis(3);
            if (i % 3 == 0) {
                scenario.crash(3);
            } else if (i % 3 == 1) {
                scenario.isolate(3);
                scenario.pass(15);
            } else {
                scenario.faults().failDisk(3, 1);
                scenario.pass(2);
                scenario.faults().repairDisk(3);
            }
            scenario.heal();
            scenario.launch(3);
            scenario.awaitServing(1, 2);
        }
        ScriptedClient last = scenario.client(1);
        last.create("/last");
        scenario.pass(5);
        scenario.until(
                "both agree",
                () -> scenario.isServing(1)
                        && scenario.isServing(2)
                        && scenario.tree(1).digest().equals(scenario.tree(2).digest()));
        assertThat(scenario.tree(2).find("/last")).isNotNull();
    }

    /// The leader is removed by editing `zoo.cfg`, and server 1 is the first to restart.
    @ParameterizedTest
    @EnumSource(names = {"ZOOKEEPER", "QUORATE"})
    void aZooKeeperThatDoesNotListTheLeaderCausesNoFloodOfVotes(Software others) {
        ScriptedOperator ensemble = new ScriptedOperator(false);
        SimulatedSite site = (others == Software.ZOOKEEPER ? ensemble.begunByZooKeeper() : ensemble.begun()).site;
        ensemble.stop(1);
        site.install(1, Software.ZOOKEEPER);
        site.configure(1, new Members(List.of(1, 2), List.of()));
        AtomicInteger votes = new AtomicInteger();
        site.scenario().watch(1, Match.emits(Effect.SendNotification.class).and(_ -> {
            assertThat(votes.incrementAndGet()).isLessThan(1000);
            return false;
        }));

        ensemble.assertWait(1);
        if (site.takesClients(others)) {
            ensemble.write(3, 2);
        }

        assertThat(site.serves(3)).isTrue();
        ensemble.stop(2);
        ensemble.assertWait(1, 3);
    }
}
