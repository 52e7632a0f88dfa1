package io.quorate.simulation.mutation;

import io.quorate.simulation.report.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The rows of `mutations.md`: which check has found each mutation, and with which seed.
final class MutationTable {
    private static final Path FILE = MutationSearch.root().resolve("tests/simulation/mutations.md");

    private MutationTable() {}

    static long seedOf(Mutation mutation) throws IOException {
        List<String> lines = Files.readAllLines(FILE);
        return Long.parseLong(
                lines.get(rowOf(mutation, lines)).split("\\|", -1)[3].strip());
    }

    static void write(Mutation mutation, Run failed) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(FILE));
        lines.set(
                rowOf(mutation, lines),
                "| %s | %s | %d |".formatted(mutation.title(), failed.failureKind(), failed.seed()));
        Files.write(FILE, lines);
    }

    private static int rowOf(Mutation mutation, List<String> lines) {
        String start = "| " + mutation.title() + " |";
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith(start)) {
                return i;
            }
        }
        throw new AssertionError(
                "%s lacks the mutation %s. Add the row '%s ? | 1 |'.".formatted(FILE, mutation.name(), start));
    }
}
