package io.quorate.simulation.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.NotQuick;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Keeps the mutations in step with the sources, for {@link AllMutationsTest}.
final class MutationTest {
    private static final int FEW_SEEDS = 20;

    private final MutationSearch search = new MutationSearch();

    @AfterEach
    void closeSearch() throws IOException {
        search.close();
    }

    @Test
    void everyMutationMatchesTheSourceAndIsListed() throws IOException {
        assertThat(Mutation.all()).hasSizeGreaterThanOrEqualTo(294);
        for (Mutation mutation : Mutation.all()) {
            mutation.mutate(search::source);
            assertThat(MutationTable.seedOf(mutation)).isPositive();
        }
    }

    /// Compiles mutations together as long as they change different places. If that fails, compiles them one by
    /// one.
    @Test
    @NotQuick
    void everyMutationCompiles() throws IOException {
        List<Mutation> rest = Mutation.all();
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

    /// The first is redefined in place, and the second has its own class loader.
    @ParameterizedTest
    @ValueSource(strings = {"080-read-overtakes-write", "005-half-is-a-majority"})
    @NotQuick
    void aMutationIsFoundAndThenUndone(String name) throws IOException, InterruptedException {
        Mutation mutation = Mutation.all().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();

        assertThat(search.find(mutation, MutationTable.seedOf(mutation), FEW_SEEDS))
                .isNotNull();
    }
}
