package io.quorate.acceptance.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.HangingDisk;
import io.quorate.acceptance.harness.Http;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import java.net.http.HttpResponse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A disk whose fsync never returns. Its server reports that, serves while it can, and recovers when the disk does.
final class HangingDiskTest extends OnTestbed {
    /// A disk is reported after `syncLimit`, 6 s. That limit also ends a silent link, so it must outlast a stall of the
    /// machine, and so must the leader's timeout.
    private static final Map<String, String> SETTINGS = Map.of(
            "tickTime", "1000",
            "initLimit", "20",
            "syncLimit", "6",
            "leaderTimeoutMillis", "5000",
            "admin.enableServer", "true");

    @Test
    @Tag("long")
    void aLeaderWhoseDiskHangsServesUntilItIsFarBehind() throws Exception {
        StockClient reader = replaceLeader(20);

        Eventually.passes("its client sees the change", () -> {
            assertThat(reader.zk().getData("/value", false, null)).containsExactly(3);
            assertThat(reader.events().ofZnodes()).hasSize(1);
        });
    }

    /// The followers' clients write more than the leader's heap holds.
    @Test
    @Tag("long")
    void aLeaderWhoseDiskHangsSurvivesLargeWrites() throws Exception {
        StockClient _ = replaceLeader(250);
    }

    /// Returns a client that knows only the former leader. Its session expires if the writes take long.
    private StockClient replaceLeader(int largeWrites) throws Exception {
        Ensemble ensemble = testbed.ensemble(3, SETTINGS);
        Member leader = ensemble.member(3);
        leader.setDirectories(leader.dataDirectory(), leader.directory().resolve("txns"));
        HangingDisk disk = testbed.closing(new HangingDisk(leader));
        ensemble.startLedBy(3);
        StockClient writer = testbed.connect(ensemble.member(1), ensemble.member(2));
        writer.create("/large");
        StockClient reader = testbed.connect(leader);
        reader.create("/value", new byte[] {1});

        disk.hang();
        reader.zk().setData("/value", new byte[] {2}, -1);
        // This takes three seconds of the syncLimit that the test waits for anyway.
        Command.Outcome canStop = testbed.quorate("status", "--can-stop", "1", "--server", ensemble.connectString());
        assertThat(canStop.exitCode()).as(canStop.toString()).isEqualTo(1);
        assertThat(canStop.out()).contains(leader.address() + " completes no flush");
        awaitReport(leader);
        assertThat(reader.zk().getData("/value", true, null)).containsExactly(2);
        assertThat(reader.events().states()).doesNotContain(KeeperState.Disconnected);
        for (int i = 0; i < largeWrites; i++) {
            Eventually.passes("a large write", () -> writer.zk().setData("/large", new byte[1_000_000], -1));
        }
        reader.awaitEvent(KeeperState.Disconnected);
        Eventually.passes("the others go on", () -> writer.zk().setData("/value", new byte[] {3}, -1));
        assertThat(Http.get(leader.adminPort(), "/ready").statusCode()).isEqualTo(503);

        disk.resume();
        awaitRecovery(leader);
        assertThat(testbed.connect(leader).zk().getData("/value", false, null)).containsExactly(3);
        return reader;
    }

