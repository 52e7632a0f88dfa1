package io.quorate.benchmark;

import java.util.List;

/// The results of a run and its conditions.
///
/// @param started the start time in ISO 8601
/// @param steps empty in the files of older versions
record RunResult(String started, RunConditions conditions, Summary summary, List<StepReport> steps) {
    /// The conditions, the duration and what went wrong, as lines of text.
    String text() {
        var text = new StringBuilder(conditions.text());
        if (!steps.isEmpty()) {
            long seconds = steps.stream().mapToLong(StepReport::elapsedSeconds).sum();
            int minRounds = steps.stream().mapToInt(StepReport::rounds).min().orElseThrow();
            text.append("duration: %d min %d s; rounds per figure: at least %d\n"
                    .formatted(seconds / 60, seconds % 60, minRounds));
        }
        for (StepReport step : steps) {
            step.failed().forEach(server -> text.append(line(step, server, "failed, and is left out")));
            step.wrong()
                    .forEach(server ->
                            text.append(line(step, server, "sent wrong replies, so its figures are invalid")));
        }
        return text.toString();
    }

    private static String line(StepReport step, String server, String what) {
        return step.workload() + ": " + Summary.displayName(server) + " " + what + "\n";
    }
}
