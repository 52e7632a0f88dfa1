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

    public void repairable(Severity severity, Object where, String what, Repair repair) {
        all.add(new Finding(severity, where.toString(), what, "", repair));
    }

    public List<Finding> all() {
        return Collections.unmodifiableList(all);
    }

    public boolean hasErrors() {
        return count(Severity.ERROR) > 0;
    }

    public long count(Severity severity) {
        return all.stream().filter(finding -> finding.severity() == severity).count();
    }
}
