package io.quorate.benchmark;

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
    /// The floor is a few loops, which the JVM compiles at once.
    private static final int MAX_FLOOR_WARM_UP_SECONDS = 2;

    private static final double MAX_DISAGREEMENT = 0.05;
    private static final int MAX_ROUNDS_FACTOR = 3;

    private final List<Deployment> deployments;
    private final PrintStream progress;
    private final List<Sample> samples = new ArrayList<>();
    private final List<StepReport> reports = new ArrayList<>();

    /// @param deployments the first is compared with the others
    Run(List<Deployment> deployments, PrintStream progress) {
        this.deployments = List.copyOf(deployments);
        this.progress = progress;
    }

    List<Sample> samples() {
        return List.copyOf(samples);
    }

    List<StepReport> reports() {
        return List.copyOf(reports);
    }

    /// A server that fails is left out of this step, and the others go on. If the first server fails, there is nothing
    /// to compare, and the whole step is left out.
    void measure(Step step) {
        Workload workload = step.workload();
        progress.println(step.name() + ": " + workload.description());
        long begin = System.nanoTime();
        var measured = new ArrayList<Sample>();
        var failed = new ArrayList<String>();
        List<Deployment> turns = participants(workload);
        int round = 0;
        for (; round <= step.rounds() || needsAnotherRound(step, round, measured); round++) {
            for (Deployment deployment : List.copyOf(turns)) {
                if (turns.contains(deployment) && !runRound(deployment, step, round, measured)) {
                    failed.add(deployment.candidate().name());
                    for (Deployment left :
                            deployment.equals(deployments.getFirst()) ? deployments : List.of(deployment)) {
                        left.discard();
                        turns.remove(left);
                        measured.removeIf(sample ->
                                sample.candidate().equals(left.candidate().name()));
                    }
                }
            }
            Collections.rotate(turns, 1);
        }
        turns.forEach(workload::finish);
        samples.addAll(measured);
        List<String> wrong = measured.stream()
                .filter(sample -> !sample.outcome().errors().isEmpty())
                .map(Sample::candidate)
                .distinct()
                .toList();
        long elapsed = Math.round((System.nanoTime() - begin) / 1e9);
        reports.add(
                new StepReport(step.name(), round - 1, step.seconds(), step.warmUpSeconds(), elapsed, failed, wrong));
        long total = reports.stream().mapToLong(StepReport::elapsedSeconds).sum();
        progress.printf("  took %d s; %d min %d s so far%n", elapsed, total / 60, total % 60);
    }

    /// If the ratio of the medians is not that of a typical round, the machine's speed has changed meanwhile.
    private boolean needsAnotherRound(Step step, int round, List<Sample> measured) {
        if (measured.isEmpty()
                || round
                        > Math.min(
                                MAX_ROUNDS_FACTOR * step.rounds(),
                                step.workload().maxRounds())) {
            return false;
        }
        var summary = new Summary(
                deployments.stream().map(each -> each.candidate().name()).toList(), measured);
        return summary.rows(step.name()).stream()
                .filter(row -> step.workload().mainQuantities().contains(row.quantity()))
                .anyMatch(row -> summary.others().stream()
                        .limit(1)
                        .anyMatch(other -> row.disagreement(summary.first(), other) > MAX_DISAGREEMENT));
    }

    private List<Deployment> participants(Workload workload) {
        var participants = new ArrayList<Deployment>();
        for (Deployment deployment : deployments) {
            if (workload.supports(deployment.candidate())) {
                participants.add(deployment);
            } else if (deployment.candidate() instanceof ServerUnderTest.Etcd) {
                // Otherwise it would run beside all later workloads.
                deployment.discard();
            }
        }
        return participants;
    }

    /// Round 0 is the warm-up. Returns false if the servers failed.
    private boolean runRound(Deployment deployment, Step step, int round, List<Sample> measured) {
        try {
            if (round == 0) {
                boolean isFloor = deployment.candidate() instanceof ServerUnderTest.Floor;
                int seconds = Math.min(step.warmUpSeconds(), isFloor ? MAX_FLOOR_WARM_UP_SECONDS : Integer.MAX_VALUE);
                step.workload().warmUp(deployment, Duration.ofSeconds(seconds));
            } else {
                step.workload().warmUpForRound(deployment);
                deployment.awaitIdle();
                Outcome outcome = step.workload().measure(deployment, Duration.ofSeconds(step.seconds()));
                measured.add(new Sample(deployment.candidate().name(), step.name(), round, outcome));
                printProgress(deployment, round, outcome);
            }
            deployment.awaitIdle();
            return true;
        } catch (IOException e) {
            progress.println(deployment.logs());
            progress.println("  failed: " + e.getMessage());
            return false;
        } catch (RuntimeException | AssertionError e) {
            // Not even a fault of the benchmark itself may cost the rest of a long run.
            progress.print("  failed: ");
            e.printStackTrace(progress);
            return false;
        }
    }

    private void printProgress(Deployment deployment, int round, Outcome outcome) {
        var line = new StringBuilder(String.format(
                "  round %-2d %-10s",
                round, Summary.displayName(deployment.candidate().name())));
        outcome.figures().entrySet().stream()
                .limit(outcome.figures().keySet().stream().anyMatch(Quantity::isCount) ? Long.MAX_VALUE : 2)
                .forEach(figure -> line.append(String.format(
                        " %12s %s", Summary.number(figure.getValue(), figure.getKey()), figure.getKey())));
        progress.println(line);
        if (!outcome.errors().isEmpty()) {
            progress.println("  errors: " + outcome.errors());
        }
    }
}
