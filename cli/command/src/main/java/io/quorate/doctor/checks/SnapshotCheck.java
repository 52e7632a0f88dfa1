package io.quorate.doctor.checks;

import io.quorate.doctor.findings.Findings;
import io.quorate.doctor.findings.Repair;
import io.quorate.doctor.findings.Severity;
import io.quorate.installation.ConfiguredServer;
import io.quorate.model.Zxid;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.log.LogSummary;
import io.quorate.storage.snapshot.SnapshotSummary;
import java.util.List;

/// Checks that each snapshot can be read, and that the log continues the newest one.
public record SnapshotCheck(ConfiguredServer configured, DataFiles folder, Findings findings) {
    private static final int MANY = 20;

    public void check() {
        for (SnapshotSummary snapshot : folder.snapshots()) {
            if (!snapshot.isUsable()) {
                bad(snapshot);
            }
        }
        if (folder.snapshots().isEmpty() && !folder.logs().isEmpty()) {
            withoutSnapshot();
        }
        folder.newestGood().ifPresent(this::logBehind);
        long heap = configured.flags().heapBytes().orElse(ByteSize.DEFAULT_HEAP_BYTES);
        folder.newestGood()
                .filter(newest -> newest.sizeBytes() > heap / 4)
                .ifPresent(newest -> findings.warning(
                        newest.file(),
                        "It has " + ByteSize.text(newest.sizeBytes()) + ", and the heap may grow to "
                                + ByteSize.text(heap) + ": in memory the same data take two to four times as much.",
                        "Set a larger heap (ZK_SERVER_HEAP in zookeeper-env.sh)."));
        many();
    }

    private void bad(SnapshotSummary snapshot) {
        boolean onlyOnes = folder.newestGood().isEmpty();
        boolean newer = snapshot.zxid().isAfter(folder.base());
        if (folder.inUse() && newer && !snapshot.finished()) {
            // A running server is writing it.
            return;
        }
        String what = snapshot.sizeBytes() == 0
                ? "It is empty."
                : snapshot.problem()
                        .map(complaint -> "It is damaged: " + complaint + ".")
                        .orElse("It was never finished: a server stopped while it wrote it.");
        if (onlyOnes) {
            findings.error(
                    snapshot.file(),
                    what + " There is no snapshot that can be read.",
                    "Keep all files. If other servers serve, " + DataFiles.START_EMPTY
                            + ": it gets everything from them. If none does, a backup of a snapshot is needed.");
        } else if (snapshot.finished() && newer) {
            // The log must contain all txns up to this snapshot. Otherwise txns that a leader sent only in the
            // snapshot are lost.
            findings.warning(
                    snapshot.file(),
                    what + " A start goes back to the snapshot at " + folder.base()
                            + ", and is refused unless the log leads from there past this one.",
                    "While other servers serve, " + DataFiles.START_EMPTY + "; otherwise keep all files.");
        } else {
            findings.repairable(
                    Severity.WARNING,
                    snapshot.file(),
                    what + (newer ? "" : " The one at " + folder.base() + " is newer and can be read."),
                    Repair.MoveAside.of(snapshot.file()));
        }
    }

    private void withoutSnapshot() {
        LogSummary first = folder.logs().getFirst();
        boolean whole = first.first().map(zxid -> zxid.counter() == 1).orElse(false);
        findings.error(
                folder.snapshotFolder(),
                "There is a log and no snapshot, so nobody knows whether the log is all there was.",
                whole
                        ? "If a release before 3.5.3 left it so, start once with snapshot.trust.empty=true; otherwise look"
                                + " for the snapshots: was dataDir changed?"
                        : "Look for the snapshots: was dataDir changed, or was something deleted? The log begins with "
                                + first.first().map(Zxid::toString).orElse("nothing")
                                + ", so it is not all there was.");
    }

    /// A snapshot that was written while the server applied txns contains the last zxid at its end.
    private void logBehind(SnapshotSummary newest) {
        Zxid reaches = newest.highestZxid();
        if (reaches.isAfter(newest.zxid()) && !reaches.isEpochStart() && reaches.isAfter(folder.end())) {
            findings.error(
                    newest.file(),
                    "It was finished when the server was at " + reaches + ", and the log ends at " + folder.end()
                            + ": log files are missing, and parts of what was in them are in the snapshot.",
                    "Look for the missing files (is dataLogDir right?). While other servers serve, "
                            + DataDirectory.VERSION_DIRECTORY
                            + " can be moved aside; this one then gets everything from them.");
        }
    }

    private void many() {
        List<SnapshotSummary> snapshots = folder.snapshots();
        boolean purged = !configured.setting("autopurge.purgeInterval", "0").matches("0+\\D*");
        long bytes = folder.snapshotBytes()
                + folder.logs().stream().mapToLong(LogSummary::sizeBytes).sum();
        if (!purged && snapshots.size() > MANY) {
            findings.warning(
                    folder.snapshotFolder(),
                    "It holds " + snapshots.size() + " snapshots, which take " + ByteSize.text(bytes)
                            + " with their logs, and autopurge is off: one day the disk is full.",
                    "Set autopurge.purgeInterval=1; the newest three snapshots and their logs are kept.");
        } else if (!purged && configured.file() != null) {
            findings.note(
                    configured.name(),
                    "autopurge is off: snapshots and logs are kept for ever.",
                    "Set autopurge.purgeInterval=1, unless something else removes them.");
        }
    }
}
