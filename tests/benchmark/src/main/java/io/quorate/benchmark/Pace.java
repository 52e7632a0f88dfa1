package io.quorate.benchmark;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The values of `--rounds`, `--seconds` and `--warmup`; null where the option is not given.
record Pace(
        @Nullable Integer rounds,
        @Nullable Integer seconds,
        @Nullable Integer warmUpSeconds) {

    /// With the defaults for workloads that the user has chosen.
    Pace withDefaults() {
        return new Pace(
                requireNonNullElse(rounds, Step.DEFAULT_ROUNDS),
                requireNonNullElse(seconds, Step.DEFAULT_SECONDS),
                requireNonNullElse(warmUpSeconds, Step.DEFAULT_WARM_UP_SECONDS));
    }

    List<Step> defaultRun() {
        return Steps.DEFAULT_RUN.stream()
                .map(step -> applyTo(step, Integer.MAX_VALUE))
                .toList();
    }

    List<Step> steps(List<Step> chosen) {
        return chosen.stream()
                .map(step -> withDefaults().applyTo(step, step.workload().maxRounds()))
                .toList();
    }

    /// The step with the given values in place of its own.
    private Step applyTo(Step step, int maxRounds) {
        return new Step(
                step.name(),
                Math.min(requireNonNullElse(rounds, step.rounds()), maxRounds),
                requireNonNullElse(seconds, step.seconds()),
                requireNonNullElse(warmUpSeconds, step.warmUpSeconds()),
                step.workload());
    }

    /// The given values as options, each after a blank.
    String options() {
        return (rounds == null ? "" : " --rounds " + rounds)
                + (seconds == null ? "" : " --seconds " + seconds)
                + (warmUpSeconds == null ? "" : " --warmup " + warmUpSeconds);
    }
}
