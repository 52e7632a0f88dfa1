package io.quorate.admin.conditions;

import java.util.Locale;

/// How urgent a condition is, in ascending order.
public enum Severity {
    /// Nothing is wrong, but it may explain something.
    NOTE,
    /// Clients are served, but that is at risk.
    WARNING,
    /// Clients are affected now, or data are in doubt.
    CRITICAL;

    /// The name in JSON and in metrics.
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
