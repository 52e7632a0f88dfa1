package io.quorate.doctor.checks;

import io.quorate.doctor.findings.Findings;
import io.quorate.doctor.findings.Repair;
import io.quorate.doctor.findings.Severity;
import io.quorate.model.Zxid;
import io.quorate.storage.inspection.NumberSummary;

/// Compares the epoch files with the history. A server that forgets an accepted epoch may break its promise, so a
/// repair writes a number only if other files prove it.
public record EpochCheck(
        NumberSummary accepted, NumberSummary current, Zxid end, String damageAdvice, Findings findings) {
    public static void check(DataFiles folder, Findings findings) {
        EpochCheck epochs = new EpochCheck(
                folder.acceptedEpoch(), folder.currentEpoch(), folder.end(), folder.damageAdvice(), findings);
        if (!epochs.legibility()) {
            return;
        }
        if (epochs.accepted.isMissing() && epochs.current.isMissing()) {
            epochs.bothMissing();
        } else if (epochs.accepted.isMissing()) {
            findings.error(
                    epochs.accepted.file(),
                    "It is missing, and " + epochs.current.file().getFileName()
                            + " exists: the epoch that this server has accepted is unknown.",
                    epochs.damageAdvice);
        } else {
            epochs.order(epochs.accepted.number().orElse(0));
        }
    }

    private boolean legibility() {
        if (accepted.problem().isPresent()) {
            findings.error(accepted.file(), sentence(accepted), damageAdvice);
        }
        if (current.problem().isPresent()) {
            // The current epoch is between that of the history and the accepted one. If these are equal, it is known.
            if (accepted.number().isPresent() && accepted.number().getAsLong() == end.epoch() && end.epoch() > 0) {
                findings.repairable(
                        Severity.ERROR,
                        current.file(),
                        sentence(current),
                        new Repair.WriteEpoch(
                                current.file(),
                                end.epoch(),
                                "the history reaches that epoch, and no later one was accepted"));
            } else {
                findings.error(current.file(), sentence(current), damageAdvice);
            }
        }
        return accepted.problem().isEmpty() && current.problem().isEmpty();
    }

    private static String sentence(NumberSummary summary) {
        String complaint = summary.problem().orElse("");
        String path = summary.file().toString();
        return (complaint.startsWith(path) ? "It" + complaint.substring(path.length()) : complaint) + ".";
    }

    private void bothMissing() {
        if (end.epoch() > 0) {
            findings.warning(
                    accepted.file(),
                    "Both epoch files are missing, and the history reaches epoch " + end.epoch()
                            + ". If this server has accepted a later epoch, that epoch is lost.",
                    "If the data was copied without acceptedEpoch and currentEpoch, copy them too. Otherwise start"
                            + " the server, which writes both files.");
        }
    }

    private void order(long promised) {
        long adopted = current.number().orElse(end.epoch());
        if (adopted > promised) {
            findings.repairable(
                    Severity.ERROR,
                    accepted.file(),
                    "It says " + promised + ", which is less than " + adopted + " in "
                            + current.file().getFileName() + ": no server starts with that.",
                    new Repair.WriteEpoch(
                            accepted.file(),
                            Math.max(adopted, end.epoch()),
                            "a server accepts an epoch before it adopts it"));
        } else if (end.epoch() > promised) {
            findings.error(
                    accepted.file(),
                    "It says " + promised + ", and the history reaches " + end + " in epoch " + end.epoch()
                            + ", which this server has never accepted: these files do not belong together.",
                    "If files were restored or copied from another server, put the original ones back. "
                            + damageAdvice);
        } else if (current.number().isPresent() && end.epoch() > adopted) {
            findings.note(
                    current.file(),
                    "It says " + adopted + ", and the history reaches " + end
                            + ": the server stopped while it adopted epoch " + end.epoch()
                            + ". The next start finishes that.",
                    "Start the server before you run --repair: ZooKeeper needs currentEpoch.tmp for this start.");
        } else if (current.isMissing() && promised == end.epoch()) {
            // With a later accepted epoch, a member treats the missing file as damage, which StartCheck reports.
            findings.note(
                    current.file(), "It is missing. The next start writes " + end.epoch() + ", from the history.", "");
        }
    }
}
