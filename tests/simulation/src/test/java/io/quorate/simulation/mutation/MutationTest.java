package io.quorate.simulation.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.NotQuick;
import io.quorate.simulation.mutation.MutationSearch.Result;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Injects each mutation into the product and expects the simulation to detect it. A mutation that no seed
/// detects indicates a missing check.
final class MutationTest {
    private static final int SEEDS = 10_000;
    private static final int FEW_SEEDS = 20;

    private final MutationSearch search = new MutationSearch();

    @AfterEach
    void closeSearch() throws IOException {
        search.close();
    }

    private static List<Mutation> all() throws IOException {
        return Mutation.in(MutationSearch.root().resolve(MutationTable.MUTATIONS));
    }

    @Test
    void everyMutationMatchesTheSource() throws IOException {
        assertThat(all()).hasSizeGreaterThanOrEqualTo(274);
        for (Mutation mutation : all()) {
            mutation.mutate(search::source);
        }
    }

    /// Compiles mutations together as long as they change different places. If that fails, compiles them one by
    /// one.
    @Test
    @NotQuick
    void everyMutationCompiles() throws IOException {
        List<Mutation> rest = all();
        for (Mutation mutation : rest) {
            mutation.mutate(search::source); // the loop below would never end with a mutation that does not match
        }
        while (!rest.isEmpty()) {
            Map<String, String> together = new HashMap<>();
            List<Mutation> left = rest.stream()
                    .filter(mutation -> !joined(mutation, together))
                    .toList();
            List<Mutation> taken =
                    rest.stream().filter(mutation -> !left.contains(mutation)).toList();
            if (!compiles(together)) {
                for (Mutation mutation : taken) {
                    assertThat(search.compile(mutation)).as(mutation.name()).isNotEmpty();
                }
            }
            rest = left;
        }
    }

    private boolean joined(Mutation mutation, Map<String, String> together) {
        try {
            together.putAll(
                    mutation.mutate(path -> together.containsKey(path) ? together.get(path) : search.source(path)));
            return true;
        } catch (IllegalStateException _) {
            return false; // another mutation has changed the same place
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean compiles(Map<String, String> sources) throws IOException {
        try (MutantCompiler compiler = new MutantCompiler()) {
            compiler.compile(sources);
            return true;
        } catch (IllegalStateException _) {
            return false;
        }
    }

    /// One shows that mutants run; the long profile adds others.
    static Stream<String> selected() {
        Stream<String> usual = Stream.of("080-read-overtakes-write");
        Stream<String> further = Stream.of(
                "002-leader-counts-unflushed",
                "009-newleader-ack-at-once",
                "031-flush-without-sync",
                "055-touches-reported-once",
                "066-stale-preparation");
        return Boolean.getBoolean("tests.long") ? Stream.concat(usual, further) : usual;
    }

    @ParameterizedTest
    @MethodSource("selected")
    @NotQuick
    void selectedMutationsAreFoundQuickly(String name) throws IOException {
        Mutation mutation = all().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();

        Result find = search.find(mutation, 1, FEW_SEEDS);

        assertThat(find.survived()).as(find.row()).isFalse();
    }

    @Test
    @Tag("long")
    void allAreFound() throws IOException, InterruptedException {
        int threads = Runtime.getRuntime().availableProcessors();
        List<Result> finds = MutationTable.search(all(), SEEDS, threads, System.out);

        System.out.println(MutationTable.of(finds));
        assertThat(finds).as(MutationTable.of(finds)).noneMatch(Result::survived);
    }
}
