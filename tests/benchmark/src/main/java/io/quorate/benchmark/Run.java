package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.workload.Deployment;
import io.quorate.benchmark.workload.Outcome;
import io.quorate.benchmark.workload.Quantity;
import io.quorate.benchmark.workload.Workload;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Measures the servers in turns, while the others are idle. The order rotates each round, so that no server always
/// finds the disk and the CPU as the same predecessor left them.
final class Run {
    private final List<Deployment> deployments;
    private final Timing timing;
    private final PrintStream progress;
    private final List<Sample> samples = new ArrayList<>();
    private final List<String> failed = new ArrayList<>();

    /// @param rounds how often each server runs each workload
    /// @param measured how long one measurement sends requests
    /// @param warmUp how long requests are sent before the first round, without being measured
    record Timing(int rounds, Duration measured, Duration warmUp) {
        /// As command-line options.
        String options() {
            return "--rounds " + rounds + " --seconds " + measured.toSeconds() + " --warmup " + warmUp.toSeconds();
        }
    }

    Run(List<Deployment> deployments, Timing timing, PrintStream progress) {
        this.deployments = List.copyOf(deployments);
        this.timing = timing;
        this.progress = progress;
    }

    /// A failed workload is omitted and the run continues, because a full run takes hours.
    List<Sample> compare(List<Workload> workloads) {
        for (Workload workload : workloads) {
            progress.println(workload.name() + ": " + workload.description());
            try {
                takeTurns(workload);
            } catch (IOException e) {
                progress.println("  failed: " + e.getMessage());
                failed.add(workload.name());
                samples.removeIf(sample -> sample.workload().equals(workload));
                deployments.forEach(Deployment::discard);
            }
        }
        return samples;
    }

    /// The names of the workloads that failed.
    List<String> failed() {
        return failed;
    }

    private void takeTurns(Workload workload) throws IOException {
        var turns = new ArrayList<Deployment>();
        for (Deployment deployment : deployments) {
            boolean isEtcd = deployment.candidate() instanceof ServerUnderTest.Etcd;
            if (isEtcd ? workload.supportsEtcd() : workload.supports(deployment.candidate())) {
                turns.add(deployment);
            } else if (isEtcd) {
                // Otherwise it would run beside all later workloads.
                deployment.discard();
            }
        }
        for (int round = 0; round <= Math.min(timing.rounds(), workload.maxRounds()); round++) {
            for (Deployment deployment : turns) {
                runRound(deployment, workload, round);
            }
            Collections.rotate(turns, 1);
        }
        turns.forEach(workload::finish);
    }

    private void runRound(Deployment deployment, Workload workload, int round) throws IOException {
        try {
            if (round == 0) {
                workload.warmUp(deployment, timing.warmUp());
            } else {
                Outcome outcome = workload.measure(deployment, timing.measured());
                samples.add(new Sample(deployment.candidate().name(), workload, round, outcome));
                printProgress(deployment, round, outcome);
            }
            deployment.awaitIdle();
        } catch (IOException e) {
            // If servers do not serve, the ensemble puts their logs into its own message.
            if (!(e instanceof EnsembleFailure)) {
                progress.println(deployment.logs());
            }
            throw e;
        }
    }

    private void printProgress(Deployment deployment, int round, Outcome outcome) {
        var line = new StringBuilder(String.format(
                "  round %-2d %-10s",
                round, Summary.displayName(deployment.candidate().name())));
        outcome.figures().entrySet().stream()
                .limit(outcome.figures().containsKey(Quantity.FAILED_WRITES) ? 3 : 2)
                .forEach(figure -> line.append(String.format(
                        " %12s %s", Summary.number(figure.getValue(), figure.getKey()), figure.getKey())));
        progress.println(line);
        if (!outcome.errors().isEmpty()) {
            progress.println("  errors: " + outcome.errors());
        }
    }
}
