package io.quorate.doctor.findings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The findings of all checks, in their order. Not thread-safe.
public final class Findings {
    private final List<Finding> all = new ArrayList<>();

    public void error(Object where, String what, String remedy) {
        all.add(new Finding(Severity.ERROR, where.toString(), what, remedy, null));
    }

    public void warning(Object where, String what, String remedy) {
        all.add(new Finding(Severity.WARNING, where.toString(), what, remedy, null));
    }

    public void note(Object where, String what, String remedy) {
        all.add(new Finding(Severity.NOTE, where.toString(), what, remedy, null));
    }

    /// For several findings about one file or server.
    public Place at(Object where) {
        return new Place(this, where);
    }

    /// Adds findings about one place.
    public record Place(Findings findings, Object where) {
        public void error(String what, String remedy) {
            findings.error(where, what, remedy);
        }

        public void warning(String what, String remedy) {
            findings.warning(where, what, remedy);
        }

        public void note(String what, String remedy) {
            findings.note(where, what, remedy);
        }
    }

    public void repairable(Severity severity, Object where, String what, Repair repair) {
        all.add(new Finding(severity, where.toString(), what, "", repair));
    }

    public List<Finding> all() {
        return Collections.unmodifiableList(all);
    }

    public boolean hasErrors() {
        return all.stream().anyMatch(finding -> finding.severity() == Severity.ERROR);
    }

    /// Notes do not count.
    public boolean hasProblems() {
        return all.stream().anyMatch(finding -> finding.severity() != Severity.NOTE);
    }
}
