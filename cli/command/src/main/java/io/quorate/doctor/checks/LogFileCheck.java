package io.quorate.doctor.checks;

import io.quorate.doctor.findings.Findings;
import io.quorate.doctor.findings.Repair;
import io.quorate.doctor.findings.Severity;
import io.quorate.model.Zxid;
import io.quorate.storage.log.LogSummary;
import io.quorate.storage.log.LogTail;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Checks that the log is one history: no damaged file, no gap, and no files of a discarded history.
public record LogFileCheck(DataFiles folder, Findings findings) {
    private static final String FROM_PEERS = "Keep all files. " + DataFiles.FROM_PEERS;

    public void check() {
        folder.logs().forEach(this::alone);
        chain();
    }

    // ---- single files

    private void alone(LogSummary log) {
        if (log.records() == 0) {
            empty(log);
            return;
        }
        Zxid first = log.first().orElse(Zxid.ZERO);
        if (!first.equals(log.nameZxid())) {
            report(
                    log,
                    "It begins with the txn " + first + ", and its name says " + log.nameZxid()
                            + ": servers choose the files to read by their names.",
                    "Was it renamed or copied? Its right name is log." + Long.toHexString(first.value())
                            + ", if there is no such file.");
        }
        log.jumps().forEach(jump -> jump(log, jump));
        tail(log);
    }

    private void empty(LogSummary log) {
        boolean newest = folder.isNewest(log);
        if (!newest && log.tail() == LogTail.CUT && log.validBytes() > 0) {
            // Txns may be missing, and a start can only detect that while this file exists.
            tail(log);
        } else if (log.tail() == LogTail.DAMAGED || (log.tail() == LogTail.SCATTERED && !newest)) {
            report(log, log.validBytes() == 0 ? "It is no log: " + log.problem() + "." : damage(log), FROM_PEERS);
        } else if (!folder.inUse() || !newest) {
            String what = log.validBytes() == 0 && log.sizeBytes() < 16
                    ? "It has " + log.sizeBytes()
                            + " bytes and not even a header: a server stopped while it began it."
                            + (log.sizeBytes() > 0 ? " Apache's servers do not start with it." : "")
                    : "It holds no txn: a server stopped before it wrote one.";
            findings.repairable(Severity.WARNING, log.file(), what, Repair.MoveAside.of(log.file()));
        }
    }

    private void jump(LogSummary log, LogSummary.Jump jump) {
        String missing = "Txns are missing: " + jump.after() + " comes right after " + jump.before() + ", at byte "
                + jump.offset() + ".";
        if (jump.isBackwards()) {
            findings.note(
                    log.file(),
                    "At byte " + jump.offset() + " the txn " + jump.after() + " comes again, behind " + jump.before()
                            + ". Apache's servers write a series twice now and then.",
                    "");
        } else if (jump.after().isAfter(folder.base())) {
            findings.error(log.file(), missing, FROM_PEERS);
        } else {
            findings.warning(
                    log.file(),
                    missing + " The snapshot at " + folder.base()
                            + " has their effects, but a server of Apache's that leads may send this log to others.",
                    "Move it away once there are newer snapshots.");
        }
    }

    private void tail(LogSummary log) {
        boolean newest = folder.isNewest(log);
        if (log.tail() == LogTail.CLEAN || (newest && folder.inUse())) {
            return;
        }
        if (newest && log.tail() != LogTail.DAMAGED) {
            findings.note(
                    log.file(),
                    "It was being written when the server stopped; what follows byte " + log.validBytes()
                            + " was never acknowledged. The next start cuts it there.",
                    "");
        } else if (log.tail() == LogTail.CUT) {
            findings.note(
                    log.file(),
                    "Its last record, at byte " + log.validBytes()
                            + ", was cut off. Apache's servers leave it so and go on in the next file.",
                    "");
        } else {
            report(log, damage(log), FROM_PEERS);
        }
    }

    private static String damage(LogSummary log) {
        return "It is damaged: " + log.problem() + ", at byte " + log.validBytes() + ".";
    }

    /// An error if a start needs the file, else a warning.
    private void report(LogSummary log, String what, String remedy) {
        if (folder.isNeeded(log)) {
            findings.error(log.file(), what, remedy);
        } else {
            findings.warning(
                    log.file(),
                    what + " The snapshot at " + folder.base() + " is newer, so a start does not need it.",
                    "Move it away once there are newer snapshots.");
        }
    }

    // ---- the sequence of files

    private void chain() {
        LogSummary before = null;
        Zxid end = Zxid.ZERO;
        for (LogSummary log : folder.logs()) {
            if (log.records() == 0) {
                continue;
            }
            Zxid first = log.first().orElse(Zxid.ZERO);
            if (before != null && isBroken(log, end) && before.tail() != LogTail.DAMAGED) {
                gap(before, end, log, first);
            } else if (before == null) {
                beginning(log, first);
            }
            before = log;
            end = log.last().orElse(end);
        }
        Zxid base = folder.base();
        if (before != null && base.isAfter(end) && !base.isEpochStart()) {
            orphans(end, folder.logs());
        }
    }

    private static boolean isBroken(LogSummary log, Zxid end) {
        Zxid first = log.first().orElse(Zxid.ZERO);
        boolean missesFile = !log.previous().equals(Zxid.ZERO) && log.previous().isAfter(end);
        return missesFile || (first.isAfter(end) && !first.follows(end));
    }

    private void gap(LogSummary before, Zxid end, LogSummary log, Zxid first) {
        if (first.isAfter(folder.base().next())) {
            findings.error(
                    log.file(),
                    "Txns are missing between " + before.file().getFileName() + ", which ends at " + end
                            + ", and this file, which begins with " + first + ".",
                    "Look for the file between them (was something deleted, or restored in part?). " + FROM_PEERS);
        } else {
            int index = folder.logs().indexOf(log);
            orphans(end, folder.logs().subList(0, index));
        }
    }

    /// The first log file must continue the newest snapshot.
    private void beginning(LogSummary log, Zxid first) {
        Zxid base = folder.base();
        // A purge may have taken the snapshot and its log since the snapshot was read.
        boolean hasSnapshot = folder.newestGood()
                .filter(newest -> Files.exists(newest.file()))
                .isPresent();
        boolean follows = first.isAtMost(base.next()) || (first.epoch() > base.epoch() && first.counter() == 1);
        if (hasSnapshot && !follows) {
            findings.error(
                    log.file(),
                    "It begins with " + first + ", and the newest snapshot that can be read ends at " + base
                            + ": what was in between is missing.",
                    "Look for older log files (is dataLogDir right?) or newer snapshots. " + FROM_PEERS);
        }
    }

    /// Log files that end before the snapshot begins. The snapshot came from a leader, and the last txns of these
    /// files may never have been committed.
    private void orphans(Zxid end, List<LogSummary> logs) {
        List<Path> files = logs.stream().map(LogSummary::file).toList();
        String what =
                "The log " + (files.size() == 1 ? "in it" : "in " + files.size() + " files up to it") + " ends at "
                        + end + " and does not lead to the snapshot at " + folder.base()
                        + ", which came from a leader: its last txns may never have been committed. A start does not need"
                        + " it, but a server of Apache's that leads may send it to others.";
        boolean safe = folder.newestGood().isPresent() && !folder.inUse();
        if (safe) {
            findings.repairable(Severity.WARNING, files.getLast(), what, new Repair.MoveAside(files));
        } else {
            findings.warning(files.getLast(), what, "Stop the server and run --repair.");
        }
    }
}
