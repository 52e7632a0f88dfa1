package io.quorate.doctor.checks;

import static io.quorate.model.ShellWord.quoted;

import io.quorate.command.LocalFiles;
import io.quorate.doctor.findings.Findings;
import io.quorate.installation.ConfiguredServer;
import io.quorate.storage.snapshot.SnapshotSummary;
import java.io.IOException;
import java.nio.file.Path;

/// Checks that there is enough space for the next snapshot and log file.
public final class DiskSpaceCheck {
    private static final int SNAPSHOTS_IN_RESERVE = 3;
    private static final long DEFAULT_PREALLOCATION_KB = 65_536;

    private DiskSpaceCheck() {}

    public static void check(ConfiguredServer configured, DataFiles folder, Findings findings) throws IOException {
        Path snapshots = LocalFiles.nearestExisting(folder.snapshotFolder());
        Path logs = LocalFiles.nearestExisting(folder.logFolder());
        long snapshot = folder.snapshots().stream()
                .mapToLong(SnapshotSummary::sizeBytes)
                .max()
                .orElse(0);
        long piece = configured.number("preAllocSize", DEFAULT_PREALLOCATION_KB) << 10;
        boolean one = LocalFiles.shareFileSystem(snapshots, logs);
        room(configured, snapshots, snapshot + (one ? piece : 0), findings);
        if (!one) {
            room(configured, logs, piece, findings);
        } else if (configured.file() != null) {
            findings.note(
                    configured.name(),
                    "Log and snapshots are on one disk: while a snapshot is written, flushes of the log take longer.",
                    "For faster writes, stop the server, and set dataLogDir to a directory on another disk. Move the"
                            + " files log.* from " + folder.logFolder() + " into version-2 in that directory.");
        }
    }

    private static void room(ConfiguredServer configured, Path directory, long need, Findings findings) {
        long free = LocalFiles.freeBytes(directory);
        String what = ByteSize.text(free) + " are free on its disk, and the next snapshot and log file need "
                + ByteSize.text(need) + ".";
        String place = "--data " + quoted(String.valueOf(configured.data()))
                + (configured.folders().size() > 1 ? " --log " + quoted(String.valueOf(configured.log())) : "");
        String remedy = "Enlarge the disk, or run `quorate cleanup -n 3 " + place + "` to delete old snapshots and"
                + " logs. Never delete log.* or snapshot.* by hand. The server exits when its disk is full.";
        if (free < need) {
            findings.error(directory, what, remedy);
        } else if (free < need * SNAPSHOTS_IN_RESERVE) {
            findings.warning(directory, what, remedy);
        }
    }
}
