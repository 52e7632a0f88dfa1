package io.quorate.doctor.checks;

import io.quorate.doctor.findings.Findings;
import io.quorate.doctor.findings.Repair;
import io.quorate.doctor.findings.Severity;
import io.quorate.installation.ConfiguredServer;
import io.quorate.model.Zxid;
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
                    "If you have an intact copy of the snapshot, put it back. " + folder.damageAdvice());
        } else if (snapshot.finished() && newer) {
            // The log must contain all txns up to this snapshot. Otherwise txns that a leader sent only in the
            // snapshot are lost.
            findings.warning(
                    snapshot.file(),
                    what + " A start goes back to the snapshot at " + folder.base()
                            + ", and is refused unless the log leads from there past this one.",
                    folder.inUse()
                            ? DamageAdvice.KEEP_RUNNING
                            : "Keep all files. If the doctor reports no error, start the server: no write is lost."
                                    + " Quorate then replaces the snapshot in the background.");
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
        boolean whole = first.first().map(zxid -> zxid.counter() == 1).orElse(false)
                && first.previous().equals(Zxid.ZERO);
        findings.error(
                folder.snapshotFolder(),
                "There is a log and no snapshot, so the data may be incomplete.",
                "Check dataDir. If you have the snapshots, put them back. "
                        + (whole
                                ? "If the data is from ZooKeeper before 3.5.3 and never had a snapshot, start once with"
                                        + " snapshot.trust.empty=true, and then remove that key. "
                                : "")
                        + folder.damageAdvice());
    }

    /// A snapshot that was written while the server applied txns contains the last zxid at its end.
    private void logBehind(SnapshotSummary newest) {
        Zxid reaches = newest.highestZxid();
        if (reaches.isAfter(newest.zxid()) && !reaches.isEpochStart() && reaches.isAfter(folder.end())) {
            findings.error(
                    newest.file(),
                    "It was finished when the server was at " + reaches + ", and the log ends at " + folder.end()
                            + ": log files are missing, and parts of what was in them are in the snapshot.",
                    "Check dataLogDir. If you have the missing log files, put them back. " + adviceWithoutLogs());
        }
    }

    private String adviceWithoutLogs() {
        if (folder.logs().stream().anyMatch(folder::preventsStart)) {
            return folder.damageAdvice();
        }
        return folder.inUse()
                ? "If they are lost, do not restart the server before its next snapshot."
                : "If they are lost, the data must be replaced. " + DamageAdvice.replace(configured);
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
                            + " with their logs, and autopurge is off.",
                    "Set autopurge.purgeInterval=1. By default, a purge keeps three snapshots and their logs.");
        } else if (!purged && configured.file() != null) {
            findings.note(
                    configured.name(),
                    "autopurge is off: snapshots and logs accumulate on the disk.",
                    "Set autopurge.purgeInterval=1, unless something else removes them.");
        }
    }
}
