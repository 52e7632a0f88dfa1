package io.quorate.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A page in `docs` whose names and facts come from the code. Other text is written by hand.
///
/// With `-Dreference.write=true`, {@link #verify} rewrites the page. A new name gets a row with empty cells, and
/// the test fails until they are filled in.
public final class ReferencePage {
    private static final Pattern NAME = Pattern.compile("`([^`]+)`");
    private static final Pattern CELL_BORDER = Pattern.compile("(?<!\\\\)\\|");
    private static final int COLUMNS = 120;

    private final Path file;
    private final List<String> lines;

    public ReferencePage(String name) throws IOException {
        file = Path.of("../docs", name);
        lines = new ArrayList<>(Files.readAllLines(file));
    }

    /// Replaces the rows of the first table under a heading.
    public void replaceRows(String heading, List<List<String>> rows) {
        assertThat(lines).contains("## " + heading);
        int first = lines.indexOf("## " + heading);
        while (!lines.get(first - 1).startsWith("| ---")) {
            first++;
        }
        lines.subList(first, first + lines.subList(first, lines.size()).indexOf(""))
                .clear();
        lines.addAll(first, rows.stream().map(ReferencePage::row).toList());
    }

    /// Returns the texts in backticks.
    private static List<String> names(String cell) {
        return NAME.matcher(cell).results().map(name -> name.group(1)).toList();
    }

    /// Updates the tables whose first column has this title, so that they have each name exactly once. Several
    /// names may share a row if their generated cells are equal.
    ///
    /// @param generated for each name, the cells that follow the first one
    public void updateTables(String title, Map<String, List<String>> generated) {
        SortedMap<String, List<String>> missing = new TreeMap<>(generated);
        List<Integer> rows = rowNumbers(title);
        int end = rows.getLast() + 1;
        int width = cells(lines.get(rows.getLast())).size();
        for (int row : rows.reversed()) {
            List<String> cells = cells(lines.get(row));
            List<String> kept = new ArrayList<>();
            for (String name : names(cells.getFirst())) {
                List<String> facts = missing.get(name);
                if (facts != null && (kept.isEmpty() || facts.equals(generated.get(kept.getFirst())))) {
                    kept.add(name);
                    missing.remove(name);
                    Collections.copy(cells.subList(1, cells.size()), facts);
                }
            }
            if (kept.isEmpty()) {
                lines.remove(row);
                end--;
            } else {
                cells.set(0, quoted(kept));
                lines.set(row, row(cells));
            }
        }
        for (Map.Entry<String, List<String>> entry : missing.entrySet()) {
            List<String> cells = new ArrayList<>(Collections.nCopies(width, ""));
            cells.set(0, quoted(List.of(entry.getKey())));
            Collections.copy(cells.subList(1, width), entry.getValue());
            lines.add(end++, row(cells));
        }
    }

    /// Replaces the last paragraph of the page with the names, in alphabetical order.
    public void updateLastParagraph(Collection<String> names) {
        lines.subList(lines.lastIndexOf("") + 1, lines.size()).clear();
        String line = "";
        for (String word : quoted(names.stream().sorted().toList()).split(" ", -1)) {
            if (line.length() + word.length() >= COLUMNS) {
                lines.add(line);
                line = "";
            }
            line = line.isEmpty() ? word : line + " " + word;
        }
        lines.add(line);
    }

    /// Fails if an update has changed the page, or if a cell is empty.
    public void verify() throws IOException {
        if (Boolean.getBoolean("reference.write")) {
            Files.write(file, lines);
        }
        assertThat(file)
                .as("%s differs from the code; run this test with -Dreference.write=true", file)
                .hasContent(String.join("\n", lines));
        assertThat(lines)
                .as("rows of %s with an empty cell", file)
                .noneMatch(line -> line.startsWith("|") && cells(line).contains(""));
    }

    /// Returns the names in backticks, separated by commas; `-` if there are none.
    public static String quoted(List<String> names) {
        return names.isEmpty() ? "-" : names.stream().collect(Collectors.joining("`, `", "`", "`"));
    }

    private List<Integer> rowNumbers(String title) {
        return IntStream.range(0, lines.size())
                .filter(line -> lines.get(line).startsWith("| " + title + " |"))
                .flatMap(header -> IntStream.range(header + 2, lines.size())
                        .takeWhile(line -> lines.get(line).startsWith("|")))
                .boxed()
                .toList();
    }

    private static List<String> cells(String row) {
        return Arrays.stream(CELL_BORDER.split(row.substring(1, row.length() - 1), -1))
                .map(String::strip)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }
}
