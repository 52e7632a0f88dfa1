package io.quorate.simulation.mutation;

import io.quorate.simulation.mutation.MutationSearch.Result;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/// Runs many mutations and prints the results. The arguments of `main` are the maximum number of seeds, the
/// number of threads, and an optional pattern of mutation names.
final class MutationTable {
    static final Path MUTATIONS = Path.of("tests/simulation/src/test/resources/mutations");

    private MutationTable() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        long seeds = args.length > 0 ? Long.parseLong(args[0]) : 300;
        int threads = args.length > 1 ? Integer.parseInt(args[1]) : 1;
        Pattern names = Pattern.compile(args.length > 2 ? args[2] : "");
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        List<Mutation> mutations = Mutation.in(MutationSearch.root().resolve(MUTATIONS)).stream()
                .filter(mutation -> names.matcher(mutation.name()).find())
                .toList();
        List<Result> finds = search(mutations, seeds, threads, out);
        out.println(of(finds));
        System.exit(finds.stream().anyMatch(Result::survived) ? 1 : 0);
    }

    /// Formats the results as a Markdown table.
    static String of(List<Result> finds) {
        StringBuilder table = new StringBuilder(MutationSearch.TABLE_HEAD).append('\n');
        finds.forEach(find -> table.append(find.row()).append('\n'));
        return table.toString();
    }

    /// Tries seeds from 1 on for each mutation, and prints each result to `progress`.
    static List<Result> search(List<Mutation> mutations, long seeds, int threads, PrintStream progress)
            throws InterruptedException {
        List<Result> finds = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            List<Future<Result>> awaited = mutations.stream()
                    .map(mutation -> pool.submit(() -> {
                        Result find = search(mutation, seeds);
                        progress.printf(
                                "%-34s %-22s seed %4d  %6.1f s  %s%n",
                                mutation.name(),
                                find.survived() ? "SURVIVED" : find.verdict(),
                                find.seed(),
                                find.millis() / 1e3,
                                find.message().lines().findFirst().orElse(""));
                        return find;
                    }))
                    .toList();
            for (Future<Result> one : awaited) {
                finds.add(one.get());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
        return finds;
    }

    private static Result search(Mutation mutation, long seeds) throws IOException {
        try (MutationSearch search = new MutationSearch()) {
            return search.find(mutation, 1, seeds);
        }
    }
}
