package io.quorate.acceptance.soak.report;

import io.quorate.acceptance.soak.report.Trend.Point;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The measurements of a run. `samples.tsv` gets each one at once; {@link #write} adds `soak.svg` and `trends.md`.
public final class Report {
    /// In a shorter run, the caches of a server are still filling.
    public static final Duration MIN_JUDGED = Duration.ofMinutes(15);

    private final Path directory;
    private final Path samples;
    private final Map<Gauge, List<Point>> series = new EnumMap<>(Gauge.class);
    private Duration span = Duration.ZERO;

    /// @param directory an existing one
    public Report(Path directory) throws IOException {
        this.directory = directory;
        samples = directory.resolve("samples.tsv");
        var columns = new ArrayList<>(List.of("seconds", "step", "role"));
        for (Gauge gauge : Gauge.values()) {
            series.put(gauge, new ArrayList<>());
            columns.add(gauge.column());
        }
        Files.writeString(samples, String.join("\t", columns) + "\n");
    }

    /// @param age of the long-lived server
    /// @param values may lack gauges
    public void add(Duration age, String step, String role, Map<Gauge, Double> values) throws IOException {
        span = age;
        var row = new ArrayList<>(List.of(Long.toString(age.toSeconds()), step, role));
        for (Gauge gauge : Gauge.values()) {
            Double value = values.get(gauge);
            row.add(value == null ? "" : number(value));
            if (value != null) {
                points(gauge).add(new Point(age.toMillis() / 1000.0, value));
            }
        }
        Files.writeString(samples, String.join("\t", row) + "\n", StandardOpenOption.APPEND);
    }

    private List<Point> points(Gauge gauge) {
        return Objects.requireNonNull(series.get(gauge));
    }

    static String number(double value) {
        return String.format(Locale.ROOT, "%.2f", value)
                .replaceFirst("\\.?0+$", "")
                .replaceFirst("^-0$", "0");
    }

    private boolean isJudged(Gauge gauge) {
        return gauge.isJudged() && span.compareTo(MIN_JUDGED) >= 0;
    }

    private boolean rises(Gauge gauge) {
        return isJudged(gauge)
                && Trend.of(points(gauge))
                        .filter(trend -> trend.rise() > gauge.allowance)
                        .isPresent();
    }

    /// The resources whose trend rises by more than is allowed.
    public List<Gauge> rising() {
        return Stream.of(Gauge.values()).filter(this::rises).toList();
    }

    private String verdict(Gauge gauge) {
        if (!gauge.isJudged()) {
            return "not judged";
        }
        if (!isJudged(gauge) || Trend.of(points(gauge)).isEmpty()) {
            return "run too short";
        }
        return rises(gauge) ? "RISES" : "no slope";
    }

    /// A table in Markdown.
    public String trends() {
        return "| quantity | trend from | to | per hour | allowed rise | verdict |\n| --- | --- | --- | --- | --- | --- |\n"
                + Stream.of(Gauge.values()).map(this::row).collect(Collectors.joining());
    }

    private String row(Gauge gauge) {
        String line = Trend.of(points(gauge))
                .map(trend -> String.join(
                        " | ", number(trend.from().value()), number(trend.to().value()), number(trend.perHour())))
                .orElse("- | - | -");
        String allowance = gauge.isJudged() ? number(gauge.allowance) : "-";
        return "| %s | %s | %s | %s |\n".formatted(gauge.title, line, allowance, verdict(gauge));
    }

    public void write() throws IOException {
        var panels = new ArrayList<Picture.Panel>();
        for (Gauge gauge : Gauge.values()) {
            Optional<Trend> trend = gauge.isJudged() ? Trend.of(points(gauge)) : Optional.empty();
            panels.add(new Picture.Panel(gauge.title, gauge.isJudged() ? verdict(gauge) : "", points(gauge), trend));
        }
        Files.writeString(directory.resolve("soak.svg"), Picture.svg(panels, span));
        Files.writeString(directory.resolve("trends.md"), trends());
    }
}
