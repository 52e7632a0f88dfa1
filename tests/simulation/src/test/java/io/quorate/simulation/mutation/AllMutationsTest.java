package io.quorate.simulation.mutation;

import io.quorate.simulation.report.Run;
import io.quorate.simulation.report.Shard;
import java.io.IOException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Injects each mutation into the product and expects the simulation to detect it. Properties:
///
/// - `mutations.names`: a regular expression for a part of the names; default: all
/// - `mutations.seeds`: how many seeds to try; default: 10,000
/// - `mutations.write`: whether to update `mutations.md`
@Tag("long")
final class AllMutationsTest {
    private static final long SEEDS = Long.getLong("mutations.seeds", 10_000);

    @AutoClose
    private final MutationSearch search = new MutationSearch();

    @TestFactory
    Stream<DynamicTest> isFound() throws IOException {
        Pattern names = Pattern.compile(System.getProperty("mutations.names", ""));
        Stream<Mutation> selected = Shard.current().of(Mutation.all()).stream()
                .filter(mutation -> names.matcher(mutation.name()).find());
        return DynamicTest.stream(selected, Mutation::name, this::find);
    }

    private void find(Mutation mutation) throws IOException, InterruptedException {
        long beganNanos = System.nanoTime();
        Run failed = search.find(mutation, MutationTable.seedOf(mutation), SEEDS);
        if (failed == null) {
            throw new AssertionError("%d seeds do not find %s: the checks or the storms lack something"
                    .formatted(SEEDS, mutation.name()));
        }
        System.out.printf(
                "%-48s %-22s seed %5d %7.1f s%n",
                mutation.name(), failed.failureKind(), failed.seed(), (System.nanoTime() - beganNanos) / 1e9);
        if (Boolean.getBoolean("mutations.write")) {
            MutationTable.write(mutation, failed);
        }
    }
}