    /// The leader's disk needs several times `syncLimit` for what the followers commit, and its heap
    /// would not hold all of it. ZooKeeper's failover keeps it from handing over.
    @Test
    @Tag("long")
    void aLeaderWhoseDiskIsSlowSlowsWritesDownAndGoesOnLeading() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, SETTINGS);
        Member leader = ensemble.member(3);
        leader.configure("leaderTimeoutMillis=0");
        leader.configure("maxClientHoldMillis=0");
        HangingDisk disk = testbed.closing(new HangingDisk(leader));
        ensemble.startLedBy(3);
        StockClient writer = testbed.connect(ensemble.member(1));
        writer.create("/large");
        StockClient reader = testbed.connect(leader);

        disk.slowDown(300);
        for (int i = 0; i < 150; i++) {
            writer.zk().setData("/large", new byte[1_000_000], i);
        }
        Eventually.holds(
                "the leader has applied all writes",
                () -> reader.zk().exists("/large", false).getVersion() == 150);

        assertThat(reader.events().states()).doesNotContain(KeeperState.Disconnected);
        assertThat(ensemble.leader()).isSameAs(leader);
    }

    @Test
    void aFollowerAndAnObserverWhoseDisksHangAnswerAndThenReportIt() throws Exception {
        Ensemble ensemble =
                testbed.ensemble(new Ensemble.Plan(Collections.nCopies(4, Flavor.underTest()), 4, Set.of(4)), SETTINGS);
        List<Member> learners = List.of(ensemble.member(2), ensemble.member(4));
        List<HangingDisk> disks =
                learners.stream().map(HangingDisk::new).map(testbed::closing).toList();
        ensemble.startLedBy(3);
        StockClient writer = testbed.connect(ensemble.member(1));
        StockClient atFollower = testbed.connect(ensemble.member(2));
        StockClient atObserver = testbed.connect(ensemble.member(4));

        for (HangingDisk disk : disks) {
            disk.hang();
        }
        atFollower.create("/value");
        for (Member learner : learners) {
            awaitReport(learner);
        }
        atObserver.create("/value/later");

        for (HangingDisk disk : disks) {
            disk.resume();
        }
        for (Member learner : learners) {
            awaitRecovery(learner);
        }
        assertThat(writer.events().states()).doesNotContain(KeeperState.Disconnected);
    }

    @Test
    void aStandaloneServerReportsThatItsDiskHangsAndKeepsItsOtherClients() throws Exception {
        // It has no link that a short limit could end.
        Ensemble ensemble = testbed.ensemble(1, Map.of("syncLimit", "1", "admin.enableServer", "true"));
        Member server = ensemble.member(1);
        HangingDisk disk = testbed.closing(new HangingDisk(server));
        ensemble.start();
        StockClient client = testbed.connect(server);
        StockClient reader = testbed.connect(server);
        client.create("/value", new byte[] {1});

        disk.hang();
        client.zk().setData("/value", new byte[] {2}, -1, (_, _, _, _) -> {}, null);
        awaitReport(server);
        assertThat(server.ask("ruok")).isEqualTo("imok");
        assertThat(reader.zk().getData("/value", false, null)).containsExactly(1);

        disk.resume();
        awaitRecovery(server);
        assertThat(reader.events().states()).doesNotContain(KeeperState.Disconnected);
        Eventually.passes(
                "the session goes on",
                () -> assertThat(client.zk().getData("/value", false, null)).containsExactly(2));
    }

    /// On a fast disk, these flushes begin on the event loops.
    @Test
    @Tag("long")
    void aDiskThatHangsUnderALoneWriterStopsNeitherItNorNewClients() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, SETTINGS);
        for (Member member : ensemble.members()) {
            member.setDirectories(member.dataDirectory(), member.directory().resolve("txns"));
            testbed.closing(new HangingDisk(member));
        }
        ensemble.startLedBy(3);
        StockClient writer = testbed.connect(ensemble.member(1));
        writer.create("/value");
        int version = 0;
        for (int round = 0; round < 9; round++) {
            Member target = ensemble.member(1 + round % 3);
            for (int i = 0; i < 1020; i++) {
                if (i == 1000) {
                    target.disk().hang();
                }
                writer.zk().setData("/value", new byte[i < 1015 ? 100 : 100_000], version++);
            }
            assertThat(testbed.connect(target).zk().exists("/value", false).getVersion())
                    .isEqualTo(version);
            target.disk().resume();
        }
        assertThat(writer.events().states()).doesNotContain(KeeperState.Disconnected);

        ensemble.members().forEach(Member::kill);
        ensemble.start();
        assertThat(testbed.connect(ensemble.leader())
                        .zk()
                        .exists("/value", false)
                        .getVersion())
                .isEqualTo(version);
    }

    private static void awaitReport(Member server) throws Exception {
        Eventually.holds(
                "the log reports the disk", () -> server.logAfter(0).contains("The disk has not completed a write"));
        Eventually.holds(
                "/ready fails", () -> Http.get(server.adminPort(), "/ready").statusCode() == 503);
        Eventually.passes("/health reports the disk", () -> {
            HttpResponse<String> health = Http.get(server.adminPort(), "/health");
            assertThat(health.statusCode()).isEqualTo(503);
            assertThat(health.body()).contains("not serving", "The disk has not completed a write");
        });
        assertThat(Http.get(server.adminPort(), "/live").statusCode()).isEqualTo(200);
    }

    private static void awaitRecovery(Member server) throws Exception {
        Eventually.holds(
                "/ready succeeds", () -> Http.get(server.adminPort(), "/ready").statusCode() == 200);
        assertThat(Http.get(server.adminPort(), "/health").body()).doesNotContain("The disk has not");
    }
}
