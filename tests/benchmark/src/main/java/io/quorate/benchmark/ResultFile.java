package io.quorate.benchmark;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorate.benchmark.workload.Quantity;
import io.quorate.benchmark.workload.Workload;
import io.quorate.benchmark.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// Writes and reads the JSON file of a run, which has every sample and the summary.
final class ResultFile {
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final String RATIO = "ratio to ";

    private ResultFile() {}

    /// Replaces the file atomically, so that a run can write it after each step and be interrupted at any time.
    ///
    /// @return the file that was written
    static Path write(Path directory, RunResult run, List<Sample> samples) throws IOException {
        var json = new LinkedHashMap<String, Object>();
        json.put("started", run.started());
        json.put("circumstances", run.conditions());
        json.put("steps", run.steps());
        json.put("samples", samples.stream().map(ResultFile::sample).toList());
        json.put("summary", run.summary().rows().stream().map(ResultFile::row).toList());
        String name = NAME.format(Instant.parse(run.started())) + ".json";
        Path written = Files.createDirectories(directory).resolve(name + ".tmp");
        Files.write(written, JSON.writeValueAsBytes(json));
        return Files.move(written, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    /// Reads a run, and skips the workloads and quantities that this version does not know.
    ///
    /// @throws IOException if the file is not a result file
    static RunResult read(Path file) throws IOException {
        JsonNode json;
        try {
            json = JSON.readTree(Files.readAllBytes(file));
        } catch (JsonProcessingException e) {
            throw new IOException(file + " is not a result file of the benchmark", e);
        }
        var workloads = new HashMap<String, Workload>();
        Workloads.all().forEach(workload -> workloads.put(workload.name(), workload));
        var quantities = new HashMap<String, Quantity>();
        Stream.of(Quantity.values()).forEach(quantity -> quantities.put(quantity.toString(), quantity));
        var candidates = new LinkedHashSet<String>();
        var rows = new ArrayList<Summary.Row>();
        for (JsonNode row : json.path("summary")) {
            Workload workload = workloads.get(row.path("workload").asText());
            Quantity quantity = quantities.get(row.path("quantity").asText());
            if (workload != null && quantity != null) {
                Map<String, Summary.Cell> cells = cells(row);
                candidates.addAll(cells.keySet());
                rows.add(new Summary.Row(
                        workload, quantity, cells, workload.goals().get(quantity)));
            }
        }
        if (rows.isEmpty()) {
            throw new IOException(file + " is not a result file of the benchmark");
        }
        var summary = new Summary(List.copyOf(candidates), rows);
        var steps = new ArrayList<StepReport>();
        for (JsonNode step : json.path("steps")) {
            steps.add(JSON.treeToValue(step, StepReport.class));
        }
        return new RunResult(
                json.path("started").asText(), RunConditions.of(json.path("circumstances")), summary, steps);
    }

    private static Map<String, Summary.Cell> cells(JsonNode row) {
        var cells = new LinkedHashMap<String, Summary.Cell>();
        for (Map.Entry<String, JsonNode> field : row.properties()) {
            if (field.getKey().startsWith(RATIO)) {
                String candidate = field.getKey().substring(RATIO.length());
                cells.put(candidate, new Summary.Cell(spread(row.path(candidate)), spread(field.getValue())));
            }
        }
        return cells;
    }

    private static Spread spread(JsonNode json) {
        return new Spread(number(json.path("min")), number(json.path("median")), number(json.path("max")));
    }

    /// JSON has no numbers for NaN and infinity.
    private static double number(JsonNode json) {
        return json.isNumber() ? json.asDouble() : Double.NaN;
    }

    private static Map<String, Object> sample(Sample sample) {
        var json = new LinkedHashMap<String, Object>();
        json.put("candidate", sample.candidate());
        json.put("workload", sample.workload().name());
        json.put("round", sample.round());
        json.put("errors", sample.outcome().errors());
        sample.outcome().figures().forEach((quantity, value) -> json.put(quantity.toString(), value));
        return json;
    }

    private static Map<String, Object> row(Summary.Row row) {
        var json = new LinkedHashMap<String, Object>();
        json.put("workload", row.workload().name());
        json.put("quantity", row.quantity().toString());
        row.cells().forEach((candidate, cell) -> {
            json.put(candidate, cell.value());
            json.put(RATIO + candidate, cell.ratio());
        });
        return json;
    }
}
