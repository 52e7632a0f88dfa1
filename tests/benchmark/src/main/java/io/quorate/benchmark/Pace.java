package io.quorate.benchmark;

import static java.util.Objects.requireNonNullElse;

import io.quorate.benchmark.workload.Workload;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The values of `--rounds`, `--seconds` and `--warmup`; null where the option is not given.
record Pace(
        @Nullable Integer rounds,
        @Nullable Integer seconds,
        @Nullable Integer warmUpSeconds) {
    private static final int ROUNDS = 5;
    private static final int SECONDS = 2;
    private static final int WARM_UP_SECONDS = 8;

    /// With the defaults for workloads that the user has chosen.
    Pace withDefaults() {
        return new Pace(
                requireNonNullElse(rounds, ROUNDS),
                requireNonNullElse(seconds, SECONDS),
                requireNonNullElse(warmUpSeconds, WARM_UP_SECONDS));
    }

    /// The steps of the {@link DefaultRun}, with the given values in place of their own.
    List<Step> defaultRun() {
        return DefaultRun.steps().stream()
                .map(step -> new Step(
                        step.workload(),
                        requireNonNullElse(rounds, step.rounds()),
                        seconds == null ? step.measured() : Duration.ofSeconds(seconds),
                        warmUpSeconds == null ? step.warmUp() : Duration.ofSeconds(warmUpSeconds)))
                .toList();
    }

    List<Step> steps(List<Workload> chosen) {
        return chosen.stream()
                .map(workload -> new Step(
                        workload,
                        Math.min(requireNonNullElse(rounds, ROUNDS), workload.maxRounds()),
                        Duration.ofSeconds(requireNonNullElse(seconds, SECONDS)),
                        Duration.ofSeconds(requireNonNullElse(warmUpSeconds, WARM_UP_SECONDS))))
                .toList();
    }

    /// The given values as options, each after a blank.
    String options() {
        return (rounds == null ? "" : " --rounds " + rounds)
                + (seconds == null ? "" : " --seconds " + seconds)
                + (warmUpSeconds == null ? "" : " --warmup " + warmUpSeconds);
    }
}
