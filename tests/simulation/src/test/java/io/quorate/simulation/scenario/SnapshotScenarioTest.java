package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import io.quorate.replica.Effect;
import io.quorate.simulation.report.Counters;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Snapshots that are written while the state keeps changing. The checkers repeatedly reload each server's disk
/// and compare it with the committed state.
final class SnapshotScenarioTest {
    private static final int SESSIONS = 20;
    private static final int STRIDE = 7;

    /// Servers start a snapshot after every one or two txns.
    private static Scenario withSnapshotsAllTheTime() {
        return Scenario.of(3, 2, 500).startAll();
    }

    /// Restarts all servers from their disks.
    private static void restart(Scenario scenario) {
        scenario.crashAll();
        scenario.assertConverges();
    }

    /// ZOOKEEPER-3127, I-ATOMIC-MULTI: no snapshot contains part of a multi.
    @Test
    void aMultiIsInASnapshotAsAWholeOrNotAtAll() {
        Scenario scenario = withSnapshotsAllTheTime();
        ScriptedClient client = scenario.client(scenario.leader());
        for (int i = 0; i < 30; i++) {
            client.multi(
                    ScriptedClient.createRequest("/m" + i, 0),
                    ScriptedClient.createRequest("/m" + i + "/a", 0),
                    ScriptedClient.createRequest("/m" + i + "/b", 0),
                    new Request.Delete("/m" + i + "/a", -1));
            scenario.passMillis(70);
        }
        restart(scenario);
        scenario.assertAllHave("/m0/b", "/m29/b");
        scenario.assertNoneHas("/m29/a");
    }

    /// ZOOKEEPER-3144, I-SNAPSHOT: sessions are opened and closed while snapshots are written. A snapshot
    /// contains exactly the sessions at its zxid.
    @Test
    void aSnapshotKnowsTheSessionsOfItsZxid() {
        Scenario scenario = withSnapshotsAllTheTime();
        int leader = scenario.leader();
        for (int i = 0; i < 15; i++) {
            ScriptedClient stays = scenario.client(leader);
            stays.createEphemeral("/e" + i);
            ScriptedClient goes = scenario.client(leader);
            goes.createEphemeral("/f" + i);
            scenario.passMillis(130);
            goes.closeSession();
        }
        restart(scenario);
        scenario.assertNoneHas("/f14");
        assertThat(scenario.tree(1).sessionCount()).isEqualTo(15);
    }

    /// ZOOKEEPER-3145, I-REPLAY-IDEMPOTENT: sessions are closed while a snapshot is written. After a restart,
    /// the parents' pzxids reflect the deletions. Each parent has one child, so no later change can hide an
    /// error.
    @Test
    void theEndOfASessionDuringASnapshotShowsInItsParent() {
        for (long seed = 1; seed <= 4; seed++) {
            Scenario scenario = Scenario.of(3, 2, 500, seed).startAll();
            int leader = scenario.leader();
            ScriptedClient watcher = scenario.client(scenario.followers()[0]);
            List<ScriptedClient> owners = new ArrayList<>();
            for (int i = 0; i < SESSIONS; i++) {
                watcher.create("/p" + i);
                owners.add(scenario.client(leader));
                owners.get(i).createEphemeral("/p" + i + "/e");
            }
            // Close the sessions in an order that differs from the snapshot's.
            for (int i = 0; i < SESSIONS; i++) {
                owners.get(STRIDE * i % SESSIONS).closeSession();
                scenario.passMillis(30);
            }
            watcher.sync();
            List<Stat> before = parents(watcher);
            restart(scenario);
            watcher.connectTo(scenario.followers()[0]);
            assertThat(parents(watcher)).isEqualTo(before);
            assertThat(watcher.children("/p0", false)).isEmpty();
        }
    }

    private static List<Stat> parents(ScriptedClient client) {
        return IntStream.range(0, SESSIONS)
                .mapToObj(i -> Objects.requireNonNull(client.stat("/p" + i, false)))
                .toList();
    }

    /// ZOOKEEPER-3125 and 3249, I-STATE: children are deleted and recreated while snapshots are written.
    /// Replaying old txns lowers neither the parent's pzxid nor its cversion.
    @Test
    void replayingOldChangesDoesNotTakeAParentBack() {
        Scenario scenario = withSnapshotsAllTheTime();
        ScriptedClient client = scenario.client(scenario.leader());
        client.create("/p");
        for (int i = 0; i < 20; i++) {
            client.create("/p/same");
            scenario.passMillis(37);
            client.delete("/p/same");
            client.create("/p/other" + i);
            client.call(creationWithStat("/p/last" + i));
        }
        var before = client.stat("/p", false);
        restart(scenario);
        client.connectTo(scenario.leader());
        assertThat(client.stat("/p", false)).isEqualTo(before);
    }

