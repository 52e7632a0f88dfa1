package io.quorate.simulation.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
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
        assertThat(Mutation.all()).hasSizeGreaterThanOrEqualTo(300);
        for (Mutation mutation : Mutation.all()) {
            mutation.mutate(search::source);
            assertThat(MutationTable.seedOf(mutation)).isPositive();
        }
    }

    /// The first is redefined in place, and the second has its own class loader.
    @ParameterizedTest
    @ValueSource(strings = {"080-read-overtakes-write", "005-half-is-a-majority"})
    @Tag("long")
    void aMutationIsFoundAndThenUndone(String name) throws IOException, InterruptedException {
        Mutation mutation = Mutation.all().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();

        assertThat(search.find(mutation, MutationTable.seedOf(mutation), FEW_SEEDS))
                .isNotNull();
    }
}
