package io.quorate.acceptance.healing;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The files of three stopped servers, each with a single snapshot and a log after it, so that every file is needed.
final class PreparedFiles {
    private final Ensemble source;

    PreparedFiles(Testbed testbed) throws Exception {
        source = testbed.ensemble(3, Flavor.QUORATE, Map.of("snapCount", "50", "preAllocSize", "64"));
        write("/in-snapshot", 100);
        for (Member member : source.members()) {
            Eventually.holds(
                    member + " has a snapshot with znodes",
                    () -> DataFiles.zxid(member.data().snapshots().getLast()) > 0);
            member.configure("snapCount=1000000");
        }
        source.stop();
        write("/in-log", 40);
        source.stop();
        for (Member member : source.members()) {
            List<Path> snapshots = member.data().snapshots();
            snapshots.subList(0, snapshots.size() - 1).forEach(DataFiles::remove);
        }
    }

    private void write(String root, int znodes) throws Exception {
        Flood.createThrough(source.start().members(), root, znodes);
        TreeImage _ = Agreement.assertSameTrees(source);
    }

    /// Three servers with copies of these files, not started yet. They take no periodic snapshot.
    Ensemble ensemble(Testbed testbed, List<Flavor> flavors, Map<String, String> settings) {
        var all = new HashMap<>(Map.of("snapCount", "1000000", "preAllocSize", "64"));
        all.putAll(settings);
        Ensemble ensemble = testbed.ensemble(flavors, all);
        for (Member member : ensemble.members()) {
            source.member(member.id()).data().copyTo(member.dataDirectory());
        }
        return ensemble;
    }

    /// For a running server.
    static void removeSnapshotOfStart(Member member) {
        Path _ = awaitSnapshotOfStart(member);
        removeNewSnapshots(member);
    }

    /// A server takes a snapshot at its start, and as a new leader. Without those, every file is needed again.
    static void removeNewSnapshots(Member member) {
        member.data().snapshots().stream().skip(1).forEach(DataFiles::remove);
    }

    static Path awaitSnapshotOfStart(Member member) {
        Eventually.holds(
                member + " has taken a snapshot",
                () -> member.data().snapshots().size() > 1);
        return member.data().snapshots().getLast();
    }

    /// Gives a stopped server a `dataLogDir`, and returns it.
    static DataFiles separateLog(Member member) throws IOException {
        var log = new DataFiles(member.directory().resolve("log"));
        Files.createDirectories(log.versionTwo());
        for (Path file : member.data().logs()) {
            Files.move(file, log.versionTwo().resolve(file.getFileName()));
        }
        member.setDirectories(member.dataDirectory(), log.directory());
        return log;
    }
}
