package io.quorate.simulation.fuzz;

import org.jspecify.annotations.Nullable;

/// The entry point for Jazzer's coverage-guided fuzzing, started by `quorate fuzz`. Any exception from a target
/// is a finding.
public final class JazzerEntry {
    private static @Nullable Target target;

    private JazzerEntry() {}

    /// Called once, with the name of a target.
    public static void fuzzerInitialize(String[] arguments) {
        target = Target.named(arguments.length == 0 ? "" : arguments[0]);
    }

    /// Called for each input.
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        Target chosen = target;
        if (chosen != null) {
            chosen.run(input);
        }
    }
}
