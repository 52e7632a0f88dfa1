package io.quorate.doctor.findings;

/// How serious a finding is.
public enum Severity {
    /// A server does not work or will not start, or data are in danger.
    ERROR,
    /// It works, but a failure that an ensemble should survive may cause an outage or a loss.
    WARNING,
    /// Information; nothing is wrong.
    NOTE;

    public String word() {
        return this == NOTE ? "note" : name();
    }
}
