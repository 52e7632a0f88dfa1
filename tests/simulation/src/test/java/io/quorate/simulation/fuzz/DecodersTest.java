package io.quorate.simulation.fuzz;

import io.quorate.simulation.NotQuick;
import io.quorate.simulation.world.RandomStreams;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs every target on the stored corpus, and on a fixed, deterministic set of mutated inputs. `quorate fuzz`
/// searches for new inputs.
class DecodersTest {
    private static final long SEED = 20_261_122;

    /// The inputs are the same in every run, so only the long profile tries all of them.
    private static final int DIVISOR = Boolean.getBoolean("tests.long") ? 1 : 8;

    @ParameterizedTest(name = "{0}")
    @EnumSource
    void theCorpusPasses(Target target) throws Exception {
        for (Map.Entry<String, byte[]> input : target.corpus().entrySet()) {
            take(target, input.getValue(), input.getKey());
        }
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource
    @NotQuick
    void mutatedInputsPass(Target target) throws Exception {
        List<byte[]> corpus = List.copyOf(target.corpus().values());
        Mutator mutator = new Mutator(new RandomStreams(SEED).stream(target.targetName()), corpus);
        for (int round = 0; round < target.testRounds() / DIVISOR; round++) {
            take(target, mutator.next(), "round " + round);
        }
    }

    private static void take(Target target, byte[] input, String name) {
        try {
            target.run(input);
        } catch (Exception | AssertionError | StackOverflowError e) {
            throw new AssertionError(
                    name + " of " + target + ", " + HexFormat.of().formatHex(input), e);
        }
    }
}
