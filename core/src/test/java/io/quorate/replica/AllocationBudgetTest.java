package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Holds the bytes that the main operations allocate in the core to a budget. Unlike times, they do not depend on
/// the machine or its load. `-Dallocation.write=true` sets the budgets from the current figures.
final class AllocationBudgetTest {
    private static final Path BUDGETS = Path.of("src/test/resources/allocation-budgets.txt");
    private static final Pattern ROW = Pattern.compile("(?m)^([a-z0-9-]+) +(\\d) +(\\d+)$");
    private static final String HEADER = """
            # The bytes that one operation may allocate in the core, on all servers together. See AllocationBudgetTest.
            # workload  servers    bytes
            """;

    /// A new budget leaves room for another update of the JDK.
    private static final double HEADROOM = 1.03;

    /// A budget that is used less than this would hide the next loss.
    private static final double MIN_USE = 0.88;

    /// The measurement has a JVM of its own. These options fix the layout of objects, and exclude the optimizing
    /// compiler, whose escape analysis removes some allocations at a time that varies.
    private static final List<String> JVM_OPTIONS = List.of(
            "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xms128m", "-Xmx512m", "-XX:-UseCompactObjectHeaders");

    private record Load(String workload, int servers) {}

    @Test
    void operationsAllocateWithinTheirBudgets() throws IOException, InterruptedException {
        Map<Load, Long> figures = parse(measure());
        assertThat(figures).hasSize(2 * Workload.values().length);
        if (Boolean.getBoolean("allocation.write")) {
            writeBudgets(figures);
        }
        Map<Load, Long> budgets = parse(Files.readString(BUDGETS));
        assertThat(budgets.keySet())
                .as("the loads in %s; update them with -Dallocation.write=true", BUDGETS)
                .isEqualTo(figures.keySet());

        List<String> problems = new ArrayList<>();
        figures.forEach((load, bytes) -> {
            long budget = Objects.requireNonNull(budgets.get(load));
            String finding = "%s on %d server(s) allocates %d bytes per operation; its budget is %d. "
                    .formatted(load.workload(), load.servers(), bytes, budget);
            if (bytes > budget) {
                problems.add(finding + "Profile it as CONTRIBUTING.md describes, and remove the new allocation. If it"
                        + " is needed, raise the budget with -Dallocation.write=true, and say why in the commit.");
            } else if (bytes < MIN_USE * budget) {
                problems.add(finding + "Lower the budget with -Dallocation.write=true, so that the gain is kept.");
            }
        });
        assertThat(problems).withFailMessage(String.join("\n", problems)).isEmpty();
    }

    private static String measure() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JVM_OPTIONS);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), CoreCosts.class.getName()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor())
                .as("the exit code after this output:%n%s", output)
                .isZero();
        return output;
    }

    private static Map<Load, Long> parse(String table) {
        Map<Load, Long> bytes = new LinkedHashMap<>();
        ROW.matcher(table)
                .results()
                .forEach(row -> bytes.put(
                        new Load(row.group(1), Integer.parseInt(row.group(2))), Long.parseLong(row.group(3))));
        return bytes;
    }

    private static void writeBudgets(Map<Load, Long> figures) throws IOException {
        StringBuilder table = new StringBuilder(HEADER);
        figures.forEach((load, bytes) -> table.append(
                "%-17s %d %8d%n".formatted(load.workload(), load.servers(), (long) Math.ceil(bytes * HEADROOM))));
        Files.writeString(BUDGETS, table);
    }
}
