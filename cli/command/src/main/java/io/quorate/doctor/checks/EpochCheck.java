package io.quorate.doctor.checks;

import io.quorate.doctor.findings.Findings;
import io.quorate.doctor.findings.Repair;
import io.quorate.doctor.findings.Severity;
import io.quorate.model.Zxid;
import io.quorate.storage.inspection.NumberSummary;

/// Compares the epoch files with the history. A server that forgets an accepted epoch may break its promise, so a
/// repair writes a number only if other files prove it.
public record EpochCheck(NumberSummary accepted, NumberSummary current, Zxid end, Findings findings) {
    private static final String BY_HAND =
            "Nobody can tell from these files what else was promised. " + DataFiles.FROM_PEERS;

    public static void check(DataFiles folder, Findings findings) {
        EpochCheck epochs = new EpochCheck(folder.acceptedEpoch(), folder.currentEpoch(), folder.end(), findings);
        if (!epochs.legibility()) {
            return;
        }
        if (epochs.accepted.isMissing() && epochs.current.isMissing()) {
            epochs.bothMissing();
        } else if (epochs.accepted.isMissing()) {
            findings.error(
                    epochs.accepted.file(),
                    "It is missing, and " + epochs.current.file().getFileName() + " is there: what this server has"
                            + " promised is not known any more.",
                    BY_HAND);
        } else {
            epochs.order(epochs.accepted.number().orElse(0));
        }
    }

    private boolean legibility() {
        if (accepted.problem().isPresent()) {
            findings.error(accepted.file(), sentence(accepted), BY_HAND);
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
                                "the history reaches that epoch, and no later one was promised"));
            } else {
                findings.error(current.file(), sentence(current), BY_HAND);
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
                            + ". A start makes them from that; a promise of a later epoch would be forgotten.",
                    "Nothing needs to be done if a release before 3.4 left it so. Otherwise look for them: were the"
                            + " files copied without them?");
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
                            "who has adopted an epoch has promised it before"));
        } else if (end.epoch() > promised) {
            findings.error(
                    accepted.file(),
                    "It says " + promised + ", and the history reaches " + end + " in epoch " + end.epoch()
                            + ", which this server has never promised: these files do not belong together.",
                    "Were some restored from a backup, or copied from another server? " + BY_HAND);
        } else if (current.number().isPresent() && end.epoch() > adopted) {
            findings.note(
                    current.file(),
                    "It says " + adopted + ", and the history reaches " + end
                            + ": the server stopped while it adopted epoch " + end.epoch()
                            + ". The next start finishes that.",
                    "");
        } else if (current.isMissing()) {
            findings.note(
                    current.file(), "It is missing. The next start writes " + end.epoch() + ", from the history.", "");
        }
    }
}
