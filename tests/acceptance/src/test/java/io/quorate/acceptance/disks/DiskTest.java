package io.quorate.acceptance.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.harness.Volume;
import io.quorate.acceptance.load.Writers;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Disks fill up while clients write, and no file may be deleted. The affected server logs the error and exits, and the
/// others continue if they are a quorum. No acknowledged write is lost.
final class DiskTest extends OnTestbed {
    /// Far more than a server writes during a test, so a disk is only full when the test fills it.
    private static final int VOLUME_KIB = 64 * 1024;

    /// Short, as a server notices a full disk only when its log outgrows the preallocated space.
    private static final Duration PAUSE = Duration.ofMillis(10);

    private Ensemble three(String snapCount) {
        return testbed.ensemble(
                3,
                Map.of(
                        "initLimit",
                        "3",
                        "syncLimit",
                        "2",
                        "snapCount",
                        snapCount,
                        "preAllocSize",
                        "64",
                        "purgeWhenDiskIsLow",
                        "false",
                        "admin.enableServer",
                        "true"));
    }

    /// The next test fills the disk of a follower, and then all disks.
    @Test
    @Tag("long")
    void aLeaderWhoseDiskIsFullEndsAndComesBackWithEverything() throws Exception {
        Ensemble ensemble = three("5000");
        Member leader = ensemble.member(3).asProcess();
        Volume volume = testbed.volume(leader, VOLUME_KIB);
        var writers = testbed.closing(new Writers(ensemble.startLedBy(3), 2, PAUSE));
        writers.awaitProgress();

        fillUntilItEnds(volume, leader);
        writers.awaitProgress();
        makeRoom(List.of(volume), ensemble, writers);

        writers.pauseAndVerify(ensemble);
    }

    @Test
    void serversWhoseDisksAreFullEndAndComeBackWithEverything() throws Exception {
        Ensemble ensemble = three("5000");
        var volumes = new ArrayList<Volume>();
        for (Member member : ensemble.members()) {
            volumes.add(testbed.volume(member.asProcess(), VOLUME_KIB));
        }
        ensemble.start();
        var writers = testbed.closing(new Writers(ensemble, 2, PAUSE));
        writers.awaitProgress();

        Member follower = ensemble.followers().getFirst();
        fillUntilItEnds(volumes.get(follower.id() - 1), follower);
        // While the disk is full, a restart fails with the same error.
        int before = follower.logLines().size();
        follower.start();
        if (follower.awaitServingOrExit().isPresent()) {
            int _ = follower.awaitExit();
        }
        assertReportsFullDisk(follower, before);
        writers.awaitProgress();
        makeRoom(volumes, ensemble, writers);

        fillUntilNobodyServes(volumes, ensemble);
        makeRoom(volumes, ensemble, writers);

        writers.pauseAndVerify(ensemble);
        writers.close();
        Agreement.stopAndAssertSameData(ensemble);
    }

    /// The txn log has free space; snapshots and epoch files have none.
    @Test
    @Tag("long")
    void aFailedEpochWriteIsFatalAndAFailedSnapshotIsNot() throws Exception {
        Ensemble ensemble = three("200");
        Member victim = ensemble.member(1).asProcess();
        Volume volume = testbed.volume(victim, VOLUME_KIB);
        victim.setDirectories(volume.root().resolve("data"), victim.directory().resolve("log"));
        ensemble.start();
        // Server 1 has the lowest id, so it does not lead.
        List<Member> others = List.of(ensemble.member(2), ensemble.member(3));
        try (StockClient client = StockClient.connect(others)) {
            Flood.create(client.zk(), "/a", 50);
            volume.fill();
            Flood.create(client.zk(), "/b", 400);
            Eventually.passes(
                    "/health reports the failed snapshot",
                    () -> assertThat(victim.page("/health"))
                            .contains("impaired", "cannot write the snapshot", "No space left on device"));
            volume.makeRoom();
            Eventually.passes("a later snapshot succeeds", () -> {
                for (int i = 0; i < 50; i++) {
                    client.zk().setData("/a", new byte[0], -1);
                }
                assertThat(victim.page("/health")).doesNotContain("cannot write the snapshot");
            });

            volume.fill();
            ensemble.leader().kill();
            assertThat(victim.awaitExit()).as(victim.lastLines()).isEqualTo(3);
            assertThat(victim.lastLines()).contains("cannot write the epoch", "No space left on device");
            volume.makeRoom();
            ensemble.start();
            // The client's server may have been killed, so the write must be safe to retry.
            Eventually.passes("the client can write", () -> client.zk().setData("/a", new byte[] {1}, -1));
            assertThat(Agreement.assertSameTrees(ensemble).znodes()).hasSize(1 + 50 + 400);
        }
    }

    @Test
    @Tag("long")
    void aStandaloneServerNeedsNoSpaceInDataDirForItsFirstWrite() throws Exception {
        Member alone = testbed.ensemble(1, Map.of()).member(1);
        Volume volume = testbed.volume(alone, VOLUME_KIB);
        alone.setDirectories(alone.dataDirectory(), alone.directory().resolve("log"));
        alone.start();
        StockClient client = testbed.connect(alone);
        volume.fill();

        client.create("/first");

        alone.kill();
        volume.makeRoom();
        alone.start();
        assertThat(testbed.connect(alone).zk().exists("/first", false)).isNotNull();
    }

    /// Uses a file size limit, which needs no permission to mount.
    @Test
    @Tag("long")
    void aFileThatMayNotGrowEndsTheServerToo() throws Exception {
        Ensemble ensemble = testbed.ensemble(1, Map.of("preAllocSize", "16"));
        Member alone = ensemble.member(1);
        alone.start();
        ensemble.awaitServing();
        var writers = testbed.closing(new Writers(ensemble, 1, PAUSE));
        writers.awaitProgress();
        alone.stop();
        alone.startWithFileSizeLimit(64);
        assertThat(alone.awaitExit()).as(alone.lastLines()).isEqualTo(1);
        assertThat(alone.lastLines()).contains("cannot write to the log file", "File too large");
        alone.start();
        ensemble.awaitServing();
        writers.awaitProgress();
        writers.pause();
        writers.verify(TreeImage.through(alone));
    }

    private static void fillUntilItEnds(Volume volume, Member member) throws Exception {
        int before = member.logLines().size();
        volume.fill();
        int _ = member.awaitExit();
        assertReportsFullDisk(member, before);
    }

    /// The last server has no quorum and so no writes. It may or may not be about to exit, so the test stops it.
    private static void fillUntilNobodyServes(List<Volume> volumes, Ensemble ensemble) throws Exception {
        var before = new ArrayList<Integer>();
        for (Member member : ensemble.members()) {
            before.add(member.logLines().size());
        }
        volumes.forEach(Volume::fill);
        Eventually.holds("two servers have exited", () -> ensemble.running().size() <= 1);
        List<Member> last = ensemble.running();
        last.forEach(Member::stop);
        for (Member member : ensemble.members()) {
            if (!last.contains(member)) {
                assertReportsFullDisk(member, before.get(member.id() - 1));
            }
        }
    }

    private static void assertReportsFullDisk(Member member, int from) throws Exception {
        String words = member.logAfter(from);
        assertThat(words)
                .contains(
                        "ERROR",
                        "No space left on device",
                        member.dataDirectory().toString());
        assertThat(member.exitCode()).as(words).isIn(1, 3, 10);
    }

    private static void makeRoom(List<Volume> volumes, Ensemble ensemble, Writers writers) {
        volumes.forEach(Volume::makeRoom);
        ensemble.start();
        writers.awaitProgress();
    }
}
