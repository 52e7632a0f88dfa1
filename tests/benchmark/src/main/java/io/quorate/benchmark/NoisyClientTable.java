package io.quorate.benchmark;

import io.quorate.benchmark.workload.NoisyClient;
import io.quorate.benchmark.workload.Quantity;
import java.util.List;
import java.util.Locale;

/// The table on a noisy client, with one row for each kind of load and server.
final class NoisyClientTable {
    private record Line(Summary summary, String workload, String server) {
        String median(Quantity quantity) {
            return summary.row(workload, quantity).medianText(server);
        }

        String noisyOperations() {
            double median =
                    summary.row(workload, Quantity.OPERATIONS).value(server).median();
            return String.format(Locale.ROOT, "%,.0f", median);
        }

        String worst(Quantity quantity) {
            double max = summary.row(workload, quantity).value(server).max();
            return Double.isNaN(max) ? "" : Summary.number(max, quantity);
        }
    }

    private NoisyClientTable() {}

    static String of(Summary summary) {
        var table = new Table<Line>("the 50 noisy connections");
        table.column("server", line -> Summary.displayName(line.server));
        table.number("their operations per second", Line::noisyOperations);
        for (Quantity latency : List.of(Quantity.READ_P50, Quantity.READ_P99, Quantity.WRITE_P50, Quantity.WRITE_P99)) {
            table.number("quiet client: " + latency, line -> line.median(latency));
        }
        table.number("sessions lost", line -> line.worst(Quantity.LOST_SESSIONS));
        table.number("named after, s", line -> line.worst(Quantity.NAMED));
        for (Step step : Steps.ALL) {
            if (step.workload() instanceof NoisyClient noisy) {
                for (String server :
                        summary.row(step.name(), Quantity.READ_P99).rounds().keySet()) {
                    table.add(
                            server.equals(summary.first()) ? noisy.noise().activity + ", " + noisy.spec() : "",
                            new Line(summary, step.name(), server));
                }
            }
        }
        return table.markdown();
    }
}
