package io.quorate.acceptance.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// The files in `src/released/program` that list requests and commands, one on each line. Lines after `since
/// VERSION` apply to that release and later ones.
///
/// @param version of the build under test
record Queries(Path folder, String version) {
    /// Later than every release.
    static final String TODAY = String.valueOf(Integer.MAX_VALUE);

    private static final String SINCE = "since ";

    List<String> in(String file) throws IOException {
        List<String> queries = new ArrayList<>();
        boolean applies = true;
        for (String line : Files.readAllLines(folder.resolve(file))) {
            if (line.startsWith(SINCE)) {
                applies = compare(line.substring(SINCE.length()), version) <= 0;
            } else if (applies && !line.isBlank() && !line.startsWith("#")) {
                queries.add(line);
            }
        }
        return queries;
    }

    static int compare(String version, String other) {
        return Arrays.compare(numbers(version), numbers(other));
    }

    private static int[] numbers(String version) {
        return Stream.of(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
    }
}
