package io.quorate.doctor.checks;

import static io.quorate.model.ShellWord.quoted;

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
            misnamed(log, first);
        }
        log.jumps().forEach(jump -> jump(log, jump));
        tail(log);
    }

    private void misnamed(LogSummary log, Zxid first) {
        String what = "It begins with the txn " + first + ", and its name says " + log.nameZxid()
                + ": servers choose the files to read by their names.";
        Path right = log.file().resolveSibling("log." + Long.toHexString(first.value()));
        String remedy = Files.exists(right)
                ? "Stop the server, and compare the file with " + right + ", using `quorate log`. Keep the one with"
                        + " more txns under that name, and move the other one to another directory."
                : "Stop the server, and run `mv -n " + quoted(log.file()) + " " + quoted(right) + "`.";
        if (folder.isNeeded(log) || hasNewTxns(log)) {
            findings.error(log.file(), what, remedy);
        } else {
            findings.warning(log.file(), what, remedy);
        }
    }

    private boolean hasNewTxns(LogSummary log) {
        return log.last().orElse(Zxid.ZERO).isAfter(folder.base());
    }

    private void empty(LogSummary log) {
        boolean newest = folder.isNewest(log);
        if (!newest && log.tail() == LogTail.CUT && log.validBytes() > 0) {
            // Txns may be missing, and a start can only detect that while this file exists.
            tail(log);
        } else if (log.tail() == LogTail.DAMAGED || (log.tail() == LogTail.SCATTERED && !newest)) {
            report(log, log.validBytes() == 0 ? "It is not a txn log: " + log.problem() + "." : damage(log));
        } else if (!folder.inUse() || !newest) {
            String what = log.validBytes() == 0 && log.sizeBytes() < 16
                    ? "It has " + log.sizeBytes()
                            + " bytes and not even a header: a server stopped while it began it."
                            + (log.sizeBytes() > 0 ? " ZooKeeper does not start with it." : "")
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
                    "At byte " + jump.offset() + " the txn " + jump.after() + " is repeated, after " + jump.before()
                            + ". ZooKeeper sometimes logs txns twice.",
                    "");
        } else if (!isCovered(jump.before(), jump.after())) {
            findings.error(log.file(), missing, folder.damageAdvice());
        } else {
            findings.warning(
                    log.file(),
                    missing + " The snapshot at " + folder.base()
                            + " has their effects, but a ZooKeeper leader may send this log to others.",
                    retire(log));
        }
    }

    /// Whether the snapshot has all txns between these two.
    private boolean isCovered(Zxid before, Zxid after) {
        Zxid base = folder.base();
        return after.isAtMost(base) || (before.isAtMost(base) && after.follows(base));
    }

    /// The older files must go too, or the log would have a gap.
    private String retire(LogSummary log) {
        boolean isNeeded = folder.isNeeded(log)
                || folder.logs().subList(0, folder.logs().indexOf(log) + 1).stream()
                        .anyMatch(this::hasNewTxns);
        return isNeeded
                ? "Keep the file for now. Check again after the server has written a new snapshot and a new log file."
                : "Stop the server, and move this file and all older log files to another directory.";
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
                            + ", was cut off. After a crash, ZooKeeper continues in the next file.",
                    "");
        } else {
            report(log, damage(log));
        }
    }

    private static String damage(LogSummary log) {
        return "It is damaged: " + log.problem() + ", at byte " + log.validBytes() + ".";
    }

    /// An error if a start needs the file, else a warning.
    private void report(LogSummary log, String what) {
        if (folder.isNeeded(log)) {
            findings.error(log.file(), what, folder.damageAdvice());
        } else {
            findings.warning(
                    log.file(),
                    what + " The snapshot at " + folder.base() + " is newer, so a start does not need it.",
                    retire(log));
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
        if (!isCovered(Zxid.max(end, log.previous()), first)) {
            findings.error(
                    log.file(),
                    "Txns are missing between " + before.file().getFileName() + ", which ends at " + end
                            + ", and this file, which begins with " + first + ".",
                    "If you have the missing log file, put it back. " + folder.damageAdvice());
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
                    "Check dataLogDir. If you have older log files or a newer snapshot, put them back. "
                            + folder.damageAdvice());
        }
    }

    /// Log files that end before the snapshot begins. The snapshot came from a leader, and the last txns of these
    /// files may never have been committed.
    private void orphans(Zxid end, List<LogSummary> logs) {
        if (logs.stream().anyMatch(log -> hasNewTxns(log) || folder.preventsStart(log))) {
            // Txns after the snapshot may follow the damage. Without the file, a start would not notice their loss.
            return;
        }
        List<Path> files = logs.stream().map(LogSummary::file).toList();
        String what =
                "The log " + (files.size() == 1 ? "in it" : "in " + files.size() + " files up to it") + " ends at "
                        + end + " and does not lead to the snapshot at " + folder.base()
                        + ", which came from a leader: its last txns may never have been committed. A start does not need"
                        + " it, but a ZooKeeper leader may send it to others.";
        boolean safe = folder.newestGood().isPresent() && !folder.inUse();
        if (safe) {
            findings.repairable(Severity.WARNING, files.getLast(), what, new Repair.MoveAside(files));
        } else {
            findings.warning(files.getLast(), what, "Stop the server and run --repair.");
        }
    }
}
