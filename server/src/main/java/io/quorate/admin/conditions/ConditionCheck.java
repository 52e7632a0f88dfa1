package io.quorate.admin.conditions;

import java.util.List;

/// Finds the causes of some kinds of conditions.
public interface ConditionCheck {
    /// Returns what holds at this moment, at most one condition of each kind. Any thread may call it, so it reads
    /// only published values and never waits.
    List<Condition> evaluate();

    /// Collects and publishes values that are too expensive for {@link #evaluate}. One thread calls it every few
    /// seconds.
    ///
    /// @param nanos the monotonic time
    default void sample(long nanos) {}
}
