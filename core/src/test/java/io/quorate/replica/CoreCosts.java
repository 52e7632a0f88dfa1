package io.quorate.replica;

import io.quorate.replica.MeteredEnsemble.Cost;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Prints what operations cost in the core. Without arguments, it prints the allocated bytes of every workload, for
/// {@link AllocationBudgetTest}. With `WORKLOAD SERVERS SECONDS`, it runs one workload for a profiler, and prints
/// the time and the bytes at each server once per second.
final class CoreCosts {
    private static final int WARM_UP_ROUNDS = 3;
    private static final int ROUNDS = 4;

    private CoreCosts() {}

    static void main(String[] arguments) {
        if (arguments.length == 0) {
            printAllocation(1);
            printAllocation(3);
            return;
        }
        List<Workload> workloads = List.of(Workload.values());
        List<String> labels = workloads.stream().map(Workload::label).toList();
        if (!labels.contains(arguments[0]) || !String.join(" ", arguments).matches("\\S+ [1-9] [1-9]\\d{0,4}")) {
            System.err.println("Expected WORKLOAD SERVERS SECONDS, such as: write 3 10. The workloads are " + labels);
            System.exit(2);
        }
        Workload workload = workloads.get(labels.indexOf(arguments[0]));
        profile(workload, Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
    }

    private static void printAllocation(int servers) {
        MeteredEnsemble ensemble = new MeteredEnsemble(servers);
        for (Workload workload : Workload.values()) {
            ensemble.measure(workload, rounds(WARM_UP_ROUNDS));
            List<Cost> costs = ensemble.measure(workload, rounds(ROUNDS));
            long bytes = Math.round(costs.stream().mapToDouble(Cost::bytes).sum());
            System.out.println(workload.label() + " " + servers + " " + bytes);
        }
    }

    private static BooleanSupplier rounds(int count) {
        int[] left = {count};
        return () -> left[0]-- > 0;
    }

    private static void profile(Workload workload, int servers, int seconds) {
        MeteredEnsemble ensemble = new MeteredEnsemble(servers);
        for (int second = 0; second < seconds; second++) {
            long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            List<Cost> costs = ensemble.measure(workload, () -> System.nanoTime() < endNanos);
            StringBuilder line = new StringBuilder("per operation: leader " + describe(costs.subList(0, 1)));
            if (servers > 1) {
                costs.stream()
                        .skip(1)
                        .forEach(cost -> line.append("; follower ").append(describe(List.of(cost))));
                line.append("; total ").append(describe(costs));
            }
            System.out.println(line);
        }
    }

    private static String describe(List<Cost> costs) {
        return String.format(
                Locale.ROOT,
                "%.0f ns, %.0f bytes",
                costs.stream().mapToDouble(Cost::nanos).sum(),
                costs.stream().mapToDouble(Cost::bytes).sum());
    }
}
