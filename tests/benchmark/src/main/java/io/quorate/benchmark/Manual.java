package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.workload.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Puts the figures of the published results into the documents of a checkout. In a document, the line
/// `<!-- figures: TITLE -->` marks the paragraph after it as generated.
final class Manual {
    /// The published results. Of two files with the same workload, the later name wins.
    static final String RESULTS = "tests/benchmark/results";

    private static final List<String> DOCUMENTS =
            List.of("README.md", "README.zh-CN.md", "docs/performance.md", "docs/limits.md");

    private static final Pattern GENERATED = Pattern.compile("(?m)^(<!-- figures: (.+) -->\\n)((?:.+\\n)*)");

    /// The READMEs have the labels of these rows, each in its language.
    private static final String README_TABLE = "Headline";

    private static final List<Overview.Line> HEADLINE = List.of(
            new Overview.Line("", "recipe-lock-curator", Quantity.OPERATIONS),
            new Overview.Line("", Overview.WRITES, Quantity.OPERATIONS),
            new Overview.Line("", Overview.READS, Quantity.OPERATIONS),
            new Overview.Line("", "failover-killed", Quantity.CUT_OFF),
            new Overview.Line("", "memory-filled-1000000", Quantity.RESIDENT));

    private final Path root;
    private final List<RunResult> runs = new ArrayList<>();
    private final Summary summary;

    Manual(Path root) throws IOException {
        this.root = root;
        try (Stream<Path> files = Files.list(root.resolve(RESULTS))) {
            for (Path file : files.sorted().toList()) {
                runs.add(ResultFile.read(file));
            }
        }
        if (runs.isEmpty()) {
            throw new IOException(root.resolve(RESULTS) + " is empty; copy the JSON file of a run there");
        }
        summary = Summary.merged(runs);
    }

    /// Writes nothing if a document needs a table that the results lack.
    void write() throws IOException {
        for (Map.Entry<Path, String> file : files().entrySet()) {
            Files.writeString(file.getKey(), file.getValue());
        }
    }

    /// The content that each file should have.
    Map<Path, String> files() throws IOException {
        var tables = new HashMap<>(new Overview(summary).tables());
        tables.put("Machine", machine());
        var files = new LinkedHashMap<Path, String>();
        for (String document : DOCUMENTS) {
            Path file = root.resolve(document);
            Matcher generated = GENERATED.matcher(Files.readString(file));
            var text = new StringBuilder();
            while (generated.find()) {
                String title = generated.group(2);
                String table = title.equals(README_TABLE) ? headline(generated.group(3)) : tables.get(title);
                if (table == null) {
                    throw new IOException("the results in " + RESULTS + " have no figures for '" + title + "' in "
                            + document + "; add a run that measures them");
                }
                generated.appendReplacement(text, Matcher.quoteReplacement(generated.group(1) + table));
            }
            files.put(file, generated.appendTail(text).toString());
        }
        String chart = BarChart.svg(summary);
        if (!chart.isEmpty()) {
            files.put(root.resolve("docs/pictures").resolve(Page.PICTURE), chart);
        }
        return files;
    }

    private String machine() {
        RunConditions conditions = runs.getLast().conditions();
        return "    %d processors, %s, %s, %s\n"
                .formatted(conditions.processors(), conditions.hardware(), conditions.fileSystem(), conditions.java());
    }

    /// Keeps the table's head and its first column.
    private String headline(String table) throws IOException {
        List<String> lines = new ArrayList<>(table.lines().toList());
        int head = 2;
        if (lines.size() != head + HEADLINE.size()) {
            throw new IOException("the table of a README must have " + HEADLINE.size() + " rows:\n" + table);
        }
        for (int i = 0; i < HEADLINE.size(); i++) {
            Summary.Row row =
                    summary.row(HEADLINE.get(i).workload(), HEADLINE.get(i).quantity());
            String line = lines.get(head + i);
            lines.set(
                    head + i,
                    "%s| %s | %s |"
                            .formatted(
                                    line.substring(0, line.indexOf('|', 1)),
                                    row.medianText(summary.first()),
                                    row.medianText(ServerUnderTest.Apache.NAME)));
        }
        return String.join("\n", lines) + "\n";
    }
}