    /// Replaying a create2 for an existing znode does not update the parent, so it cannot hide an error.
    private static Request creationWithStat(String path) {
        return new Request.Create(OpCode.CREATE2, path, new byte[0], new ArrayList<>(Acl.OPEN), 0, 0);
    }

    /// ZOOKEEPER-3306 and 4846: new ACLs come into use while snapshots are written. Every znode keeps its ACL.
    @Test
    void aclsSurviveSnapshotsThatAreWrittenMeanwhile() {
        Scenario scenario = withSnapshotsAllTheTime();
        ScriptedClient client = scenario.client(scenario.leader());
        for (int i = 0; i < 30; i++) {
            Acl acl = ScriptedClient.digestAcl("user" + i + ":hash");
            client.create("/n" + i, acl);
            if (i % 3 == 0) {
                client.create("/s" + i);
                client.call(new Request.SetAcl("/s" + i, List.of(acl), -1));
            }
            scenario.passMillis(60);
        }
        restart(scenario);
        for (int server : scenario.allServers()) {
            var znode = scenario.tree(server).find("/n29");
            assertThat(znode).isNotNull();
            assertThat(Objects.requireNonNull(znode).acl()).containsExactly(ScriptedClient.digestAcl("user29:hash"));
        }
    }

    /// I-SNAPSHOT: a snapshot contains no txn that could still be truncated.
    @Test
    void aTxnThatIsNotCommittedIsInNoSnapshot() {
        Scenario scenario = withSnapshotsAllTheTime();
        int leader = scenario.leader();
        ScriptedClient client = scenario.client(leader);
        client.create("/a");
        scenario.isolate(leader);
        client.createAsync("/orphan1");
        client.createAsync("/orphan2");
        client.createAsync("/orphan3");
        scenario.awaitLooking(leader);
        int other = scenario.awaitLeader(scenario.others(leader));
        scenario.crash(leader);
        scenario.heal();
        scenario.start(leader);
        assertThat(scenario.isLeading(other)).isTrue();
        restart(scenario);
        scenario.assertNoneHas("/orphan1");
    }

    /// I-PURGE: old files are purged while snapshots are written, and then the power fails. The remaining files
    /// are enough for recovery.
    @Test
    void aPurgeLeavesEnoughToStartFrom() {
        for (long seed = 1; seed <= 5; seed++) {
            Scenario scenario = Scenario.of(3, 4, 500, seed).startAll();
            ScriptedClient client = scenario.client(scenario.leader());
            for (int i = 0; i < 30; i++) {
                client.create("/n" + i);
                scenario.passMillis(100);
                if (i % 5 == 4) {
                    scenario.faults().purge(scenario.followers()[0], 1);
                    scenario.faults().purge(scenario.leader(), 1);
                }
            }
            restart(scenario);
            scenario.assertAllHave("/n0", "/n29");
        }
    }

    /// I-SNAPSHOT: the snapshot thread holds the lock while it renames its file, so the storage
    /// thread must wait.
    @Test
    void aSnapshotFromTheLeaderWaitsForTheRenameOfAnOwnSnapshot() {
        Scenario scenario = Scenario.of(3, settings -> {
                    settings.snapCount = 2;
                    settings.snapshotsOnly = true;
                })
                .startAll();
        int follower = scenario.followers()[0];
        ScriptedClient client = scenario.client(scenario.leader());
        Counters counters = scenario.world().counters();
        String situation = "rename of a snapshot delays InstallSnapshot";

        // The threads meet at a random disk operation.
        for (int i = 0; i < 300 && counters.get(situation) == 0; i++) {
            client.create("/a" + i);
            client.create("/b" + i);
            scenario.onFirst(
                    follower,
                    Match.emits(Effect.InstallSnapshot.class),
                    () -> scenario.faults().slowDisk(follower, 1000));
            scenario.faults().breakLeaderLink(follower);
            client.create("/c" + i);
            scenario.pass(1);
            scenario.clearRules();
            scenario.faults().repairDisk(follower);
            scenario.awaitServing(follower);
        }

        assertThat(counters.get(situation)).isPositive();
        scenario.assertConverges();
    }
}
