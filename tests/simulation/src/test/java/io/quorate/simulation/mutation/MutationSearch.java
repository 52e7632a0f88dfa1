package io.quorate.simulation.mutation;

import io.quorate.simulation.report.Run;
import io.quorate.simulation.report.Runs;
import io.quorate.simulation.report.SeedSearch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Searches for a seed that detects a mutation. Not thread-safe.
final class MutationSearch implements Closeable {
    private final MutantCompiler compiler = new MutantCompiler();

    /// Finds the root of the repository, starting at the working directory.
    static Path root() {
        Path directory = Path.of("").toAbsolutePath();
        while (directory != null && !Files.isDirectory(directory.resolve("core/src/main/java"))) {
            directory = directory.getParent();
        }
        if (directory == null) {
            throw new IllegalStateException("mutations need the sources, and there are none in "
                    + Path.of("").toAbsolutePath() + " or above");
        }
        return directory;
    }

    /// Tries `likelySeed`, and then the seeds from 1 to `lastSeed`, until the mutant fails.
    ///
    /// @return the failed run; null if all have passed
    /// @throws AssertionError if that seed also fails without the mutation
    @Nullable
    Run find(Mutation mutation, long likelySeed, long lastSeed) throws IOException, InterruptedException {
        Runs<Run> runs = new Runs<>();
        Map<String, String> sources = new HashMap<>();
        for (String path : mutation.changes().keySet()) {
            sources.put(path, source(path));
        }
        try (Mutant mutant = Mutant.of(compile(mutation), compiler.compile(sources), mutation.needs())) {
            runs.add(mutant.runs().apply(likelySeed));
            runs.run(mutant.runs(), likelySeed == 1 ? 2 : 1, seed -> seed <= lastSeed, SeedSearch.THREADS, () -> {});
        }
        Run failed = runs.failed();
        if (failed != null) {
            Run original = new SeedRun(mutation.needs()).apply(failed.seed());
            if (!original.passed()) {
                throw new AssertionError(
                        "seed %d with %s also fails without the mutation".formatted(failed.seed(), mutation.needs()),
                        original.failure());
            }
        }
        return failed;
    }

    /// The original text of a source file.
    String source(String path) throws IOException {
        return Files.readString(root().resolve(path));
    }

    /// Compiles the classes that the mutation changes.
    ///
    /// @throws IllegalStateException if the mutation no longer matches the source, or does not compile
    private Map<String, byte[]> compile(Mutation mutation) throws IOException {
        try {
            return compiler.compile(mutation.mutate(this::source));
        } catch (IllegalStateException e) {
            throw new IllegalStateException(mutation.name() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() throws IOException {
        compiler.close();
    }
}
