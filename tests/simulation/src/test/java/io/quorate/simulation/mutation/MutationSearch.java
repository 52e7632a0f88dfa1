package io.quorate.simulation.mutation;

import java.io.Closeable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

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

    /// The result of the search for one mutation.
    ///
    /// @param verdict the violated invariant or the name of the exception; empty if no seed detected the
    ///     mutation
    /// @param seed the seed that detected it, or the last seed tried
    /// @param millis the CPU time of the search
    record Result(Mutation mutation, String verdict, String message, long seed, long millis) {
        boolean survived() {
            return verdict.isEmpty();
        }

        /// Formats the result as a Markdown table row.
        String row() {
            return "| %s | %s | %s | %.1f |"
                    .formatted(
                            mutation.title(),
                            survived() ? "**not found**" : verdict,
                            survived() ? "> " + seed : String.valueOf(seed),
                            millis / 1e3);
        }
    }

    static final String TABLE_HEAD = "| mutation | found by | seeds | seconds |\n| --- | --- | ---: | ---: |";

    /// Tries the seeds from `first` to `last` until the mutant fails where the original code passes.
    Result find(Mutation mutation, long first, long last) throws IOException {
        long begun = cpuNanos();
        LongFunction<String[]> original = new SeedRun(mutation.needs());
        LongFunction<String[]> runs = mutant(mutation);
        for (long seed = first; seed <= last; seed++) {
            String[] failure = runs.apply(seed);
            if (failure.length > 0 && original.apply(seed).length == 0) {
                return new Result(mutation, failure[0], failure[1], seed, millisSince(begun));
            }
        }
        return new Result(mutation, "", "", last, millisSince(begun));
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(cpuNanos() - nanos);
    }

    /// The CPU time of this thread, which does not depend on other load.
    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    @SuppressWarnings("unchecked")
    private LongFunction<String[]> mutant(Mutation mutation) throws IOException {
        Map<String, byte[]> classes = compile(mutation);
        ClassLoader loader = new MutantLoader(
                MutationSearch.class.getClassLoader(),
                mutation.needs().contains("recipes") ? MutantLoader.RECIPES : MutantLoader.PROJECT,
                classes);
        try {
            return (LongFunction<String[]>) loader.loadClass(SeedRun.class.getName())
                    .getConstructor(Set.class)
                    .newInstance(mutation.needs());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot begin the runs of " + mutation.name(), e);
        }
    }

    /// The original text of a source file.
    String source(String path) throws IOException {
        return Files.readString(root().resolve(path));
    }

    /// Compiles the classes that the mutation changes.
    ///
    /// @throws IllegalStateException if the mutation no longer matches the source, or does not compile
    Map<String, byte[]> compile(Mutation mutation) throws IOException {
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
